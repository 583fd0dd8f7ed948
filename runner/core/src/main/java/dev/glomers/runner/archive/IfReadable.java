package dev.glomers.runner.archive;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.io.function.IOSupplier;

/** Reads optional files of the archive. A file that is missing, damaged or unreadable gives an empty result. */
public final class IfReadable {
    private IfReadable() {}

    /** What the reader returns; empty if it can't read a file. */
    public static <T> Optional<T> get(IOSupplier<T> reader) {
        return get(reader, problem -> {});
    }

    /** @param problems gets the message of an error, which names the file */
    public static <T> Optional<T> get(IOSupplier<T> reader, Consumer<String> problems) {
        try {
            return Optional.of(reader.get());
        } catch (IOException | ArchiveException e) {
            problems.accept(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
