package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.jepsen.ReadHistory;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.FaultScript;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.History;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives cells the faults that the cells with the same ids had in an archived run, and the requests during these faults.
 * Under a fault, a few reads decide a latency, so with other requests a comparison would mostly show chance.
 */
public final class RecordedFaults {
    /** Faults only fit a test that agrees with theirs in these options. */
    private static final List<TestOption> CONDITIONS =
            List.of(TestOption.NODE_COUNT, TestOption.NEMESIS, TestOption.TIME_LIMIT);

    /** A test that differs in one of these options asks for other requests, so it gets only the faults. */
    private static final List<TestOption> LOAD = List.of(
            TestOption.CONCURRENCY,
            TestOption.RATE,
            TestOption.BURSTS,
            TestOption.KEY_COUNT,
            TestOption.MAX_TXN_LENGTH,
            TestOption.MAX_WRITES_PER_KEY);

    private final Run run;
    private final Map<String, CellRecord> recorded = new TreeMap<>();

    public RecordedFaults(Run run) {
        this.run = run;
        run.cells().forEach(cell -> recorded.put(cell.id(), cell));
    }

    /** Whether the run has planned a cell with the same id. */
    public boolean has(Cell cell) {
        return recorded.containsKey(cell.id());
    }

    public static boolean hasNemesis(Cell cell) {
        return !cell.option(TestOption.NEMESIS).isEmpty() && !cell.options().containsKey(CaseScenario.KEY);
    }

    /**
     * The cell with the recorded faults and requests. It stays as it is if it has no nemesis, or if the run has not tested it.
     *
     * @throws UserError if the faults do not fit the cell, or if the run no longer has them
     */
    public Cell playedBy(Cell cell) {
        CellRecord twin = recorded.get(cell.id());
        if (twin == null || !hasNemesis(cell)) {
            return cell;
        }
        for (TestOption option : CONDITIONS) {
            if (!agree(option, twin, cell)) {
                throw new UserError(
                        "--faults-from: found that the test %s had another %s in that run\n    expected %s, as here; name a run of this version of the experiment"
                                .formatted(cell.id(), option.label(), cell.option(option)));
            }
        }
        FaultScript script = PlayedFaults.script(twin)
                .or(() -> TrimmedCell.faults(Archive.cellFolder(run.directory(), twin.id())))
                .map(FaultScript::parse)
                .orElseGet(() -> fromHistory(twin, cell));
        boolean hasSameLoad = cell.workload().equals(twin.parameters().get("workload"))
                && LOAD.stream().allMatch(option -> agree(option, twin, cell));
        return script.isEmpty() ? cell : withScript(cell, (hasSameLoad ? script : script.withoutRequests()).text());
    }

    private static boolean agree(TestOption option, CellRecord twin, Cell cell) {
        String there = twin.parameters().getOrDefault(option.label(), option.defaultValue());
        return OptionRules.normal(option, there).equals(OptionRules.normal(option, cell.option(option)));
    }

    /** Empty if the test had no faults, or ended without a history. */
    private FaultScript fromHistory(CellRecord twin, Cell cell) {
        Path directory = Archive.cellFolder(run.directory(), twin.id());
        Optional<History> history = ReadHistory.in(directory.resolve("store")).ops();
        if (history.isEmpty() && twin.status().isVerdict()) {
            throw new UserError("--faults-from: found no history in " + directory
                    + "\n    expected a run that still has its stores, or one that was made with --faults-from");
        }
        return history.map(it -> scriptOf(it, cell)).orElse(FaultScript.NONE);
    }

    /** What a history of this cell gives to replay. The requests of a user's own workload can depend on the responses. */
    public static FaultScript scriptOf(History history, Cell cell) {
        if (!Workloads.names().contains(cell.workload())) {
            return FaultScript.of(history);
        }
        int clients = cell.withAnyProgram().test(0).plan().concurrency();
        return FaultScript.withRequests(history, clients, (long) cell.number(TestOption.TIME_LIMIT));
    }

    /** The script does not become a parameter, so that the cell stays in the group of its repeats. */
    public static Cell withScript(Cell cell, String script) {
        SortedMap<String, String> options = new TreeMap<>(cell.options());
        options.put(TestOption.NEMESIS_SCRIPT.label(), script);
        return copy(cell, set(Cell::options).to(options));
    }
}
