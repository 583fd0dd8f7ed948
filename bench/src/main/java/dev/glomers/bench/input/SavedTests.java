package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.LegacyStore;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.wire.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
            Optional<Path> plan = findPlan(whole);
            return plan.isPresent()
                    ? ofPlan(path.resolve(whole.relativize(plan.get())), workingDirectory, overrides)
                    : ofLegacyStore(path, workingDirectory, overrides);
        }
        boolean isPlan = path.toString().endsWith(".json") || path.toString().endsWith(".json" + StoreFile.PACKED);
        return isPlan ? ofPlan(path, workingDirectory, overrides) : ofScenario(path, workingDirectory, overrides);
    }

    /** Reads a command line of the bench that begins with the command: {@code test -w echo --program echo ...}. */
    public static PreparedTest fromCommandLine(List<String> argv, Path workingDirectory) {
        return fromCommandLine(argv, workingDirectory, new TestDraft());
    }

    /** The same, with settings that replace those of the command line. */
    public static PreparedTest fromCommandLine(List<String> argv, Path workingDirectory, TestDraft overrides) {
        return TestFlags.parse(argv.subList(1, argv.size()))
                .read(workingDirectory, overrides)
                .onThisMachine();
    }

    /** Finds the store in a directory: the directory itself, or {@code store/} in that of a cell or a failure. */
    public static Optional<Path> findStore(Path directory) {
        return Stream.of(directory, directory.resolve("store"))
                .filter(store -> Stream.of(StoredPlan.FILE, "jepsen.log", "test.jepsen")
                        .anyMatch(name -> StoreFile.find(store.resolve(name)).isPresent()))
                .findFirst();
    }

    /** Finds the plan file of the store in a directory. Stores of Maelstrom and of earlier releases have none. */
    public static Optional<Path> findPlan(Path directory) {
        return findStore(directory).flatMap(store -> StoreFile.find(store.resolve(StoredPlan.FILE)));
    }

    /** Whether the store in a directory has the plan of a test in virtual time. This loads none of the test's files. */
    public static boolean isInVirtualTime(Path directory) {
        Optional<Path> plan = findPlan(directory);
        try {
            return plan.isPresent()
                    && Json.parse(PlanFile.text(StoredPlan.FILE, plan.get()))
                            .path("clock")
                            .asString("")
                            .equals("virtual");
        } catch (IllegalArgumentException e) {
            // A damaged plan cannot be replayed.
            return false;
        }
    }

    private static PreparedTest ofPlan(Path file, Path workingDirectory, TestDraft overrides) {
        return overrides.applyTo(
                PlanFile.read(file.toString(), workingDirectory.resolve(file), workingDirectory), workingDirectory);
    }

    private static PreparedTest ofLegacyStore(Path store, Path workingDirectory, TestDraft overrides) {
        List<String> flags;
        try {
            flags = LegacyStore.flags(store.toString(), workingDirectory.resolve(store));
        } catch (IllegalArgumentException e) {
            throw new InvalidTestException(String.valueOf(e.getMessage()));
        }
        return TestFlags.parse(flags).read(workingDirectory, overrides.forSavedTest());
    }

    static PreparedTest ofScenario(Path file, Path workingDirectory, TestDraft overrides) {
        Scenario scenario = ScenarioFile.read(file.toString(), workingDirectory);
        Path whole = workingDirectory.resolve(file);
        Optional<PreparedTest> planned = ScenarioFile.plannedTest(scenario, whole, workingDirectory);
        if (planned.isPresent()) {
            return overrides.applyTo(planned.get(), workingDirectory);
        }
        ScenarioFile.Flags flags = ScenarioFile.flags(scenario, whole, workingDirectory);
        TestDraft draft;
        try {
            draft = TestFlags.parse(flags.words()).draft(workingDirectory);
        } catch (InvalidTestException e) {
            throw new InvalidTestException(file + ", in the line \"test\": " + e.getMessage());
        }
        scenario.seed().ifPresent(draft::seed);
        return draft.overrideWith(overrides.forSavedTest())
                .describe(workingDirectory)
                .withScenario(scenario)
                .withNotes(flags.notes());
    }
}
