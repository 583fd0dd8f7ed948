package dev.glomers.bench.input;

import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.json.JsonLayout;
import dev.glomers.bench.support.json.RecordWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Writes {@code plan.json} into a store: everything that is needed to run its test again. */
public final class StoredPlan {
    /** A copy of the scenario that the test replayed, since the original may change or disappear. */
    private static final String SCENARIO = "scenario.txt";

    private StoredPlan() {}

    /** Writes the plan, and the test's scenario if it has one. Call this before the test starts. */
    public static void write(PreparedTest test, Path store) throws IOException {
        if (test.scenario().isPresent()) {
            Scenario scenario = test.scenario()
                    .get()
                    .withFlags(List.of())
                    .withPlan(Optional.empty())
                    .withSeed(test.plan().seed());
            String unshrunk = UnshrunkTest.of(test.plan(), test.scenario())
                    .map(whole -> whole.line() + "\n")
                    .orElse("");
            Files.writeString(store.resolve(SCENARIO), scenario.text() + unshrunk + WrittenBy.line() + "\n");
        }
        SavedPlan saved = SavedPlan.forStore(test.plan(), test.scenario().map(copied -> SCENARIO));
        ObjectNode json = RecordWriter.write(saved);
        StoredSecrets.hide(json, test.plan());
        write(json, store.resolve(SavedStores.PLAN));
    }

    /**
     * Corrects the relative paths of a store's plan after the store has been moved or copied to this directory, away
     * from its location in the project. Does nothing if the store has no plan, like those of Maelstrom.
     */
    public static void moved(Path store) throws IOException {
        moved(store, Optional.empty());
    }

    /** @param owner the experiment and the test to which the store belongs from now on; empty if they stay */
    public static void moved(Path store, Optional<Origin> owner) throws IOException {
        Path file = store.resolve(SavedStores.PLAN);
        if (!Files.isRegularFile(file)) {
            return;
        }
        try {
            ObjectNode json = PlanFile.parse(SavedStores.PLAN, Files.readString(file));
            Optional<Path> origin = PlanFile.writtenIn(json);
            if (origin.isPresent()) {
                PlanPaths.makeAbsolute(json, PathReader.exactly(origin.get()));
                owner.ifPresent(other -> json.set("origin", RecordWriter.write(SavedOrigin.of(other))));
                write(json, file);
            }
        } catch (InvalidTestException e) {
            // A test that was killed may have left half a plan. Whoever loads the plan gets this error.
        }
    }

    /** Copies a store's plan and its scenario into a directory, for a test whose other files are not kept. */
    public static void copy(Path store, Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String name : List.of(SavedStores.PLAN, SCENARIO)) {
            if (Files.exists(store.resolve(name))) {
                Files.copy(store.resolve(name), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        moved(directory);
    }

    /** @param json with absolute paths */
    private static void write(ObjectNode json, Path file) throws IOException {
        PlanPaths.makeRelative(json, new PathWriter(file));
        json.put("writtenIn", ProjectRoot.directoryOf(file).toString());
        Files.writeString(file, JsonLayout.format(json) + "\n");
    }
}
