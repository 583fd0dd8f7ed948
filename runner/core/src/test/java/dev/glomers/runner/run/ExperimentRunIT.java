package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExperimentRunIT {
    @TempDir
    private Path results = Path.of("");

    /** Cells end as their ids say. */
    private static final class AsNamed implements FakeEngine.Behaviour {
        private final CountDownLatch hanging = new CountDownLatch(1);
        private final AtomicInteger running = new AtomicInteger();
        private final AtomicInteger mostRunning = new AtomicInteger();

        private Engine engine(boolean isVirtual) {
            return new FakeEngine(isVirtual, this);
        }

        @Override
        public HarnessOutcome run(PreparedTest test, Attempt attempt, Path store)
                throws IOException, InterruptedException {
            mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            try {
                return end(attempt.label(), store);
            } finally {
                running.decrementAndGet();
            }
        }

        private HarnessOutcome end(String name, Path store) throws IOException, InterruptedException {
            Thread.sleep(20);
            switch (name) {
                case "hangs" -> {
                    hanging.countDown();
                    Thread.sleep(100_000);
                    return new HarnessOutcome.Failed("slept well");
                }
                case "times-out" -> {
                    return new HarnessOutcome.TimedOut(Optional.of(store), Optional.empty());
                }
                case "crashes" -> {
                    return new HarnessOutcome.Ended(255, Optional.of(store));
                }
                case "fails" -> {
                    return new HarnessOutcome.Failed("no daemon");
                }
                case "loses-its-engine" -> {
                    return new HarnessOutcome.Failed("no daemon any more", true);
                }
                case "cut" -> {
                    return FakeEngine.ended(store, 0, "{:valid? tru");
                }
                default -> {
                    return FakeEngine.ended(store, 0, "{:valid? true}");
                }
            }
        }
    }

    private static Cell cell(String id) {
        return cell(id, Map.of());
    }

    private static Cell cell(String id, Map<String, String> options) {
        return Cells.of(id, "echo", options, new Expectation.Verdict(CellStatus.VALID));
    }

    private static List<Cell> cells(String... ids) {
        return Arrays.stream(ids).map(ExperimentRunIT::cell).toList();
    }

    private RunWriter writer(List<Cell> cells) {
        List<PlannedCell> plan = cells.stream().map(Cell::planned).toList();
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        return Archive.open(results)
                .startRun(new RunManifest(
                        "x",
                        "run",
                        "q",
                        "",
                        "fake",
                        "r",
                        "fake 1",
                        new TreeMap<>(),
                        0,
                        List.of(),
                        plan,
                        null,
                        start,
                        null,
                        List.of(),
                        null,
                        List.of()));
    }

    private static ExperimentRun run(Engine engine, RunWriter writer, OptionalInt jobs) {
        return new ExperimentRun(engine, writer, 0, new RunOptions().withJobs(jobs), event -> {}, Clock.systemUTC());
    }

    private static Map<String, CellStatus> statuses(Run run) {
        Map<String, CellStatus> statuses = new TreeMap<>();
        run.cells().forEach(cell -> statuses.put(cell.id(), cell.status()));
        return statuses;
    }

    private static long engineFailures(Run run) {
        return run.cells().stream().filter(CellRecord::hasEngineFailed).count();
    }

    private void assertAllEnd(Engine engine, List<Cell> cells, OptionalInt jobs) {
        RunWriter writer = writer(cells);
        assertFalse(run(engine, writer, jobs).execute(cells));
        assertTrue(statuses(Archive.read(writer.directory())).values().stream().allMatch(CellStatus.VALID::equals));
    }

    @Test
    void howeverACellEndsTheOthersGoOn() {
        List<Cell> cells = cells("times-out", "crashes", "fails", "cut", "good");
        RunWriter writer = writer(cells);

        boolean isStopped =
                run(new AsNamed().engine(true), writer, OptionalInt.of(2)).execute(cells);

        Run archived = Archive.read(writer.directory());
        assertEquals(
                Map.of(
                        "times-out", CellStatus.TIMED_OUT,
                        "crashes", CellStatus.CRASHED,
                        "fails", CellStatus.CRASHED,
                        "cut", CellStatus.UNREADABLE,
                        "good", CellStatus.VALID),
                statuses(archived));
        assertEquals(1, engineFailures(archived));
        assertEquals(
                List.of("times-out", "cut"),
                archived.cells().stream()
                        .filter(cell -> cell.outcome() == Outcome.UNDECIDED)
                        .map(CellRecord::id)
                        .toList());
        assertFalse(isStopped);
        assertEquals(
                List.of("good"),
                archived.cells().stream()
                        .filter(cell -> cell.grade() == Grade.MET)
                        .map(CellRecord::id)
                        .toList());
        assertTrue(Files.isRegularFile(writer.directory().resolve("cells/good/results.edn")));
        assertTrue(Files.isRegularFile(writer.directory().resolve("cells/good/store/results.edn")));
    }

    @Test
    void aCellGetsItsNextTryWhileAllThreadsWaitForOne() {
        List<Cell> cells = cells("first", "second", "third");
        Set<String> tried = ConcurrentHashMap.newKeySet();
        Engine engine = new FakeEngine(true, (test, attempt, store) -> {
            // The first cell gives up its turn and lingers, so the second one ends its try before either asks again.
            boolean isFirstTry = tried.add(attempt.label());
            if (isFirstTry) {
                attempt.ended().run();
                Thread.sleep(300);
            }
            return FakeEngine.ended(store, 0, isFirstTry ? "{:valid? tru" : "{:valid? true}");
        });
        RunWriter writer = writer(cells);
        RunOptions options = new RunOptions().withJobs(OptionalInt.of(1)).withRetries(1, Duration.ZERO);
        ExperimentRun run = new ExperimentRun(engine, writer, 0, options, event -> {}, Clock.systemUTC());

        assertFalse(assertTimeoutPreemptively(Duration.ofSeconds(60), () -> run.execute(cells)));

        for (CellRecord cell : Archive.read(writer.directory()).cells()) {
            assertEquals(List.of(CellStatus.VALID, 2), List.of(cell.status(), cell.tries()));
        }
    }

    @Test
    void anEngineThatIsGoneLeavesTheRestNotRun() {
        List<Cell> cells = cells("good", "loses-its-engine", "never", "nor-this");
        RunWriter writer = writer(cells);

        boolean isStopped =
                run(new AsNamed().engine(false), writer, OptionalInt.empty()).execute(cells);

        Run archived = Archive.read(writer.directory());
        assertEquals(
                Map.of(
                        "good", CellStatus.VALID,
                        "loses-its-engine", CellStatus.CRASHED,
                        "never", CellStatus.NOT_RUN,
                        "nor-this", CellStatus.NOT_RUN),
                statuses(archived));
        assertEquals(
                "The engine failed: no daemon any more", archived.cells().get(1).explanation());
        assertEquals(1, engineFailures(archived));
        assertTrue(isStopped);
    }

    @Test
    void aStoppedRunLeavesNothingOfTheCellInFlightAndTheRestNotRun() throws Exception {
        List<Cell> cells = cells("good", "hangs", "never");
        RunWriter writer = writer(cells);
        AsNamed cellsEnd = new AsNamed();
        ExperimentRun run = run(cellsEnd.engine(false), writer, OptionalInt.empty());
        Thread stopper = new Thread(() -> {
            try {
                cellsEnd.hanging.await();
                run.stop();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        stopper.start();

        boolean isStopped = run.execute(cells);

        assertTrue(isStopped);
        assertEquals(0, cellsEnd.running.get());
        assertEquals(
                Map.of("good", CellStatus.VALID, "hangs", CellStatus.NOT_RUN, "never", CellStatus.NOT_RUN),
                statuses(Archive.read(writer.directory())));
        try (Stream<Path> files = Files.list(writer.directory().resolve("cells"))) {
            assertEquals(
                    List.of("good"),
                    files.map(path -> String.valueOf(path.getFileName())).toList());
        }
    }

    @RepeatedTest(20)
    void whereverAStopHitsEachCellIsThereAsAWholeOrNotAtAll(RepetitionInfo repetition) throws Exception {
        List<Cell> cells = cells("a", "b", "c", "d", "e", "f", "g", "h");
        RunWriter writer = writer(cells);
        ExperimentRun run = run(new AsNamed().engine(true), writer, OptionalInt.of(2));
        Thread stopper = new Thread(() -> {
            try {
                Thread.sleep(7L * repetition.getCurrentRepetition());
                run.stop();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        stopper.start();

        boolean unused = run.execute(cells);

        Run archived = Archive.read(writer.directory());
        long valid = archived.cells().stream()
                .filter(cell -> cell.status() == CellStatus.VALID)
                .count();
        assertEquals(
                cells.size() - valid,
                archived.cells().stream()
                        .filter(cell -> cell.status() == CellStatus.NOT_RUN)
                        .count());
        try (Stream<Path> files = Files.walk(writer.directory())) {
            assertTrue(files.noneMatch(file -> file.endsWith(".work")));
        }
        stopper.join();
    }

    @Test
    void cellsOnTheRealClockRunOneAtATime() {
        List<Cell> cells = cells("a", "b", "c", "d");
        AsNamed cellsEnd = new AsNamed();

        assertAllEnd(cellsEnd.engine(false), cells, OptionalInt.empty());

        assertEquals(1, cellsEnd.mostRunning.get());
    }

    @Test
    void theyRunSideBySideWhereTheEngineHasCoresEnough() {
        CountDownLatch running = new CountDownLatch(4);
        Engine engine = new FakeEngine(false, (test, attempt, store) -> {
                    running.countDown();
                    assertTrue(running.await(20, TimeUnit.SECONDS), "the others did not begin");
                    return FakeEngine.ended(store, 0, "{:valid? true}");
                })
                .withCores(8);
        List<Cell> cells = cells("a", "b", "c", "d");

        assertAllEnd(engine, cells, OptionalInt.empty());
    }

    @Test
    void whatACellLeftIsReadWhileTheNextOneRuns() {
        CountDownLatch nextBegan = new CountDownLatch(1);
        FakeEngine engine = new FakeEngine(false, (test, attempt, store) -> {
            if (attempt.label().equals("a")) {
                attempt.ended().run();
                // Fetches its store until the other one has begun: with one after the other, that would be never.
                assertTrue(nextBegan.await(20, TimeUnit.SECONDS), "the next cell did not begin");
            } else {
                nextBegan.countDown();
            }
            return FakeEngine.ended(store, 0, "{:valid? true}");
        });
        List<Cell> cells = cells("a", "b");

        assertAllEnd(engine, cells, OptionalInt.empty());
    }

    @Test
    void jobsLetThemRunSideBySide() {
        List<Cell> cells = cells("a", "b", "c", "d");
        // Without a second cell beside it, the first one waits for ever.
        CountDownLatch sideBySide = new CountDownLatch(2);
        Engine engine = new FakeEngine(false, (task, attempt, store) -> {
            sideBySide.countDown();
            sideBySide.await();
            return FakeEngine.ended(store, 0, "{:valid? true}");
        });

        assertAllEnd(engine, cells, OptionalInt.of(4));
    }

    @Test
    void failFastJudgesACellBeforeTheNextOneBegins() {
        CountDownLatch nextBegan = new CountDownLatch(1);
        Engine engine = new FakeEngine(false, (task, attempt, store) -> {
            if (attempt.label().equals("b")) {
                nextBegan.countDown();
                return FakeEngine.ended(store, 0, "{:valid? true}");
            }
            attempt.ended().run();
            // Only a mistake could end this wait early.
            boolean unused = nextBegan.await(200, TimeUnit.MILLISECONDS);
            return FakeEngine.ended(store, 1, "{:valid? false}");
        });
        List<Cell> cells = cells("a", "b");
        RunWriter writer = writer(cells);

        boolean isStopped = new ExperimentRun(
                        engine, writer, 0, new RunOptions().withFailFast(true), event -> {}, Clock.systemUTC())
                .execute(cells);

        assertEquals(1, nextBegan.getCount(), "the next cell began");
        assertTrue(isStopped);
        assertEquals(
                Map.of("a", CellStatus.INVALID, "b", CellStatus.NOT_RUN), statuses(Archive.read(writer.directory())));
    }

    @Test
    void aCellThatTakesAllTheCoresRunsAlone() {
        AsNamed cellsEnd = new AsNamed();
        List<Cell> cells = Stream.of("a", "b", "c")
                .map(id -> cell(id, Map.of("rate", "1000000")))
                .toList();

        assertAllEnd(cellsEnd.engine(false), cells, OptionalInt.empty());

        assertEquals(1, cellsEnd.mostRunning.get());
    }
}
