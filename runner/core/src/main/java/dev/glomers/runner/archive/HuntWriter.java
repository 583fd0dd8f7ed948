package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.runner.archive.HuntManifest.KnownFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes a hunt into the archive while it runs, so that an interruption loses nothing. */
public final class HuntWriter {
    private static final int MAX_WARNINGS = 50;

    private final Path directory;
    private final WriteLock lock;
    private final HuntLog tests;
    private HuntManifest manifest;

    private HuntWriter(Path directory, HuntManifest manifest, WriteLock lock) {
        this.directory = directory;
        this.manifest = manifest;
        this.lock = lock;
        writeManifest();
        this.tests = new HuntLog(directory.resolve(HuntRecord.TESTS_FILE));
    }

    /** Makes the directory of a new hunt. If its id is taken, it gets the next number, like a run. */
    public static HuntWriter start(Archive archive, HuntManifest manifest) {
        Path directory = archive.newFolder(manifest.run());
        RunManifest run = manifest.run().withRunId(String.valueOf(directory.getFileName()));
        return WriteLock.hold(
                directory,
                run.argv(),
                lock -> new HuntWriter(
                        directory, copy(manifest, set(HuntManifest::run).to(run)), lock));
    }

    /** The seeds and the time limit include those of earlier sessions. */
    public static HuntWriter resume(Path hunt, RunManifest.Resumption resumption, long seeds, long budgetMs) {
        return WriteLock.hold(
                hunt,
                resumption.argv(),
                lock -> new HuntWriter(hunt, HuntRecord.manifest(hunt).resumed(resumption, seeds, budgetMs), lock));
    }

    public Path directory() {
        return directory;
    }

    /** The manifest with the final id. */
    public synchronized HuntManifest manifest() {
        return manifest;
    }

    /** Makes the directory for the finds' files, and returns it. */
    public Path finds() {
        return CellDirectory.create(directory.resolve(HuntRecord.FINDS));
    }

    public synchronized void add(HuntRecord.TestRow test) {
        tests.add(test);
    }

    public synchronized void addCutOff(HuntRecord.TestRow test) {
        // The thread of a test that was cut off may still be interrupted, which would close the file.
        boolean wasInterrupted = Thread.interrupted();
        try (HuntLog log = new HuntLog(directory.resolve(HuntRecord.CUT_OFF))) {
            log.add(test);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public synchronized void add(BehaviourFile.Row behaviours) {
        BehaviourFile.add(directory, behaviours);
    }

    public synchronized void add(InjectionFile.Row injections) {
        InjectionFile.add(directory, injections);
    }

    public void write(HuntFailure find) {
        ArchiveJson.write(
                finds().resolve(find.name() + ".json"), find, manifest().run().privatePaths());
    }

    public synchronized void writeChecklist(List<HuntItem> items) {
        manifest = copy(manifest, set(HuntManifest::checklist).to(items));
        writeManifest();
    }

    public synchronized void writeSpent(HuntManifest.TimeSpent time) {
        manifest = copy(manifest, set(HuntManifest::spent).to(time));
        writeManifest();
    }

    /** Adds the warnings that do not just repeat those of the cell's earlier tests. */
    public synchronized void addWarnings(String cell, List<String> warnings) {
        List<String> earlier = manifest.warnings().getOrDefault(cell, List.of());
        Map<Gist, String> distinct = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), warnings.stream()).forEach(text -> distinct.putIfAbsent(Gist.of(text), text));
        List<String> all = distinct.values().stream().limit(MAX_WARNINGS).toList();
        if (!all.equals(earlier)) {
            manifest = manifest.withWarnings(cell, all);
            writeManifest();
        }
    }

    /** Removes a find. Its tests then no longer count, so that a resumed hunt repeats them. */
    public void remove(HuntFailure find) {
        Path file = finds().resolve(find.name() + ".json");
        ArchiveException.writing(file, () -> Files.deleteIfExists(file));
    }

    public synchronized void writeEnd(Instant end, HuntManifest.HuntOutcome outcome, List<KnownFailure> known) {
        manifest = manifest.ended(end, outcome, known);
        writeChecklist(new HuntVerdict(HuntRecord.read(directory), outcome.stop()).items());
    }

    private void writeManifest() {
        ArchiveJson.write(
                directory.resolve(HuntRecord.MANIFEST), manifest, manifest.run().privatePaths());
    }

    /** Unlocks the hunt. Call this after the report is written. */
    public synchronized void release() {
        try {
            tests.close();
        } finally {
            lock.release();
        }
    }
}
