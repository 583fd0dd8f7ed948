package dev.glomers.bench.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.SeedCount;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.history.History;
import dev.glomers.protocol.Echo;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultSeedsIT {
    private static final int SEEDS = SeedCount.atLeast(10, 20);

    private static OptionalLong first(int nodes, Map<TestOption, String> values, long from) {
        return FaultSeeds.first(
                nodes,
                option -> values.getOrDefault(option, option.defaultValue()),
                LongStream.iterate(from, seed -> seed + 1));
    }

    /** Whether each fault has a fair chance in a test whose clients and nodes are busy. */
    private static boolean doHit(int nodes, List<String> faults, long seed) {
        Simulation simulation = Simulation.of(
                        "echo",
                        () -> node -> node.on("echo", request -> {
                            node.peers().forEach(other -> node.send(other, Json.body("noise")));
                            node.reply(
                                    request,
                                    Json.body("echo_ok")
                                            .set("echo", request.body().get("echo")));
                        }))
                .nodes(nodes)
                .timeLimit(Duration.ofSeconds(20))
                .nemesis(faults.toArray(String[]::new))
                .seed(seed);
        TestPlan plan = TestPlan.builder(WorkloadFactory.find("echo").orElseThrow())
                .role(Role.serving(
                        Role.DEFAULT_NAME,
                        nodes,
                        new Launch.InThisJvm(List.of(), Echo::new),
                        new Readiness.MaelstromInit()))
                .options(Map.of(TestOption.TIME_LIMIT, "20"))
                .build();
        History history = simulation.run().history();
        return new TestedFaults(FaultEffects.ofSchedule(history))
                        .missed(faults, nodes)
                        .isEmpty()
                && faults.stream().allMatch(fault -> FaultSeeds.hasFairChance(Fault.named(fault), plan, history));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | partition
        3 | partition
        3 | power-failure,pause
        5 | slow,duplicate,loss,partition-one-way
        """)
    void itIsTheFirstSeedWithWhichEachFaultHasAFairChance(int nodes, String nemesis) {
        List<String> faults = List.of(nemesis.split(","));
        OptionalLong expected = OptionalLong.empty();
        for (long seed = SEEDS; seed >= 0; seed--) {
            expected = doHit(nodes, faults, seed) ? OptionalLong.of(seed) : expected;
            if (expected.isPresent()) {
                assertEquals(
                        expected,
                        first(nodes, Map.of(TestOption.NEMESIS, nemesis, TestOption.TIME_LIMIT, "20"), seed),
                        "from seed " + seed);
            }
        }
        assertTrue(expected.isPresent());
    }

    @Test
    void aKilledNodeComesBackInTimeToServeClients() {
        for (long from = 0; from < 5 * SEEDS; from += 5) {
            long seed = first(3, Map.of(TestOption.NEMESIS, "kill", TestOption.TIME_LIMIT, "20"), from)
                    .orElseThrow();
            Outcome outcome = Simulation.of("echo", Echo::new)
                    .nodes(3)
                    .rate(50)
                    .timeLimit(Duration.ofSeconds(20))
                    .nemesis("kill")
                    .seed(seed)
                    .run();

            assertEquals(List.of(), outcome.warnings(), "seed " + seed);
        }
    }

    @Test
    void aTestThatIsTooShortForARestartStillGetsAKill() {
        Map<TestOption, String> values =
                Map.of(TestOption.NEMESIS, "kill", TestOption.TIME_LIMIT, "1", TestOption.NEMESIS_INTERVAL, "1000");

        assertTrue(first(3, values, 0).isPresent());
    }

    @Test
    void thereIsNoneIfAFaultIsImpossible() {
        assertEquals(OptionalLong.empty(), first(1, Map.of(TestOption.NEMESIS, "partition"), 7));
        assertEquals(OptionalLong.of(7), first(1, Map.of(TestOption.NEMESIS, "none"), 7));
    }

    @Test
    void aFaultThatDependsOnTheNodesDoesNotCount() {
        assertEquals(OptionalLong.of(7), first(1, Map.of(TestOption.NEMESIS, "membership"), 7));
        assertEquals(
                OptionalLong.of(7),
                first(1, Map.of(TestOption.NEMESIS, "partition", TestOption.NEMESIS_TIMING, "messages"), 7));
    }
}
