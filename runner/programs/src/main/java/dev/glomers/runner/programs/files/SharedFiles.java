package dev.glomers.runner.programs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;

/** Writes the files of a node, which running tests and the user of a container may read at any time. */
public final class SharedFiles {
    private static final Set<PosixFilePermission> FOR_ALL = PosixFilePermissions.fromString("rwxr-xr-x");

    private SharedFiles() {}

    /** Replaces the file in one step, and makes it executable. A file that already has this content keeps its time. */
    public static void write(Path file, byte[] content) throws IOException {
        if (Files.isExecutable(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return;
        }
        Path directory = Files.createDirectories(file.resolveSibling(""));
        Files.setPosixFilePermissions(directory, FOR_ALL);
        Path partial = Files.write(Files.createTempFile(directory, ".", ".partial"), content);
        Files.setPosixFilePermissions(partial, FOR_ALL);
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
