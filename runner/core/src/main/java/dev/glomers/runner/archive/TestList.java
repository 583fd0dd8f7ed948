package dev.glomers.runner.archive;

import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.compat.FormerRecords;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which tests a run or a hunt asks for, as far as that is known before any build: {@code tests.json}. It is the same for all shards,
 * and for any number of repeats.
 *
 * @param source a digest of the experiment's text
 * @param configurations by their ids
 */
public record TestList(String source, SortedMap<String, Configuration> configurations) {
    static final String FILE = "tests.json";

    public TestList {
        configurations = Collections.unmodifiableSortedMap(new TreeMap<>(configurations));
    }

    /** @param node a digest of the node's command, its build and its commit */
    public record Configuration(SortedMap<String, String> parameters, String node) {}

    /** Empty if it is damaged, or from a version up to 1.8. */
    public static Optional<TestList> in(Path directory) {
        return IfReadable.get(() -> ArchiveJson.read(directory.resolve(FILE), TestList.class, ""));
    }

    /** What an earlier version has stored instead, as a list that can be compared with others of that version. */
    static TestList ofEarlierVersion(Path directory, RunManifest run) {
        SortedMap<String, String> facts = TestRecord.in(directory)
                .map(TestRecord::plan)
                .orElseGet(() -> FormerRecords.hashesOfFiles(run.provenance(), EngineVersion.PARTS.keySet()));
        return new TestList(Digest.of(run.source()), new TreeMap<>(Map.of("", new Configuration(facts, ""))));
    }

    public void writeIn(Path directory, RunManifest run) {
        ArchiveJson.writeUnmasked(directory.resolve(FILE), this, run.privatePaths());
    }

    /** Where a shard keeps the record of a build that it has made for a test of another shard. */
    public static Path buildFolder(Path shard, String id) {
        return shard.resolve("builds").resolve(id);
    }

    /** Names all in which the run with this list differs from another one, apart from the number of repeats. */
    public RecordChanges changes(RunManifest run, TestList other, RunManifest otherRun) {
        RecordChanges changes = new RecordChanges();
        changes.compare("experiment", run.experiment(), otherRun.experiment());
        changes.compare("the experiment's text", source, other.source);
        changes.compare("seed", Long.toString(run.seed()), Long.toString(otherRun.seed()));
        changes.compare("--" + PlayedFaults.FACT, faultsOf(run), faultsOf(otherRun));
        EngineVersion.of(run).compare(EngineVersion.of(otherRun), changes);
        configurations.forEach((id, there) -> {
            Configuration here = other.configurations.get(id);
            if (here != null) {
                changes.compareAll("", there.parameters(), here.parameters());
                changes.compare("the choice of nodes (--node, --build or --revision)", there.node(), here.node());
            }
        });
        if (!configurations.keySet().equals(other.configurations.keySet())) {
            int there = configurations.size();
            int here = other.configurations.size();
            changes.add("configurations: there %s, here %s%s".formatted(there, here, there == here ? " others" : ""));
        }
        return changes;
    }

    private static String faultsOf(RunManifest run) {
        return run.provenance().containsKey(PlayedFaults.FACT) ? PlayedFaults.origin(run) : "";
    }

    /**
     * What keeps an archived run or hunt from going on as one with this list.
     *
     * @param mayGrow whether the planned run may have further repeats
     */
    public RecordChanges changesSince(Path directory, RunManifest archived, RunManifest planned, boolean mayGrow) {
        RecordChanges changes = new RecordChanges();
        Set<String> there = archived.plannedIds();
        Set<String> here = planned.plannedIds();
        boolean grows = mayGrow && archived.shard() == null && planned.shard() == null && here.containsAll(there);
        if (!there.equals(here) && !grows) {
            String others = there.size() == here.size() ? " others" : "";
            changes.add("tests: there %s, here %s%s".formatted(there.size(), here.size(), others));
        }
        in(directory)
                .ifPresentOrElse(
                        stored -> changes.addAll(stored.changes(archived, this, planned)),
                        () -> changes.add("it has no readable " + FILE + ", which version 1.8 did not write yet"));
        return changes;
    }
}
