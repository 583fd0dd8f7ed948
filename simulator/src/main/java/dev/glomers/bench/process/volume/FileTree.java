package dev.glomers.bench.process.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import dev.glomers.bench.process.image.Fifos;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The files below a path, as they were when it was scanned. Symbolic links are never followed, and sockets and devices
 * are left out, except for the whiteouts of an overlay.
 *
 * @param entries the root and all below it, each directory before its entries, in a fixed order
 * @param unreadable the files that are left out, and the directories that appear empty, for lack of permission
 */
public record FileTree(Path root, List<Entry> entries, List<Path> unreadable) {
    private static final int TYPE_BITS = 0xf000;
    private static final int FIFO = 0x1000;
    private static final int CHARACTER_DEVICE = 0x2000;
    private static final int DIRECTORY = 0x4000;
    private static final int REGULAR = 0x8000;
    private static final int LINK = 0xa000;

    /** The permissions and the sticky bit. Other users can reach a copy, so no program in it may be set-user-ID. */
    private static final int KEPT_MODE = 0b1_111_111_111;

    private static final int SET_GROUP_ID = 0b10_000_000_000;
    private static final int OWNER_DOES_ALL = 0b111_000_000;

    /**
     * A file of the tree.
     *
     * @param path relative to the root
     * @param mode the type and the permissions, as in {@code st_mode}
     * @param owner the user and the group, as {@code UID:GID}
     * @param inode identifies the file among its hard links
     */
    public record Entry(
            Path path, int mode, long size, FileTime time, FileTime changeTime, String owner, Object inode) {
        public boolean isDirectory() {
            return (mode & TYPE_BITS) == DIRECTORY;
        }

        public boolean isRegular() {
            return (mode & TYPE_BITS) == REGULAR;
        }

        public boolean isLink() {
            return (mode & TYPE_BITS) == LINK;
        }
    }

    public static FileTree of(Path root) throws IOException {
        return of(root, directory -> false);
    }

    /** Leaves out what Glomers itself keeps there, which changes with each test and can be huge. */
    public static FileTree ofUser(Path root) throws IOException {
        return of(root, GlomersFiles::areIn);
    }

    private static FileTree of(Path root, Predicate<Path> isSkipped) throws IOException {
        FileTree tree = new FileTree(root, new ArrayList<>(), new ArrayList<>());
        tree.scan(root, isSkipped);
        return tree;
    }

    private void scan(Path file, Predicate<Path> isSkipped) throws IOException {
        try {
            Map<String, Object> status = status(file);
            Entry entry = entry(root.relativize(file), status);
            int type = entry.mode() & TYPE_BITS;
            boolean isWhiteout = type == CHARACTER_DEVICE && Objects.equals(status.get("rdev"), 0L);
            if (entry.isDirectory() && (file.equals(root) || !isSkipped.test(file))) {
                entries.add(entry);
                for (Path child : children(file)) {
                    scan(child, isSkipped);
                }
            } else if (entry.isRegular() && !Files.isReadable(file)) {
                unreadable.add(file);
            } else if (entry.isRegular() || entry.isLink() || type == FIFO || isWhiteout) {
                entries.add(entry);
            }
        } catch (AccessDeniedException e) {
            unreadable.add(file);
        } catch (NoSuchFileException e) {
            // Another program has just deleted the file.
        }
    }

    private static Map<String, Object> status(Path file) throws IOException {
        return Files.readAttributes(file, "unix:mode,size,lastModifiedTime,ctime,uid,gid,rdev,fileKey", NOFOLLOW_LINKS);
    }

    private static Entry entry(Path path, Map<String, Object> status) {
        return new Entry(
                path,
                (Integer) Objects.requireNonNull(status.get("mode")),
                (Long) Objects.requireNonNull(status.get("size")),
                (FileTime) Objects.requireNonNull(status.get("lastModifiedTime")),
                (FileTime) Objects.requireNonNull(status.get("ctime")),
                status.get("uid") + ":" + status.get("gid"),
                Objects.requireNonNull(status.get("fileKey")));
    }

