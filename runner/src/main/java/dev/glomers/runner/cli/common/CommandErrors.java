package dev.glomers.runner.cli.common;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.support.UserError;
import java.io.PrintWriter;
import java.io.UncheckedIOException;

/** Reports the exception with which a command has ended. */
public final class CommandErrors {
    private CommandErrors() {}

    /** Prints the message of a failure, and a stack trace only if it is a bug in Glomers. */
    public static ExitCode print(Exception failure, PrintWriter err) {
        if (failure instanceof Handover.Finished finished) {
            return ExitCode.of(finished.exitCode());
        }
        if (failure instanceof UserError error) {
            err.println(Terminal.multiline(error.text()));
            return error.isInput() ? ExitCode.BAD_INPUT : ExitCode.ENGINE_FAILED;
        }
        if (failure instanceof InvalidTestException || failure instanceof ScenarioException) {
            err.println(Terminal.multiline(String.valueOf(failure.getMessage())));
            return ExitCode.BAD_INPUT;
        }
        if (failure instanceof ArchiveException
                || failure instanceof UncheckedIOException
                || failure instanceof TracerFailure) {
            err.println(Terminal.multiline(String.valueOf(failure.getMessage())));
            return ExitCode.ENGINE_FAILED;
        }
        err.println("Internal error in glomers. Please report it:");
        failure.printStackTrace(err);
        return ExitCode.ENGINE_FAILED;
    }
}
