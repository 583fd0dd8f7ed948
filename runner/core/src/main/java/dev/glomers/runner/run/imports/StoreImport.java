package dev.glomers.runner.run.imports;

import static dev.glomers.runner.experiment.Cell.idOf;

import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.jepsen.StorePictures;
import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.bench.jepsen.TestFacts;
import dev.glomers.bench.offline.CheckReport;
import dev.glomers.bench.offline.CheckRequest;
import dev.glomers.bench.offline.HistoryCheck;
import dev.glomers.bench.offline.InvalidCheckException;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.Version;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.store.SecondOpinion;
import dev.glomers.runner.engine.store.StoreReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns new stores into a run, a cell each in the order of the tests. Tests with the same name and parameters become
 * repetitions. A test whose options are unknown is no repetition of another.
 */
public record StoreImport(String experiment, List<Cell> cells, List<String> leftOut) {
    private static final String REPEAT = "repeat";
    private static final String NODE = "node";
    /** A line of {@link RunManifest#source()}. */
    private static final Pattern LISTED = Pattern.compile("^([0-9a-f]{64}) ", Pattern.MULTILINE);

    /** @param sha256 identifies the test */
    public record Cell(RunManifest.PlannedCell planned, FoundStore store, TestFacts facts, String sha256) {
        public Path path() {
            return store.shown();
        }
    }

    private record Candidate(FoundStore store, TestFacts facts, String sha256) {
        /** Leaves out a name that only repeats the workload, as it does for Maelstrom. May be empty. */
        String name() {
            String ofTest = facts.name().isEmpty() ? store.testName() : facts.name();
            boolean isWorkload = ofTest.equals(facts.parameters().get("workload"));
            return ((isWorkload ? "" : ofTest) + " " + store.label()).strip();
        }

        /** The name among the tests with the same traits. If its options are unknown, its directory must tell it from them. */
        String nameAmong(List<Candidate> alike) {
            return !hasOptions() && alike.size() > 1 ? (name() + " " + store.name()).strip() : name();
        }

        private List<?> traits() {
            return List.of(store.home(), name(), facts.parameters());
        }

        /** A store that has lost its log and its test map does not even tell the number of nodes. */
        boolean hasOptions() {
            return facts.parameters().containsKey(TestOption.NODE_COUNT.label());
        }
    }

    private static Instant startOf(FoundStore store, TestFacts facts, Instant otherwise) {
        return store.start().or(facts::start).or(store::timeInName).orElse(otherwise);
    }

    /** Plans an import. The stores may contain duplicates. */
    public static StoreImport of(String experiment, Collection<FoundStore> stores, Archive archive) {
        Map<String, Path> known = known(archive, experiment);
        Map<Path, Integer> again = new TreeMap<>();
        Map<String, Path> seen = new TreeMap<>();
        List<String> leftOut = new ArrayList<>();
        List<Candidate> taken = new ArrayList<>();
        for (FoundStore store : stores) {
            try {
                String sha256 = store.sha256();
                Path twin = seen.putIfAbsent(sha256, store.shown());
                Path run = known.get(sha256);
                if (twin != null) {
                    // The user may have named a directory twice, for example also as latest.
                    if (!twin.equals(store.shown())) {
                        leftOut.add(store.shown() + ": is the same as " + twin);
                    }
                } else if (run != null) {
                    again.merge(run, 1, Integer::sum);
                } else {
                    taken.add(new Candidate(store, TestFacts.of(store.folder()), sha256));
                }
            } catch (IOException e) {
                leftOut.add(store.shown() + ": can't be read: " + e.getMessage());
            }
        }
        again.forEach((run, count) ->
                leftOut.add((count == 1 ? "1 test, which " : count + " tests, which ") + run + " has already"));
        taken.sort(Comparator.comparing((Candidate each) -> startOf(each.store(), each.facts(), Instant.MAX))
                .thenComparing(each -> each.store().shown()));
        return new StoreImport(experiment, cells(taken), leftOut);
    }

    /** The runs from earlier imports, by the hashes of their stores. */
    private static Map<String, Path> known(Archive archive, String experiment) {
        Map<String, Path> known = new TreeMap<>();
        for (Path run : archive.runsOf(experiment)) {
            try {
                RunManifest manifest = Archive.manifest(run);
                if (manifest.engine().equals(RunManifest.IMPORTED) && !Archive.isUnfinished(run, manifest)) {
                    LISTED.matcher(manifest.source()).results().forEach(line -> known.put(line.group(1), run));
                }
            } catch (ArchiveException e) {
                // The stores of an unreadable run may be imported again.
            }
        }
        return known;
    }

