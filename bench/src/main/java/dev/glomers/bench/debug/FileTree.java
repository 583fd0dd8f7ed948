package dev.glomers.bench.debug;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/** Copies the files of a node. Links stay links, and sockets, pipes and devices are left out. */
final class FileTree {
    private FileTree() {}

    /** Returns the number of regular files. */
    static int copy(Path from, Path to) throws IOException {
        if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
            throw new DebugException(to + " already exists. Name a new file or directory.");
        }
        Path parent = Files.createDirectories(to.toAbsolutePath().resolveSibling(""));
        for (Path above = parent.toRealPath(); above != null; above = above.getParent()) {
            if (Files.isSameFile(above, from)) {
                throw new DebugException(to + " is inside the directory that should be copied. Name another place.");
            }
        }
        return copyEntry(from, to);
    }

    private static int copyEntry(Path from, Path to) throws IOException {
        BasicFileAttributes kind = Files.readAttributes(from, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!kind.isDirectory()) {
            if (!kind.isOther()) {
                Files.copy(from, to, LinkOption.NOFOLLOW_LINKS);
            }
            return kind.isRegularFile() ? 1 : 0;
        }
        Files.createDirectory(to);
        int files = 0;
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.sorted().toList()) {
                files += copyEntry(entry, to.resolve(entry.getFileName()));
            }
        }
        return files;
    }
}
