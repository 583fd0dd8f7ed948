package dev.glomers.runner.archive;

import dev.glomers.runner.archive.RunManifest.RunId;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The directory with all runs: {@code results/<experiment>/<run-id>/}. A finished run never changes, except for its
 * reports, and for the repeats that {@code compare --add-seeds} adds.
 */
public record Archive(Path folder) {
    static final String MANIFEST = "run.json";
    static final String TABLE = "cells.csv";
    static final String CELLS = "cells";
    public static final String CELL = "cell.json";
    static final String DETAIL = "detail.json";
    static final String STORE = "store";

    /** Workflows upload no raw files, which they recognize by the name of this directory. */
    static final String RAW_EXPERIMENT = STORE + "/experiment.txt";

    static final String RESOLVED_TESTS = STORE + "/resolved-tests.json";

    /** The directory of a cell's files while it runs. */
    static final String WORK = ".work";
    /** The directory for the attempts in which the harness failed. */
    static final String TRIES = "tries";

    static final String LOG = "run.log";

    static final String GITIGNORE = ".gitignore";

    /** Each run and hunt has these rules, so they hold in any archive, and in a copy of the run. */
    private static final String RAW_FILES = """
            # These raw files have what the nodes have printed and sent, which can include secrets.
            **/store/**
            !**/store/plan.json
            !**/store/scenario.txt
            results.edn
            console.txt
            cells.zip
            .work/
            .*.tmp
            """;

    private static final String FIX = "Name a run's directory, as results/<experiment>/<run-id>, or run it again";
    /** How many levels below a directory to search for runs. */
    private static final int MAX_DEPTH = 5;

    /** The directory is made when the first run starts. */
    public static Archive open(Path resultsDir) {
        return new Archive(resultsDir);
    }

    /**
     * Makes the directory, and keeps a new archive out of git, so that a run leaves the working tree clean. An empty directory
     * is a new archive too, such as the one that Docker mounts.
     */
    public void create() {
        try {
            if (Files.notExists(folder) || isEmpty()) {
                Files.createDirectories(folder);
                Files.writeString(folder.resolve(GITIGNORE), "# Delete this file to commit results of Glomers.\n*\n");
            }
        } catch (IOException e) {
            // The command reports the first file that it needs, and cannot write.
        }
    }

    private boolean isEmpty() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    /** If a run of this second has the id, the new one gets {@code -2} and so on: see {@link RunWriter#manifest}. */
    public RunWriter startRun(RunManifest manifest) {
        Path directory = newFolder(manifest);
        return RunWriter.begin(directory, manifest.withRunId(String.valueOf(directory.getFileName())));
    }

    /** Makes the directory of a new run or hunt. If its id is taken, the directory gets the next number. */
    Path newFolder(RunManifest manifest) {
        create();
        Path experiment = CellDirectory.create(folder.resolve(manifest.experiment()));
        for (int attempt = 1; ; attempt++) {
            try {
                Path directory = Files.createDirectory(
                        experiment.resolve(manifest.runId() + (attempt == 1 ? "" : "-" + attempt)));
                Files.writeString(directory.resolve(GITIGNORE), RAW_FILES);
                return directory;
            } catch (FileAlreadyExistsException taken) {
                // The next number may be free.
            } catch (IOException e) {
                throw ArchiveException.notWritten(experiment, e);
            }
        }
    }

    /** Whether a run was interrupted before all of its cells or its report were complete. */
    public static boolean isUnfinished(Path runDir, RunManifest manifest) {
        return manifest.end() == null || WriteLock.isLeft(runDir) || cellsLeft(runDir, manifest) > 0;
    }

    /** Whether the process of a run has not closed it, because it is still running or was killed. */
    public static boolean isOpen(Path runDir) {
        return WriteLock.isLeft(runDir) || RunSummary.read(runDir).end() == null;
    }

    /** The number of planned cells that never ended, or that must run again. */
    public static int cellsLeft(Path runDir, RunManifest manifest) {
        if (PackedCells.areIn(runDir)) {
            // A packed run can't be resumed.
            return 0;
        }
        return (int) manifest.plan().stream()
                .filter(cell -> isLeft(cellFolder(runDir, cell.id()).resolve(CELL)))
                .count();
    }

    private static boolean isLeft(Path cell) {
        // The report says what is wrong with a damaged file.
        return Files.notExists(cell)
                || IfReadable.get(() -> readCell(cell))
                        .filter(record -> record.outcome() == Outcome.UNFINISHED)
                        .isPresent();
    }

