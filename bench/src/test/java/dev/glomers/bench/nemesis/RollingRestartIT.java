package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nodes.ShippedNodes;
import dev.glomers.bench.simulation.InlineWorkload;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.SimulatedService;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.picture.ReplicaRestart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Deployments of the example in experiments/hunts/systems/jobs, of processes that resist them, and of Java protocols. */
class RollingRestartIT {
    private static final String PYTHON = "/usr/bin/python3";
    private static final String EXAMPLE =
            Path.of("../experiments/hunts/systems/jobs").toAbsolutePath().normalize() + "/";
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private static final InlineWorkload JOBS = InlineWorkload.of("jobs", """
            requests:
              submit: {value: $unique, http: POST /jobs, send: {ids: [$value]}}
              results: {read-only: true, at-end: only, http: GET /results, reply: [int]}
            check: {set: {add: submit, read: results}}
            recovery-limit: 10 s
            """);

    private static Simulation withWorkers(SimulatedService workers) {
        SimulatedService broker = SimulatedService.named("broker")
                .command(PYTHON, EXAMPLE + "broker.py")
                .servesClients();
        return Simulation.of(JOBS, broker, workers.count(2))
                .rate(6)
                .timeLimit(Duration.ofSeconds(6))
                .latency(Duration.ofMillis(5))
                .nemesisInterval(Duration.ofSeconds(1))
                .seed(1);
    }

    private static Simulation jobs(String flag) {
        return withWorkers(SimulatedService.named("worker").command(PYTHON, EXAMPLE + "worker.py", flag));
    }

    private static Simulation shellWorkers(String script, String readyText) {
        return withWorkers(SimulatedService.named("worker")
                .command("/bin/sh", "-c", script)
                .readyOnLog(readyText));
    }

    private static List<ReplicaRestart> restarts(Outcome outcome) {
        return outcome.history().nemesisOps().stream()
                .flatMap(op -> ReplicaRestart.of(op).stream())
                .toList();
    }

    private static String firstResults(Outcome outcome) {
        return outcome.history().nemesisOps().stream()
                .filter(op -> op.f().equals(Fault.ROLLING_RESTART.begins()))
                .skip(1)
                .map(op -> Edn.write(op.value()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aWorkerThatAcknowledgesItsJobOnTheStopSignalLosesIt() {
        Outcome outcome = jobs("").nemesisOn(Fault.ROLLING_RESTART, "worker").run();

        assertEquals(
                List.of("lost-element"),
                outcome.anomalies().stream()
                        .map(each -> each.kind().name())
                        .distinct()
                        .toList());
    }

    @Test
    void theSameWorkerSurvivesKillsPausesAndPartitions() {
        jobs("").nemesisOn(Fault.KILL, "worker")
                .nemesisOn(Fault.PAUSE, "worker")
                .nemesisBetween(Fault.PARTITION, "worker", "broker")
                .run()
                .assertValid();
    }

    @Test
    void aWorkerThatFinishesItsJobFirstPasses() {
        Outcome outcome =
                jobs("--fixed").nemesisOn(Fault.ROLLING_RESTART, "worker").run();

        outcome.assertValid();
        assertTrue(restarts(outcome).stream()
                .anyMatch(each -> each.exitStatus().equals(OptionalInt.of(0)) && each.endNanos() > each.signalNanos()));
    }

    @Test
    void eachNodeIsReadyBeforeTheNextOneStopsAndAnyExitIsNoCrash() {
        Outcome outcome = shellWorkers("trap 'exit 3' TERM; sleep 2; echo up; sleep 999 & wait", "up")
                .drive(sim -> sim.rollingRestart("worker-1", "worker-2"));

        List<ReplicaRestart> restarts = restarts(outcome);
        assertFalse(outcome instanceof Outcome.Crashed, outcome::toString);
        assertEquals("{\"worker-1\" :exited, \"worker-2\" :exited}", firstResults(outcome));
        assertEquals(OptionalInt.of(3), restarts.get(0).exitStatus());
        assertTrue(restarts.get(0).backNanos() >= restarts.get(0).endNanos() + 2 * SECOND);
        assertEquals(restarts.get(0).backNanos(), restarts.get(1).signalNanos());
    }

    @Test
    void aCommandKnowsTheRollingRestartsOfItsOwnNode() {
        Outcome outcome = shellWorkers("trap 'exit $ROLLING_RESTARTS' TERM; echo up; sleep 999 & wait", "up")
                .drive(sim -> {
                    sim.rollingRestart("worker-1");
                    sim.crash("worker-1");
                    sim.restart("worker-1");
                    sim.runFor(Duration.ofSeconds(1));
                    sim.rollingRestart("worker-1", "worker-2");
                });

        assertEquals(
                List.of(0, 1, 0),
                restarts(outcome).stream()
                        .map(each -> each.exitStatus().orElseThrow())
                        .toList());
    }

    @Test
    void aNodeThatIgnoresTheSignalIsKilledAfterItsGracePeriod() {
        Outcome outcome =
                shellWorkers("trap '' TERM; echo up; sleep 999", "up").drive(sim -> sim.rollingRestart("worker-1"));

        ReplicaRestart restart = restarts(outcome).get(0);
        assertEquals("{\"worker-1\" :killed}", firstResults(outcome));
        assertEquals(10 * SECOND, restart.endNanos() - restart.signalNanos());
        assertTrue(outcome.warnings().toString().contains("had to be killed"), outcome.warnings()::toString);
    }

    @Test
    void aPausedNodeIsResumedAndAKilledOneIsLeftOut() {
        Outcome outcome = shellWorkers("echo up; exec sleep 999", "up").drive(sim -> {
            sim.crash("worker-1");
            sim.pause("worker-2");
            sim.rollingRestart("worker-1", "worker-2");
        });

        assertEquals("{\"worker-1\" :not-running, \"worker-2\" :exited}", firstResults(outcome));
        assertEquals(OptionalInt.of(143), restarts(outcome).get(0).exitStatus());
    }

    @Test
    void aNodeThatDoesNotBecomeReadyEndsTheRollingRestart() {
        String onlyOnce = "[ -e $STORAGE/started ] || echo up; touch $STORAGE/started; exec sleep 999";
        Outcome outcome = shellWorkers(onlyOnce, "up").drive(sim -> sim.rollingRestart("worker-1", "worker-2"));

        assertEquals("{\"worker-1\" :exited, \"worker-2\" :skipped}", firstResults(outcome));
        assertFalse(restarts(outcome).get(0).isReady());
    }

    @Test
    void javaProtocolsAreKilledOneAfterTheOther() {
        for (FaultTiming timing : FaultTiming.values()) {
            Outcome outcome = Simulation.of("lin-kv", ShippedNodes.of("lin-kv"))
                    .nemesis(Fault.ROLLING_RESTART, Fault.PARTITION)
                    .nemesisInterval(Duration.ofSeconds(1))
                    .nemesisTiming(timing)
                    .run();

            outcome.assertValid();
            assertTrue(restarts(outcome).stream()
                    .allMatch(each -> each.exitStatus().isEmpty() && each.isReady()));
        }
    }
}
