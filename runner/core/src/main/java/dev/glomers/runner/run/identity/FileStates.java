package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.program.ProgramSources;
import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.TestRecord;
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
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Describes what a node would find at a path, or the {@link Aspect} that the path stands for. */
final class FileStates {
    /** As the last name of a path, this stands for the names of all entries of the directory. */
    static final String ALL_ENTRIES = "*";

    private static final String UNREADABLE = "unreadable";
    private static final List<String> MODULE_ENDINGS = List.of(".py", ".pyc", ".so");
    private static final int MAX_NAMED_ENTRIES = 50;

    /** The digests by the status of their files, so that a run reads each version once. */
    private final Map<String, String> digests = new ConcurrentHashMap<>();

    /** The state of a file has no time, so it is the same in each copy, and after the file was built again. */
    String of(Path path) {
        try {
            Optional<Aspect> aspect = Aspect.of(path);
            if (aspect.isPresent()) {
                return stateOf(aspect.get());
            }
            return Files.isSymbolicLink(path)
                    ? "link to " + Files.readSymbolicLink(path) + ", " + target(path)
                    : target(path);
        } catch (IOException e) {
            return UNREADABLE;
        }
    }

    private static String stateOf(Aspect aspect) throws IOException {
        return switch (aspect.kind()) {
            case ENTRIES, PYTHON_MODULES -> listing(aspect);
            case TIME -> Files.getLastModifiedTime(aspect.subject()).toString();
            case GONE -> "gone";
            case ORDER -> {
                Path other = aspect.subject().resolveSibling(String.join("", aspect.names()));
                FileTime time = Files.getLastModifiedTime(aspect.subject());
                yield time.compareTo(Files.getLastModifiedTime(other)) > 0 ? "yes" : "no";
            }
        };
    }

    /** Whether the state may be another one than a program has seen that began at this time. */
    static boolean mayHaveChangedSince(Path path, Instant start) {
        Optional<Aspect> aspect = Aspect.of(path);
        if (aspect.isEmpty()) {
            return UsedFiles.hasChangedSince(path, start) || Files.isSymbolicLink(path) && isNewer(path, start);
        }
        return switch (aspect.get().kind()) {
            case ENTRIES, PYTHON_MODULES -> mayHaveOtherEntries(aspect.get(), start);
            case GONE -> mayBeDeleted(aspect.get().subject(), start);
            // The files are inputs too.
            case TIME, ORDER -> false;
        };
    }

    /** A directory also changes if it gets an entry that does not count, such as a log. */
    private static boolean mayHaveOtherEntries(Aspect listing, Instant start) {
        if (!isNewer(listing.subject(), start)) {
            return false;
        }
        List<Path> recent = IfReadable.get(() -> entriesOf(listing.subject())).orElse(List.of()).stream()
                .filter(entry -> isNewer(entry, start))
                .toList();
        // A package changes when Python stores its bytecode.
        return recent.isEmpty()
                || recent.stream()
                        .anyMatch(entry -> counts(entry, listing) && !isNewer(entry.resolve(UsedFiles.DERIVED), start));
    }

    /** A node in a container, or with its own temporary directories, also finds files that this machine never had. */
    private static boolean mayBeDeleted(Path path, Instant start) {
        Path directory = path;
        while (!Files.exists(directory)) {
            directory = directory.resolveSibling("");
        }
        return !directory.toString().matches("(/var)?/tmp") && isNewer(directory, start);
    }

    /** Whether the first file was last changed after the second one. False if one is missing. */
    static boolean hasChangedAfter(Path first, Path second) {
        return timeOfChange(second)
                .filter(time -> isNewer(first, time.plusNanos(1)))
                .isPresent();
    }

    private static boolean isNewer(Path path, Instant start) {
        return timeOfChange(path).filter(time -> !time.isBefore(start)).isPresent();
    }

    /** No program can set this time back. */
    private static Optional<Instant> timeOfChange(Path path) {
        return IfReadable.get(() -> (FileTime) Files.getAttribute(path, "unix:ctime", LinkOption.NOFOLLOW_LINKS))
                .map(FileTime::toInstant);
    }

    private String target(Path path) throws IOException {
        if (!Files.exists(path)) {
            return TestRecord.MISSING;
        }
        if (!Files.isRegularFile(path)) {
            return Files.isDirectory(path) ? "directory" : "special file";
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

    private static String listing(Aspect listing) throws IOException {
        if (!Files.isDirectory(listing.subject())) {
            return TestRecord.MISSING;
        }
        List<String> names = entriesOf(listing.subject()).stream()
                .filter(entry -> counts(entry, listing))
                .map(entry -> entry.getFileName() + "/")
                .sorted()
                .toList();
        String all = String.join("", names);
        return names.size() > MAX_NAMED_ENTRIES ? Digest.of(all) : TestRecord.ENTRIES + all;
    }

    private static List<Path> entriesOf(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private static boolean counts(Path entry, Aspect listing) {
        boolean isOwn = entry.endsWith(UsedFiles.DERIVED)
                || entry.endsWith(Project.PROGRAMS)
                || listing.names().contains(String.valueOf(entry.getFileName()));
        return !isOwn && (listing.kind() == Aspect.Kind.ENTRIES || isModule(entry));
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
