package dev.glomers.bench.process.cache;

import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.volume.FileTree;
import dev.glomers.bench.process.volume.TestVolumes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The files that the nodes of a test keep from one life to the next: their storage, their /tmp, their changes to images and mounts,
 * and the volumes that they share. tracer/IMAGES.md describes the directories of overlays.
 *
 * @param storage the directory of each node, by its id
 * @param temporary the test's temporary directory
 */
public record SystemFiles(Map<String, Path> storage, Path temporary) {
    /** The wall clock of a node at virtual time 0. */
    private static final Instant EPOCH = Instant.ofEpochSecond(1_700_000_000);

    /** Copying more would take as long as most systems need for their first boot. */
    private static final long MAX_BYTES = 1L << 30;

    /** The paths of logs, locks and compiled Python modules, which change even if a server keeps all that matters in memory. */
    private static final Pattern NO_STATE = Pattern.compile("(?i)(^|[/._-])logs?($|[/._-])|[.](out|err|pid|lock|pyc)$");

    /** The usual names of the files and directories whose existence tells a program that another one is running. */
    private static final Pattern LOCK = Pattern.compile("(?i)(^|[/._-])(lock|lck|pid)(file)?$");

    private static final String STORAGE = "storage";
    private static final String TEMPORARY = "temporary";

    /** The files and directories of the temporary directory that belong to the nodes, relative to it. */
    private static List<Path> partsIn(Path temporary) throws IOException {
        List<Path> parts = new ArrayList<>();
        for (Path machine : matching(temporary, "machine-*")) {
            parts.addAll(matching(machine, "{tmp,var-tmp}"));
            for (Path layer : matching(machine, "{root,volume-*}")) {
                parts.add(Files.isDirectory(layer) ? layer.resolve("upper") : layer);
            }
        }
        parts.add(temporary.resolve(TestVolumes.VOLUMES));
        return parts.stream().filter(Files::exists).map(temporary::relativize).toList();
    }

    private static List<Path> matching(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(found::add);
        }
        return found;
    }

    /**
     * Copies the files of nodes that have stopped. Returns false, and copies nothing, if they are too large or not all
     * readable.
     *
     * @param nowNanos the virtual time, which the changes get that still have a real one
     */
    public boolean saveIn(Path snapshot, long nowNanos) throws IOException {
        Map<Path, FileTree> trees = new LinkedHashMap<>();
        for (Map.Entry<String, Path> node : storage.entrySet()) {
            trees.put(snapshot.resolve(STORAGE).resolve(node.getKey()), FileTree.of(node.getValue()));
        }
        for (Path part : partsIn(temporary)) {
            trees.put(snapshot.resolve(TEMPORARY).resolve(part), FileTree.of(temporary.resolve(part)));
        }
        if (trees.values().stream().mapToLong(FileTree::bytes).sum() > MAX_BYTES
                || trees.values().stream().anyMatch(tree -> !tree.unreadable().isEmpty())) {
            return false;
        }
        // The test wrote this file before any other, and by the same clock.
        FileTime realStart = Files.getLastModifiedTime(temporary.resolve(OwnedDirectories.OWNER));
        FileTime realEnd = FileTime.from(Instant.now());
        FileTime now = FileTime.from(EPOCH.plusNanos(nowNanos));
        for (Map.Entry<Path, FileTree> tree : trees.entrySet()) {
            Files.createDirectories(tree.getKey().resolveSibling(""));
            tree.getValue()
                    .copyTo(
                            tree.getKey(),
                            time -> time.compareTo(realStart) >= 0 && time.compareTo(realEnd) <= 0 ? now : time);
        }
        return true;
    }

    /** Gives nodes that have not started yet the files of a snapshot. */
    public void restoreFrom(Path snapshot) throws IOException {
        for (Map.Entry<String, Path> node : storage.entrySet()) {
            FileTree.of(snapshot.resolve(STORAGE).resolve(node.getKey())).copyTo(node.getValue());
        }
        for (Path part : partsIn(snapshot.resolve(TEMPORARY))) {
            Files.createDirectories(temporary.resolve(part).resolveSibling(""));
            FileTree.of(snapshot.resolve(TEMPORARY).resolve(part)).copyTo(temporary.resolve(part));
        }
    }

    /**
     * Finds the name of a lock that was made before this virtual time, among the restored files that a node can reach.
     *
     * @param address the node's
     * @param sharesVolumes whether the node mounts a volume that others mount too
     */
    public Optional<Path> lockOf(String node, String address, boolean sharesVolumes, long untilNanos)
            throws IOException {
        List<Path> roots = new ArrayList<>(List.of(Objects.requireNonNull(storage.get(node))));
        for (Path part : partsIn(temporary)) {
            if (part.startsWith("machine-" + address) || (sharesVolumes && part.startsWith(TestVolumes.VOLUMES))) {
                roots.add(temporary.resolve(part));
            }
        }
        for (Path root : roots) {
            for (FileTree.Entry file : FileTree.of(root).entries()) {
                // A file that came with an image or a mount, such as yarn.lock, has a real time.
                Instant time = file.time().toInstant();
                boolean isNew = !time.isBefore(EPOCH) && !time.isAfter(EPOCH.plusNanos(untilNanos));
                if (isNew && LOCK.matcher(file.path().toString()).find()) {
                    return Optional.of(file.path().getFileName());
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a node has changed a file other than a log in its storage, which has its own volumes, since this virtual time. */
    public boolean hasStoredSince(String node, long nanos) throws IOException {
        Path directory = storage.get(node);
        FileTime since = FileTime.from(EPOCH.plusNanos(nanos));
        return directory != null
                && FileTree.of(directory).entries().stream()
                        .anyMatch(file -> file.isRegular()
                                && !NO_STATE.matcher(file.path().toString()).find()
                                && file.time().compareTo(since) >= 0);
    }
}
