package dev.glomers.runner.cli.archive;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ExtensionFlags;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.compare.MoreSeeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Adds repeats to a run in another {@code glomers} process, because the paths in the run's command line are relative to
 * the directory in which the run was started.
 */
final class SeedProcess implements MoreSeeds.Source {
    private final Class<?> main;
    private final PrintWriter err;
    private ExitCode exitCode = ExitCode.MET;

    /** @param main the main class of {@code glomers} */
    SeedProcess(Class<?> main, PrintWriter err) {
        this.main = main;
        this.err = err;
    }

    /** {@link ExitCode#MET}, unless a run could not get its repeats. */
    ExitCode exitCode() {
        return exitCode;
    }

    @Override
    public Optional<Run> extend(Run run, List<CellGroup> groups, int repeats) throws InterruptedException {
        Optional<String> obstacle = ExtensionFlags.obstacle(run.manifest());
        if (obstacle.isPresent()) {
            return refuse(run, ExitCode.BAD_INPUT, obstacle.get());
        }
        int tests =
                groups.stream().mapToInt(it -> repeats - MoreSeeds.started(it)).sum();
        err.println(Terminal.printable("Adding %s to %s, for %s repeats in %s"
                .formatted(
                        Plural.of(tests, "test"),
                        run.directory(),
                        repeats,
                        Plural.of(groups.size(), "configuration"))));
        List<String> cells = groups.stream().map(SeedProcess::firstTried).toList();
        ProcessBuilder glomers =
                ExtensionFlags.process(main, run, cells, repeats).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            Process process = glomers.start();
            process.getOutputStream().close();
            // Process.destroy would close the pipe while the process still cleans up.
            String errors = ShutdownGuard.during(
                    process.toHandle()::destroy,
                    () -> new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
            ExitCode ended = ExitCode.of(process.waitFor());
            boolean hasRun = ended == ExitCode.MET || ended == ExitCode.MISSED || ended == ExitCode.NOT_JUDGED;
            if (!hasRun) {
                return refuse(run, ended, errors.strip());
            }
            // A JVM that can't start ends with 1, too.
            Run grown = Archive.read(run.directory());
            return grown.equals(run) ? refuse(run, ExitCode.ENGINE_FAILED, errors.strip()) : Optional.of(grown);
        } catch (IOException e) {
            throw new UncheckedIOException("glomers run can't be started: " + e.getMessage(), e);
        }
    }

    private static String firstTried(CellGroup group) {
        CellRecord cell =
                group.cells().stream().filter(CellGroup::wasTried).findFirst().orElse(group.first());
        return cell.id();
    }

    private Optional<Run> refuse(Run run, ExitCode code, String why) {
        exitCode = code;
        String fix = code == ExitCode.BAD_INPUT
                ? "\n    restore what the run tested, or run both versions again with --repeats 32; with --revision,"
                        + " glomers run takes a node from git"
                : "";
        String reason = why.isEmpty() ? "glomers run ended without running them" : why;
        err.println(Terminal.multiline("--add-seeds: found that " + run.directory() + " can't get more seeds\n    "
                + reason.replace("\n", "\n    ") + fix));
        return Optional.empty();
    }
}
