package dev.glomers.runner.report.command;

import dev.glomers.bench.input.SavedStores;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RecordedTest;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.report.format.StatusMark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The commands on a report's page with which a user looks into a failure, or keeps it as a regression test. */
public final class FailureHints {
    private FailureHints() {}

    public record Hint(String purpose, String command) {}

    /** None for a cell that met its expectations, and for one that left no store. */
    public static List<Hint> of(CellRecord cell, Path run) {
        Path directory = Archive.cellFolder(run, cell.id());
        // The store of a test that only lacks its search for races shows nothing wrong.
        boolean isFine = cell.outcome() == Outcome.PASSED || StatusMark.of(cell) == StatusMark.UNFINISHED;
        if (isFine || !Files.isDirectory(directory.resolve("store"))) {
            return List.of();
        }
        boolean showsFailure = cell.status() != CellStatus.VALID && cell.status() != CellStatus.UNKNOWN;
        RecordedTest recorded = RecordedTest.of(cell);
        return of(
                directory,
                showsFailure
                        && recorded.hasProcesses()
                        && !recorded.isNodeGone()
                        && !ReplayRecord.hasDiffered(cell.replay())
                        && SavedStores.isInVirtualTime(directory));
    }

    /**
     * The hints name the shrunk scenario, if the hunt wrote one.
     *
     * @param finds the hunt's directory of failures
     */
    public static List<Hint> of(HuntFailure find, Path finds) {
        Path file = finds.resolve(find.name() + (find.small() == null ? ".json" : ".txt"));
        RecordedTest recorded = RecordedTest.of(find);
        // Only the experiment knows the limit that a valid test has missed.
        boolean isRepeatable = find.status() != CellStatus.VALID
                && find.isVirtual()
                && recorded.seed().isPresent()
                && !ReplayRecord.hasDiffered(find.replay());
        List<Hint> hints = new ArrayList<>(of(file, isRepeatable && recorded.hasProcesses()));
        if (isRepeatable && find.small() != null) {
            hints.add(hint("Keep it as a regression test", "keep", file));
        }
        return hints;
    }

    /** The command that prints the timeline of a test. */
    public static String logs(Path test) {
        return TestHints.command("logs", test, List.of());
    }

    /** @param canDebug only processes can be debugged, and only if a replay in virtual time repeats the failure */
    private static List<Hint> of(Path failure, boolean canDebug) {
        Hint logs = new Hint("Read its logs", logs(failure));
        return canDebug ? List.of(logs, hint("Debug it", "debug", failure)) : List.of(logs);
    }

    private static Hint hint(String purpose, String command, Path failure) {
        return new Hint(purpose, TestHints.command(command, failure, List.of()));
    }
}
