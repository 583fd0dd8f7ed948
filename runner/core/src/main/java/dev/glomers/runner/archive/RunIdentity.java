package dev.glomers.runner.archive;

import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.compat.FormerIdentities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The parts of an {@link Identity} that a manifest has. */
public final class RunIdentity {
    /** The facts of the provenance on which every test depends, with their names in an identity. */
    private static final Map<String, String> DIGESTS = Map.of(
            "glomers-jar-sha256", "Glomers itself",
            "node-jar-sha256", "the jar of the example nodes",
            "bench-jar-sha256", "the simulator in the image",
            "image-digest", "the image",
            "maelstrom-sha256", "Maelstrom's release",
            "maelstrom-patch-sha256", "the patch of Maelstrom");

    private RunIdentity() {}

    /** Glomers' build and the engine, which belong to the identity of each test. */
    public static SortedMap<String, String> conditions(RunManifest run) {
        SortedMap<String, String> conditions = new TreeMap<>();
        conditions.put("engine", run.engine());
        conditions.put("harness", run.harness());
        conditions.put("clock", RunClock.of(run).label());
        DIGESTS.forEach((fact, name) -> {
            if (run.provenance().containsKey(fact)) {
                conditions.put(name, Digest.marked(run.provenance().get(fact)));
            }
        });
        return conditions;
    }

    /** The conditions, and what says that two runs are the same experiment. */
    public static SortedMap<String, String> settings(RunManifest run) {
        SortedMap<String, String> settings = conditions(run);
        settings.put("experiment", run.experiment());
        settings.put("the experiment's text", Digest.of(run.source()));
        settings.put("seed", Long.toString(run.seed()));
        if (run.provenance().containsKey(PlayedFaults.FACT)) {
            settings.put("--" + PlayedFaults.FACT, PlayedFaults.origin(run));
        }
        return settings;
    }

    /** The identity of an archived run or hunt. */
    public static Identity of(Path directory, RunManifest run) {
        return Identity.in(directory)
                .orElseGet(() -> new Identity(
                        settings(run),
                        new TreeMap<>(),
                        FormerIdentities.files(run.provenance(), DIGESTS.keySet()),
                        List.of()));
    }

    /**
     * What keeps an archived run from going on as a planned one, as far as that shows without a build.
     *
     * @param mayGrow whether the planned run may have further repeats
     */
    public static List<String> differences(
            Path directory, RunManifest archived, Identity identity, RunManifest planned, boolean mayGrow) {
        List<String> differences = new ArrayList<>(of(directory, archived).differences(identity));
        boolean hasSameTests = archived.plan().equals(planned.plan())
                || (mayGrow && archived.shard() == null && planned.shard() == null && addsRepeats(archived, planned));
        if (!hasSameTests) {
            int there = archived.plan().size();
            int here = planned.plan().size();
            differences.add(0, "tests: there %s, here %s%s".formatted(there, here, there == here ? " others" : ""));
        }
        return differences;
    }

    private static boolean addsRepeats(RunManifest archived, RunManifest planned) {
        Map<String, PlannedCell> byId = new LinkedHashMap<>();
        planned.plan().forEach(cell -> byId.put(cell.id(), cell));
        return archived.plan().stream().allMatch(cell -> cell.equals(byId.get(cell.id())))
                && configurations(archived).equals(configurations(planned));
    }

    private static Set<List<Object>> configurations(RunManifest run) {
        Set<List<Object>> configurations = new LinkedHashSet<>();
        for (PlannedCell cell : run.plan()) {
            Map<String, String> parameters = new TreeMap<>(cell.parameters());
            parameters.keySet().removeAll(CellGroup.REPETITION);
            configurations.add(List.of(cell.name(), parameters));
        }
        return configurations;
    }
}
