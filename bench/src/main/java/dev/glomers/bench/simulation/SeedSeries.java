package dev.glomers.bench.simulation;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.text.Warning;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Marks the runs of a test with many seeds. With few nodes, the nemesis of some seeds happens to hit no node. A single
 * such run is unknown. In a series, as in a hunt, it passes with a warning, since other seeds test the fault.
 */
public final class SeedSeries implements AutoCloseable {
    private static final InheritableThreadLocal<@Nullable Reported> CURRENT = new InheritableThreadLocal<>();

    private final @Nullable Reported outer = CURRENT.get();

    /** What the seeds of one test have told the user, so that later seeds need not repeat it. Thread-safe. */
    public static final class Reported {
        private final Map<List<Signature>, Long> firstSeeds = Collections.synchronizedMap(new LinkedHashMap<>());
        private final Set<String> warnings = Collections.synchronizedSet(new TreeSet<>());
    }

    /** Until it is closed, the simulations of this thread belong to a series. */
    public SeedSeries() {
        this(new Reported());
    }

    /** Continues a series. */
    public SeedSeries(Reported earlier) {
        CURRENT.set(earlier);
    }

    private static boolean isOpen() {
        return CURRENT.get() != null;
    }

    /** The first seed of this thread's series that has failed in this way, which may be the given one. */
    static long firstSeedWith(FailureKind failure, long seed) {
        Reported reported = CURRENT.get();
        return reported == null || !failure.isFailure()
                ? seed
                : reported.firstSeeds.computeIfAbsent(failure.signatures(), first -> seed);
    }

    /** False if this thread's series has had the same warning, apart from its numbers. */
    static boolean isFirstOfItsKind(Warning warning) {
        Reported reported = CURRENT.get();
        return reported == null || reported.warnings.add(warning.text().replaceAll("[\\d.]+", ""));
    }

    /** The result of a run of this thread, without the faults that missed only because of its seed in a series. */
    static TestResult excuse(TestPlan plan, TestResult result) {
        if (!isOpen() || result.isValid() || !result.lacksOnlyFaults()) {
            return result;
        }
        int nodes = plan.nodes().size();
        boolean isChance =
                plan.tested(result.faultEffects()).missed(plan.faults().labels(), nodes).stream()
                                .allMatch(TestedFaults.Missed::isChance)
                        && FaultSeeds.first(nodes, plan::value, LongStream.iterate(1, seed -> seed + 1))
                                .isPresent();
        return isChance ? result.withoutObserved() : result;
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
