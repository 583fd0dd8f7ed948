package dev.glomers.runner.run;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.SharedSeed;
import dev.glomers.runner.run.identity.Recorder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Chooses the seeds of the tests of a cell. Unless the experiment has one, the first seed follows from the run's seed and
 * the cell's id or its {@link SharedSeed}, and each further seed from the one before, whatever the engine. The cell runs with
 * the first one whose faults hit a node, in all settings that share it.
 */
public final class CellTask {
    /** Makes seeds positive, and small enough for all readers of JSON. */
    private static final int UNUSED_SEED_BITS = 12;
    /** Spreadsheets round numbers with more than 15 digits. */
    private static final long SEED_LIMIT = 1_000_000_000_000_000L;

    /** How often the settings of a matrix look for a later seed, before each goes its own way. */
    private static final int MAX_ROUNDS = 50;

    private CellTask() {}

    /** The test of a cell in a run. A seed that the experiment names is used even if a fault hits no node. */
    public static PreparedTest of(Cell cell, long runSeed) {
        return outsideHunt(cell).test(seedOf(cell, runSeed));
    }

    /** A hunt divides the writes of the check {@code serial} among its tests. A test that stands alone has to try them all. */
    public static Cell outsideHunt(Cell cell) {
        boolean choosesPairs = cell.node().hasProcesses()
                && !cell.hasScenario()
                && cell.option(TestOption.FIRST_WRITES).isEmpty()
                && WorkloadLoader.sendsPairs(cell.workload());
        return choosesPairs ? cell.withOptions(Map.of(TestOption.FIRST_WRITES, PairRun.ALL_WRITES)) : cell;
    }

    public static long seedOf(Cell cell, long runSeed) {
        return cell.seed().orElseGet(() -> {
            long first = seed(runSeed, seedName(cell));
            long shared = cell.sharedSeed()
                    .map(sharedSeed -> seedThatHitsAll(cell, sharedSeed, first))
                    .orElse(first);
            // The command line may have changed the cell's faults.
            return seedThatHits(cell, SharedSeed.faultOptionsOf(cell), shared).orElse(shared);
        });
    }

    /** Each setting in turn skips the seeds that miss there, until all accept one. A setting that no seed hits has no say. */
    private static long seedThatHitsAll(Cell cell, SharedSeed sharedSeed, long first) {
        long seed = first;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            long proposed = seed;
            for (Map<TestOption, String> options : sharedSeed.faultOptions()) {
                seed = seedThatHits(cell, options, seed).orElse(seed);
            }
            if (seed == proposed) {
                break;
            }
        }
        return seed;
    }

    /** The test of a cell with the next seed, if there is one with which the faults of the cell hit a node. */
    static Optional<PreparedTest> next(Cell cell, PreparedTest last) {
        OptionalLong seed = seedThatHits(
                cell, SharedSeed.faultOptionsOf(cell), seed(last.plan().seed(), seedName(cell)));
        return seed.isPresent() ? Optional.of(outsideHunt(cell).test(seed.getAsLong())) : Optional.empty();
    }

    public static List<TestedFaults.Missed> missedFaults(Cell cell, FaultEffects effects) {
        // Only kills depend on the plan, and the same for each seed.
        TestedFaults tested = faults(cell).contains(Fault.KILL.label())
                ? outsideHunt(cell).test(0).plan().tested(effects)
                : new TestedFaults(effects);
        return tested.missed(faults(cell), (int) cell.number(TestOption.NODE_COUNT));
    }

    public static List<String> faults(Cell cell) {
        return TestOption.names(cell.option(TestOption.NEMESIS));
    }

    private static OptionalLong seedThatHits(Cell cell, Map<TestOption, String> options, long first) {
        LongStream seeds = LongStream.iterate(first, last -> seed(last, seedName(cell)));
        return FaultSeeds.first(
                SharedSeed.nodes(options), option -> options.getOrDefault(option, option.defaultValue()), seeds);
    }

    /** Whether an engine runs the cell in virtual time. True for a cell without a node, which does not run at all. */
    public static boolean isVirtual(Cell cell, Engine engine) {
        return cell.node() instanceof NodeSpec.Missing
                || engine.isVirtual(cell.node().hasProcesses());
    }

    /** Whether a test of the cell repeats from its seed. */
    public static boolean isRepeatable(Cell cell, Engine engine) {
        return engine.isTraced() || isVirtual(cell, engine);
    }

    /** Whether a test gives the same result wherever its record is the same. The real clock, for example, decides that of others. */
    static boolean isReusable(Cell cell, Recorder test, Engine engine) {
        boolean hasLimitOnCpu =
                cell.expectations().stream().anyMatch(each -> each.metric().equals(Metric.CPU_PER_OP.label()));
        return isRepeatable(cell, engine) && !hasLimitOnCpu && test.canBeWatched();
    }

    /** Cells of one run for which this is equal have the same test. */
    static List<Object> sameness(Cell cell) {
        return List.of(cell.resolvedNode(), cell.workload(), cell.options(), cell.seed(), seedName(cell));
    }

    /** Does not depend on the node, so that all nodes of an experiment get the same requests. */
    private static String seedName(Cell cell) {
        if (cell.sharedSeed().isPresent()) {
            return cell.sharedSeed().get().seedName(cell);
        }
        return cell.parameters().containsKey(Experiment.NODE)
                ? cell.name() + cell.options() + cell.parameters().getOrDefault("repeat", "")
                : cell.id();
    }

    private static long seed(long last, String name) {
        long drawn = ByteBuffer.wrap(DigestUtils.sha256(last + "/" + name)).getLong();
        return (drawn >>> UNUSED_SEED_BITS) % SEED_LIMIT;
    }
}
