package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.bench.support.store.TemporaryLocation;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.UnjudgedLimits;
import dev.glomers.runner.run.Cells;
import dev.glomers.runner.run.FakeEngine;
import dev.glomers.runner.search.hunt.HuntRun.HuntPart;
import dev.glomers.runner.support.statistics.PassRate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HuntRunIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final HarnessOutcome TIMED_OUT = new HarnessOutcome.TimedOut(Optional.empty(), Optional.empty());

    /** An engine with which every seventh seed is invalid, and seeds from 1000 on never end. */
    private static Engine seventhFails() {
        return new FakeEngine(true, (task, attempt, store) -> {
            if (task.plan().seed() >= 1000) {
                Thread.sleep(100_000);
            }
            boolean isValid = task.plan().seed() % 7 != 0;
            return FakeEngine.ended(store, isValid ? 0 : 1, "{:valid? " + isValid + "}");
        });
    }

    private static class Found implements HuntRun.Watcher {
        private final TreeSet<Long> seeds = new TreeSet<>();
        private final List<TestRow> tests = new ArrayList<>();
        private final List<HuntFailure> finds = new ArrayList<>();
        private final Set<String> known = new TreeSet<>();

        @Override
        public Optional<String> whyKnown(TestFailure test, Signature signature) {
            return Optional.of("known").filter(why -> known.contains(signature.toString()));
        }

        @Override
        public Optional<Path> evidence(HuntFailure find) {
            return Optional.empty();
        }

        @Override
        public void found(HuntFailure find) {
            finds.add(find);
        }

        @Override
        public void ended(TestRow test, long count, int failed) {
            tests.add(test);
            if (test.hasFailed()) {
                seeds.add(test.seed());
            }
        }

        private PassRate rate() {
            return new PassRate(
                    (int) tests.stream().filter(test -> !test.hasFailed()).count(), tests.size());
        }
    }

    private static Cell cell(String id, CellStatus expected, Map<String, String> parameters) {
        return new Cell(
                Path.of("/experiment.yaml"),
                id,
                "",
                "echo",
                new NodeSpec.Program("echo", List.of()),
                Collections.emptySortedMap(),
                new TreeMap<>(parameters),
                Optional.empty(),
                Optional.empty(),
                List.of(new Expectation.Verdict(expected)),
                List.of(),
                Collections.emptySortedMap(),
                List.of(),
                ReportChoice.NONE,
                List.of(),
                UnjudgedLimits.NONE,
                Optional.empty());
    }

    private static Cell cell(String id) {
        return cell(id, CellStatus.VALID, Map.of());
    }

    private static HuntRun.Limits limits(long firstSeed, long seeds, Duration budget, int failures, int jobs) {
        return new HuntRun.Limits(firstSeed, seeds, budget, failures, OptionalInt.of(jobs));
    }

    private static HuntRun huntRun(List<Cell> cells, HuntRun.Limits limits, Found found) {
        return new HuntRun(seventhFails(), cells, limits, HuntPart.WHOLE, HuntManifest.SEEDS, found);
    }

    /** If we are root, some servers run as another user. Otherwise, no other user has a reason to enter. */
    @Test
    void otherUsersCanReachTheFilesOfNodesOnlyIfWeAreRoot(@TempDir Path folder) throws Exception {
        PosixFilePermission enter = PosixFilePermission.OTHERS_EXECUTE;
        assumeTrue(
                Files.getPosixFilePermissions(Files.createDirectory(folder.resolve("usual")))
                        .contains(enter),
                "umask");
        List<Path> closed = Collections.synchronizedList(new ArrayList<>());
        Path temporary = TemporaryLocation.directory();
        Engine engine = new FakeEngine(true, (task, attempt, store) -> {
            for (Path at = store; at != null && !at.equals(temporary); at = at.getParent()) {
                if (!Files.getPosixFilePermissions(at).contains(enter)) {
                    closed.add(at);
                }
            }
            return FakeEngine.ended(store, 0, "{:valid? true}");
        });
        new HuntRun(
                        engine,
                        List.of(cell("a")),
                        limits(1, 2, LONG, 1, 1),
                        HuntPart.WHOLE,
                        HuntManifest.SEEDS,
                        new Found())
                .execute();
        boolean isRoot = Files.getAttribute(folder, "unix:uid").equals(0);
        assertEquals(isRoot, closed.isEmpty(), closed::toString);
    }

    @Test
    void everySeedThatBreaksTheVerdictIsFoundWithTheArgumentsThatRepeatIt() {
        Found found = new Found();
        HuntRun.Result result =
                huntRun(List.of(cell("a")), limits(1, 30, LONG, 100, 3), found).execute();
        assertEquals(new TreeSet<>(List.of(7L, 14L, 21L, 28L)), found.seeds);
        assertEquals(new HuntRun.Result(HuntStop.ALL_TRIED, 30, 4), result);
        assertEquals(new PassRate(26, 30), found.rate());
        assertEquals(1, found.finds.size(), "one find, met by four seeds");
        HuntFailure find = found.finds.get(0);
        assertEquals(List.of("test", "-w", "echo", "--seed", Long.toString(find.seed())), find.argv());
        assertEquals(CellStatus.INVALID, find.status());
    }

    @Test
    void twoCellsThatDifferOnlyInWhatTheHuntVariesShareATest() {
        List<Cell> cells = Stream.of("0", "100")
                .map(latency -> Cells.of(
                        "latency=" + latency,
                        "echo",
                        Map.of("latency", latency),
                        new Expectation.Verdict(CellStatus.VALID)))
                .toList();
        Set<Object> tasks = new LinkedHashSet<>();
        List<Object> repeated = new ArrayList<>();
        Engine engine = new FakeEngine(true, (task, attempt, store) -> {
            if (!tasks.add(task)) {
                repeated.add(task);
            }
            return FakeEngine.ended(store, 1, "{:valid? false}");
        });
        Found found = new Found();
        HuntRun.Result result =
                new HuntRun(engine, cells, limits(1, 20, LONG, 100, 1), HuntPart.WHOLE, "swarm", found).execute();
        assertEquals(List.of(), repeated);
        assertEquals(tasks.size(), result.failed());
        assertTrue(tasks.size() > 20 && tasks.size() < 40, tasks::toString);
    }

    @Test
    void whereAnAnomalyIsExpectedASeedWithoutItIsTheFind() {
        Found found = new Found();
        HuntRun.Limits limits = limits(7, 2, LONG, 100, 1);
        var unused = huntRun(List.of(cell("a", CellStatus.INVALID, Map.of())), limits, found)
                .execute();
        assertEquals(new TreeSet<>(List.of(8L)), found.seeds);
    }

    @Test
    void repetitionsOfACellAreExploredOnce() {
        List<Cell> cells = List.of(
                cell("seed=1,strategy=star", CellStatus.VALID, Map.of("seed", "1", "strategy", "star")),
                cell("seed=2,strategy=star", CellStatus.VALID, Map.of("seed", "2", "strategy", "star")));
        Found found = new Found();
        var unused = huntRun(cells, limits(1, 5, LONG, 100, 2), found).execute();
        assertEquals(5, found.tests.size());
        assertEquals("strategy=star", found.tests.get(0).cell());
    }

    @Test
    void itStopsAtAsManyFindsAsAreEnough() {
        Found found = new Found();
        HuntRun.Result result = huntRun(List.of(cell("a")), limits(1, 1_000_000, LONG, 2, 3), found)
                .execute();
        assertEquals(2, result.failed());
        assertEquals(2, found.seeds.size());
        assertEquals(HuntStop.ENOUGH_FOUND, result.stop());
    }

    @Test
    void itStopsAtItsBudgetAndCutsOffWhatRuns() {
        HuntRun.Limits limits = limits(998, 10, Duration.ofMillis(500), 100, 1);
        Found found = new Found();
        HuntRun.Result result = huntRun(List.of(cell("a")), limits, found).execute();
        assertEquals(HuntStop.OUT_OF_TIME, result.stop());
        assertEquals(new PassRate(2, 2), found.rate(), "seeds 998 and 999; what was cut off does not count");
    }

    @Test
    void withoutAGivenBudgetEachCellIsTestedAndAFaultThatNeverStrikesIsGivenUp() {
        HuntRun.Limits limits = new HuntRun.Limits(
                1, 100, Duration.ZERO, 100, OptionalInt.of(1), false, List.of(), Long.MAX_VALUE, true);
        Cell alone = Cells.of(
                "alone",
                "echo",
                Map.of("node-count", "1", "time-limit", "1", "nemesis", "partition"),
                new Expectation.Verdict(CellStatus.VALID));
        Found found = new Found();
        var unused = new HuntRun(
                        new EmbeddedEngine(StoreDetail.ALL),
                        List.of(alone, cell("b")),
                        limits,
                        HuntPart.WHOLE,
                        HuntManifest.SEEDS,
                        found)
                .execute();
        assertEquals(
                Map.of("alone", 11L, "b", 1L),
                found.tests.stream().collect(Collectors.groupingBy(TestRow::cell, Collectors.counting())));
    }

    @Test
    void aFailureIsToldBeforeItsReplayAndSurvivesAnInterruptionOfThat() {
        HuntRun[] hunt = new HuntRun[1];
        Engine engine = new FakeEngine(true, (task, attempt, store) -> {
            assertFalse(attempt.search().orElseThrow().hasPassed().test(invalidResult()));
            throw new InterruptedException();
        });
        Found found = new Found() {
            @Override
            public void failing(HuntFailure find) {
                hunt[0].stop();
            }
        };
        hunt[0] = new HuntRun(
                engine, List.of(cell("a")), limits(1, 1, LONG, 1, 1), HuntPart.WHOLE, HuntManifest.SEEDS, found);
        assertEquals(HuntStop.INTERRUPTED, hunt[0].execute().stop());
        assertEquals(List.of("wrong-echo"), found.finds.get(0).signatures());
    }

    @Test
    void aSpentBudgetWaitsForTheFirstTest() {
        Found found = new Found();
        HuntRun.Result result = huntRun(List.of(cell("a")), limits(7, 10, Duration.ZERO, 100, 1), found)
                .execute();
        assertEquals(new HuntRun.Result(HuntStop.OUT_OF_TIME, 1, 1), result);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSpentBudgetWaitsForATestThatHasShownANewFailureOrRepeatsItsFinalReads(boolean repeatsReads) {
        TestResult invalid = invalidResult();
        CountDownLatch hasFailed = new CountDownLatch(1);
        CountDownLatch hasFirstEnded = new CountDownLatch(1);
        Engine engine = new FakeEngine(true, (task, attempt, store) -> {
            if (task.plan().seed() == 1) {
                hasFailed.await();
                return FakeEngine.ended(store, 0, "{:valid? true}");
            }
            if (repeatsReads) {
                attempt.onStatus()
                        .accept(new TestStatus(
                                TestStatus.Phase.RECOVERING, TestPlan.Clock.VIRTUAL, 0, Optional.empty()));
            } else {
                assertFalse(attempt.search().orElseThrow().hasPassed().test(invalid));
            }
            hasFailed.countDown();
            // These reads, or the second run for the files of the failure, outlast the first test.
            hasFirstEnded.await();
            Thread.sleep(200);
            return FakeEngine.ended(store, 1, "{:valid? false}");
        });
        Found found = new Found() {
            @Override
            public void ended(TestRow test, long count, int failed) {
                hasFirstEnded.countDown();
            }
        };
        HuntRun.Limits limits = limits(1, 10, Duration.ZERO, 100, 2);

        HuntRun.Result result =
                new HuntRun(engine, List.of(cell("a")), limits, HuntPart.WHOLE, HuntManifest.SEEDS, found).execute();

        assertEquals(new HuntRun.Result(HuntStop.OUT_OF_TIME, 2, 1), result);
    }

    private static Found huntOneSeed(Engine engine, Found found) {
        var unused = new HuntRun(
                        engine, List.of(cell("a")), limits(1, 1, LONG, 1, 1), HuntPart.WHOLE, HuntManifest.SEEDS, found)
                .execute();
        return found;
    }

    @Test
    void aTestThatTimesOutNeitherFailsNorPassesUnlessThatIsKnown() {
        Engine engine = new FakeEngine(true, (task, attempt, store) -> TIMED_OUT);
        Found accepting = new Found();
        accepting.known.add("timed-out");

        Found found = huntOneSeed(engine, new Found());

        assertEquals(List.of(), found.finds);
        assertEquals(HuntRecord.Ending.TIMED_OUT, found.tests.get(0).ending());
        assertEquals(1, found.tests.get(0).evidence().testsWithoutEvidence());
        assertEquals("known", huntOneSeed(engine, accepting).finds.get(0).known());
    }

    @Test
    void aFailureStandsIfItsReplayHasNoResult() {
        Engine engine = new FakeEngine(true, (task, attempt, store) -> FakeEngine.ended(store, 1, "{:valid? false}"))
                .withFailingReplays();

        assertInvalidWithoutSecondRun(huntOneSeed(engine, new Found()).finds.get(0));
    }

    @Test
    void aFailureStandsIfTheRunForItsFilesTimesOut() {
        Engine engine = new FakeEngine(true, (task, attempt, store) -> {
            assertFalse(attempt.search().orElseThrow().hasPassed().test(invalidResult()));
            return TIMED_OUT;
        });

        assertInvalidWithoutSecondRun(huntOneSeed(engine, new Found()).finds.get(0));
    }

    private static void assertInvalidWithoutSecondRun(HuntFailure find) {
        assertEquals(CellStatus.INVALID, find.status());
        assertTrue(find.explanation().contains("unknown whether the test reproduces"), find.explanation());
    }

    private static TestResult invalidResult() {
        return Session.run(
                new TestDraft()
                        .workload("echo")
                        .node(new NodeSpec.Program("unique-ids", List.of()).choice())
                        .describe(Path.of(""))
                        .plan(),
                Optional.empty());
    }

    @Test
    void stoppedByHandItTellsWhatThereIs() {
        HuntRun[] huntRun = new HuntRun[1];
        Found found = new Found() {
            @Override
            public void ended(TestRow test, long count, int failed) {
                super.ended(test, count, failed);
                // Only the tests from seed 1000 on, which never end, are left.
                if (count == 6) {
                    huntRun[0].stop();
                }
            }
        };
        huntRun[0] = huntRun(List.of(cell("a")), limits(994, 100, LONG, 100, 2), found);
        HuntRun.Result result = huntRun[0].execute();
        assertEquals(HuntStop.INTERRUPTED, result.stop());
        assertEquals(new TreeSet<>(List.of(994L)), found.seeds);
    }

    @Test
    void whatIsKnownIsFoundAndDoesNotCount() {
        Found found = new Found();
        found.known.add(AnomalyKind.UNNAMED.name());
        HuntRun.Result result =
                huntRun(List.of(cell("a")), limits(1, 30, LONG, 1, 1), found).execute();
        assertEquals(new HuntRun.Result(HuntStop.ALL_TRIED, 30, 0), result);
        assertEquals(1, found.finds.size());
    }

    @Test
    void thePartsOfAHuntHaveEachSeedOnce() {
        List<Long> seeds = new ArrayList<>();
        for (int part = 1; part <= 4; part++) {
            Found found = new Found();
            HuntRun huntRun = new HuntRun(
                    seventhFails(),
                    List.of(cell("a"), cell("b")),
                    limits(5, 11, LONG, 100, 2),
                    new HuntPart(part, 4),
                    HuntManifest.SEEDS,
                    found);
            var unused = huntRun.execute();
            assertEquals(huntRun.maxTests(), found.tests.size());
            found.tests.stream()
                    .filter(test -> test.cell().equals("a"))
                    .map(TestRow::seed)
                    .forEach(seeds::add);
        }
        assertEquals(
                LongStream.rangeClosed(5, 15).boxed().toList(),
                seeds.stream().sorted().toList());
    }

    @Test
    void onTheRealClockHeavyCellsRunAloneAndLeaveEvidence(@TempDir Path folder) {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Engine engine = new FakeEngine(false, (task, attempt, store) -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            Thread.sleep(30);
            running.decrementAndGet();
            return FakeEngine.ended(store, 1, "{:valid? false}");
        });
        Found found = new Found() {
            @Override
            public Optional<Path> evidence(HuntFailure find) {
                return Optional.of(folder.resolve(find.name()));
            }
        };
        int cores = Runtime.getRuntime().availableProcessors();
        Cell heavy = new Cell(
                Path.of("/experiment.yaml"),
                "heavy",
                "",
                "echo",
                new NodeSpec.Program("echo", List.of()),
                new TreeMap<>(Map.of("node-count", Integer.toString(10 * cores))),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                List.of(new Expectation.Verdict(CellStatus.VALID)),
                List.of(),
                Collections.emptySortedMap(),
                List.of(),
                ReportChoice.NONE,
                List.of(),
                UnjudgedLimits.NONE,
                Optional.empty());
        HuntRun.Limits limits = new HuntRun.Limits(1, 6, LONG, 100, OptionalInt.empty());
        var unused = new HuntRun(engine, List.of(heavy), limits, HuntPart.WHOLE, HuntManifest.SEEDS, found).execute();
        assertEquals(1, most.get());
        assertEquals(6, found.tests.size());
        HuntFailure first = found.finds.get(0);
        assertFalse(first.isVirtual());
        assertTrue(Files.isRegularFile(folder.resolve(first.name()).resolve("results.edn")), "the store is kept");
    }
}
