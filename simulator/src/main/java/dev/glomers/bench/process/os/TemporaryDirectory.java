package dev.glomers.bench.process.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A directory for the files of nodes, which is deleted after their test. A program that is killed, such as
 * {@code go run}, leaves temporary files behind. In virtual time, their random names follow from the seed, so the next
 * test with this seed would find them.
 */
public final class TemporaryDirectory implements AutoCloseable {
    private @Nullable Path directory;
    private String name = "";
    /** The directories that {@link #createWhileUsed} created, with each parent after its children. */
    private final Deque<Path> created = new ArrayDeque<>();

    private final List<Process> dying = new ArrayList<>();

    /** Creates the directory at the first call. */
    public Path path() throws IOException {
        if (directory == null) {
            directory = OwnedDirectories.create(OwnedDirectories.Purpose.TEST);
            name = String.valueOf(directory.getFileName());
        }
        return directory;
    }

    /** Creates an empty file in this directory that only its owner can read. */
    public Path privateFile(String name) throws IOException {
        return Files.createFile(
                path().resolve(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** The same text in each test, if it names files in this directory. */
    public String withoutName(String text) {

        return name.isEmpty() || !text.contains(name) ? text : text.replace(name, "bench-nodes");
    }

    /**
     * Returns another path of a file, which has the same length in each test, wherever the file is. The parent of the
     * file is created as by {@link #createWhileUsed}.
     */
    public Path shortened(Path file, String parent) throws IOException {
        Path link = path().resolve(parent);
        if (!Files.isSymbolicLink(link)) {
            Path target = file.toAbsolutePath().resolveSibling("");
            Files.createSymbolicLink(link, createWhileUsed(target));
        }
        return link.resolve(file.getFileName());
    }

    /**
     * Creates a directory elsewhere, with its parents. {@link #close} deletes the directories that did not exist
     * before, if they are still empty.
     */
    public Path createWhileUsed(Path other) throws IOException {
        Path absolute = other.toAbsolutePath();
        Path parent = absolute.getParent();
        if (parent != null && !Files.isDirectory(absolute)) {
            createWhileUsed(parent);
            created.push(Files.createDirectories(absolute));
        }
        return other;
    }

    /** Notes a process that has been killed, but may still use this directory. */
    public void addDyingUser(Process process) {
        dying.add(process);
    }

    /** Waits until those processes are gone. */
    public void awaitDyingUsers() {
        for (Process process : dying) {
            while (process.isAlive()) {
                Uninterrupted.run(process::waitFor);
            }
        }
        dying.clear();
    }

    /** Deletes the directory, if there is one, and the empty directories of {@link #createWhileUsed}. */
    @Override
    public void close() {
        awaitDyingUsers();
        while (!created.isEmpty()) {
            // This fails for a directory that is not empty, which must stay.
            created.pop().toFile().delete();
        }
        if (directory != null) {
            delete(directory);
        }
    }

    /** Deletes a directory as far as that is possible. */
    public static void delete(Path directory) {
        try {
            if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                // An overlay leaves a directory without any permissions.
                if (!Files.isReadable(directory) || !Files.isWritable(directory) || !Files.isExecutable(directory)) {
                    Files.setAttribute(directory, "unix:mode", Integer.parseInt("700", 8));
                }
                try (Stream<Path> files = Files.list(directory)) {
                    // The owner's file goes last, so that a deletion that is killed can be completed later.
                    files.sorted(Comparator.comparing(file -> file.endsWith(OwnedDirectories.OWNER)))
                            .toList()
                            .forEach(TemporaryDirectory::delete);
                }
            }
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            // For example, the file belongs to another user. It stays, as in /tmp.
        }
    }
}
