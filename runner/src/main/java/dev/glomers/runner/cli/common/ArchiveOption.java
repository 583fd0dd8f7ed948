package dev.glomers.runner.cli.common;

import dev.glomers.runner.archive.Annotation;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.support.UserError;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code --results}: the archive of a command, and the runs in it that arguments name. */
public final class ArchiveOption {
    private static final int SHOWN = 3;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            defaultValue = "${env:GLOMERS_RESULTS:-results}",
            description = "Use this directory as the archive, in which Glomers keeps runs and hunts. Default:"
                    + " `$GLOMERS_RESULTS`, or else `results`.")
    private Path directory = Path.of("results");

    public Path folder() {
        return directory;
    }

    public Archive open() {
        boolean isDirectory = Files.isDirectory(directory) || !Files.exists(directory);
        UserError.require(isDirectory, "--results", directory + ", which is a file", "a directory");
        return Archive.open(directory);
    }

    /**
     * A run's directory, here or elsewhere. Its name is the directory, {@code <experiment>/<run-id>}, an experiment or
     * a label.
     */
    public Path run(String name) {
        return findRun(name).orElseThrow(() -> unknown(name));
    }

    /** The same; empty if no run has this name. */
    public Optional<Path> findRun(String name) {
        return Stream.of(Path.of(name), directory.resolve(name))
                .filter(ArchiveOption::isRun)
                .findFirst()
                .or(() -> open().runsOf(name).stream().findFirst())
                .or(() -> open().runs().stream()
                        .filter(run -> hasLabel(run, name))
                        .findFirst());
    }

    /** As {@link #run}, but the name may also be that of a hunt. An experiment stands for whichever began last. */
    public Path runOrHunt(String name) {
        return Stream.of(Path.of(name), directory.resolve(name))
                .filter(each -> isRun(each) || HuntRecord.isHunt(each))
                .findFirst()
                .or(() -> open().latestOf(name))
                .orElseGet(() -> run(name));
    }

    private static boolean hasLabel(Path run, String label) {
        return IfReadable.get(() -> Archive.manifest(run).provenance())
                .filter(provenance -> label.equals(provenance.get(Annotation.LABEL.label())))
                .isPresent();
    }

    public static boolean isRun(Path directory) {
        return Files.isRegularFile(directory.resolve("run.json"));
    }

    /**
     * A run or hunt in this archive that no process is writing. An error says that it was not {@code done}, such as
     * removed.
     */
    public Path finished(String name, String done) {
        Path run = open().hunt(name).or(() -> open().run(name)).orElseThrow(() -> unknown(name));
        if (Archive.isBeingWritten(run)) {
            throw new UserError(name + ": found a run that " + Archive.writer(run) + " is still writing; nothing was "
                    + done + "\n    wait for it, or stop it with Ctrl-C");
        }
        return run;
    }

    private UserError unknown(String name) {
        String some = open().runs().stream()
                .limit(SHOWN)
                .map(run -> Archive.experimentOf(run) + "/" + run.getFileName())
                .collect(Collectors.joining(", "));
        return new UserError(name + ": found no such run in " + directory + "\n    "
                + (some.isEmpty()
                        ? "the archive has no runs yet"
                        : "expected one like " + some + "; glomers list shows all"));
    }

    /** Updates the archive's index.html, and prints where the reports are. */
    public void printReports(Path report, PrintWriter out) {
        out.println("Report: " + report);
        out.println("All runs: " + ArchiveReport.write(open()));
    }

    /** Reads a run. If that fails, prints a warning, so that one damaged run does not hide the others. */
    public static <T> Optional<T> readable(Path run, Function<Path, T> reader, PrintWriter err) {
        return IfReadable.get(() -> reader.apply(run), problem -> err.println("skipped: " + problem));
    }
}
