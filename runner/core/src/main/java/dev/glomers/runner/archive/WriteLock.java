package dev.glomers.runner.archive;

import dev.glomers.bench.process.os.ProcessOwner;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Marks a run as being written. The system releases the lock when the process ends, which the file's text names. */
record WriteLock(Path file, @Nullable FileChannel channel) {
    static final String FILE = ".writing";
    /** The content of a file that no process locks any more. */
    private static final byte RELEASED = 0;
    /** Processes that only check the lock also hold it for a moment. */
    private static final int ATTEMPTS = 50;

    private static final int MAX_HOLDER_LENGTH = 500;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The locks of this process. POSIX releases a lock when any handle of the file is closed, as after a check. */
    private static final Set<Path> OURS = ConcurrentHashMap.newKeySet();

    /** Begins to write a run or a hunt, and unlocks it if that fails. */
    static <W> W hold(Path runDir, List<String> argv, Function<WriteLock, W> begin) {
        WriteLock lock = hold(runDir, argv);
        try {
            return begin.apply(lock);
        } catch (RuntimeException e) {
            lock.release();
            throw e;
        }
    }

    /** If the file system has no locks, the run continues without one. */
    private static synchronized WriteLock hold(Path runDir, List<String> argv) {
        Path file = fileOf(runDir);
        if (!OURS.add(file)) {
            throw held(runDir);
        }
        FileChannel channel = null;
        try {
            channel = lock(file);
            if (channel == null) {
                OURS.remove(file);
                throw held(runDir);
            }
            replace(channel, self(argv).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The file system has no locks, or no room for the holder's name. If it can't store the run either, the
            // next write fails.
        }
        return new WriteLock(file, channel);
    }

    /** The locked file; null if another process holds the lock. */
    private static @Nullable FileChannel lock(Path file) throws IOException {
        for (int attempt = 1; ; attempt++) {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            boolean isLocked = tryLock(channel);
            boolean isLast = attempt == ATTEMPTS;
            // If another process released the lock after we opened the file, it has deleted the file, and a lock on a
            // deleted file has no effect.
            if (isLocked && (isLast || !isReleased(channel))) {
                return channel;
            }
            channel.close();
            if (isLast) {
                return null;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Opening the file by name and closing it would release our own lock, so this reads the open file. */
    private static boolean isReleased(FileChannel channel) throws IOException {
        ByteBuffer first = ByteBuffer.allocate(1);
        return channel.read(first, 0) == 1 && first.get(0) == RELEASED;
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            // This process already holds the lock, under another path of the directory.
            return false;
        }
    }

    private static ArchiveException held(Path runDir) {
        return new ArchiveException(
                runDir, "is being written by " + holder(runDir), "Wait until that run has ended, or stop it", null);
    }

    static void checkFree(Path runDir) {
        if (isHeld(runDir)) {
            throw held(runDir);
        }
    }

    static synchronized boolean isHeld(Path runDir) {
        Path file = fileOf(runDir);
        if (OURS.contains(file)) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return free == null;
        } catch (NoSuchFileException e) {
            return false;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            throw new ArchiveException(
                    file,
                    "can't be locked (" + e.getClass().getSimpleName()
                            + "), so it is unknown whether the run is still in progress",
                    "Delete this file if the run has ended",
                    e);
        }
    }

    /** Whether the run is being written, or its process was killed. */
    static boolean isLeft(Path runDir) {
        return Files.exists(fileOf(runDir));
    }

    /** The process that writes the run: {@code process 4711 on host since 2026-11-23T10:30:00Z: glomers run ...}. */
    static synchronized String holder(Path runDir) {
        Path file = fileOf(runDir);
        if (OURS.contains(file)) {
            return self(List.of());
        }
        // The lock says that there is one, and the file may not be readable.
        String text = harmless(IfReadable.get(() -> Files.readString(file)).orElse(""));
        return text.isBlank() ? "an unknown process" : text;
    }

    private static Path fileOf(Path runDir) {
        return runDir.toAbsolutePath().normalize().resolve(FILE);
    }

    private static void replace(FileChannel channel, byte... content) throws IOException {
        channel.truncate(0).write(ByteBuffer.wrap(content), 0);
    }

    void release() {
        try {
            if (channel != null) {
                replace(channel, RELEASED);
            }
            Files.deleteIfExists(file);
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // The system releases the lock when the process ends.
        } finally {
            OURS.remove(file);
        }
    }

    private static String self(List<String> argv) {
        ProcessHandle process = ProcessHandle.current();
        String since =
                process.info().startInstant().map(start -> " since " + start).orElse("");
        String command =
                argv.isEmpty() ? "" : ": glomers " + PrivatePaths.here().shorten(ShellWords.join(argv));
        return harmless("process " + process.pid() + " on " + ProcessOwner.machine() + since + command);
    }

    private static String harmless(String text) {
        return text.substring(0, Math.min(MAX_HOLDER_LENGTH, text.length())).replaceAll("\\p{Cntrl}", " ");
    }
}
