package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.TestClients;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.Faults;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.EmbeddedProgram;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Networks;
import dev.glomers.bench.sim.NodeTime;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Protocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterTest {
    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(0, loop);
    private final Map<String, TestNode> nodes = new LinkedHashMap<>();

    private final TestPlan plan = TestPlan.builder(WorkloadFactory.find("echo").orElseThrow())
            .equalNodes(new Launch.InThisJvm(List.of(), () -> node -> {}), List.of("n0"))
            .build();
    private final NodeWarnings warnings = new NodeWarnings(
            new SessionRecorder(List.of(), new SessionSetup(plan, Isolation.of(plan))), loop::nowNanos);
    private final Clients clients = TestClients.on(loop, network);
    private final Cluster cluster =
            new Cluster(plan, loop, clients, nodes, Optional.empty(), warnings, new StartSpread(plan));
    private int lives;
    private boolean broken;

    private final Supplier<Protocol> protocols = () -> node -> {
        lives++;
        if (broken) {
            throw new IllegalStateException("can't go on");
        }
    };

    @BeforeEach
    void startCluster() throws Exception {
        nodes.put(
                "n0",
                new TestNode(
                        "n0",
                        loop,
                        network,
                        NodeTime.IDEAL,
                        line -> {},
                        warnings,
                        new EmbeddedProgram(new SplittableRandom(1), protocols)));
        cluster.start();
    }

    private String change(Fault fault, boolean begins) throws InterruptedException {
        List<String> results = new ArrayList<>();
        FaultContext test =
                new FaultContext(network, cluster, plan.victims(), plan.faults().disk(), () -> 0, 1, new Seed(1));
        Op op = new Op(0, 0, OpType.INFO, Op.NEMESIS, begins ? fault.begins() : fault.ends(), List.of("n0"), Map.of());
        Faults.create(List.of(fault), test)
                .nemesis()
                .invoke(op, byNode -> results.add(String.valueOf(((Map<?, ?>) byNode).get("n0"))));
        loop.runUntil(() -> !results.isEmpty());
        return results.get(0);
    }

    private String start() throws InterruptedException {
        return change(Fault.KILL, false);
    }

    @Test
    void onlyAKilledNodeIsStartedAgain() throws Exception {
        assertEquals(":already-running", start());
        assertEquals(":killed", change(Fault.KILL, true));
        assertEquals(":not-running", change(Fault.KILL, true));
        assertEquals(":started", start());
        assertEquals(":already-running", start());
        assertEquals(2, lives);
    }

    @Test
    void aPausedNodeCountsAsRunningAndCanBeKilled() throws Exception {
        assertEquals(":not-paused", change(Fault.PAUSE, false));
        assertEquals(":paused", change(Fault.PAUSE, true));
        assertEquals(":already-paused", change(Fault.PAUSE, true));
        assertEquals(":already-running", start());
        assertEquals(":killed", change(Fault.KILL, true));
        assertEquals(":not-running", change(Fault.PAUSE, false));
        assertEquals(":not-running", change(Fault.PAUSE, true));
        assertEquals(":started", start(), "the new one is not paused: it answers init");
        assertEquals(":not-paused", change(Fault.PAUSE, false));
    }

    @Test
    void aFailedRestartIsReportedAndCanBeRepeated() throws Exception {
        change(Fault.KILL, true);
        broken = true;
        assertEquals(":init-failed", start());
        assertEquals(1, warnings.all().size());
        String trouble = warnings.all().get(0).text();
        assertTrue(
                trouble.startsWith("Node n0 was started again: Node n0 refused init with error 13 (crash): ")
                        && trouble.contains("can't go on"),
                trouble);
        assertEquals(":not-running", change(Fault.PAUSE, true));
        broken = false;
        assertEquals(":started", start());
        assertEquals(3, lives);
        assertTrue(cluster.stop().isEmpty(), "it was the nemesis: nobody died");
    }
}
