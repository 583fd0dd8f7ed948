package dev.glomers.runner.archive;

import dev.glomers.checkers.Observation;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.compat.FormerObservations;
import dev.glomers.runner.archive.compat.HuntRows;
import dev.glomers.runner.support.statistics.PassRate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A hunt in the archive: the counts of each planned cell, and a find for each way in which one fails, new ones first.
 */
public record HuntRecord(
        Path directory,
        HuntManifest manifest,
        List<Tally> cells,
        List<HuntFailure> finds,
        long spentMs,
        long spentCpuMs) {
    static final String MANIFEST = "hunt.json";
    static final String TESTS_FILE = "plays.csv";
    static final String CUT_OFF = "cut-off.csv";
    static final String FINDS = "finds";

    /**
     * The counts of a cell's tests.
     *
     * @param failures by signature
     * @param seeds those that were run, minus the hunt's first seed
     */
    public record Tally(
            RunManifest.PlannedCell cell,
            Map<String, Integer> failures,
            BitSet seeds,
            HuntEvidence evidence,
            CellObservations observations,
            Map<Ending, Integer> endings) {

        public int count(Ending ending) {
            return endings.getOrDefault(ending, 0);
        }

        /** Adds a test, whose seed and failure have been entered already. */
        private Tally plus(TestRow test) {
            observations.add(test.seed(), test.observations());
            return new Tally(cell, failures, seeds, evidence.plus(test.evidence()), observations, endings);
        }

        public int testCount() {
            return seeds.cardinality();
        }

        /** Without the tests that lack evidence. */
        public PassRate rate() {
            int failed = failures.values().stream().mapToInt(Integer::intValue).sum();
            int decided = testCount() - (int) evidence.testsWithoutEvidence();
            return new PassRate(decided - failed, decided);
        }
    }

    /** Whether Glomers has cut a test short. */
    public enum Ending implements Labeled {
        PLANNED,
        /** The ops and faults ended early, and the test was checked as usual. */
        WOUND_DOWN,
        /** The test reached its limit of real time, and has no verdict. */
        TIMED_OUT,
        /** Only the observations of the test count. */
        CUT_OFF
    }

    public static boolean isHunt(Path directory) {
        return Files.isRegularFile(directory.resolve(MANIFEST));
    }

    public static HuntManifest manifest(Path hunt) {
        return ArchiveJson.read(hunt.resolve(MANIFEST), HuntManifest.class, "Name a hunt's directory, or hunt again");
    }

    /** Reads the JSON file of one failure. */
    public static HuntFailure readFind(Path file) {
        return ArchiveJson.read(file, HuntFailure.class, "Name another failure, or hunt again");
    }

    public Path findsFolder() {
        return findsFolder(directory);
    }

    public static Path findsFolder(Path hunt) {
        return hunt.resolve(FINDS);
    }

    public static HuntRecord read(Path directory) {
        HuntManifest manifest = manifest(directory);
        Map<String, Tally> cells = new LinkedHashMap<>();
        manifest.run()
                .plan()
                .forEach(cell -> cells.put(
                        cell.id(),
                        new Tally(
                                cell,
                                new LinkedHashMap<>(),
                                new BitSet(),
                                HuntEvidence.NONE,
                                new CellObservations(),
                                new EnumMap<>(Ending.class))));
        // Of a session that was killed, or was of an earlier release, only the rows have the time.
        AtomicLong spentMs = new AtomicLong(manifest.spent().wallMs());
        AtomicLong spentCpuMs = new AtomicLong(manifest.spent().cpuMs());
        List<HuntFailure> finds = finds(directory);
        FormerObservations former = new FormerObservations();
        readTests(directory, finds, testRecord -> {
            Tally cell = cells.get(testRecord.cell());
            long index = testRecord.seed() - manifest.run().seed();
            if (cell == null || index < 0 || index >= Integer.MAX_VALUE || cell.seeds.get((int) index)) {
                return;
            }
            cell.seeds.set((int) index);
            cell.endings.merge(testRecord.ending(), 1, Integer::sum);
            spentMs.accumulateAndGet(testRecord.atMs(), Math::max);
            spentCpuMs.accumulateAndGet(testRecord.cpuMs(), Math::max);
            if (testRecord.hasFailed()) {
                cell.failures.merge(testRecord.signature(), 1, Integer::sum);
            }
            cells.put(testRecord.cell(), cell.plus(testRecord));
            if (testRecord.observations().isEmpty()) {
                former.add(testRecord.cell(), asFormerRow(testRecord));
            }
        });
        for (FormerObservations.Observed test : former.all()) {
            Objects.requireNonNull(cells.get(test.cell())).observations.add(test.seed(), test.observations());
        }
        cutOffTests(
                directory,
                test -> Optional.ofNullable(cells.get(test.cell()))
                        .ifPresent(cell -> cell.observations.addCutOff(test)));
        return new HuntRecord(directory, manifest, List.copyOf(cells.values()), finds, spentMs.get(), spentCpuMs.get());
    }

    private static FormerObservations.Row asFormerRow(TestRow test) {
        return new FormerObservations.Row(
                test.seed(),
                test.ending() == Ending.TIMED_OUT,
                test.evidence().testsWithoutEvidence() == 0,
                test.hasFailed() ? Optional.of(test.signature()) : Optional.empty(),
                test.passesWithoutFaults(),
                test.missedFaults());
    }

    /** Reads the tests that have observed something, and have not run to their end. */
    static void cutOffTests(Path directory, Consumer<TestRow> tests) {
        if (Files.exists(directory.resolve(CUT_OFF))) {
            HuntLog.read(directory.resolve(CUT_OFF), tests);
        }
    }

    /** Reads all tests one by one, since there may be millions. */
    public void readTests(Consumer<TestRow> tests) {
        readTests(directory, finds, tests);
    }

    private static void readTests(Path directory, List<HuntFailure> finds, Consumer<TestRow> tests) {
        HuntLog.read(directory.resolve(TESTS_FILE), test -> {
            if (!test.hasFailed() || finds.stream().anyMatch(find -> find.isOf(test))) {
                tests.accept(test);
            }
        });
    }

    public long testCount() {
        return cells.stream().mapToLong(Tally::testCount).sum();
    }

    public HuntEvidence evidence() {
        return cells.stream().map(Tally::evidence).reduce(HuntEvidence.NONE, HuntEvidence::plus);
    }

    /** The warnings of its tests, and those about the hunt itself. */
    public List<String> describeWarnings() {
        List<String> warnings = new ArrayList<>(manifest.describeWarnings());
        windDownWarning(cells).ifPresent(warnings::add);
        return warnings;
    }

    /** Empty if no test of these cells has wound down. */
    public static Optional<String> windDownWarning(List<Tally> cells) {
        int tests =
                cells.stream().mapToInt(cell -> cell.count(Ending.WOUND_DOWN)).sum();
        return tests == 0
                ? Optional.empty()
                : Optional.of("The ops and faults of " + Plural.of(tests, "test")
                        + " ended early to save time. A longer --budget and timeout allow longer tests.");
    }

    public HuntVerdict verdict() {
        return new HuntVerdict(this, manifest.stop());
    }

    public int count(HuntFailure find) {
        return cells.stream()
                .filter(tally -> tally.cell().id().equals(find.cell()))
                .flatMapToInt(tally -> find.signatures().stream()
                        .mapToInt(each -> tally.failures().getOrDefault(each, 0)))
                .sum();
    }

    /** How many tests of a cell had only known failures. */
    public int countKnown(Tally tally) {
        return finds.stream()
                .filter(find ->
                        find.known() != null && find.cell().equals(tally.cell().id()))
                .mapToInt(this::count)
                .sum();
    }

    public String stopInWords() {
        HuntManifest.HuntStop stop = manifest.stop();
        return stop == null ? "it has not ended" : stop.describe();
    }

    public List<HuntFailure> news() {
        return finds.stream().filter(find -> find.known() == null).toList();
    }

    public List<HuntFailure> newsOf(String cell) {
        return news().stream().filter(find -> find.cell().equals(cell)).toList();
    }

    /** The number of new failures, of which one test can have several. */
    public int countNews() {
        return countSignatures(news());
    }

    private static int countSignatures(List<HuntFailure> finds) {
        return (int) finds.stream()
                .flatMap(find -> find.signatures().stream().map(each -> List.of(find.cell(), each)))
                .distinct()
                .count();
    }

    /** The outcome if the hunt ends now. */
    public HuntManifest.HuntOutcome outcome(HuntManifest.HuntStop stop) {
        boolean hasGaps = !new HuntVerdict(this, stop).gaps().isEmpty();
        return new HuntManifest.HuntOutcome(
                stop,
                testCount(),
                countNews(),
                countSignatures(
                        finds.stream().filter(find -> find.known() != null).toList()),
                evidence(),
                hasGaps,
                AvoidedCause.allOf(this));
    }

    /** Skips damaged finds. Their tests don't count, so a resumed hunt repeats them. */
    private static List<HuntFailure> finds(Path directory) {
        List<HuntFailure> finds = new ArrayList<>();
        for (Path file : CellDirectory.list(directory.resolve(FINDS), "*.json")) {
            IfReadable.get(() -> ArchiveJson.read(file, HuntFailure.class, "")).ifPresent(finds::add);
        }
        finds.sort(Comparator.comparing((HuntFailure find) -> find.known() != null)
                .thenComparing(HuntFailure::cell)
                .thenComparingLong(HuntFailure::seed));
        return finds;
    }

    /**
     * A test of a hunt: a row of {@code plays.csv}.
     *
     * @param atMs the hunt's duration when the test ended, over all sessions
     * @param failure the name of its failure; empty if it did not fail
     * @param conditions the random options that differ from the cell's
     * @param signature that of the failure under which the test counts
     * @param cpuMs the CPU time of the whole hunt when the test had its verdict, before any replay
     * @param missedFaults the faults of the cell that affected no node in this test
     * @param passesWithoutFaults whether the test had only known failures, and passed when it ran again without their faults
     * @param observations empty in the archives of earlier releases
     */
    public record TestRow(
            String cell,
            long seed,
            long atMs,
            String failure,
            SortedMap<String, String> conditions,
            String signature,
            HuntEvidence evidence,
            long cpuMs,
            List<String> missedFaults,
            boolean passesWithoutFaults,
            Ending ending,
            List<Observation> observations) {
        public static TestRow cutOff(String cell, long seed, long atMs, List<Observation> observations) {
            return new TestRow(
                    cell,
                    seed,
                    atMs,
                    "",
                    new TreeMap<>(),
                    "",
                    HuntEvidence.NONE,
                    0,
                    List.of(),
                    false,
                    Ending.CUT_OFF,
                    observations);
        }

        public boolean hasFailed() {
            return !failure.isEmpty();
        }
    }

    /** The key under which known-failures.yaml accepts the names of this hunt's finds. */
    public String keyOfKnownFailure() {
        return HuntRows.keyOfKnownFailure(spentCpuMs);
    }
}
