package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.FlagMigration;
import dev.glomers.bench.input.compat.LegacyStore;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.checkers.history.StoreFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Loads a test so that it can run again. All methods throw {@link InvalidTestException} or {@link ScenarioException}
 * with a message for the user if they can't. Relative paths of the user start in the working directory.
 */
public final class SavedTests {
    private SavedTests() {}

    /** Loads a store, a directory that contains one as {@code store/}, a plan file, or a scenario file. */
    public static PreparedTest load(Path path, Path workingDirectory) {
        return load(path, workingDirectory, new TestDraft());
    }

    /** The same, with settings that replace the saved ones. */
    public static PreparedTest load(Path path, Path workingDirectory, TestDraft overrides) {
        return read(path, workingDirectory, overrides).onThisMachine();
    }

    /** The same, without checking that the test can run on this machine. */
    public static PreparedTest read(Path path, Path workingDirectory, TestDraft overrides) {
        Path whole = workingDirectory.resolve(path);
        if (Files.isDirectory(whole)) {
            Optional<Path> plan = SavedStores.findPlan(whole);
            return plan.isPresent()
                    ? ofPlan(path.resolve(whole.relativize(plan.get())), workingDirectory, overrides)
                    : ofLegacyStore(path, workingDirectory, overrides);
        }
        boolean isPlan = path.toString().endsWith(".json") || path.toString().endsWith(".json" + StoreFile.PACKED);
        return isPlan ? ofPlan(path, workingDirectory, overrides) : ofScenario(path, workingDirectory, overrides);
    }

    /** Reads a command line of the bench that begins with the command: {@code test -w echo --program echo ...}. */
    public static PreparedTest fromCommandLine(List<String> argv, Path workingDirectory) {
        return TestFlags.parse(argv.subList(1, argv.size()))
                .read(workingDirectory, new TestDraft())
                .onThisMachine();
    }

    /**
     * Reads the command line in the record of a test whose plan is gone. Like {@link #read},
     * this does not check that the test can run on this machine.
     *
     * @param harness the name and the version of the harness that ran the test
     */
    public static PreparedTest fromRecord(
            List<String> argv, String harness, Path workingDirectory, TestDraft overrides) {
        return TestFlags.parse(FlagMigration.ofRecord(argv.subList(1, argv.size()), harness, workingDirectory))
                .read(workingDirectory, overrides);
    }

    private static PreparedTest ofPlan(Path file, Path workingDirectory, TestDraft overrides) {
        Path whole = workingDirectory.resolve(file);
        PreparedTest stored = asOnMachineOf(whole, PlanFile.read(file.toString(), whole, workingDirectory), overrides);
        return overrides.applyTo(stored, workingDirectory);
    }

    /** Completes the test of a shrunk scenario with what only the plan of the original test records. */
    public static PreparedTest shrunkFrom(Path plan, PreparedTest shrunk, TestDraft overrides) {
        List<String> changes = StoredSecrets.changesSince(plan).stream()
                .filter(note -> !shrunk.notes().contains(note))
                .toList();
        return asOnMachineOf(plan, shrunk.withNotes(changes), overrides);
    }

    /**
     * Gives the nodes of a test the variables that they inherited according to a plan file, and notes what differs on this
     * machine. Changes nothing if the user has named other programs.
     */
    private static PreparedTest asOnMachineOf(Path plan, PreparedTest test, TestDraft overrides) {
        return overrides.namesNode() || !test.plan().hasProcesses()
                ? test
                : Fingerprint.apply(PlanFile.fingerprints(plan), test, System.getenv());
    }

    private static PreparedTest ofLegacyStore(Path store, Path workingDirectory, TestDraft overrides) {
        List<String> flags;
        try {
            flags = LegacyStore.flags(store.toString(), workingDirectory.resolve(store));
        } catch (IllegalArgumentException e) {
            throw new InvalidTestException(String.valueOf(e.getMessage()));
        }
        return TestFlags.parse(FlagMigration.ofStore(flags, workingDirectory)).read(workingDirectory, overrides);
    }

    static PreparedTest ofScenario(Path file, Path workingDirectory, TestDraft overrides) {
        Scenario scenario = ScenarioFile.read(file.toString(), workingDirectory);
        Path whole = workingDirectory.resolve(file);
        String text = ScenarioFile.textOf(scenario, workingDirectory);
        ScenarioFormat.check(scenario.name(), text);
        Optional<PreparedTest> planned = ScenarioFile.plannedTest(scenario, whole, workingDirectory);
        if (planned.isPresent()) {
            return overrides.applyTo(planned.get(), workingDirectory);
        }
        ScenarioFile.Flags flags = ScenarioFile.flags(scenario, whole, workingDirectory);
        List<String> words = ScenarioFormat.currentFlags(flags.words(), scenario.name(), text, workingDirectory);
        TestDraft draft;
        try {
            draft = TestFlags.parse(words).draft(workingDirectory);
        } catch (InvalidTestException e) {
            throw new InvalidTestException(file + ", in the line \"test\": " + e.getMessage());
        }
        scenario.seed().ifPresent(draft::seed);
        return draft.overrideWith(overrides)
                .describe(workingDirectory)
                .withScenario(scenario)
                .withNotes(flags.notes());
    }
}
