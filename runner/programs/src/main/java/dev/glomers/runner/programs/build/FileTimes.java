package dev.glomers.runner.programs.build;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The times at which some files were last written. */
record FileTimes(SortedMap<Path, Instant> byFile) {
    /** A script may run in a directory that is no project, such as the home directory. */
    private static final int MAX_FILES = 100_000;

    private static final Duration SET_BACK = Duration.ofDays(3650);

    /** The regular files below a directory, without installed libraries. */
    static FileTimes below(Path directory, Predicate<Path> isLeftOut) throws IOException {
        SortedMap<Path, Instant> times = new TreeMap<>();
        // The trailing dot enters the directory if it is a link itself.
        Path start = directory.resolve(".");
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                boolean hasLibraries = path.endsWith("node_modules") || Files.exists(path.resolve("pyvenv.cfg"));
                return !path.equals(start) && (hasLibraries || isLeftOut.test(path.normalize()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && !isLeftOut.test(file.normalize())) {
                    times.put(file.normalize(), attributes.lastModifiedTime().toInstant());
                }
                return times.size() < MAX_FILES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return new FileTimes(times);
    }

    FileTimes only(Predicate<Path> isKept) {
        SortedMap<Path, Instant> kept = new TreeMap<>(byFile);
        kept.keySet().removeIf(isKept.negate());
        return new FileTimes(kept);
    }

    /** Makes the files ten years older. They keep their order, so a file that was out of date stays so. */
    void setBack() {
        byFile.forEach((file, time) -> replace(file, time, time.minus(SET_BACK)));
    }

    /** Undoes {@link #setBack} for the files that nobody has written since. */
    void restore() {
        byFile.forEach((file, time) -> replace(file, time.minus(SET_BACK), time));
    }

    private static void replace(Path file, Instant expected, Instant time) {
        try {
            if (time.isAfter(Instant.EPOCH)
                    && Files.getLastModifiedTime(file).toInstant().equals(expected)) {
                Files.setLastModifiedTime(file, FileTime.from(time));
            }
        } catch (IOException e) {
            // The file is gone, or belongs to another user.
        }
    }
}