    private static List<Cell> cells(List<Candidate> taken) {
        Map<Path, String> owners =
                owners(taken.stream().map(each -> each.store().home()).collect(Collectors.toSet()));
        List<SortedMap<String, String>> all = new ArrayList<>();
        Set<SortedMap<String, String>> seen = new LinkedHashSet<>();
        for (Candidate each : taken) {
            SortedMap<String, String> parameters = new TreeMap<>(each.facts().parameters());
            if (owners.size() > 1) {
                parameters.put(
                        NODE, Objects.requireNonNull(owners.get(each.store().home())));
            }
            parameters.put(REPEAT, each.store().name());
            for (int number = 2; !seen.add(parameters); number++) {
                parameters = new TreeMap<>(parameters);
                parameters.put(REPEAT, each.store().name() + "-" + number);
            }
            all.add(parameters);
        }
        Set<String> varying = varying(all);
        Map<List<?>, List<Candidate>> alike = CellGroup.by(taken, Candidate::traits);
        List<Cell> cells = new ArrayList<>();
        for (int i = 0; i < taken.size(); i++) {
            Candidate each = taken.get(i);
            SortedMap<String, String> telling = new TreeMap<>(all.get(i));
            telling.keySet().retainAll(varying);
            String name = each.nameAmong(alike.getOrDefault(each.traits(), List.of()));
            RunManifest.PlannedCell planned =
                    new RunManifest.PlannedCell(idOf(name, telling, ""), name, all.get(i), List.of());
            cells.add(new Cell(planned, each.store(), each.facts(), each.sha256()));
        }
        return cells;
    }

    private static Set<String> varying(List<SortedMap<String, String>> all) {
        Set<String> names = new TreeSet<>();
        all.forEach(parameters -> names.addAll(parameters.keySet()));
        names.removeIf(name -> !CellGroup.REPETITION.contains(name)
                && isSame(all.stream().map(parameters -> parameters.getOrDefault(name, ""))));
        return names;
    }

    private static boolean isSame(Stream<?> values) {
        return values.distinct().count() == 1;
    }

    /** Writes the run, with copies of the stores but without reports, and returns its directory. */
    public Path into(Archive archive, List<String> argv, Clock clock, Runnable written) {
        if (cells.isEmpty()) {
            throw new IllegalStateException("there is nothing to import");
        }
        Instant now = clock.instant();
        RunWriter writer = archive.startRun(manifest(archive.runIdAt(experiment, now), argv, now));
        try {
            for (Cell cell : cells) {
                try {
                    write(cell, writer);
                } catch (IOException e) {
                    throw ArchiveException.ofCell(cell.planned().id(), writer.directory(), e);
                }
                written.run();
            }
            writer.writeEnd(clock.instant());
        } finally {
            writer.release();
        }
        return writer.directory();
    }

    private static void write(Cell cell, RunWriter writer) throws IOException {
        String id = cell.planned().id();
        Path directory = writer.cellDirectory(id);
        List<CellWarning> warnings = new ArrayList<>();
        copy(cell.store().folder(), directory).map(CellWarning::note).ifPresent(warnings::add);
        Path store = directory.resolve("store");
        StoreReader reader = new StoreReader(Optional.of(store), store.resolve("console.txt"), TestContext.IMPORTED);
        CellResult result = judged(store, reader);
        Optional<CheckReport> ofLog = result.status() == CellStatus.UNREADABLE ? checkLog(store) : Optional.empty();
        if (ofLog.flatMap(CheckReport::cutoff).isPresent()) {
            TestResult stopped = TestResult.unchecked(Optional.empty(), List.of())
                    .withAnalysis(ofLog.get().verdict(), List.of(), Optional.empty());
            result = CellResult.of(stopped, result.logs());
        } else if (ofLog.isPresent()) {
            addFiles(store, ofLog.get());
            reader = new StoreReader(Optional.of(store), store.resolve("console.txt"));
            String whose = "The test left only its log, so this is the verdict of glomers check on the ops in it.";
            result = reader.left().with(new Warning(Warning.Kind.NOTE, whose)).withStated(Optional.empty());
        }
        if (reader.history().isPresent()) {
            StorePictures.add(store, reader.history());
        }
        warnings.addAll(result.warnings());
        CellRecord record = new CellRecord(
                        id,
                        cell.planned().name(),
                        cell.planned().parameters(),
                        result.status(),
                        Grade.NONE,
                        List.of(),
                        result.metrics(),
                        null,
                        RunManifest.IMPORTED,
                        cell.facts().harness(),
                        cell.facts().argv(),
                        null,
                        startOf(cell.store(), cell.facts(), CellRecord.UNKNOWN_START),
                        cell.facts().duration(),
                        result.explanation(),
                        warnings,
                        1,
                        null,
                        null,
                        null,
                        result.test().history().filter(History::hasTimes).isPresent()
                                ? result.test().faultEffects().all()
                                : List.of(),
                        null,
                        null)
                .withBlame(result.areNodesToBlame())
                .withBasis(result.test().basis())
                .withStatedVerdict(result.stated());
        if (PackedStore.isFor(record)) {
            PackedStore.pack(store);
        }
        writer.writeDetail(id, result.detail());
        writer.writeCell(record);
    }

