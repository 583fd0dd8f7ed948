package dev.glomers.runner.run;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.ShardInputs;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.identity.TestIdentities;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the identity of each test of a run, and checks those of its finished tests before the run goes on. A hunt has one for each cell. */
public final class RunIdentities {
    private final Path directory;
    private final RunManifest manifest;
    private final RunOptions options;
    private final TestIdentities identities;

    /** What the tests that have begun have used so far, in all their tries and searches. */
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /** By the build and the name of each file, its content in the first test that has used it. */
    private final Map<List<String>, String> firstContents = new ConcurrentHashMap<>();

    private final Set<String> claimed = ConcurrentHashMap.newKeySet();

    private record Running(UsedFiles used, Instant start) {}

    public RunIdentities(Path directory, RunManifest manifest, Engine engine, RunOptions options) {
        this.directory = directory;
        this.manifest = manifest;
        this.options = options;
        this.identities = new TestIdentities(manifest, engine, directory);
    }

    /** The first call for a cell marks the start of its test. */
    UsedFiles usedBy(Cell cell) {
        return runningOf(cell).used();
    }

    /** When a cell that has no identity yet began to use files. */
    Instant startOf(Cell cell) {
        return runningOf(cell).start();
    }

    private Running runningOf(Cell cell) {
        // This time is compared with those of files, so it cannot come from the run's clock.
        return running.computeIfAbsent(cell.id(), first -> new Running(new UsedFiles(), Instant.now()));
    }

    /** Writes the identity of a test that has ended. Returns a warning if the user has edited its node during the run. */
    Optional<CellWarning> write(Cell cell) {
        Running ended = runningOf(cell);
        running.remove(cell.id());
        return write(cell, identities.of(planned(cell), ended.used(), ended.start()));
    }

    /** The same for a test whose known result depends on these paths. */
    Optional<CellWarning> writeKnown(Cell cell, List<Path> inputs) {
        return write(cell, identities.ofKnown(planned(cell), inputs));
    }

    private Optional<CellWarning> write(Cell cell, Identity identity) {
        identity.writeIn(Archive.cellFolder(directory, cell.id()), manifest);
        return changedFile(identity)
                .map(name -> CellWarning.note(name + " has changed during the run, so its tests had different nodes."));
    }

    /** Writes the files that one of the {@link ReferenceBuilds} has left. */
    void writeReference(Cell cell) {
        identities
                .of(planned(cell), new UsedFiles(), Instant.now())
                .writeIn(ShardInputs.referenceIn(directory, cell.id()), manifest);
    }

    private Optional<String> changedFile(Identity identity) {
        String build = identity.settings().getOrDefault(Identity.BUILD, "");
        List<String> changed = identity.files().entrySet().stream()
                .filter(file -> identity.unseen().isEmpty() && Digest.isOne(file.getValue()))
                .filter(file -> !firstContents
                        .computeIfAbsent(List.of(build, file.getKey()), first -> file.getValue())
                        .equals(file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return changed.stream().findFirst();
    }

    /**
     * What a check of the finished tests has found.
     *
     * @param changes the options, variables and files that differ
     * @param unseen what could not be checked, a sentence each
     */
    public record Check(List<String> changes, List<String> unseen) {}

    /** @param cells with built nodes. Those without a record are skipped */
    public Check check(List<Cell> cells) {
        Set<String> changes = new LinkedHashSet<>();
        Set<String> unseen = new LinkedHashSet<>();
        for (Cell cell : cells) {
            recordOf(cell).ifPresent(recorded -> {
                changes.addAll(identities.changesSince(recorded, planned(cell)));
                unseen.addAll(recorded.unseen());
            });
        }
        return new Check(List.copyOf(changes), List.copyOf(unseen));
    }

    private Optional<Identity> recordOf(Cell cell) {
        return Identity.in(Archive.cellFolder(directory, cell.id()));
    }

    /** Whether a test of a hunt is the first of its cell, which stands for all. This is true only once. */
    boolean isFirstOf(Cell cell) {
        return claimed.add(cell.id()) && recordOf(cell).isEmpty();
    }

    private TestIdentities.Planned planned(Cell cell) {
        return new TestIdentities.Planned(
                cell,
                cell.node() instanceof NodeSpec.Missing
                        ? Optional.empty()
                        : Optional.of(CellTask.of(cell, manifest.seed())),
                options.flagsOf(cell));
    }
}