    /** The user and the group of this process, in the form of {@link Entry#owner}. */
    public static String ownIds() throws IOException {
        return entry(Path.of(""), status(Path.of("/proc/self").toRealPath())).owner();
    }

    static List<Path> children(Path directory) throws IOException {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            stream.forEach(children::add);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        Collections.sort(children);
        return children;
    }

    /** The size of all regular files. */
    public long bytes() {
        return entries.stream().filter(Entry::isRegular).mapToLong(Entry::size).sum();
    }

    /** Keeps these entries, and the directories that contain them. */
    FileTree only(Predicate<Entry> isWanted) {
        List<Entry> kept = new ArrayList<>();
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            boolean containsLast = !kept.isEmpty()
                    && (i == 0 || kept.get(kept.size() - 1).path().startsWith(entry.path()));
            if (containsLast || isWanted.test(entry)) {
                kept.add(entry);
            }
        }
        Collections.reverse(kept);
        return new FileTree(root, kept, unreadable);
    }

    /** Copies the tree with its modes, times, hard links and extended attributes. The target may be an empty directory. */
    public void copyTo(Path target) throws IOException {
        copyTo(target, time -> time);
    }

    /** @param times gives the time of a copy for that of its original */
    public void copyTo(Path target, UnaryOperator<FileTime> times) throws IOException {
        Map<Object, Path> firstNames = new LinkedHashMap<>();
        List<Entry> copied = new ArrayList<>();
        for (Entry entry : entries) {
            Path copy = target.resolve(entry.path());
            Path first = !entry.isDirectory() && !entry.isLink() ? firstNames.get(entry.inode()) : null;
            if (first != null) {
                Files.createLink(copy, first);
            } else if (create(entry, target)) {
                firstNames.put(entry.inode(), copy);
                copied.add(entry);
            }
        }
        // A directory gets its time and its mode when nothing more is added to it.
        Collections.reverse(copied);
        for (Entry entry : copied) {
            Path copy = target.resolve(entry.path());
            // Java opens a file to set its time. No node can see that of a FIFO or a whiteout.
            if (entry.isRegular() || entry.isDirectory() || entry.isLink()) {
                Files.setAttribute(copy, "lastModifiedTime", times.apply(entry.time()), NOFOLLOW_LINKS);
            }
            if (!entry.isLink()) {
                Files.setAttribute(
                        copy, "unix:mode", entry.mode() & (KEPT_MODE | (entry.isDirectory() ? SET_GROUP_ID : 0)));
            }
        }
    }

    /**
     * Java would open the device to copy it. Any user may create this one.
     *
     * @param scratch an unused path whose name no locale can garble
     */
    private static void createWhiteout(Path file, Path scratch) throws IOException {
        Process mknod = new ProcessBuilder("mknod", scratch.toAbsolutePath().toString(), "c", "0", "0")
                .redirectErrorStream(true)
                .start();
        String output = new String(mknod.getInputStream().readAllBytes(), UTF_8);
        if (mknod.onExit().join().exitValue() != 0) {
            throw new IOException(output.strip());
        }
        Files.move(scratch, file);
    }

    /** Returns false if the original has been deleted since the scan. */
    private boolean create(Entry entry, Path target) throws IOException {
        Path copy = target.resolve(entry.path());
        Path original = root.resolve(entry.path());
        try {
            if ((entry.mode() & TYPE_BITS) == FIFO) {
                Fifos.create(copy, target.resolve(".fifo-" + UUID.randomUUID()));
            } else if ((entry.mode() & TYPE_BITS) == CHARACTER_DEVICE) {
                createWhiteout(copy, target.resolve(".whiteout-" + UUID.randomUUID()));
            } else if (!entry.isDirectory() || !Files.isDirectory(copy, NOFOLLOW_LINKS)) {
                Files.copy(original, copy, NOFOLLOW_LINKS, COPY_ATTRIBUTES);
            }
        } catch (NoSuchFileException e) {
            if (Files.exists(original, NOFOLLOW_LINKS)) {
                throw e;
            }
            return false;
        }
        if (entry.isDirectory() || entry.isRegular()) {
            Files.setAttribute(copy, "unix:mode", OWNER_DOES_ALL);
        }
        return true;
    }
}