    /** The start time. After the clock was set back, the newest run's with the next number, so ids stay in order. */
    public String runIdAt(String experiment, Instant start) {
        String now = RunId.at(start);
        return runsOf(experiment).stream()
                .map(RunId::of)
                .filter(newest -> newest.number() > 0 && newest.time().compareTo(now) > 0)
                .findFirst()
                .map(newest -> newest.time() + "-" + (newest.number() + 1))
                .orElse(now);
    }

    /** The directories of all runs, newest first. */
    public List<Path> runs() {
        return newestFirst(foldersIn(folder), MANIFEST);
    }

    public List<Path> runsOf(String experiment) {
        return newestFirst(experiment(experiment), MANIFEST);
    }

    public List<Path> hunts() {
        return newestFirst(foldersIn(folder), HuntRecord.MANIFEST);
    }

    public List<Path> huntsOf(String experiment) {
        return newestFirst(experiment(experiment), HuntRecord.MANIFEST);
    }

    /** The run or hunt of an experiment that began last. */
    public Optional<Path> latestOf(String experiment) {
        Optional<Path> run = runsOf(experiment).stream().findFirst();
        Optional<Path> hunt = huntsOf(experiment).stream().findFirst();
        boolean isHuntLater = run.isPresent()
                && hunt.isPresent()
                && HuntRecord.manifest(hunt.get())
                        .run()
                        .start()
                        .isAfter(manifest(run.get()).start());
        return run.isEmpty() || isHuntLater ? hunt : run;
    }

    /** The directories in these that have a file of this name. */
    private static List<Path> newestFirst(List<Path> experiments, String file) {
        record Found(Path folder, RunId id) {}
        return experiments.stream()
                .flatMap(experiment -> foldersIn(experiment).stream())
                .filter(run -> Files.exists(run.resolve(file)))
                .map(run -> new Found(run, RunId.of(run)))
                .sorted(Comparator.comparing(Found::id).reversed().thenComparing(Found::folder))
                .map(Found::folder)
                .toList();
    }

    /** The directory of one experiment; empty if there is none of this name. */
    private List<Path> experiment(String name) {
        boolean isThere =
                DirectoryName.isAllowed(name) && Files.isDirectory(folder.resolve(name), LinkOption.NOFOLLOW_LINKS);
        return isThere ? List.of(folder.resolve(name)) : List.of();
    }

    /** The directories of all runs below a directory, itself included, in the order of their names. */
    public static List<Path> runsBelow(Path directory) {
        return below(directory, MANIFEST, 0).toList();
    }

    public static List<Path> huntsBelow(Path directory) {
        return below(directory, HuntRecord.MANIFEST, 0).toList();
    }

    /** The directory itself if it has this file, else the directories below it that do. */
    private static Stream<Path> below(Path directory, String file, int depth) {
        if (Files.isRegularFile(directory.resolve(file))) {
            return Stream.of(directory);
        }
        List<Path> directories = depth == MAX_DEPTH ? List.of() : foldersIn(directory);
        return directories.stream().sorted().flatMap(each -> below(each, file, depth + 1));
    }

    /** @param name {@code <experiment>/<run-id>}, or the path of a run's directory, which may end with a slash */
    public Optional<Path> run(String name) {
        return named(name, MANIFEST);
    }

    /** @param name {@code <experiment>/<hunt-id>}, or the path of a hunt's directory, which may end with a slash */
    public Optional<Path> hunt(String name) {
        return named(name, HuntRecord.MANIFEST);
    }

    private Optional<Path> named(String name, String file) {
        return Stream.of(folder.resolve(name), Path.of(name))
                .map(Path::normalize)
                .filter(run -> Files.isRegularFile(run.resolve(file)) && holds(run))
                .findFirst();
    }

    public static String experimentOf(Path runDir) {
        Path parent = runDir.toAbsolutePath().normalize().getParent();
        return parent == null ? "" : Objects.toString(parent.getFileName(), "");
    }

    /** Whether this is a directory of this archive, and not a link. */
    private boolean holds(Path run) {
        Path inside = folder.toAbsolutePath()
                .normalize()
                .relativize(run.toAbsolutePath().normalize());
        return inside.getNameCount() == 2
                && !inside.startsWith("..")
                && Files.isDirectory(run, LinkOption.NOFOLLOW_LINKS)
                && Files.isDirectory(run.toAbsolutePath().resolveSibling(""), LinkOption.NOFOLLOW_LINKS);
    }

