package dev.glomers.runner.archive;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** Moves the directories of tests, and copies those that may come from other machines, without links. */
public final class CellDirectory {
    private CellDirectory() {}

    /** Makes a directory and those above it, as far as they are missing. */
    public static Path create(Path directory) {
        try {
            Files.createDirectories(directory);
            return directory;
        } catch (IOException e) {
            throw ArchiveException.notWritten(directory, e);
        }
    }

    /** What is in a directory, by a pattern such as {@code *.json}; nothing if there is no such directory. */
    public static List<Path> list(Path directory, String names) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, names)) {
            List<Path> all = new ArrayList<>();
            entries.forEach(all::add);
            return all;
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new ArchiveException(directory, "can't be listed", "Check that the directory is readable", e);
        }
    }

    /** Moves a directory, also to another file system. */
    public static void move(Path from, Path to) throws IOException {
        try {
            Files.move(from, to);
        } catch (DirectoryNotEmptyException e) {
            // Files.move can only rename a directory with files in it.
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.toList()) {
                    Files.copy(
                            file,
                            to.resolve(from.relativize(file)),
                            LinkOption.NOFOLLOW_LINKS,
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
            PathUtils.delete(from);
        }
    }

    /** Copies all but {@code cell.json}, which is written last and marks the cell as complete. */
    static void copy(Path from, Path to) {
        try {
            for (Path closed : copyReadable(from, to)) {
                throw new ArchiveException(closed, "can't be read", "Check that you have permission to read it", null);
            }
        } catch (IOException e) {
            throw ArchiveException.notWritten(to, e);
        }
    }

    /** Copies all but {@code cell.json}, and returns the files and directories that can't be read. */
    public static List<Path> copyReadable(Path from, Path to) throws IOException {
        List<Path> closed = new ArrayList<>();
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                Files.createDirectories(to.resolve(from.relativize(directory)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!attributes.isRegularFile() || file.equals(from.resolve(Archive.CELL))) {
                    return FileVisitResult.CONTINUE;
                }
                if (!Files.isReadable(file)) {
                    return visitFileFailed(file, new IOException("not readable"));
                }
                Files.copy(file, to.resolve(from.relativize(file)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                closed.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return closed;
    }
}
