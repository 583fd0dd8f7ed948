package dev.glomers.runner.archive;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.function.IORunnable;
import org.jspecify.annotations.Nullable;

/** The archive can't be read or written, or another process writes the run. The message names the file and the fix. */
public final class ArchiveException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String problem;

    ArchiveException(Path file, String problem, String fix, @Nullable Throwable cause) {
        super("%s: %s. %s".formatted(file, problem, fix), cause);
        this.problem = problem;
    }

    public static ArchiveException notWritten(Path file, IOException cause) {
        return notWritten(file, "", cause);
    }

    /** Does something that writes a file. */
    static void writing(Path file, IORunnable action) {
        try {
            action.run();
        } catch (IOException e) {
            throw notWritten(file, e);
        }
    }

    /** A cell can't be written. Its files are deleted in this case. */
    public static ArchiveException ofCell(String cellId, Path runDir, IOException cause) {
        return notWritten(Archive.cellFolder(runDir, cellId), "test " + cellId + " ", cause);
    }

    private static ArchiveException notWritten(Path file, String what, IOException cause) {
        // The system's reason, such as "No space left on device". The message of its exception begins with the file.
        String reason = cause instanceof FileSystemException known ? known.getReason() : cause.getMessage();
        return new ArchiveException(
                file,
                what + "can't be written ("
                        + Objects.requireNonNullElse(reason, cause.getClass().getSimpleName()) + ")",
                "Check that the directory is writable and that the disk has free space",
                cause);
    }

    /** The problem alone. It continues a sentence that starts with the file's name. */
    String problem() {
        return problem;
    }
}
