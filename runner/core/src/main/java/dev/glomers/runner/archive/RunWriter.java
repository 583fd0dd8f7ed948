package dev.glomers.runner.archive;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Writes a run into the archive while it runs, from several threads. The directory can be read at any time. */
public final class RunWriter {
    private final Path directory;
    private final CellTable table;
    private final WriteLock lock;
    private final PrivatePaths paths;
    /** The rows of {@code cells.csv}, by cell, in planned order. Those of cells that are not written are empty. */
    private final Map<String, String> rows = new LinkedHashMap<>();

    private RunManifest manifest;

    private RunWriter(Path directory, RunManifest manifest, WriteLock lock) {
        this.directory = directory;
        this.manifest = manifest;
        this.lock = lock;
        this.paths = manifest.privatePaths();
        this.table = CellTable.of(manifest);
        manifest.plan().forEach(cell -> rows.put(cell.id(), ""));
        writeManifest();
    }

    static RunWriter begin(Path directory, RunManifest manifest) {
        return WriteLock.hold(directory, manifest.argv(), lock -> {
            RunWriter writer = new RunWriter(directory, manifest, lock);
            AtomicFile.write(directory.resolve(Archive.TABLE), writer.text());
            return writer;
        });
    }

    /** Resumes a run. Complete cells stay, and the files of incomplete ones are deleted: see {@link #isWritten}. */
    public static RunWriter resume(Path directory, RunManifest.Resumption resumption) {
        return extend(directory, Archive.manifest(directory).plan(), resumption);
    }

    /** Resumes a run with a plan that has further cells. */
    public static RunWriter extend(
            Path directory, List<RunManifest.PlannedCell> plan, RunManifest.Resumption resumption) {
        PackedCells.checkUnpacked(directory);
        return WriteLock.hold(directory, resumption.argv(), lock -> {
            // The manifest has no end any more before anything is deleted, so that the run counts as unfinished.
            RunWriter writer = new RunWriter(
                    directory, Archive.manifest(directory).withPlan(plan).withResumption(resumption), lock);
            // Deletes temporary files of a killed writer, but not those of a report, which another process may be
            // writing.
            CellDirectory.list(directory, ".{run.json,cells.csv}.*.tmp").forEach(Removal::remove);
            writer.rows.replaceAll((id, row) -> {
                Optional<CellRecord> complete = completeCell(directory, id);
                if (complete.isEmpty()) {
                    writer.discardCell(id);
                }
                return complete.map(writer::rowOf).orElse("");
            });
            AtomicFile.write(directory.resolve(Archive.TABLE), writer.text());
            return writer;
        });
    }

    /** Plans further repeats while the run goes on. The plan still has all earlier cells. */
    public synchronized void plan(List<RunManifest.PlannedCell> larger) {
        Map<String, String> earlier = Map.copyOf(rows);
        rows.clear();
        larger.forEach(cell -> rows.put(cell.id(), earlier.getOrDefault(cell.id(), "")));
        manifest = manifest.withPlan(larger);
        writeManifest();
    }

    private String rowOf(CellRecord cell) {
        return paths.shorten(table.row(manifest, cell));
    }

    private String text() {
        return table.header() + String.join("", rows.values());
    }

