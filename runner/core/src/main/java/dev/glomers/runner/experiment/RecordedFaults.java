package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.jepsen.StoredRun;
import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.FaultScript;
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

/** Gives cells the faults that the cells with the same ids had in an archived run. */
public final class RecordedFaults {
    /** Faults only fit a test that agrees with theirs in these options. */
    private static final List<TestOption> CONDITIONS =
            List.of(TestOption.NODE_COUNT, TestOption.NEMESIS, TestOption.TIME_LIMIT);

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
     * The cell with the recorded faults. It stays as it is if it has no nemesis, or if the run has not tested it.
     *
     * @throws UserError if the faults do not fit the cell, or if the run no longer has them
     */
    public Cell playedBy(Cell cell) {
        CellRecord twin = recorded.get(cell.id());
        if (twin == null || !hasNemesis(cell)) {
            return cell;
        }
        for (TestOption option : CONDITIONS) {
            String there =
                    OptionRules.normal(option, twin.parameters().getOrDefault(option.label(), option.defaultValue()));
            if (!there.equals(OptionRules.normal(option, cell.option(option)))) {
                throw new UserError(
                        "--faults-from: found that the test %s had another %s in that run\n    expected %s, as here; name a run of this version of the experiment"
                                .formatted(cell.id(), option.label(), cell.option(option)));
            }
        }
        String script = PlayedFaults.script(twin)
                .or(() -> TrimmedCell.faults(Archive.cellFolder(run.directory(), twin.id())))
                .orElseGet(() -> fromHistory(twin));
        return script.isEmpty() ? cell : withScript(cell, script);
    }

    /** Empty if the test had no faults, or ended without a history. */
    private String fromHistory(CellRecord cell) {
        Path directory = Archive.cellFolder(run.directory(), cell.id());
        Optional<FaultScript> script = new StoredRun(
                        Optional.of(directory.resolve("store")), directory.resolve("console.txt"), TestContext.NONE)
                .history()
                .map(FaultScript::of);
        if (script.isEmpty() && cell.status().isVerdict()) {
            throw new UserError("--faults-from: found no history in " + directory
                    + "\n    expected a run that still has its stores, or one that was made with --faults-from");
        }
        return script.orElse(FaultScript.NONE).text();
    }

    /** The script does not become a parameter, so that the cell stays in the group of its repeats. */
    public static Cell withScript(Cell cell, String script) {
        SortedMap<String, String> options = new TreeMap<>(cell.options());
        options.put(TestOption.NEMESIS_SCRIPT.label(), script);
        return copy(cell, set(Cell::options).to(options));
    }
}
