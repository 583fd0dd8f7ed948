package dev.glomers.bench.input;

import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.json.JsonLayout;
import dev.glomers.bench.support.json.JsonTexts;
import dev.glomers.bench.support.json.RecordWriter;
import dev.glomers.bench.support.json.Redaction;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Secret;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes {@code plan.json} into a store: everything that is needed to run its test again. */
public final class StoredPlan {
    /** A copy of the scenario that the test replayed, since the original may change or disappear. */
    private static final String SCENARIO = "scenario.txt";

    private static final String WRITTEN_IN = "writtenIn";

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
            Files.writeString(
                    store.resolve(SCENARIO),
                    scenario.text() + unshrunk + ScenarioFormat.line() + "\n" + WrittenBy.line() + "\n");
        }
        SavedPlan saved = SavedPlan.forStore(test.plan(), test.scenario().map(copied -> SCENARIO));
        ObjectNode json = RecordWriter.write(saved);
        StoredSecrets.hide(json, test.plan());
        write(json, store.resolve(SavedStores.PLAN), true);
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
        rewrite(file, file, owner);
    }

    private static void rewrite(Path source, Path target, Optional<Origin> owner) throws IOException {
        if (!Files.isRegularFile(source)) {
            return;
        }
        try {
            ObjectNode json = PlanFile.load(SavedStores.PLAN, source);
            Optional<Path> origin = json.path(WRITTEN_IN).stringValueOpt().map(Path::of);
            if (origin.isPresent()) {
                // A plan without its raw file only moves between two tests, whose directories are equally deep.
                Path directory = origin.filter(Path::isAbsolute).orElse(ProjectRoot.directoryOf(source));
                PlanPaths.makeAbsolute(json, PathReader.exactly(directory));
                owner.ifPresent(other -> json.set("origin", originOf(other, json.path("origin"))));
                write(json, target, StoreFile.find(PlanFile.rawFileOf(target)).isPresent());
            }
        } catch (InvalidTestException e) {
            // A test that was killed may have left half a plan. Whoever loads the plan gets this error.
        }
    }

    /** The plan lists the secrets of the stored build script, so that script stays if it has any. */
    private static JsonNode originOf(Origin owner, JsonNode stored) {
        ObjectNode origin = RecordWriter.write(SavedOrigin.of(owner));
        JsonTexts.replace(origin, "build", (key, script) -> {
            String earlier = stored.path(key).stringValue("");
            return Secret.REFERENCE.matcher(earlier).find()
                    ? earlier
                    : ShellSecrets.hide(List.of(script)).get(0);
        });
        return origin;
    }

    /** Copies a store's plan and its scenario into a directory, for a test whose other files are not kept. The copy may be published, so it has no raw file. */
    public static void copy(Path store, Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String name : List.of(SavedStores.PLAN, SCENARIO)) {
            if (Files.exists(store.resolve(name))) {
                Files.copy(store.resolve(name), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        rewrite(store.resolve(SavedStores.PLAN), directory.resolve(SavedStores.PLAN), Optional.empty());
    }

    /** @param json with absolute paths */
    private static void write(ObjectNode json, Path file, boolean hasRawFile) throws IOException {
        PlanPaths.makeRelative(json, new PathWriter(file));
        String directory = ProjectRoot.directoryOf(file).toString();
        json.put(WRITTEN_IN, directory);
        ObjectNode published = Redaction.of(json, PrivateChecksums::published).published();
        published.put(WRITTEN_IN, PrivatePaths.here().shorten(directory));
        if (hasRawFile) {
            Files.writeString(
                    PlanFile.rawFileOf(file),
                    Json.text(Redaction.between(json, published).originals()) + "\n");
        }
        Files.writeString(file, JsonLayout.format(published) + "\n");
    }
}
