package dev.glomers.bench.process.cache;

import dev.glomers.bench.process.image.ContainerFiles;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.volume.FileTree;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A directory with one entry for each {@link CacheKey}. Whoever writes, reads or removes an entry holds the lock of its
 * key. An entry counts only while it matches its manifest, which is written last and removed first, so a command may be
 * killed at any moment. The entries that were used least recently go when the cache is too large.
 */
public final class StartupCache {
    private static final long MAX_BYTES = 4L << 30;
    private static final long MILLIS_BETWEEN_ATTEMPTS = 20;
    private static final int BLOCK_BYTES = 4096;
    private static final String MANIFEST = "manifest";
    private static final String FILES = "files";

    /** These stay open, because closing any channel of a file releases all locks that this process has on it. */
    private static final Map<Path, FileChannel> LOCK_FILES = new TreeMap<>();

    private static @Nullable StartupCache ofUser;

    private final Path directory;
    private final long maxBytes;

    /** Fills the empty directory of a new entry. */
    @FunctionalInterface
    public interface Writer {
        /** Returns false if the files may be used once, but must not be kept. */
        boolean write(Path files) throws IOException, InterruptedException;
    }

    /** Reads the directory of an entry, and must not change it. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(Path files) throws IOException;
    }

    StartupCache(Path directory, long maxBytes) {
        this.directory = directory;
        this.maxBytes = maxBytes;
    }

    /** The user's cache, which need not exist. */
    public static StartupCache inHome() {
        return new StartupCache(ContainerFiles.cacheOfUser().resolve("startup"), MAX_BYTES);
    }

    /** The user's cache if it can hold the files of overlays, and otherwise one that lasts until this JVM exits. */
    public static synchronized StartupCache usable() throws IOException {
        if (ofUser == null) {
            ofUser = inHome().create()
                    ? inHome()
                    : new StartupCache(
                            OwnedDirectories.untilExit(OwnedDirectories.create(OwnedDirectories.Purpose.RUN))
                                    .resolve("startup"),
                            MAX_BYTES);
        }
        return ofUser;
    }

    private boolean create() {
        try {
            tryLock("0".repeat(64)).ifPresent(StartupCache::release);
            // An overlay marks the directories that it has replaced with an extended attribute.
            Files.setAttribute(directory, "user:glomers", new byte[] {1});
            // An overlay, such as the root of a container, refuses the whiteouts of another one.
            return Files.isWritable(directory)
                    && !Files.getFileStore(directory).type().equals("overlay");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Whether the key has an entry, which may be outdated. */
    public boolean has(String key) {
        return !savedManifest(directory.resolve(key)).isEmpty();
    }

    /** Reads the entry of a key, after writing it if it is missing, damaged or outdated. Waits while someone else uses it. */
    public <T> T use(String key, Reader<Boolean> isCurrent, Writer writer, Reader<T> reader)
            throws IOException, InterruptedException {
        Path entry = directory.resolve(key);
        Optional<FileLock> lock = tryLock(key);
        for (; lock.isEmpty(); lock = tryLock(key)) {
            Thread.sleep(MILLIS_BETWEEN_ATTEMPTS);
        }
        try {
            if (!isComplete(entry) || !isCurrent.read(entry.resolve(FILES))) {
                delete(entry);
                if (writer.write(Files.createDirectories(entry.resolve(FILES)))) {
                    Files.writeString(entry.resolve(MANIFEST), manifestOf(entry));
                    shrink();
                }
            }
            Files.setLastModifiedTime(entry, FileTime.from(Instant.now()));
            return reader.read(entry.resolve(FILES));
        } finally {
            if (!Files.exists(entry.resolve(MANIFEST))) {
                delete(entry);
            }
            release(lock.get());
        }
    }

    /** The space that an entry takes, and the number and size of its files, which a crash of this machine can change. */
    private static String manifestOf(Path entry) throws IOException {
        FileTree files = FileTree.of(entry.resolve(FILES));
        int count = files.entries().size();
        return (files.bytes() + (count + 2L) * BLOCK_BYTES) + " " + count + " " + files.bytes();
    }

    private static boolean isComplete(Path entry) throws IOException {
        return !savedManifest(entry).isEmpty() && savedManifest(entry).equals(manifestOf(entry));
    }

    /** Empty if the entry has none. */
    private static String savedManifest(Path entry) {
        try {
            String text = Files.readString(entry.resolve(MANIFEST));
            return text.matches("\\d{1,18} \\d+ \\d+") ? text : "";
        } catch (IOException e) {
            return "";
        }
    }

    private void shrink() throws IOException {
        long bytes = 0;
        for (Path entry : entries()) {
            String manifest = savedManifest(entry);
            bytes += manifest.isEmpty() ? 0 : Long.parseLong(manifest.substring(0, manifest.indexOf(' ')));
            if (manifest.isEmpty() || bytes > maxBytes) {
                remove(entry);
            }
        }
    }

    /** All entries, with the one that was used last at the front. */
    public List<Path> entries() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        Map<Path, Long> times = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> String.valueOf(file.getFileName()).matches("[0-9a-f]{64}"))
                    .forEach(entry -> times.put(entry, entry.toFile().lastModified()));
        }
        List<Path> entries = new ArrayList<>(times.keySet());
        entries.sort(Comparator.comparing(entry -> -times.getOrDefault(entry, 0L)));
        return entries;
    }

    /** The incomplete entries that killed commands have left. */
    public List<Path> leftovers() throws IOException {
        List<Path> leftovers = new ArrayList<>();
        for (Path entry : entries()) {
            if (savedManifest(entry).isEmpty()) {
                tryLock(String.valueOf(entry.getFileName())).ifPresent(lock -> {
                    leftovers.add(entry);
                    release(lock);
                });
            }
        }
        return leftovers;
    }

    /** Removes an entry, unless a test is using it. */
    public void remove(Path entry) throws IOException {
        Optional<FileLock> lock = tryLock(String.valueOf(entry.getFileName()));
        if (lock.isPresent()) {
            delete(entry);
            release(lock.get());
        }
    }

    private static void delete(Path entry) {
        TemporaryDirectory.delete(entry.resolve(MANIFEST));
        TemporaryDirectory.delete(entry);
    }

    /** Each key has one byte of the lock file. Empty if another process or thread holds it. */
    private Optional<FileLock> tryLock(String key) throws IOException {
        synchronized (LOCK_FILES) {
            Path file = directory.resolve("lock");
            FileChannel channel = LOCK_FILES.get(file);
            if (channel == null || !channel.isOpen() || !Files.exists(file)) {
                // The files of a system may contain its secrets.
                Files.createDirectories(directory.resolveSibling(""));
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                LOCK_FILES.put(file, channel);
            }
            try {
                return Optional.ofNullable(channel.tryLock(Long.parseLong(key.substring(0, 15), 16), 1, false));
            } catch (OverlappingFileLockException e) {
                return Optional.empty();
            }
        }
    }

    private static void release(FileLock lock) {
        try {
            lock.release();
        } catch (IOException e) {
            // The channel is closed, which has released the lock too.
        }
    }
}
