package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.support.Seed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A flipped bit or a truncated tail in one file of a node. Random positions are before the last byte that is not zero,
 * because most of a preallocated log is unused, and damage there would test nothing.
 *
 * @param offset the byte whose bit is flipped, or the new length of the file
 */
record FileCorruption(DiskEvent.Kind damage, Path file, long offset, int bit) {
    private static final int MAX_TRUNCATED_BYTES = 4096;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Empty if the directory has no file with data, or if the parameters name a file or a byte that does not exist. */
    static Optional<FileCorruption> choose(
            DiskEvent.Kind damage, Path directory, FaultParameters parameters, Seed fallback) throws IOException {
        Seed seed = new Seed(parameters.number(FaultParameters.SEED).orElse(fallback.value()));
        List<Path> files = new ArrayList<>(regularFiles(directory));
        if (parameters.get(Corruption.FILE) instanceof String name) {
            files.removeIf(file -> !name.equals("" + directory.relativize(file)));
        }
        for (Seed draw = seed.fork("file"); !files.isEmpty(); draw = draw.next()) {
            Path file = files.remove(draw.below(files.size()));
            long used = usedBytes(file);
            if (used == 0) {
                continue;
            }
            long range = damage == DiskEvent.Kind.FLIPPED_BIT ? used : Math.min(used, MAX_TRUNCATED_BYTES);
            long drawn = used - 1 - seed.fork("offset").below(range);
            long offset = parameters.number(Corruption.OFFSET).orElse(drawn);
            if (offset < Files.size(file)) {
                return Optional.of(new FileCorruption(
                        damage, file, offset, seed.fork("bit").below(Byte.SIZE)));
            }
        }
        return Optional.empty();
    }

    /** Does not follow symbolic links, which may lead to files that do not belong to the test. */
    private static List<Path> regularFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .filter(path -> Files.isReadable(path) && Files.isWritable(path))
                    .sorted()
                    .toList();
        }
    }

    /** The length of a file without the zeros at its end. */
    private static long usedBytes(Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (long end = file.length(); end > 0; end -= BUFFER_BYTES) {
                int length = (int) Math.min(end, BUFFER_BYTES);
                file.seek(end - length);
                file.readFully(buffer, 0, length);
                for (int i = length; i > 0; i--) {
                    if (buffer[i - 1] != 0) {
                        return end - length + i;
                    }
                }
            }
            return 0;
        }
    }

    /** Keeps the file's modification time, as a fault of the hardware would. */
    void apply() throws IOException {
        var modified = Files.getLastModifiedTime(file);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            if (damage == DiskEvent.Kind.TRUNCATED) {
                open.setLength(offset);
            } else {
                open.seek(offset);
                int old = open.read();
                open.seek(offset);
                open.write(old ^ (1 << bit));
            }
        }
        Files.setLastModifiedTime(file, modified);
    }
}
