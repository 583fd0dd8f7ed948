package dev.glomers.runner.archive;

import dev.glomers.bench.support.Digest;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The engine and the build of Glomers on which a test runs.
 *
 * @param digests those of the jars and the image, by their names in the {@linkplain RunManifest#provenance provenance}
 */
public record EngineVersion(String name, String harness, String clock, SortedMap<String, String> digests) {
    public static final EngineVersion NONE = new EngineVersion("", "", "", new TreeMap<>());

    /** The facts of the provenance on which every test depends, with their names in messages. */
    static final SortedMap<String, String> PARTS = Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(
            "glomers-jar-sha256", "Glomers itself",
            "node-jar-sha256", "the jar of the example nodes",
            "bench-jar-sha256", "the simulator in the image",
            "image-digest", "the image",
            "maelstrom-sha256", "Maelstrom's release",
            "maelstrom-patch-sha256", "the patch of Maelstrom")));

    public EngineVersion {
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }

    public static EngineVersion of(RunManifest run) {
        SortedMap<String, String> digests = new TreeMap<>(run.provenance());
        digests.keySet().retainAll(PARTS.keySet());
        digests.replaceAll((fact, digest) -> Digest.marked(digest));
        return new EngineVersion(run.engine(), run.harness(), RunClock.of(run).label(), digests);
    }

    void compare(EngineVersion here, RecordChanges changes) {
        changes.compare("engine", name, here.name);
        changes.compare("harness", harness, here.harness);
        changes.compare("clock", clock, here.clock);
        PARTS.forEach((fact, part) ->
                changes.compare(part, digests.getOrDefault(fact, ""), here.digests.getOrDefault(fact, "")));
    }
}