    /** The sizes and times of {@code run.json} and {@code cells.csv}, which change whenever the run does. */
    public static String stamp(Path runDir) {
        return stampOf(runDir.resolve(MANIFEST)) + " " + stampOf(runDir.resolve(TABLE));
    }

    private static String stampOf(Path file) {
        return IfReadable.get(() -> Files.readAttributes(file, BasicFileAttributes.class))
                .map(its -> its.size() + "@" + its.lastModifiedTime().to(TimeUnit.NANOSECONDS))
                .orElse("-");
    }

    public static boolean isBeingWritten(Path runDir) {
        return WriteLock.isHeld(runDir);
    }

    /** The process that {@link #isBeingWritten writes} a run, with its machine, start and command line. */
    public static String writer(Path runDir) {
        return WriteLock.holder(runDir);
    }

    public void remove(Path runDir) {
        Path run = runDir.toAbsolutePath().normalize();
        if (!holds(run)) {
            throw new IllegalArgumentException(runDir + " is not a run of " + folder);
        }
        WriteLock.checkFree(run);
        Removal.removeRun(run);
    }

    static List<Path> foldersIn(Path directory) {
        return CellDirectory.list(directory, "[!.]*").stream()
                .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    public static RunManifest manifest(Path runDir) {
        return ArchiveJson.read(runDir.resolve(MANIFEST), RunManifest.class, FIX);
    }

    /** Cells without a {@code cell.json} are not-run, and those with a damaged one unreadable. Neither is an error. */
    public static Run read(Path runDir) {
        RunManifest manifest = manifest(runDir);
        List<CellRecord> cells = manifest.plan().stream()
                .map(planned -> readCell(runDir, manifest, planned))
                .toList();
        return new Run(runDir, manifest, cells);
    }

    private static CellRecord readCell(Path runDir, RunManifest manifest, RunManifest.PlannedCell planned) {
        Path file = cellFolder(runDir, planned.id()).resolve(CELL);
        if (!PackedCells.has(file) && Files.notExists(file)) {
            return CellRecord.withoutResults(planned, manifest, CellStatus.NOT_RUN, Grade.NONE, List.of(), "");
        }
        String problem;
        try {
            CellRecord cell = readCell(file);
            if (cell.id().equals(planned.id())) {
                return cell;
            }
            problem = "belongs to another test, " + cell.id();
        } catch (ArchiveException e) {
            problem = e.problem();
        }
        String explanation = "%s/%s/%s %s".formatted(CELLS, planned.id(), CELL, problem);
        return CellRecord.withoutResults(planned, manifest, CellStatus.UNREADABLE, Grade.NONE, List.of(), explanation);
    }

    /** Whether this is the directory of a cell that has ended. That of a packed cell need not exist. */
    public static boolean isCell(Path directory) {
        Path file = directory.resolve(CELL);
        return Files.isRegularFile(file) || PackedCells.has(file);
    }

    /** Reads a cell.json. */
    public static CellRecord readCell(Path file) {
        return ArchiveJson.read(file, CellRecord.class, FIX);
    }

    /** What a cell's page shows besides its record. Empty if the file is missing or can't be read. */
    public static Optional<CellDetail> detail(Path runDir, String cellId) {
        return IfReadable.get(
                () -> ArchiveJson.read(cellFolder(runDir, cellId).resolve(DETAIL), CellDetail.class, FIX));
    }

    /** Adds the details to a cell of an old run, from a version that did not store them. */
    public static void addDetail(Path runDir, String cellId, CellDetail detail) {
        ArchiveJson.writeDense(
                cellFolder(runDir, cellId).resolve(DETAIL),
                detail,
                manifest(runDir).privatePaths());
    }

    /** {@code results/<experiment>/<run-id>/cells/<cell-id>} */
    public static Path cellFolder(Path runDir, String cellId) {
        return runDir.resolve(CELLS).resolve(cellId);
    }

    /** The text of a run's experiment with the settings of its nodes. Empty if it has none, or if its raw files are gone. */
    public static Optional<String> rawExperiment(Path run) {
        return IfReadable.get(() -> Files.readString(run.resolve(RAW_EXPERIMENT)));
    }

    /** The JSON from which a run can be continued. Empty if it is from a version up to 1.8, or if its raw files are gone. */
    public static Optional<String> resolvedTests(Path run) {
        return IfReadable.get(() -> Files.readString(run.resolve(RESOLVED_TESTS)));
    }

    /** The archive that has this run. */
    public static Archive around(Path run) {
        return open(run.resolve("../..").normalize());
    }
}
