package dev.glomers.bench.process.os;

import dev.glomers.bench.support.store.TemporaryLocation;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * Creates all temporary directories of Glomers. A file in each names the JVM that owns it, so that {@code glomers clean}
 * and later runs can remove what a killed JVM has left, and nothing else.
 */
public final class OwnedDirectories {
    /** The file that names the owner, which is the first in each directory. */
    public static final String OWNER = ".owner";

    /** What a directory is for, which its name shows. */
    public enum Purpose {
        TEST("bench-nodes-"),
        RUN("glomers-explore"),
        IMAGE_NOTES("run-"),
        UNPACKING(".unpacking-");

        private final String prefix;

        Purpose(String prefix) {
            this.prefix = prefix;
        }
    }

    private static final int ROOT = 0;
    private static final int MAX_OWNER_BYTES = 1024;

    /** The parents from which this JVM has removed the orphans. */
    private static final Set<Path> SWEPT = new ConcurrentSkipListSet<>();

    private OwnedDirectories() {}

    public static Path create(Purpose purpose) throws IOException {
        return create(TemporaryLocation.directory(), purpose);
    }

    /**
     * Also removes the orphans in the parent, the first time. Other users cannot enter the new directory, unless we
     * are root: some servers then run as another user, so the umask decides.
     */
    public static Path create(Path parent, Purpose purpose) throws IOException {
        if (!DryRun.isActive() && SWEPT.add(parent)) {
            orphansIn(parent).forEach(TemporaryDirectory::delete);
        }
        String owner = ProcessOwner.self();
        // A node may see this name, and the names that Java draws differ in length.
        long number = UUID.randomUUID().getMostSignificantBits();
        Path directory =
                Files.createDirectory(parent.resolve(purpose.prefix + String.format(Locale.ROOT, "%016x", number)));
        if (!Files.getAttribute(directory, "unix:uid").equals(ROOT)) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
        Files.writeString(directory.resolve(OWNER), owner);
        return directory;
    }

    /** Deletes a directory when this JVM exits. */
    public static Path untilExit(Path directory) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> TemporaryDirectory.delete(directory)));
        return directory;
    }

    /** The orphans in {@code TMPDIR} and in Java's temporary directory. */
    public static List<Path> orphans() {
        return Stream.of(TemporaryLocation.directory(), TemporaryLocation.OF_JAVA)
                .distinct()
                .flatMap(parent -> orphansIn(parent).stream())
                .toList();
    }

    /** The directories of this user whose JVMs have ended. */
    public static List<Path> orphansIn(Path parent) {
        List<Path> orphans = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, OwnedDirectories::isOrphan)) {
            entries.forEach(orphans::add);
        } catch (IOException | DirectoryIteratorException e) {
            // Nothing can be removed from a directory that is missing or cannot be read.
        }
        return orphans.stream().sorted().toList();
    }

    /** Whether this is a temporary directory of Glomers. */
    public static boolean isOwned(Path entry) {
        String name = String.valueOf(entry.getFileName());
        return Stream.of(Purpose.values()).anyMatch(purpose -> name.startsWith(purpose.prefix))
                && Files.exists(entry.resolve(OWNER), LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean isOrphan(Path entry) {
        if (!isOwned(entry)) {
            return false;
        }
        Path owner = entry.resolve(OWNER);
        try {
            // A directory without an owner is just being created, or is not ours.
            return Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                    && ProcessOwner.isOfThisUser(entry)
                    && Files.isRegularFile(owner, LinkOption.NOFOLLOW_LINKS)
                    && Files.size(owner) <= MAX_OWNER_BYTES
                    && ProcessOwner.isGone(Files.readString(owner));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the path is in such a directory, or is one. */
    public static boolean contain(Path path) {
        return Stream.iterate(path, Objects::nonNull, Path::getParent).anyMatch(OwnedDirectories::isOwned);
    }
}
