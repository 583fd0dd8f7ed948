package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Signature;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.search.hunt.HuntRun;
import dev.glomers.runner.search.hunt.TestFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cells whose faults hit no node, on a harness whose choices nobody can foresee. */
class FaultsThatMissIT {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String MISS = "#{}";
    private static final String HIT = "#{\"n1\"}";

    /** The results of a test whose faults left clients no chance. */
    private static final String NO_CHANCE = "{:valid? :unknown, :stats {:valid? :unknown}}";

    @TempDir
    private Path folder;

    /** The seed of each try. */
    private final List<Long> seeds = new ArrayList<>();

    private final List<String> log = new ArrayList<>();

    private static Cell cell(int nodes) {
        return Cells.of(
                "a",
                "echo",
                Map.of("node-count", Integer.toString(nodes), "nemesis", "partition", "time-limit", "20"),
                new Expectation.Verdict(CellStatus.VALID));
    }

    /**
     * A harness whose partitions drop messages like this, one after the other, and end with this exit code behind a
     * space.
     */
    private FakeEngine engine(String... tries) {
        Deque<String> left = new ArrayDeque<>(List.of(tries));
        return new FakeEngine(true, (task, attempt, store) -> {
            seeds.add(task.plan().seed());
            String[] words = left.removeFirst().split(" ", -1);
            Files.writeString(store.resolve("history.edn"), """
                {:index 0, :time 0, :type :info, :process :nemesis, :f :start-partition, :value :one}
                {:index 1, :time 1, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n0" %s}]}
                """.formatted(words[0]));
            int exitCode = words.length == 1 ? 0 : Integer.parseInt(words[1]);
            return exitCode > 2
                    ? new HarnessOutcome.Ended(exitCode, Optional.of(store))
                    : FakeEngine.ended(
                            store, exitCode, exitCode == 2 ? NO_CHANCE : "{:valid? " + (exitCode == 0) + "}");
        });
    }

    private CellRecord run(Cell cell, int retries, String... tries) {
        return run(cell, retries, engine(tries));
    }

    private CellRecord run(Cell cell, int retries, FakeEngine engine) {
        RunManifest manifest = new RunManifest(
                "x",
                "run",
                "?",
                "",
                "fake",
                "r",
                "fake 1",
                Collections.emptySortedMap(),
                0,
                List.of(),
                List.of(cell.planned()),
                null,
                START,
                null,
                List.of(),
                null,
                List.of());
        RunWriter writer = Archive.open(folder).startRun(manifest);
        Clock clock = Clock.fixed(START, ZoneOffset.UTC);
        RunOptions options = new RunOptions().withRetries(retries, Duration.ZERO);
        var unused = new ExperimentRun(engine, writer, 0, options, event -> log.add(event.event()), clock)
                .execute(List.of(cell));
        writer.finish(START);
        return Archive.read(writer.directory()).cells().get(0);
    }

    @Test
    void aCellRunsWithFurtherSeedsUntilItsFaultHitsANode() {
        CellRecord cell = run(cell(3), 0, MISS, MISS, HIT);

        assertEquals(CellStatus.VALID, cell.status());
        assertEquals(Grade.MET, cell.grade());
        assertEquals(3, cell.tries());
        assertEquals(List.of(), cell.warnings());
        assertEquals(3, new LinkedHashSet<>(seeds).size(), seeds::toString);
        assertEquals(seeds.get(2), cell.seed());
        assertEquals(seeds.get(2).toString(), cell.argv().get(cell.argv().size() - 1));
        assertEquals(List.of("cell-began", "try-failed", "try-failed", "cell-ended"), log);
    }

