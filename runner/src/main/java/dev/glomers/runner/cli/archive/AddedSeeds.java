package dev.glomers.runner.cli.archive;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.RecordedCommand;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.compare.MoreSeeds;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.Optional;

/** Adds repeats to a run for {@code compare --add-seeds}, with the run's own command line. */
final class AddedSeeds implements MoreSeeds.Source {
    private final GlomersCommand command;
    private ExitCode exitCode = ExitCode.MET;

    AddedSeeds(GlomersCommand command) {
        this.command = command;
    }

    /** {@link ExitCode#MET}, unless a run could not get its repeats. */
    ExitCode exitCode() {
        return exitCode;
    }

    @Override
    public Optional<Run> extend(Run run, List<CellGroup> groups, int repeats) {
        RecordedCommand recorded = new RecordedCommand(run);
        Optional<String> obstacle = recorded.obstacle(true);
        if (obstacle.isPresent()) {
            return refuse(run, ExitCode.BAD_INPUT, obstacle.get());
        }
        int tests =
                groups.stream().mapToInt(it -> repeats - MoreSeeds.started(it)).sum();
        command.err()
                .println(Terminal.printable("Adding %s to %s, for %s repeats in %s"
                        .formatted(
                                Plural.of(tests, "test"),
                                run.directory(),
                                repeats,
                                Plural.of(groups.size(), "configuration"))));
        List<String> cells = groups.stream()
                .map(group -> RecordedCommand.CELL + "=" + group.first().id())
                .toList();
        StringWriter errors = new StringWriter();
        ExitCode ended = recorded.execute(
                command, repeats, cells, new PrintWriter(Writer.nullWriter()), new PrintWriter(errors, true));
        boolean hasRun = ended == ExitCode.MET || ended == ExitCode.MISSED || ended == ExitCode.NOT_JUDGED;
        Run grown = Archive.read(run.directory());
        if (!hasRun || grown.equals(run)) {
            return refuse(
                    run,
                    hasRun ? ExitCode.ENGINE_FAILED : ended,
                    errors.toString().strip());
        }
        return Optional.of(grown);
    }

    private Optional<Run> refuse(Run run, ExitCode code, String why) {
        exitCode = code;
        String fix = code == ExitCode.BAD_INPUT
                ? "\n    restore what the run tested, or run both versions again with --repeats 32; with --revision,"
                        + " glomers run takes a node from git"
                : "";
        String reason = why.isEmpty() ? "glomers run ended without running them" : why;
        command.err()
                .println(Terminal.multiline("--add-seeds: found that " + run.directory() + " can't get more seeds\n    "
                        + reason.replace("\n", "\n    ") + fix));
        return Optional.empty();
    }
}
