package dev.glomers.bench.support;

import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The directory in which the relative paths of a command line begin. It is that of this process, unless the command line
 * is the recorded one of a run that was started elsewhere. A JVM cannot change its own directory.
 */
public final class WorkingDirectory {
    private static final Path OF_PROCESS = Path.of("").toAbsolutePath();
    private static final RunScope.Key<AtomicReference<Path>> CURRENT =
            new RunScope.Key<>(() -> new AtomicReference<>(OF_PROCESS));

    private WorkingDirectory() {}

    /** The absolute path. */
    public static Path get() {
        return Objects.requireNonNull(CURRENT.current().get());
    }

    /** Holds for the rest of this {@link RunScope}. */
    public static void set(Path directory) {
        CURRENT.current().set(directory);
    }

    /** The path by which this process finds a path of the command line. It stays relative if it can, for messages. */
    public static Path resolve(Path written) {
        return get().equals(OF_PROCESS) ? written : get().resolve(written);
    }
}
