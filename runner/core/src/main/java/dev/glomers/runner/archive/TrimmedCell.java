package dev.glomers.runner.archive;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A test of a large run that has passed in virtual time. Hardly anybody opens such a test, so it has no page on the disk, and
 * none of the large files that a replay makes again.
 */
public final class TrimmedCell {
    /** Runs up to this size keep all their files. */
    public static final int MAX_TESTS_OF_SMALL_RUN = 100;

    public static final String MARKER = ".trimmed";
    private static final String FAULTS = "faults.txt";

    /** The directory {@code independent} has a timeline and a copy of the history for each key. */
    private static final List<String> PICTURES = List.of("spacetime.html", "spacetime.svg", "independent");

    private TrimmedCell() {}

    public static boolean isAt(Path cell) {
        return Files.exists(cell.resolve(MARKER));
    }

    public static boolean isAnyIn(Path run) {
        return Archive.foldersIn(run.resolve(Archive.CELLS)).stream().anyMatch(TrimmedCell::isAt);
    }

    /** Keeps the history and the logs, since the user may have changed the node before a replay. */
    public static void removePictures(Path cell) {
        AtomicFile.write(cell.resolve(MARKER), "");
        PICTURES.forEach(name -> Removal.remove(cell.resolve(Archive.STORE).resolve(name)));
    }

    /** For an example node, whose record is enough for a replay. The faults and requests stay, for {@code --faults-from}. */
    public static void removeStore(Path cell, String faultScript) {
        AtomicFile.write(cell.resolve(MARKER), "");
        AtomicFile.write(cell.resolve(FAULTS), faultScript);
        Removal.remove(cell.resolve(Archive.STORE));
        Removal.remove(cell.resolve("console.txt"));
    }

    /** The script that {@link #removeStore} has kept. */
    public static Optional<String> faults(Path cell) {
        return IfReadable.get(() -> Files.readString(cell.resolve(FAULTS)));
    }
}
