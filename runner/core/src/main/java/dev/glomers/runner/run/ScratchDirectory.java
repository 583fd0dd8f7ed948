package dev.glomers.runner.run;

import dev.glomers.bench.process.os.OwnedDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** The temporary directories of a run. */
public final class ScratchDirectory {
    /** As far as the umask allows, others can enter: if we are root, some servers run as another user. */
    static final FileAttribute<?> FOR_ALL =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x"));

    private ScratchDirectory() {}

    public static Path create() {
        try {
            return OwnedDirectories.create(OwnedDirectories.Purpose.RUN);
        } catch (IOException e) {
            throw new UncheckedIOException("temporary files can't be written: " + e.getMessage(), e);
        }
    }
}