    /** Judges the ops in the log of a test that left nothing else. Empty if it can't. */
    private static Optional<CheckReport> checkLog(Path store) throws IOException {
        if (Files.exists(store.resolve("results.edn"))
                || StoreFile.history(store).isPresent()) {
            return Optional.empty();
        }
        try {
            // The log says which workload it is of.
            CheckRequest request = CheckRequest.of(null, null, Map.of(), Map.of());
            return Optional.of(HistoryCheck.run(Path.of("."), request, Optional.empty(), store.toAbsolutePath()));
        } catch (InvalidCheckException | OutOfMemoryError e) {
            return Optional.empty();
        }
    }

    /**
     * Writes the history and the results of a whole test, of which only the log was left. Whoever reads the store finds the
     * warnings again.
     */
    private static void addFiles(Path store, CheckReport report) throws IOException {
        StoredHistory ops = StoredHistory.read(store, store);
        ops = ops.forWorkload(ops.guessedWorkload().orElse(""));
        HistoryFile.writeEdn(ops.history(), store.resolve("history.edn"));
        Files.writeString(store.resolve("results.edn"), report.ofCheckers().explain() + "\n");
    }

    /** Copies the store, unpacked, and results.edn beside it. Returns a warning if some files can't be read. */
    private static Optional<String> copy(Path from, Path cell) throws IOException {
        Path store = cell.resolve("store");
        List<Path> closed = CellDirectory.copyReadable(from, store);
        PackedStore.unpack(store);
        Path results = store.resolve("results.edn");
        if (Files.isRegularFile(results)) {
            Files.copy(results, cell.resolve("results.edn"), StandardCopyOption.REPLACE_EXISTING);
        }
        return closed.isEmpty()
                ? Optional.empty()
                : Optional.of("%s files or directories of the store can't be read, and are missing here, such as %s."
                        .formatted(closed.size(), from.relativize(closed.get(0))));
    }

    /** The harness's verdict, and ours if it differs or if there is none. */
    private static CellResult judged(Path store, StoreReader reader) {
        CellResult result = reader.left();
        if (result.test().verdict().isPresent()) {
            return SecondOpinion.whereItDiffers(result, store, reader.history());
        }
        try {
            return SecondOpinion.beside(result, Optional.of(store));
        } catch (RuntimeException e) {
            // Import the other stores.
            return result.with(new Warning(
                    Warning.Kind.NOT_JUDGED,
                    "Glomers' checkers (version " + Version.number() + ") failed on this history: " + e));
        }
    }

    private RunManifest manifest(String runId, List<String> argv, Instant now) {
        SortedMap<String, String> provenance = new TreeMap<>();
        provenance.put("imported-from", distinct(cell -> cell.store().home().toString()));
        String commit = distinct(cell -> cell.facts().commit());
        if (commit.matches("[0-9a-f]+\\+?")) {
            provenance.put("git-commit", commit.replace("+", ""));
            provenance.put("git-dirty", Boolean.toString(commit.endsWith("+")));
        }
        return new RunManifest(
                experiment,
                runId,
                "What did earlier tests find, of which only their stores are left?",
                listing(),
                RunManifest.IMPORTED,
                Plural.of(cells.size(), "store") + " of tests that ran elsewhere",
                distinct(cell -> cell.facts().harness()),
                provenance,
                0,
                argv,
                cells.stream().map(Cell::planned).toList(),
                null,
                now,
                null,
                List.of(),
                null,
                List.of());
    }

    private String distinct(Function<Cell, String> fact) {
        return cells.stream().map(fact).distinct().sorted().collect(Collectors.joining(", "));
    }

    /** Lists the stores. This takes the place of an experiment's text, which an import doesn't have. */
    private String listing() {
        return cells.stream()
                .map(cell -> cell.sha256() + " "
                        + (cell.facts().commit().isEmpty() ? "-" : cell.facts().commit()) + " "
                        + cell.path().toString().replaceAll("\\p{Cntrl}", "?") + "\n")
                .collect(Collectors.joining(
                        "",
                        "# Imported stores: SHA-256, the git commit that Jepsen noted, and where they were.\n",
                        ""));
    }

    /**
     * Names owners by the part of their paths that differs: {@code alice} for {@code /course/alice/maelstrom} beside
     * that of bob.
     */
    static Map<Path, String> owners(Collection<Path> homes) {
        Map<Path, String> names = new TreeMap<>();
        List<Path> all = homes.stream().distinct().toList();
        int min = all.stream().mapToInt(Path::getNameCount).min().orElse(0);
        int front = 0;
        while (front < min && isSame(all.stream().map(nameAt(front)))) {
            front++;
        }
        int back = 0;
        while (back < min - front && isSame(all.stream().map(nameAt(-1 - back)))) {
            back++;
        }
        for (Path home : all) {
            int end = home.getNameCount() - back;
            names.put(home, front < end ? home.subpath(front, end).toString() : ".");
        }
        return names;
    }

    /** @param index counted from the end if it is negative */
    private static Function<Path, Path> nameAt(int index) {
        return home -> home.getName(index < 0 ? home.getNameCount() + index : index);
    }
}
