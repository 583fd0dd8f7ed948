package dev.glomers.bench.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.Latency;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Echo;
import dev.glomers.protocol.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningSimulationIT {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Checks that the text of the outcome's scenario gives the same history and the same result. */
    static void assertReplays(Outcome outcome) {
        Scenario saved = Scenario.read("saved.txt", outcome.scenario().text());
        Outcome replayed = Simulation.of(outcome.plan()).scenario(saved).run();
        assertEquals(outcome.history().ops(), replayed.history().ops(), saved::text);
        assertEquals(outcome.validity(), replayed.validity());
    }

    private static Simulation builtIn(String workload) throws ProgramArgumentException {
        return Simulation.of(workload, Programs.parse(List.of(workload)));
    }

    private static String awaitLeader(RunningSimulation sim, List<String> candidates) {
        List<String> leaders = new ArrayList<>();
        sim.runUntil(() -> leaders.addAll(candidates.stream()
                .filter(node -> sim.protocol(node, FailoverRegisters.class).isLeader())
                .toList()));
        return leaders.get(0);
    }

    private static Outcome readAtDeposedLeader() {
        return Simulation.of("lin-kv", FailoverRegisters::new).drive(sim -> {
            String old = awaitLeader(sim, sim.nodes());
            // A smaller cluster is ready sooner, so its history begins earlier before the election.
            sim.runFor(Duration.ofMillis(20));
            assertEquals(OpType.OK, sim.client(old).call("write", 0, 1).type());
            sim.runFor(SECOND);
            sim.isolate(old);
            String next = awaitLeader(sim, sim.nodesExcept(old));
            sim.runFor(Duration.ofMillis(20));
            sim.client(next).call("write", 0, 2);
            assertEquals(List.of(0L, 1L), sim.client(old).call("read", 0, null).value());
        });
    }

    @Test
    @Tag("short")
    void aScriptFindsTheLeaderIsolatesItAndExposesAStaleRead() {
        Outcome outcome = readAtDeposedLeader();
        outcome.assertInvalid();
        assertReplays(outcome);
        assertEquals(outcome.history().ops(), readAtDeposedLeader().history().ops());

        Outcome smallest = outcome.shrink();
        smallest.assertInvalid();
        assertTrue(smallest.plan().nodes().size() < 3, smallest::toString);
    }

    @Test
    void raftRefusesTheReadAtItsDeposedLeader() throws Exception {
        Outcome outcome = builtIn("lin-kv").latency(Duration.ofMillis(5)).drive(sim -> {
            String old =
                    sim.runUntilSent(message -> message.type().equals("append")).src();
            sim.runUntil(() -> sim.client(old).call("write", 0, 1).type() == OpType.OK);
            sim.isolate(old);
            String next = sim.runUntilSent(message ->
                            message.type().equals("append") && !message.src().equals(old))
                    .src();
            assertEquals(OpType.OK, sim.client(next).call("write", 0, 2).type());
            assertNotEquals(OpType.OK, sim.client(old).call("read", 0, null).type());
            sim.heal();
            sim.runUntil(() -> sim.client(old).call("read", 0, null).type() == OpType.OK);
        });
        outcome.assertValid();
        assertReplays(outcome);
    }

    /** Mixes everything that a script can do, at times that depend on the events of the run. */
    static void injectRandomFaults(RunningSimulation sim, int rounds) {
        for (int round = 0; round < rounds; round++) {
            sim.runWorkload(Duration.ofMillis(sim.random().nextInt(400)));
            sim.step();
            String node = sim.nodes().get(sim.random().nextInt(sim.nodes().size()));
            switch (sim.random().nextInt(8)) {
                case 0 -> sim.isolate(node);
                case 1 -> sim.partitionOneWay(List.of(node), sim.nodesExcept(node));
                case 2 -> sim.heal();
                case 3 -> sim.crash(node);
                case 4 -> sim.restart(node);
                case 5 -> sim.bounce(node);
                case 6 -> sim.pause(node);
                default -> sim.resume(node);
            }
        }
        sim.recoverAndFinish();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lin-kv", "g-set", "kafka", "txn-list-append"})
    void anyMixOfWorkloadAndFaultsReplaysExactly(String workload) throws Exception {
        for (int seed = 0; seed < 2; seed++) {
            Outcome outcome = builtIn(workload)
                    .latency(new Latency(Latency.Distribution.UNIFORM, 5L * seed))
                    .seed(seed)
                    .drive(sim -> injectRandomFaults(sim, 12));
            assertTrue(outcome.history().clientOps().anyMatch(op -> op.type() == OpType.OK), outcome::toString);
            assertReplays(outcome);
        }
    }

    @Test
    void theFinalReadsShowAnElementThatACrashHasLost() throws Exception {
        Consumer<RunningSimulation> add = sim -> {
            sim.isolate("n1");
            sim.client("n1").call("add", 7);
            // A message meets the partition at the end of its hop.
            sim.runFor(Duration.ofMillis(5));
        };
        builtIn("g-set").drive(add.andThen(RunningSimulation::recoverAndFinish)).assertValid();
        builtIn("g-set")
                .drive(add.andThen(sim -> sim.crash("n1")).andThen(RunningSimulation::recoverAndFinish))
                .assertInvalid();
    }

    @Test
    void anOperationWaitsForAPausedNodeAndTimesOutAtACrashedOne() {
        Outcome outcome = Simulation.of("echo", Echo::new).drive(sim -> {
            sim.pause("n0");
            PendingOperation waiting = sim.client("n0").invoke("echo", "a");
            Duration before = sim.elapsed();
            sim.runFor(Duration.ofNanos(1_000_000_001));
            assertEquals(Duration.ofNanos(1_000_000_001), sim.elapsed().minus(before));
            assertFalse(waiting.isDone());
            sim.resume("n0");
            assertEquals(OpType.OK, waiting.await().type());

            Echo first = sim.protocol("n1", Echo.class);
            sim.crash("n1");
            assertEquals(OpType.INFO, sim.client("n1").call("echo", "b").type());
            sim.restart("n1");
            assertNotSame(first, sim.protocol("n1", Echo.class));
            Op done = sim.client("n1").call("echo", "c");
            assertEquals(OpType.OK, done.type());
        });
        assertReplays(outcome);
    }

    @Test
    void clientsReachOnlyTheServingRoleWhileFaultsHitAnyRole() {
        Launch echo = new Launch.InThisJvm(List.of(), Echo::new);
        Readiness init = new Readiness.MaelstromInit();
        Simulation test = Simulation.of("echo", Role.backing("db", 1, echo, init), Role.serving("app", 2, echo, init));
        Outcome outcome = test.drive(sim -> {
            assertEquals(
                    List.of("n1", "n2"),
                    sim.clients().stream().map(SimulatedClient::node).toList());
            assertThrows(IllegalArgumentException.class, () -> sim.client("n0"));
            sim.crash(sim.nodesOf("db").get(0));
            assertEquals(OpType.OK, sim.client("n1").call("echo", "a").type());
        });
        outcome.assertValid();
        assertReplays(outcome);
        assertThrows(IllegalStateException.class, () -> test.nodes(5));
    }

    @Test
    void aScriptWithoutEventsDoesNotReplayAsARandomTest() {
        Outcome outcome = Simulation.of("echo", Echo::new).drive(sim -> sim.runFor(SECOND));
        assertEquals(0, outcome.history().clientOps().count());
        assertReplays(outcome);
    }

    @Test
    void aFailureOfTheScriptIsThrownWithItsSeed() {
        AssertionError own = new AssertionError("mine");
        Simulation test = Simulation.of("echo", Echo::new).seed(41);
        assertSame(
                own,
                assertThrows(
                        AssertionError.class,
                        () -> test.drive(sim -> {
                            throw own;
                        })));
        assertTrue(String.valueOf(own.getSuppressed()[0].getMessage()).contains("seed 41"));
        assertThrows(AssertionError.class, () -> test.drive(sim -> sim.runUntil(() -> false)));
        assertThrows(AssertionError.class, () -> test.drive(sim -> sim.runUntilSent(message -> true, SECOND)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo", "unique-ids", "g-set", "broadcast", "pn-counter", "txn-rw-register", "kafka"})
    void aMisspelledOperationIsRefusedInsteadOfEscapingTheChecker(String workload) throws Exception {
        Simulation test = builtIn(workload);
        Object value = workload.startsWith("txn") ? List.of() : 7;
        assertThrows(
                IllegalArgumentException.class,
                () -> test.drive(sim -> sim.client("n0").call("ad", value)));
    }

    @Test
    void mistakesOfAScriptAreRefused() {
        List<Consumer<RunningSimulation>> scripts = List.of(
                sim -> sim.crash("n9"),
                sim -> sim.crash(),
                sim -> sim.partition(List.of("n0"), List.of("n0", "n1")),
                sim -> sim.runFor(Duration.ofSeconds(-1)),
                sim -> sim.protocol("n0", Echo.class),
                sim -> sim.client("n0").call("wirte", 0, 1),
                sim -> sim.client("n0").call("write", 1),
                sim -> sim.client("n0").call("write", 0, new Object()));
        Simulation test = Simulation.of("lin-kv", FailoverRegisters::new);
        for (int i = 0; i < scripts.size(); i++) {
            Consumer<RunningSimulation> script = scripts.get(i);
            assertThrows(IllegalArgumentException.class, () -> test.drive(script), "script " + i);
        }
        List<RunningSimulation> leaked = new ArrayList<>();
        test.drive(leaked::add);
        assertThrows(IllegalStateException.class, () -> leaked.get(0).runFor(SECOND));
        assertThrows(IllegalStateException.class, () -> test.nemesis(Fault.KILL).drive(sim -> {}));
    }
}
