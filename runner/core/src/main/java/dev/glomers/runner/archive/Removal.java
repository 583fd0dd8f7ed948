package dev.glomers.runner.archive;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.Counters;
import org.apache.commons.io.file.CountingPathVisitor;
import org.apache.commons.io.file.PathUtils;

/**
 * Measures and deletes runs, their stores, and what killed processes left behind. Links are deleted, but never
 * followed.
 */
public final class Removal {
    private static final String REMOVED = ".removed-";
    private static final Pattern ASIDE = Pattern.compile("\\..+\\.(\\d{1,18})-\\d+\\.tmp");
    /** Writing a file takes less time than this, so no process on another machine is still writing an older one. */
    private static final long OLD_MILLIS = 60_000;

    private Removal() {}

    /**
     * The size of a directory or a file. Files that can't be read don't count. Deleting them will report the reason.
     */
    public static long bytes(Path directory) {
        CountingPathVisitor sizes = new CountingPathVisitor(Counters.longPathCounters()) {
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                return FileVisitResult.CONTINUE;
            }
        };
        try {
            Files.walkFileTree(directory, sizes);
        } catch (IOException e) {
            throw new ArchiveException(directory, "can't be measured", "Check that the directory is readable", e);
        }
        return sizes.getPathCounters().getByteCounter().get();
    }

    public static long storeBytes(Path runDir) {
        return stores(runDir).stream().mapToLong(Removal::bytes).sum();
    }

    /** Deletes the stores of a run: histories, logs and pictures. Metrics stay. */
    public static void removeStores(Path runDir) {
        WriteLock.checkFree(runDir);
        stores(runDir).forEach(Removal::remove);
    }

    private static List<Path> stores(Path runDir) {
        return Archive.foldersIn(runDir.resolve(Archive.CELLS)).stream()
                .flatMap(
                        cell -> Stream.concat(Stream.of(cell), Archive.foldersIn(cell.resolve(Archive.TRIES)).stream()))
                .map(directory -> directory.resolve(Archive.STORE))
                .filter(store -> Files.isDirectory(store, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** Deletes a run except for the user's files in it, and its experiment's directory if empty. */
    static void removeRun(Path run) {
        List<Path> ofUser = RunFiles.ofUser(run);
        if (ofUser.isEmpty()) {
            removeWhole(run);
        } else {
            removeAllBut(ofUser, run);
        }
    }

    /** Deletes the manifest last, so that the command can be repeated after an interruption. */
    private static void removeAllBut(List<Path> kept, Path directory) {
        List<Path> entries = new ArrayList<>(CellDirectory.list(directory, "*"));
        entries.removeAll(kept);
        entries.sort(
                Comparator.comparing(file -> file.endsWith(Archive.MANIFEST) || file.endsWith(HuntRecord.MANIFEST)));
        for (Path entry : entries) {
            if (kept.stream().anyMatch(file -> file.startsWith(entry))) {
                removeAllBut(kept, entry);
            } else {
                remove(entry);
            }
        }
    }

    /** Renames the run first, so readers see all of it or nothing. */
    private static void removeWhole(Path run) {
        Path experiment = run.resolveSibling("");
        Path aside = run.resolveSibling(REMOVED + run.getFileName());
        try {
            PathUtils.delete(aside);
            Files.move(run, aside, StandardCopyOption.ATOMIC_MOVE);
            PathUtils.delete(aside);
        } catch (IOException e) {
            throw new ArchiveException(
                    run,
                    "can't be removed (" + e + ")",
                    "Check that you have permission to write there; " + aside.getFileName()
                            + " holds what is left, if it is there",
                    e);
        }
        try {
            Files.delete(experiment);
        } catch (DirectoryNotEmptyException | NoSuchFileException e) {
            // The directory has other runs, or another process has already deleted it.
        } catch (IOException e) {
            throw ArchiveException.notWritten(experiment, e);
        }
    }

    /** Deletes a file or a directory in place. If this is interrupted, it can be repeated. */
    public static void remove(Path file) {
        try {
            PathUtils.delete(file);
        } catch (NoSuchFileException e) {
            // Another process has already deleted it.
        } catch (IOException e) {
            throw new ArchiveException(
                    file, "can't be removed (" + e + ")", "Check that you have permission to write there", e);
        }
    }

    /**
     * Finds what killed processes left: temporary files, and directories of incomplete cells and half-deleted runs. It
     * looks only where Glomers makes them, since the user may have files of the same names elsewhere.
     */
    public static List<Path> leftovers(Archive archive) {
        List<Path> found = new ArrayList<>(temporaryFiles(archive.folder(), ".index*.html.*"));
        found.addAll(temporaryFiles(new KnownFiles(archive).directory(), ".*"));
        for (Path experiment : Archive.foldersIn(archive.folder())) {
            found.addAll(temporaryFiles(experiment, ".baselines.json.*"));
            CellDirectory.list(experiment, REMOVED + "*").stream()
                    .filter(Removal::isHalfDeletedRun)
                    .forEach(found::add);
            for (Path run : Archive.foldersIn(experiment)) {
                if (RunFiles.isRunOrHunt(run) && !Archive.isBeingWritten(run)) {
                    addLeftovers(run, found);
                    // A working directory next to a cell.json marks an incomplete cell. Resuming the run deletes both.
                    RunFiles.cells(run).stream()
                            .filter(cell -> Files.notExists(cell.resolve(Archive.CELL)))
                            .map(cell -> cell.resolve(Archive.WORK))
                            .filter(work -> Files.isDirectory(work, LinkOption.NOFOLLOW_LINKS))
                            .forEach(found::add);
                }
            }
        }
        return found.stream().sorted().toList();
    }

    private static boolean isHalfDeletedRun(Path aside) {
        String name = String.valueOf(aside.getFileName()).substring(REMOVED.length());
        return Files.isDirectory(aside, LinkOption.NOFOLLOW_LINKS) && RunFiles.isId(Path.of(name));
    }

    /** Adds the temporary files in a run's directory, or below it. */
    private static void addLeftovers(Path directory, List<Path> found) {
        if (directory.endsWith(Archive.STORE)) {
            // The harness and the nodes wrote the rest of the store, whatever its files are called.
            PackedStore.temporaryFiles(directory).stream()
                    .filter(Removal::isOld)
                    .forEach(found::add);
        } else {
            found.addAll(temporaryFiles(directory, ".*"));
            Archive.foldersIn(directory).forEach(inner -> addLeftovers(inner, found));
        }
    }

    private static List<Path> temporaryFiles(Path directory, String names) {
        return CellDirectory.list(directory, names).stream()
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && isOldTemporary(file))
                .toList();
    }

    private static boolean isOldTemporary(Path file) {
        Matcher aside = ASIDE.matcher(String.valueOf(file.getFileName()));
        return aside.matches()
                && isOld(file)
                && ProcessHandle.of(Long.parseLong(aside.group(1))).isEmpty();
    }

    private static boolean isOld(Path file) {
        return System.currentTimeMillis() - file.toFile().lastModified() > OLD_MILLIS;
    }
}
