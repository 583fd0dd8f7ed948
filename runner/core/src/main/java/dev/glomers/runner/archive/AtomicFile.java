package dev.glomers.runner.archive;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.io.FileUtils;

/** Writes files completely or not at all. Devices, FIFOs and symbolic links are written to, not replaced. */
public final class AtomicFile {
    private static final AtomicLong COUNT = new AtomicLong();

    private AtomicFile() {}

    /** Replaces the file. For files that can be recreated. */
    public static void write(Path file, String text) {
        write(file, text, false);
    }

    /** Replaces the file, which also survives a power failure. */
    public static void writeDurably(Path file, String text) {
        write(file, text, true);
    }

    private static void write(Path file, String text, boolean isDurable) {

        // Each writer needs its own temporary file. Files.createTempFile makes files that only their owner may read.
        Path aside = file.resolveSibling(".%s.%s-%s.tmp"
                .formatted(file.getFileName(), ProcessHandle.current().pid(), COUNT.incrementAndGet()));
        try {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                    && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.writeString(file, text);
                return;
            }
            Files.write(aside, text.getBytes(StandardCharsets.UTF_8));
            if (isDurable) {
                force(aside, StandardOpenOption.WRITE);
            }
            Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            FileUtils.deleteQuietly(aside.toFile());
            throw ArchiveException.notWritten(file, e);
        }
        if (isDurable) {
            try {
                // Without the directory's entries, the file would not survive a power failure.
                force(file.toAbsolutePath().resolveSibling(""), StandardOpenOption.READ);
            } catch (IOException e) {
                // Some systems can't open a directory. They write its entries to disk when they choose to.
            }
        }
    }

    private static void force(Path path, OpenOption mode) throws IOException {
        try (FileChannel channel = FileChannel.open(path, mode)) {
            channel.force(true);
        }
    }
}