    /**
     * The record of a cell that a resumed run keeps. Empty if the cell never ran, its engine failed, it was interrupted, or
     * some of its files are missing.
     */
    public static Optional<CellRecord> completeCell(Path directory, String id) {
        Path folder = Archive.cellFolder(directory, id);
        if (Files.exists(folder.resolve(Archive.WORK), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        return IfReadable.get(() -> Archive.readCell(folder.resolve(Archive.CELL)))
                .filter(cell ->
                        cell.outcome() != Outcome.UNFINISHED && cell.id().equals(id))
                .filter(cell -> Archive.detail(directory, id).isPresent())
                .filter(cell -> TestRecord.in(folder).isPresent() || Files.notExists(directory.resolve(TestList.FILE)))
                .filter(cell -> !cell.status().isVerdict()
                        || folder.resolve("results.edn").toFile().length() > 0);
    }

    /** See {@link Archive#rawExperiment}. */
    public void writeRawExperiment(String text) {
        writeRawFile(directory.resolve(Archive.RAW_EXPERIMENT), text);
    }

    /** See {@link Archive#resolvedTests}. */
    public void writeResolvedTests(String json) {
        writeRawFile(directory.resolve(Archive.RESOLVED_TESTS), json);
    }

    private static void writeRawFile(Path file, String text) {
        try {
            Files.createDirectories(file.resolveSibling(""));
        } catch (IOException e) {
            throw ArchiveException.notWritten(file, e);
        }
        AtomicFile.write(file, text);
    }

    public Path directory() {
        return directory;
    }

    /** The manifest with the final run id. */
    public synchronized RunManifest manifest() {
        return manifest;
    }

    public synchronized boolean isWritten(String cellId) {
        String row = rows.get(cellId);
        if (row == null) {
            throw new IllegalArgumentException("test %s was not planned in %s".formatted(cellId, directory));
        }
        return !row.isEmpty();
    }

    public Path cellDirectory(String cellId) {
        return CellDirectory.create(Archive.cellFolder(directory, DirectoryName.check("test id", cellId)));
    }

    public void discardCell(String cellId) {
        Path folder = Archive.cellFolder(directory, DirectoryName.check("test id", cellId));
        // Delete cell.json first. Otherwise, an interruption could leave an incomplete cell that looks complete.
        Removal.remove(folder.resolve(Archive.CELL));
        Removal.remove(folder);
    }

    /** Writes {@code cells/<id>/cell.json}, and adds a row to {@code cells.csv}. */
    public synchronized void writeCell(CellRecord cell) {
        if (isWritten(cell.id())) {
            throw new IllegalArgumentException("test %s is written already in %s".formatted(cell.id(), directory));
        }
        String row = rowOf(cell);
        ArchiveJson.write(cellDirectory(cell.id()).resolve(Archive.CELL), cell, paths);
        rows.put(cell.id(), row);
        Path file = directory.resolve(Archive.TABLE);
        ArchiveException.writing(
                file, () -> Files.write(file, row.getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND));
    }

    public void writeDetail(String cellId, CellDetail detail) {
        ArchiveJson.writeDense(cellDirectory(cellId).resolve(Archive.DETAIL), detail, paths);
    }

    /** Moves the files of a failed attempt to {@code tries/<number>/}, with a record of its own. */
    public void keepTry(CellRecord cell, CellDetail detail) {
        Path directory = cellDirectory(cell.id());
        Path kept = CellDirectory.create(tryFolder(directory, cell.tries()));
        CellDirectory.list(directory, "*").stream()
                .filter(file -> !file.endsWith(Archive.TRIES))
                .forEach(file ->
                        ArchiveException.writing(kept, () -> Files.move(file, kept.resolve(file.getFileName()))));
        ArchiveJson.writeDense(kept.resolve(Archive.DETAIL), detail, paths);
        ArchiveJson.write(kept.resolve(Archive.CELL), cell, paths);
    }

    /** Where a cell keeps the files of its own test, if those of a race have taken their place. */
    public static Path ownTestFolder(Path cellDirectory) {
        return cellDirectory.resolve(Archive.TRIES).resolve("own");
    }

    /** Completes that directory. */
    public void writeOwnTest(CellRecord cell, CellDetail detail) {
        Path kept = ownTestFolder(cellDirectory(cell.id()));
        ArchiveJson.writeDense(kept.resolve(Archive.DETAIL), detail, paths);
        ArchiveJson.write(kept.resolve(Archive.CELL), cell, paths);
    }

    public static Path tryFolder(Path cellDirectory, int number) {
        return cellDirectory.resolve(Archive.TRIES).resolve(Integer.toString(number));
    }

    /** Adds a line to {@code run.log}. Ignores errors, since everything important is also written elsewhere. */
    public synchronized void log(Instant at, String text) {
        String line = at + " " + paths.shorten(Secrets.mask(text)).replaceAll("\\p{Cntrl}", " ") + "\n";
        try {
            Files.writeString(
                    directory.resolve(Archive.LOG), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            // The log is not essential.
        }
    }

    /** Adds facts to {@code run.json} that are known only after the start, such as hashes of built nodes. */
    public synchronized void addProvenance(SortedMap<String, String> facts) {
        manifest = manifest.withProvenance(facts);
        writeManifest();
    }

    private void writeManifest() {
        ArchiveJson.write(directory.resolve(Archive.MANIFEST), manifest, paths);
    }

    public void finish(Instant end) {
        try {
            writeEnd(end);
        } finally {
            release();
        }
    }

    /**
     * Writes the table in planned order, and the end into {@code run.json}. Before that, the run counts as interrupted.
     */
    public synchronized void writeEnd(Instant end) {
        AtomicFile.writeDurably(directory.resolve(Archive.TABLE), text());
        manifest = manifest.withEnd(end);
        writeManifest();
    }

    /**
     * Unlocks the run. Call this after the report is written: if the process is killed before, the run counts as
     * unfinished.
     */
    public void release() {
        lock.release();
    }
}
