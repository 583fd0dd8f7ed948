package dev.glomers.runner.archive.compat;

import dev.glomers.bench.support.Digest;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** What earlier versions have stored about the inputs of their tests. It suffices to merge their shards, but not to resume a run. */
public final class FormerRecords {
    private FormerRecords() {}

    /**
     * Up to version 1.7, only the hashes in a run's provenance stand for its files.
     *
     * @param ofGlomers the facts whose hashes are those of Glomers and the engine, and not of the user's files
     */
    public static SortedMap<String, String> hashesOfFiles(Map<String, String> provenance, Set<String> ofGlomers) {
        SortedMap<String, String> hashes = new TreeMap<>(provenance);
        hashes.keySet().removeAll(ofGlomers);
        hashes.values().removeIf(value -> !value.matches("[0-9a-f]{64}"));
        hashes.replaceAll((fact, hash) -> Digest.marked(hash));
        return hashes;
    }

    /**
     * In version 1.8, {@code identity.json} had one map of settings, and the operating system's files among the others.
     *
     * @param empty a record of today that has no values
     */
    public static void migrate(ObjectNode record, ObjectNode empty) {
        ObjectNode former = record.deepCopy();
        record.removeAll().setAll(empty);
        record.set("plan", former.path("settings"));
        record.set("variables", former.path("inherited"));
        record.withObjectProperty("build")
                .put(
                        "script",
                        former.path("settings").path("the build of the node").asString(""));
        former.path("files").forEachEntry((name, state) -> {
            ObjectNode owner = SystemFiles.include(Path.of(name)) ? record.withObjectProperty("machine") : record;
            owner.withObjectProperty("files").set(name, state);
        });
    }
}
