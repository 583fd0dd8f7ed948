package dev.glomers.bench.check;

import java.io.IOException;

/** Recognizes errors that a full memory causes. */
public final class MemoryErrors {
    private MemoryErrors() {}

    public interface Work<T> {
        T run() throws IOException;
    }

    /** Does the work, or returns the other value if the memory is too small for it. */
    public static <T> T orElse(Work<T> work, T otherwise) throws IOException {
        try {
            return work.run();
        } catch (RuntimeException | Error e) {
            if (isCauseOf(e)) {
                return otherwise;
            }
            throw e;
        }
    }

    /**
     * Looks at all causes, since the JVM wraps an {@link OutOfMemoryError} that comes while it links a lambda or loads
     * a class. It also reuses one such error, so a resource that runs out of memory again while it closes turns the
     * error into the cause of an {@link IllegalArgumentException}: an exception cannot suppress itself.
     */
    public static boolean isCauseOf(Throwable error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (at instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }
}
