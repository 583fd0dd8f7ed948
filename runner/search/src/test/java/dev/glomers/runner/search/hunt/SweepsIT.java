package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.Sweeps;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.Cells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a sweep of partitions does, and when a hunt has one. */
@Timeout(120)
class SweepsIT {
    private static final Duration START_OF_JVM = Duration.ofMillis(700);

    private static TestPlan sweep(int nodes, Fault partition) {
        return Sweeps.play(FaultCensusIT.plan(FaultCensusIT.Naming.SERVICE, nodes, Fault.KILL, partition), 1);
    }

    /** The links that each partition of a sweep cuts. All nodes of this cluster answer all the time. */
    private static List<Grudge> cuts(int nodes, Fault partition) {
        TestPlan plan = sweep(nodes, partition).with(TestOption.RATE, 20).with(TestOption.TIME_LIMIT, 800);
        return FaultCensusIT.run(plan).nemesisOps().stream()
                .flatMap(op -> FaultTarget.of(op).stream())
                .map(target -> ((Grudge) target).within(plan.nodes().subList(0, nodes)))
                .toList();
    }

    /** Four nodes have 4 single nodes, 3 halves, 12 bridges and 6 links. */
    @ParameterizedTest
    @CsvSource({"3, PARTITION, 6", "4, PARTITION, 25", "3, PARTITION_ONE_WAY, 12"})
    void aSweepOfASmallClusterHasEachDivision(int nodes, Fault partition, int divisions) {
        assertEquals(divisions, Set.copyOf(cuts(nodes, partition)).size());
    }

    @Test
    void halvesGetHalfOfASweepAlthoughTheyHaveFewVariants() {
        History history = FaultCensusIT.run(sweep(4, Fault.PARTITION).with(TestOption.RATE, 20));
        List<FaultCensus.Entry> entries = FaultCensus.of(List.of(history), List.of("n0", "n1", "n2", "n3"))
                .entries();

        // The census has Jepsen's names.
        long halves = entries.stream()
                .filter(entry -> entry.shape().equals("majority"))
                .count();

        assertTrue(halves >= 0.4 * entries.size(), halves + " of " + entries.size());
    }

    @Test
    void aDivisionWhoseSidesBothAnswerComesTwiceInARow() {
        List<Grudge> cuts = cuts(4, Fault.PARTITION);

        assertEquals(cuts.get(0), cuts.get(1));
    }

    @Test
    void eachShapeFirstComesWithAndWithoutTheLeaderAndOutlastsAnInterval() {
        TestPlan plan = sweep(3, Fault.PARTITION).with(TestOption.TIME_LIMIT, 120);
        History history = FaultCensusIT.run(plan);
        // Each may come twice in a row.
        Map<String, Double> firstSeconds = new TreeMap<>();
        FaultCensus.of(List.of(history), List.of("n0", "n1", "n2"))
                .entries()
                .subList(0, 8)
                .forEach(entry -> firstSeconds.putIfAbsent(
                        entry.shape() + " " + entry.victims().contains("n1"), entry.seconds()));

        assertEquals(Set.of("link false", "link true", "one false", "one true"), firstSeconds.keySet());
        assertTrue(firstSeconds.values().stream().allMatch(seconds -> seconds >= 1), firstSeconds::toString);
        assertEquals(history.nemesisOps(), FaultCensusIT.run(plan).nemesisOps());
    }

    @Test
    void aTestReportsTheStartCostThatTheUserHasSet() {
        List<Duration> costs = new ArrayList<>();
        TestPlan plan = sweep(3, Fault.PARTITION).with(TestOption.TIME_LIMIT, 1).with(TestOption.START_COST, 2);

        Session.run(plan, Optional.empty(), new SessionObserver() {
            @Override
            public void startCosts(Duration cpuTime) {
                costs.add(cpuTime);
            }
        });

        assertEquals(List.of(Duration.ofSeconds(2)), costs);
    }

    @ParameterizedTest
    @CsvSource({"set, add, true", "list, append, false"})
    void aCheckThatNeedsAShortHistoryGetsNoSweep(String model, String write, boolean suits, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("workload.yaml"), """
                workload:
                  requests:
                    %s: {value: $unique, send: {type: write, element: $value}}
                    read: {read-only: true, send: {type: read}, reply: {value: [int]}}
                  check: {linearizable: %s}
                """.formatted(write, model));

        assertEquals(
                suits, Sweeps.suit(cluster(file.toString(), "partition").test(1).plan()));
    }

    private static Cell cluster(String workload, String faults) {
        return Cells.of(
                "cluster",
                workload,
                new NodeSpec.Command(Path.of("/bin/cat"), List.of()),
                Map.of("node-count", "3", "nemesis", faults, "network", "isolated"));
    }

    /** The seeds up to 12 that get a sweep. Each other seed must keep its plan. No test runs. */
    private static List<Long> sweptSeeds(String faults, String method, Duration startCost, long coveringSeed)
            throws InterruptedException {
        Cell cell = cluster("echo", faults);
        HuntRun.Limits limits = new HuntRun.Limits(1, 12, Duration.ofMinutes(5), 1, OptionalInt.empty());
        CellSearch search = new CellSearch(cell, method, limits, HuntRun.HuntPart.WHOLE);
        List<Long> swept = new ArrayList<>();
        for (long seed = 1; seed <= limits.seeds(); seed++) {
            HuntTest planned = search.awaitAssignment(seed).test();
            if (planned.test().plan().faults().timing() == FaultTiming.SWEEP) {
                swept.add(seed);
            } else {
                assertTrue(planned.isSameTest(HuntTest.of(cell, seed, method)));
            }
            search.noteStartCost(startCost);
            if (seed == coveringSeed) {
                search.addObservations(
                        seed,
                        search.openItems().obligations().stream()
                                .map(Observation::passed)
                                .toList());
            }
            search.release(seed);
        }
        return swept;
    }

    @Test
    void sweepsBeginOnceTheCoverageIsComplete() throws InterruptedException {
        assertEquals(List.of(4L, 7L, 10L), sweptSeeds("partition,kill", "swarm", START_OF_JVM, 2));
        assertEquals(List.of(10L), sweptSeeds("partition,kill", "swarm", START_OF_JVM, 6));
    }

    @Test
    void sweepsNeedExpensiveStartsPartitionsAndASwarm() throws InterruptedException {
        assertEquals(List.of(), sweptSeeds("partition,kill", "swarm", Duration.ofMillis(20), 1));
        assertEquals(List.of(), sweptSeeds("pause,kill", "swarm", START_OF_JVM, 1));
        assertEquals(List.of(), sweptSeeds("partition,kill", "seeds", START_OF_JVM, 1));
    }
}
