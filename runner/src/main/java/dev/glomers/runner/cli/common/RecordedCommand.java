package dev.glomers.runner.cli.common;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The command line that an archived run records. With some hidden flags, it continues that run. */
public record RecordedCommand(Run run) {
    public static final String RUN = "--extend-run";
    public static final String REPEATS = "--extend-to";
    public static final String CELL = "--extend-cell";

    /** The root of all commands. */
    public interface Program {
        /** Runs a command line in this JVM, and returns its exit code. */
        int execute(List<String> arguments, PrintWriter out, PrintWriter err);
    }

    /** The directory in which the run's relative paths begin. */
    public static Path directoryOf(RunManifest run) {
        return run.folder().orElse(Path.of("")).toAbsolutePath();
    }

    /** Why the command line can't be repeated; empty if it can. */
    public Optional<String> obstacle(boolean addsRepeats) {
        if (!run.manifest().canRepeatCommand()) {
            return Optional.of("it is not from glomers run of this version");
        }
        if (addsRepeats && !run.manifest().canGrow()) {
            return Optional.of("it is a shard, and further repeats would divide the tests differently");
        }
        return Optional.of(directoryOf(run.manifest()))
                .filter(directory -> !Files.isDirectory(directory))
                .map(directory -> "it was started in " + directory + ", which is not on this machine");
    }

    /**
     * Runs the tests that are left, and gives the configurations at least this many repeats.
     *
     * @param flags these replace recorded ones. Each {@link #CELL} limits the repeats to the configuration of a test
     */
    public ExitCode execute(GlomersCommand caller, int repeats, List<String> flags, PrintWriter out, PrintWriter err) {
        List<String> arguments = new ArrayList<>(run.manifest().argv());
        arguments.replaceAll(StoredSecrets::revealWord);
        arguments.addAll(1, List.of(RUN + "=" + run.directory(), REPEATS + "=" + repeats));
        arguments.addAll(arguments.contains("--") ? arguments.indexOf("--") : arguments.size(), flags);
        return ExitCode.of(((Program) caller.spec().root().userObject()).execute(arguments, out, err));
    }
}
