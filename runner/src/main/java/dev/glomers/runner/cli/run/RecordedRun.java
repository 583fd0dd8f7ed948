package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ExtensionFlags;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;

/** {@code glomers run --resume RUN} without an experiment, which continues a run with the command line that it records. */
final class RecordedRun {
    private static final List<String> ALLOWED_FLAGS = List.of("--resume", "--repeats", "--results");

    private RecordedRun() {}

    /** @param repeats how many each configuration is to have at least */
    static ExitCode resume(Path directory, int repeats, GlomersCommand command) throws InterruptedException {
        for (OptionSpec flag : command.spec().commandLine().getParseResult().matchedOptions()) {
            if (!ALLOWED_FLAGS.contains(flag.longestName())) {
                throw new UserError(
                        flag.longestName() + ": found no EXPERIMENT, so the run continues with its own flags"
                                + "\n    remove this flag, or add --resume to the run's whole command line");
            }
        }
        Run run = Archive.read(directory);
        ExtensionFlags.obstacle(run.manifest()).ifPresent(why -> {
            throw new UserError("--resume: found " + directory + ", whose command line can't be repeated\n    " + why
                    + "\n    name the experiment and its flags too");
        });
        Class<?> main = command.spec().root().userObject().getClass();
        try {
            Process process = ExtensionFlags.process(main, run, List.of(), repeats)
                    .inheritIO()
                    .start();
            return ExitCode.of(ShutdownGuard.during(process.toHandle()::destroy, () -> process.waitFor()));
        } catch (IOException e) {
            throw new UncheckedIOException("glomers run can't be started: " + e.getMessage(), e);
        }
    }
}
