package dev.glomers.runner.run;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.EngineVersion;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.identity.PlannedRecords;
import dev.glomers.runner.run.identity.Recorder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the records of the tests of a run or a hunt, and looks them up before it goes on. Thread-safe. */
public final class RunRecords {
    private final Path directory;
    private final RunManifest manifest;
    private final Engine engine;
    private final RunOptions options;

    /** By the build and the name of each file, its content in the first test that has used it. */
    private final Map<List<Object>, String> firstContents = new ConcurrentHashMap<>();

    private final Set<Path> paths = ConcurrentHashMap.newKeySet();

    /** By the id of each configuration of a hunt, how its tests have used each path so far. */
    private final Map<String, Set<Object>> recordedUses = new HashMap<>();

    public RunRecords(Path directory, RunManifest manifest, Engine engine, RunOptions options) {
        this.directory = directory;
        this.manifest = manifest;
        this.engine = engine;
        this.options = options;
    }

    /** @param cell its node is built, or else missing */
    Recorder recorderOf(Cell cell) {
        EngineVersion version = EngineVersion.of(manifest);
        TestRecord.Checks checks = options.checksOf(cell, engine);
        return cell.node() instanceof NodeSpec.Missing
                ? Recorder.withoutNode(cell, version, checks)
                : Recorder.of(cell, CellTask.of(cell, manifest.seed()), engine, version, checks);
    }

    /** What keeps the recorded results from being those of these tests, whose nodes are built. Skips a test without a record. */
    public RecordChanges changes(List<Cell> cells) {
        RecordChanges changes = new RecordChanges();
        for (Cell cell : cells) {
            TestRecord.in(folderOf(cell)).ifPresent(recorded -> {
                String absence = recorded.plan().get(PlannedRecords.NO_NODE);
                // The plans of a node and of no node differ in everything.
                if (absence == null && cell.node() instanceof NodeSpec.Missing missing) {
                    changes.add(missing.why());
                } else if (absence != null && !(cell.node() instanceof NodeSpec.Missing)) {
                    changes.add("the node was " + absence + ", and is there now");
                } else {
                    changes.addAll(recorderOf(cell).changesSince(recorded));
                }
            });
        }
        return changes;
    }

    /** Returns a warning if the user has edited the test's node during the run. */
    Optional<CellWarning> write(Cell cell, TestRecord record) {
        record.writeIn(folderOf(cell), manifest);
        List<String> changed = new ArrayList<>();
        record.files().forEach((name, state) -> {
            boolean isContent = record.gaps().isEmpty() && Digest.isOne(state);
            String first = isContent ? firstContents.putIfAbsent(List.of(record.build(), name), state) : null;
            if (first != null && !first.equals(state)) {
                changed.add(name);
            }
        });
        return changed.stream()
                .findFirst()
                .map(name -> CellWarning.note(name + " has changed during the run, so its tests had different nodes."));
    }

    /** Completes and writes the record of a test that has ended. Returns the same warning. */
    Optional<CellWarning> write(Cell cell, Recorder recorder, Recorder.Inputs inputs) {
        paths.addAll(inputs.paths());
        return write(cell, recorder.recordOf(inputs));
    }

    /** The inputs of all tests that have ended. */
    Set<Path> paths() {
        return Set.copyOf(paths);
    }

    /** The record of a test that has not run. For a node that was built, it has the files near its program. */
    TestRecord withoutTest(Cell cell) {
        Recorder recorder = recorderOf(cell);
        return recorder.recordOf(recorder.inputs(new UsedFiles(), Instant.now(), Optional.of(directory)));
    }

    /** A hunt has one record for each configuration. This adds what one more of its tests has used. */
    synchronized void addTestOfHunt(Cell cell, UsedFiles used, Instant start) {
        Set<Object> uses = recordedUses.computeIfAbsent(cell.id(), first -> new HashSet<>());
        boolean hasNewPaths = uses.addAll(Map.copyOf(used.all()).entrySet());
        if (uses.add(used.isComplete()) || hasNewPaths) {
            Recorder recorder = recorderOf(cell);
            // The end of the budget may come before a node has started. Other tests then make the record.
            boolean isWatched = recorder.hasProcesses() && CellTask.isReusable(cell, recorder, engine);
            if (isWatched && used.isComplete() && used.all().isEmpty()) {
                return;
            }
            TestRecord latest = recorder.recordOf(recorder.inputs(used, start, Optional.of(directory)));
            TestRecord.in(folderOf(cell))
                    .map(earlier -> earlier.joinedWith(latest))
                    .orElse(latest)
                    .writeIn(folderOf(cell), manifest);
        }
    }

    private Path folderOf(Cell cell) {
        return Archive.cellFolder(directory, cell.id());
    }
}
