package dev.glomers.runner.archive;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.apache.commons.io.FileUtils;

/**
 * The data files of a test's nodes. Servers preallocate hundreds of megabytes, so the archive keeps them only for
 * failures.
 */
public final class NodeStorage {
    /** The compressed files, in a store. */
    public static final String PACKED = "node-storage.tar.gz";

    private static final String DIRECTORY = "node-storage";
    /** Reading more would delay the run. Files of this size are usually sparse, and take little space as they are. */
    private static final long MAX_BYTES = 8L << 30;

    private NodeStorage() {}

    /** Deletes the nodes' files if the cell is valid and within its limits, and compresses them otherwise. */
    public static void settle(Path store, CellRecord cell) {
        if (cell.status() == CellStatus.VALID && cell.grade() != Grade.MISSED) {
            discard(store);
        } else {
            pack(store);
        }
    }

    /**
     * Replaces the nodes' files with {@link #PACKED}. If that fails, the files stay, because they must not cost a cell
     * its result.
     */
    public static void pack(Path store) {
        Path directory = store.resolve(DIRECTORY);
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) || Removal.bytes(directory) > MAX_BYTES) {
            return;
        }
        Path temporary = store.resolve("." + PACKED + ".tmp");
        try (Stream<Path> walk = Files.walk(directory)) {
            List<Path> files = walk.sorted().toList();
            if (!files.stream().allMatch(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))) {
                write(store, files, temporary);
                Files.move(temporary, store.resolve(PACKED), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException | UncheckedIOException e) {
            FileUtils.deleteQuietly(temporary.toFile());
            return;
        }
        discard(store);
    }

    public static void discard(Path store) {
        try {
            Removal.remove(store.resolve(DIRECTORY));
        } catch (ArchiveException e) {
            // A node can make its files impossible to delete. The cell's result does not depend on them.
        }
    }

    private static void write(Path store, List<Path> files, Path packed) throws IOException {
        GzipParameters parameters = new GzipParameters();
        parameters.setCompressionLevel(Deflater.BEST_SPEED);
        parameters.setBufferSize(1 << 16);
        try (OutputStream file = Files.newOutputStream(packed);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(
                        new BufferedOutputStream(new GzipCompressorOutputStream(file, parameters), 1 << 16), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (Path each : files) {
                add(tar, each, store.relativize(each).toString());
            }
        }
    }

    /** Skips sockets and pipes, which have no content. */
    private static void add(TarArchiveOutputStream tar, Path file, String name) throws IOException {
        if (Files.isSymbolicLink(file)) {
            TarArchiveEntry link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(file).toString());
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
        } else if (Files.isDirectory(file) || Files.isRegularFile(file)) {
            TarArchiveEntry entry = new TarArchiveEntry(file, name);
            // PostgreSQL refuses a data directory that others can read.
            entry.setMode(entry.getMode() & ~0077);
            // GNU tar warns about the header for this time.
            entry.setCreationTime(null);
            tar.putArchiveEntry(entry);
            if (Files.isRegularFile(file)) {
                Files.copy(file, tar);
            }
            tar.closeArchiveEntry();
        }
    }
}
