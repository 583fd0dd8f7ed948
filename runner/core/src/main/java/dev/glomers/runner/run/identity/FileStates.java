package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.program.ProgramSources;
import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.programs.files.ContentDigest;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.support.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes what a node would find at a path. Times do not count, so a file that is built again keeps its state. */
final class FileStates {
    /** As the last name of a path, this stands for the names of all entries of the directory. */
    static final String ALL_ENTRIES = "*";

    /** The same for only the entries that Python could import. */
    static final String PYTHON_MODULES = "*.py";

    private static final List<String> MODULE_ENDINGS = List.of(".py", ".pyc", ".so");
    private static final int MAX_NAMED_ENTRIES = 50;

    /** A larger file of the operating system counts by its size and time. Reading a JDK's would cost 2 % of a short run. */
    private static final long MAX_READ_SYSTEM_BYTES = 4 << 20;

    /** The digests by the status of their files, so that a run reads each version once. */
    private final Map<String, String> digests = new ConcurrentHashMap<>();

    /** The same on each machine that has the same files. */
    String of(Path path) {
        try {
            if (path.endsWith(ALL_ENTRIES) || path.endsWith(PYTHON_MODULES)) {
                return listing(
                        path.resolveSibling(""), path.endsWith(ALL_ENTRIES) ? any -> true : FileStates::isModule);
            }
            return (Files.isSymbolicLink(path) ? "link to " + Files.readSymbolicLink(path) + ", " : "") + target(path);
        } catch (IOException e) {
            return "unreadable";
        }
    }

    /** The same, but a large file of the system also counts by its time of change, which no program can set back. */
    String onThisMachine(Path path) {
        try {
            return of(path) + (isKnownByTime(path) ? " " + Files.getAttribute(path, "unix:ctime") : "");
        } catch (IOException e) {
            return "unreadable";
        }
    }

    private static boolean isKnownByTime(Path path) throws IOException {
        return SystemFiles.include(path) && Files.isRegularFile(path) && Files.size(path) > MAX_READ_SYSTEM_BYTES;
    }

    /** Whether the state may be another one than a program has seen that began at this time. */
    static boolean mayHaveChangedSince(Path path, Instant start) {
        if (Files.exists(path)) {
            return UsedFiles.hasChangedSince(path, start) || Files.isSymbolicLink(path) && isNewer(path, start);
        }
        // A file may have been deleted, or the entries of a listed directory may have changed.
        Path directory = path;
        while (!Files.exists(directory)) {
            directory = directory.resolveSibling("");
        }
        // Other programs write to the first all the time, and Python makes the second as soon as it imports a module.
        boolean isAlwaysChanging =
                directory.toString().matches("(/var)?/tmp") || isNewer(directory.resolve(UsedFiles.DERIVED), start);
        return !isAlwaysChanging && isNewer(directory, start);
    }

    private static boolean isNewer(Path path, Instant start) {
        return IfReadable.get(() -> (FileTime) Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS))
                .filter(time -> !time.toInstant().isBefore(start))
                .isPresent();
    }

    private String target(Path path) throws IOException {
        if (!Files.exists(path)) {
            return Identity.MISSING;
        }
        if (!Files.isRegularFile(path)) {
            return Files.isDirectory(path) ? "directory" : "special file";
        }
        if (isKnownByTime(path)) {
            return Digest.of(Files.size(path) + " " + Files.getLastModifiedTime(path));
        }
        String status = ContentDigest.statusOf(path);
        String digest = digests.get(status);
        if (digest == null) {
            String content = ContentDigest.of(path);
            boolean mayHaveSecret = !SystemFiles.include(path) && !ProgramSources.isCode(path);
            digest = (mayHaveSecret ? Digest.asPrivate(content) : content)
                    + (Files.isExecutable(path) ? ", executable" : "");
            digests.put(status, digest);
        }
        return digest;
    }

    private static String listing(Path directory, Predicate<Path> counts) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Identity.MISSING;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> names = entries.filter(
                            entry -> !entry.endsWith(UsedFiles.DERIVED) && !entry.endsWith(Project.PROGRAMS))
                    .filter(counts)
                    .map(entry -> entry.getFileName() + "/")
                    .sorted()
                    .toList();
            String all = String.join("", names);
            return names.size() > MAX_NAMED_ENTRIES ? Digest.of(all) : Identity.ENTRIES + all;
        }
    }

    private static boolean isModule(Path entry) {
        if (hasModuleEnding(entry.toString())) {
            return true;
        }
        String[] children = entry.toFile().list();
        return children != null && Stream.of(children).anyMatch(FileStates::hasModuleEnding);
    }

    private static boolean hasModuleEnding(String name) {
        return MODULE_ENDINGS.stream().anyMatch(name::endsWith);
    }
}
