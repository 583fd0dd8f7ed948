package dev.glomers.runner.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Copies the files of an archived test to another one, as long as they are what they were. Hard links would let an edit
 * in one run change the other. From Java 20 on, {@link Files#copy} makes a clone if the file system can.
 */
public final class TestFiles {
    /** A copy of more takes about as long as a test. */
    private static final long MAX_BYTES = 1 << 30;

    /** Each test writes these itself. They are only checked. */
    private static final List<String> OWN = List.of(Archive.CELL, TestRecord.FILE);

    private TestFiles() {}

    /** The digests of a test's files by their relative paths, without its earlier tries. Empty if they cannot all be copied. */
    public static Optional<SortedMap<String, String>> digests(Path directory) {
        SortedMap<String, String> digests = new TreeMap<>();
        long bytes = 0;
        try (Stream<Path> walk = Files.walk(directory)) {
            for (Path file : walk.toList()) {
                Path name = directory.relativize(file);
                if (name.startsWith(Archive.TRIES) || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    continue;
                }
                bytes += Files.size(file);
                if (bytes > MAX_BYTES || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    return Optional.empty();
                }
                digests.put(name.toString(), checksumOf(file));
            }
            return Optional.of(digests);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** This only has to notice damage. */
    private static String checksumOf(Path file) throws IOException {
        return Files.size(file) + " " + FileUtils.checksumCRC32(file.toFile());
    }

    /** Returns false if a file has another digest. Some of the others may have been copied by then. */
    public static boolean copy(Path from, SortedMap<String, String> digests, Path to) throws IOException {
        for (Map.Entry<String, String> file : digests.entrySet()) {
            Path source = from.resolve(file.getKey());
            Path target = to.resolve(file.getKey()).normalize();
            // An archive may come from somebody else.
            if (!target.startsWith(to.normalize()) || !Files.isRegularFile(source, LinkOption.NOFOLLOW_LINKS)) {
                return false;
            }
            boolean isCopied = !OWN.contains(file.getKey());
            if (isCopied) {
                Files.createDirectories(target.resolveSibling(""));
                Files.copy(source, target);
            }
            if (!checksumOf(isCopied ? target : source).equals(file.getValue())) {
                return false;
            }
        }
        return true;
    }
}
