package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.node.Node;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps the tests of a cluster from wasting CPU time. */
class ClusterCostIT {
    private static final SessionObserver ALL_WARNINGS = new SessionObserver() {
        @Override
        public void prepare(SessionSetup setup) {
            setup.findAllWarnings();
        }
    };

    private final TestPlan cluster = FaultCensusIT.plan(
                    FaultCensusIT.Naming.SERVICE, 3, Fault.POWER_FAILURE, Fault.PARTITION)
            .with(TestOption.TIME_LIMIT, 10);

    private static FaultCensus hunt(TestPlan plan) {
        return FaultCensus.of(
                LongStream.rangeClosed(1, 4)
                        .mapToObj(seed -> FaultCensusIT.run(Hunt.SWARM.play(plan, seed)))
                        .toList(),
                List.of("n0", "n1", "n2"));
    }

    private static int countVictims(FaultCensus census, Fault fault) {
        return census.where(entry -> entry.fault() == fault).entries().stream()
                .mapToInt(entry -> entry.victims().size())
                .sum();
    }

    @Test
    void expensiveStartsGiveWayToPartitions() {
        FaultCensus cheap = hunt(cluster);
        FaultCensus expensive = hunt(cluster.with(TestOption.START_COST, 4));

        int restarts = countVictims(expensive, Fault.POWER_FAILURE);
        assertTrue(restarts > 0 && 2 * restarts < countVictims(cheap, Fault.POWER_FAILURE), expensive::toString);
        assertTrue(countVictims(expensive, Fault.PARTITION) > countVictims(cheap, Fault.PARTITION));
    }

    @Test
    void onlyTheTestWithTheUsersOwnSettingsHasNoLatency() {
        assertEquals(
                List.of(5L),
                LongStream.rangeClosed(1, 16)
                        .filter(seed -> Hunt.SWARM.play(cluster, seed).latency().meanMillis() == 0)
                        .boxed()
                        .toList());
    }

    private static void retryAtOnce(Node node) {
        node.on("echo", request -> node.reply(request, Json.body("error").put("code", 11)));
        node.on("retry", message -> node.send(message.src(), Json.body("retry")));
        if (node.id().equals("n0")) {
            node.after(Duration.ofMillis(100), () -> node.send("n1", Json.body("retry")));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true", "5, false"})
    void replicasThatRetryWithoutLatencyGetAWarning(int latency, boolean warns) {
        Launch spinning = new Launch.InThisJvm(List.of("kv"), () -> ClusterCostIT::retryAtOnce);
        TestPlan plan = cluster.toBuilder()
                .roles(List.of(
                        cluster.roles().get(0).withLaunch(spinning),
                        cluster.roles().get(1)))
                .faults(cluster.faults().withKinds(List.of()))
                .build()
                .with(TestOption.TIME_LIMIT, 1)
                .with(TestOption.LATENCY, latency);

        assertEquals(
                warns,
                Session.run(plan, Optional.empty(), ALL_WARNINGS).warnings().stream()
                        .anyMatch(warning -> warning.text().contains("n0 and n1 exchanged")));
    }
}
