package dev.glomers.runner.report.command;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.RecordedTest;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The one command that the terminal suggests after a failure. The steps form a path: a failed test is shrunk, its
 * scenario is replayed, and the replay names the commands that look into it. Reports list {@link FailureHints} instead.
 *
 * @param alternatives what other commands do with the same path
 */
public record NextStep(String command, List<String> alternatives) {
    public static NextStep of(String command) {
        return new NextStep(command, List.of());
    }

    /** @param name the name of a command that takes the path as its argument */
    public static NextStep of(String name, Path path) {
        return of(TestHints.command(name, path, List.of()));
    }

    /** The step for the first of these cells that can be shrunk, or else for the first failed cell that has left a store. */
    public static Optional<NextStep> afterRun(Run run, List<CellRecord> cells) {
        return cells.stream()
                .filter(NextStep::isWorthShrinking)
                .flatMap(cell -> RerunCommands.shrink(cell, run.manifest(), run.directory()).stream()
                        // On Maelstrom, the command is a hunt, which mainly varies the faults.
                        .filter(command -> run.manifest().engine().equals("embedded")
                                || RecordedTest.of(cell).options().containsKey(TestOption.NEMESIS)))
                .map(NextStep::of)
                .findFirst()
                .or(() -> cells.stream()
                        .filter(cell -> !FailureHints.of(cell, run.directory()).isEmpty())
                        .map(cell -> of("logs", Archive.cellFolder(run.directory(), cell.id())))
                        .findFirst());
    }

    public static boolean isWorthShrinking(CellRecord cell) {
        return (cell.status() == CellStatus.INVALID || cell.status() == CellStatus.HUNG)
                && cell.grade() != Grade.MET
                && RecordedTest.of(cell).scenario().isEmpty()
                && !ReplayRecord.hasDiffered(cell.replay());
    }

    /** The last lines of a command's output, for the shell that has started Glomers. */
    public List<String> lines() {
        String next = "Next: " + TestHints.forThisShell(command);
        if (alternatives.isEmpty()) {
            return List.of(next);
        }
        return List.of("With the same path, " + String.join(", and ", alternatives) + ".", next);
    }
}
