package dev.glomers.bench.support.store;

import dev.glomers.bench.support.NodeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Decides where temporary files go. */
public final class TemporaryLocation {
    public static final Path OF_JAVA = Path.of(System.getProperty("java.io.tmpdir"));

    private TemporaryLocation() {}

    /**
     * The directory in {@code TMPDIR}, which Java itself ignores. A {@code java.io.tmpdir} of the user's wins. On macOS, containers
     * have to see these files.
     */
    public static Path directory() {
        NodeHost machine = NodeHost.here();
        if (!machine.needsContainer()) {
            return chosen().filter(any -> OF_JAVA.equals(Path.of("/tmp"))).orElse(OF_JAVA);
        }
        Path home = Path.of(System.getProperty("user.home"));
        return chosen().filter(machine::shares)
                .or(() -> created(home.resolve(".cache/glomers/tmp")))
                .orElse(OF_JAVA);
    }

    private static Optional<Path> created(Path directory) {
        try {
            return Optional.of(Files.createDirectories(directory));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Path> chosen() {
        try {
            return Optional.ofNullable(System.getenv("TMPDIR"))
                    .filter(variable -> !variable.isEmpty())
                    .map(variable -> Path.of(variable).toAbsolutePath())
                    .filter(directory -> Files.isDirectory(directory) && Files.isWritable(directory));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
