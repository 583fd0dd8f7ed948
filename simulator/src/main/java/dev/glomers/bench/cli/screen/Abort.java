package dev.glomers.bench.cli.screen;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.UnplayableWorkloadException;
import dev.glomers.bench.process.os.MachineLimits;
import dev.glomers.bench.scenario.ScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Why a command of the bench ended without a result.
 *
 * @param message for the user
 */
public record Abort(Kind kind, String message) {
    public enum Kind {
        /** The test cannot run as it was described. */
        INVALID_TEST,
        /** The workload cannot run with this number of clients. Maelstrom starts such a test, and crashes. */
        UNPLAYABLE_WORKLOAD,
        STORE_NOT_WRITABLE,
        INTERRUPTED,
        OUT_OF_MEMORY
    }

    /**
     * Explains an exception of a test on the current thread, and restores the thread's interrupt flag if it was
     * interrupted. Empty if the exception is a bug of the bench, which the caller should throw again.
     */
    public static Optional<Abort> of(Throwable thrown, Path workingDirectory) {
        String message = String.valueOf(thrown.getMessage());
        if (thrown instanceof UnplayableWorkloadException) {
            return Optional.of(new Abort(Kind.UNPLAYABLE_WORKLOAD, message));
        }
        if (thrown instanceof InvalidTestException || thrown instanceof ScenarioException) {
            return Optional.of(new Abort(Kind.INVALID_TEST, message));
        }
        boolean isOfFile = thrown instanceof IOException || thrown instanceof UncheckedIOException;
        // An interrupt during a write closes the file, which causes an IOException.
        if (thrown instanceof InterruptedException
                || (isOfFile && Thread.currentThread().isInterrupted())) {
            Thread.currentThread().interrupt();
            return Optional.of(new Abort(Kind.INTERRUPTED, "Interrupted."));
        }
        if (isOfFile) {
            String limit =
                    MachineLimits.explain(message).map(text -> ": " + text).orElse("");
            return Optional.of(new Abort(
                    Kind.STORE_NOT_WRITABLE,
                    "The simulator could not write its store below " + workingDirectory + ": " + message + limit));
        }
        if (MemoryErrors.isCauseOf(thrown)) {
            return Optional.of(new Abort(
                    Kind.OUT_OF_MEMORY,
                    "Out of memory: the simulator has filled its heap of "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB; give it more with BENCH_HEAP_MIB, or run a smaller test."));
        }
        return Optional.empty();
    }

    public int exitCode() {
        return kind == Kind.INVALID_TEST ? ExitCodes.BAD_ARGUMENTS : ExitCodes.CRASHED;
    }
}
