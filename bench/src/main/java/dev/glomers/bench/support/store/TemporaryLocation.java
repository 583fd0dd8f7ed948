package dev.glomers.bench.support.store;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Decides where temporary files go. */
public final class TemporaryLocation {
    public static final Path OF_JAVA = Path.of(System.getProperty("java.io.tmpdir"));

    private TemporaryLocation() {}

    /** The directory in {@code TMPDIR}, which Java itself ignores. A {@code java.io.tmpdir} of the user's wins. */
    public static Path directory() {
        String variable = System.getenv().getOrDefault("TMPDIR", "");
        if (variable.isEmpty() || !OF_JAVA.equals(Path.of("/tmp"))) {
            return OF_JAVA;
        }
        try {
            Path chosen = Path.of(variable).toAbsolutePath();
            return Files.isDirectory(chosen) && Files.isWritable(chosen) ? chosen : OF_JAVA;
        } catch (InvalidPathException e) {
            return OF_JAVA;
        }
    }
}
