package dev.glomers.bench.input;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a store and its plan without loading the test, which {@link SavedTests} does. */
public final class SavedStores {
    /** The name of a store's plan. */
    public static final String PLAN = "plan.json";

    private SavedStores() {}

    /** Finds the store in a directory: the directory itself, or {@code store/} in that of a cell or a failure. */
    public static Optional<Path> findStore(Path directory) {
        return Stream.of(directory, directory.resolve("store"))
                .filter(store -> Stream.of(PLAN, "jepsen.log", "test.jepsen")
                        .anyMatch(name -> StoreFile.find(store.resolve(name)).isPresent()))
                .findFirst();
    }

    /** Finds the plan file of the store in a directory. Stores of Maelstrom and of earlier releases have none. */
    public static Optional<Path> findPlan(Path directory) {
        return findStore(directory).flatMap(store -> StoreFile.find(store.resolve(PLAN)));
    }

    /** Whether the store in a directory has the plan of a test in virtual time. This loads none of the test's files. */
    public static boolean isInVirtualTime(Path directory) {
        Optional<Path> plan = findPlan(directory);
        try {
            return plan.isPresent()
                    && Json.parse(text(PLAN, plan.get()))
                            .path("clock")
                            .asString("")
                            .equals("virtual");
        } catch (IllegalArgumentException e) {
            // A damaged plan cannot be replayed.
            return false;
        }
    }

    /** Reads a file, or its packed form in an archive. */
    static String text(String name, Path file) {
        try {
            Path found = StoreFile.find(file).orElse(file);
            if (!found.toString().endsWith(StoreFile.PACKED)) {
                return TextFile.read(found, StoreFile.MAX_TEXT_BYTES);
            }
            try (InputStream in = StoreFile.open(found)) {
                return new String(in.readNBytes(StoreFile.MAX_TEXT_BYTES), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new InvalidTestException("Failed to read " + name + ": " + FileErrors.reason(e));
        }
    }
}