    @Test
    void whatAKilledNodeDidAfterItsRestartNeverChoosesTheSeed() {
        Cell cell = Cells.of(
                "a",
                "echo",
                Map.of("node-count", "3", "concurrency", "3", "nemesis", "kill", "time-limit", "20"),
                new Expectation.Verdict(CellStatus.VALID));
        // The process 4 is the second one of the client of n1.
        Deque<Integer> laterProcesses = new ArrayDeque<>(List.of(3, 4));
        FakeEngine engine = new FakeEngine(true, (task, attempt, store) -> {
            Files.writeString(store.resolve("history.edn"), """
                {:index 0, :time 0, :type :invoke, :process 1, :f :echo, :value "a"}
                {:index 1, :time 1, :type :ok, :process 1, :f :echo, :value {:echo "a"}}
                {:index 2, :time 2, :type :info, :process :nemesis, :f :kill, :value :one}
                {:index 3, :time 3, :type :info, :process :nemesis, :f :kill, :value {"n1" :killed}}
                {:index 4, :time 4, :type :info, :process :nemesis, :f :start, :value :all}
                {:index 5, :time 5, :type :info, :process :nemesis, :f :start, :value {"n1" :started}}
                {:index 6, :time 6, :type :invoke, :process %1$s, :f :echo, :value "b"}
                {:index 7, :time 7, :type :ok, :process %1$s, :f :echo, :value {:echo "b"}}
                """.formatted(laterProcesses.removeFirst()));
            return FakeEngine.ended(store, 0, "{:valid? true}");
        });

        CellRecord record = run(cell, 0, engine);

        assertEquals(CellStatus.UNKNOWN, record.status());
        assertEquals(1, record.tries());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            :ok                        | 1       | 2
            :ok                        | 2000000 | 1
            :info                      | 1       | 1
            :fail, :error :net-timeout | 1       | 1
            """)
    void aMissedLimitOrAnUnansweredRequestKeepsItsSeedAlthoughNoFaultHit(String end, long nanos, int tries) {
        Cell cell = Cells.of(
                "a",
                "echo",
                cell(3).options(),
                Expectation.of(new CellRecord.ExpectationResult("op-latency.max", "< 1 ms", "", true))
                        .orElseThrow());
        Deque<String> drops = new ArrayDeque<>(List.of(MISS, HIT));
        FakeEngine engine = new FakeEngine(true, (task, attempt, store) -> {
            Files.writeString(store.resolve("history.edn"), """
                {:index 0, :time 0, :type :info, :process :nemesis, :f :start-partition, :value :one}
                {:index 1, :time 0, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n0" %s}]}
                {:index 2, :time 0, :type :invoke, :process 1, :f :echo, :value "a"}
                {:index 3, :time %s, :type %s, :process 1, :f :echo, :value {:echo "a"}}
                """.formatted(drops.removeFirst(), nanos, end));
            return FakeEngine.ended(store, 0, "{:valid? true}");
        });

        assertEquals(tries, run(cell, 0, engine).tries());
    }

    @Test
    void theSameSeedsFollowEachOtherInEachRun() {
        assertEquals(
                run(cell(3), 0, MISS, MISS, HIT).seed(),
                run(cell(3), 0, MISS, MISS, HIT).seed());
        assertEquals(seeds.subList(0, 3), seeds.subList(3, 6));
    }

    @Test
    void anInvalidCellIsInvalidEvenIfNoFaultHit() {
        CellRecord cell = run(cell(3), 0, MISS + " 1");

        assertEquals(CellStatus.INVALID, cell.status());
        assertEquals(1, cell.tries());
    }

    @Test
    void whatHappensUnderTheFaultCountsMoreThanAnEarlierTryWithoutIt() {
        assertEquals(CellStatus.INVALID, run(cell(3), 0, MISS, HIT + " 1").status());
        assertEquals(CellStatus.CRASHED, run(cell(3), 0, MISS, HIT + " 255").status());
    }

    @Test
    void triesWithoutTheFaultDoNotUseUpTheRetries() {
        CellRecord cell = run(cell(3), 1, MISS, HIT + " 255", HIT);

        assertEquals(CellStatus.VALID, cell.status());
        assertEquals(seeds.get(1), seeds.get(2), "only a missing fault changes the seed");
        assertEquals(
                List.of("This is try 3. Earlier ones crashed or were disturbed; tries/ has them."),
                CellWarning.texts(cell.warnings()));
    }

    @Test
    void aCellWhoseFaultNeverHitsIsNoPass() {
        CellRecord cell = run(cell(3), 0, Collections.nCopies(10, MISS).toArray(String[]::new));

        assertEquals(CellStatus.UNKNOWN, cell.status());
        assertEquals(Grade.MISSED, cell.grade());
        assertEquals(10, cell.tries());
        assertTrue(cell.explanation().startsWith("The fault partition began 1 time but never affected a node.\nFix: "));
    }

    @Test
    void aFaultThatCannotHitIsNotTriedAgain() {
        CellRecord cell = run(cell(1), 0, MISS);

        assertEquals(CellStatus.UNKNOWN, cell.status());
        assertEquals(1, cell.tries());
        assertEquals(
                "The fault partition needs more than one node.\nFix: test with two nodes or more.", cell.explanation());
    }

    private final List<TestRow> tests = new ArrayList<>();

    private final class Listener implements HuntRun.Watcher {
        @Override
        public Optional<String> whyKnown(TestFailure test, Signature signature) {
            return Optional.empty();
        }

        @Override
        public Optional<Path> evidence(HuntFailure find) {
            return Optional.empty();
        }

        @Override
        public void found(HuntFailure find) {}

        @Override
        public void ended(TestRow test, long count, int failed) {
            tests.add(test);
        }
    }

    private void hunt(String... tries) throws IOException {
        HuntRun.Limits limits = new HuntRun.Limits(1, tries.length, Duration.ofHours(1), 1, OptionalInt.of(1));
        HuntRun hunt = new HuntRun(
                engine(tries), List.of(cell(3)), limits, HuntRun.HuntPart.WHOLE, HuntManifest.SEEDS, new Listener());
        assertEquals(0, hunt.execute().failed());
    }

    @Test
    void aHuntRecordsTheFaultsThatHitNoNode() throws IOException {
        hunt(MISS, HIT);
        assertEquals(
                List.of(List.of("partition"), List.of()),
                tests.stream().map(TestRow::missedFaults).toList());
        assertEquals(List.of(1L, 2L), seeds, "a hunt repeats no test");
    }

    @Test
    void aTestThatLeftClientsNoChanceHasNotPassed() throws IOException {
        hunt(HIT + " 2", HIT);
        assertEquals(
                List.of(1L, 0L),
                tests.stream()
                        .map(test -> test.evidence().testsWithoutEvidence())
                        .toList());
    }
}
