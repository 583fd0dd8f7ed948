package dev.glomers.bench.support.store;

import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/**
 * The directory of a test's results, as in Maelstrom: {@code store/<test>/<time>/}, with the links
 * {@code store/latest}, {@code store/current} and {@code store/<test>/latest}.
 */
public record Store(Path directory) {
    /** The logs, ops and faults with their times, which a run adds to the store of a test that has not passed. */
    public static final String TIMELINE = "timeline.txt";

    /**
     * Creates {@code store/TEST/TIME/} in the base, and the links. If it exists, the time gets {@code -2}, {@code -3}
     * and so on.
     */
    public static Store create(Path base, String test, String time) throws IOException {
        Path ofTest = Files.createDirectories(base.resolve("store").resolve(test));
        Store store = new Store(createFresh(ofTest, time));
        store.markAsLatest();
        Files.createDirectory(store.directory.resolve("node-logs"));
        return store;
    }

    /** Makes the links point to this store, which must still be where {@link #create} has put it. */
    public void markAsLatest() throws IOException {
        Path ofTest = Objects.requireNonNull(directory.getParent());
        Path all = Objects.requireNonNull(ofTest.getParent());
        link(ofTest.resolve("latest"), directory.getFileName());
        link(all.resolve("latest"), all.relativize(directory));
        link(all.resolve("current"), all.relativize(directory));
    }

    private static Path createFresh(Path parent, String name) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return Files.createDirectory(parent.resolve(attempt == 1 ? name : name + "-" + attempt));
            } catch (FileAlreadyExistsException e) {
                // Another test began in the same millisecond.
            }
        }
    }

    private static void link(Path link, Path target) throws IOException {
        if (Files.exists(link) && !Files.isSymbolicLink(link)) {
            // It is the user's, and the store does not need the link.
            return;
        }
        Path aside = link.resolveSibling(link.getFileName() + "." + target.getFileName() + ".tmp");
        Files.deleteIfExists(aside);
        Files.createSymbolicLink(aside, target);
        Files.move(aside, link, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The file for a node's stderr. */
    public Path nodeLog(String node) {
        return directory.resolve("node-logs").resolve(node + ".log");
    }

    /** The directory for a node's storage. The node creates it if it needs it. */
    public Path nodeStorage(String node) {
        return directory.resolve("node-storage").resolve(node);
    }

    public void write(History history) throws IOException {
        HistoryFile.writeEdn(history, directory.resolve("history.edn"));
    }

    /** Writes history.txt, for people. The lines are also in jepsen.log. */
    public void writeText(History history) throws IOException {
        HistoryFile.writeText(history, directory.resolve("history.txt"));
    }

    /** Writes results.edn, and returns its text. */
    public String write(Verdict verdict) throws IOException {
        String text = verdict.explain();
        StoreFile.write(directory.resolve("results.edn"), text + "\n");
        return text;
    }

    /** Writes a text file. Creates the directories in its name. */
    public void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        StoreFile.write(file, text);
    }
}
