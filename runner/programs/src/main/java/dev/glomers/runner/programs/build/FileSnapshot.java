package dev.glomers.runner.programs.build;

import dev.glomers.runner.programs.files.ContentDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files below some paths at one moment, by which the effects of a user's build script can be observed. A project may
 * have gigabytes, so a snapshot reads only the files that were written since the one before.
 */
public final class FileSnapshot {
    private final SortedMap<Path, Version> files = new TreeMap<>();

    /** @param content empty if the file has not been read */
    private record Version(String status, Optional<String> content) {
        boolean mayDifferFrom(Version other) {
            return !status.equals(other.status) && (content.isEmpty() || !content.equals(other.content));
        }
    }

    private FileSnapshot() {}

    /** @param isLeftOut says which directories not to enter */
    public static FileSnapshot of(Collection<Path> roots, Predicate<Path> isLeftOut) {
        FileSnapshot snapshot = new FileSnapshot();
        roots.forEach(root -> snapshot.add(root, isLeftOut, Optional.empty()));
        return snapshot;
    }

    /** A snapshot of the present, with the content of each file that is new or was written since this one. */
    public FileSnapshot next(Collection<Path> roots, Predicate<Path> isLeftOut) {
        FileSnapshot snapshot = new FileSnapshot();
        roots.forEach(root -> snapshot.add(root, isLeftOut, Optional.of(this)));
        return snapshot;
    }

    private void add(Path path, Predicate<Path> isLeftOut, Optional<FileSnapshot> before) {
        try {
            if (Files.isRegularFile(path)) {
                String status = ContentDigest.statusOf(path);
                Optional<Version> same =
                        before.map(earlier -> earlier.files.get(path)).filter(version -> version.status.equals(status));
                boolean isRead = before.isPresent() && same.isEmpty();
                files.put(
                        path,
                        same.orElse(
                                new Version(status, isRead ? Optional.of(ContentDigest.of(path)) : Optional.empty())));
            } else if (Files.isDirectory(path)) {
                for (Path entry : entriesOf(path)) {
                    boolean isLinkedDirectory =
                            Files.isDirectory(entry) && !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
                    if (!isLinkedDirectory && !isLeftOut.test(entry)) {
                        add(entry, isLeftOut, before);
                    }
                }
            }
        } catch (IOException e) {
            // No node can read this file either.
        }
    }

    private static List<Path> entriesOf(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    /** The files that a later snapshot lacks, or that may have another content there. */
    public Stream<Path> changedIn(FileSnapshot later) {
        return files.entrySet().stream()
                .filter(file -> file.getValue()
                        .mayDifferFrom(later.files.getOrDefault(file.getKey(), new Version("", Optional.empty()))))
                .map(Map.Entry::getKey);
    }

    public boolean hasFewerFilesThan(FileSnapshot later) {
        return !files.keySet().containsAll(later.files.keySet());
    }
}
