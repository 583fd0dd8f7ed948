package dev.glomers.bench.input;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Puts the errors of file operations into words. */
final class FileErrors {
    private FileErrors() {}

    /** Says why a file can't be read, without its name. */
    static String reason(IOException error) {
        if (error instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (error instanceof FileSystemException ofFile) {
            return Objects.requireNonNullElse(ofFile.getReason(), "it can't be read");
        }
        return String.valueOf(error.getMessage());
    }
}
