package dev.glomers.bench.session;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Clients;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.NodeControl;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.RealTimeEventLoop;
import dev.glomers.bench.result.NodeActivity;
import dev.glomers.bench.result.TestEvidence;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.PeerTraffic;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.node.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Starts and stops the nodes of a test, and lets the nemesis kill, pause and restart them.
 *
 * @param nodes by id, in the plan's order
 * @param initialMembers empty if the members never change
 */
record Cluster(
        TestPlan plan,
        EventLoop loop,
        Clients clients,
        Map<String, TestNode> nodes,
        Optional<List<String>> initialMembers,
        NodeWarnings warnings,
        StartSpread starts)
        implements NodeControl {
    /** Starts the nodes, and waits until they are ready. */
    void start() throws NodeFailure, InterruptedException {
        if (isOnRealClock()) {
            warnings.showLive();
        }
        new SystemStart(this).run();
    }

    /** Begins a life of a node, whose readiness a {@link ServerStart} can then check. */
    void launch(String id) throws NodeFailure {
        Supervisor.readyText(plan.roleOf(id).readiness()).ifPresent(node(id)::awaitInLog);
        node(id).startAfter(starts.drawDelayNanos(id, loop.nowNanos()));
    }

    /**
     * Checks a server that has just been started again, without blocking the event loop.
     *
     * @param done is told true once the node is ready, or false once it has ended or used up its time
     */
    @Override
    public void whenReady(String id, Consumer<Boolean> done) {
        Role role = plan.roleOf(id);
        long endNanos = loop.nowNanos() + plan.startupTimeout(role).toNanos();
        Optional<RunningNode> life = node(id).running();
        BooleanSupplier isAlive =
                () -> node(id).isRunning() && node(id).running().equals(life);
        poll(new ServerStart(this, role, List.of(id)), isAlive, endNanos, done);
    }

    private void poll(ServerStart server, BooleanSupplier isAlive, long endNanos, Consumer<Boolean> done) {
        if (!server.isReady() && isAlive.getAsBoolean() && loop.nowNanos() < endNanos) {
            loop.schedule(ServerStart.PAUSE_NANOS, () -> poll(server, isAlive, endNanos, done));
            return;
        }
        server.abandon();
        done.accept(server.isReady() && isAlive.getAsBoolean());
    }

    @Override
    public Duration gracePeriod(String id) {
        return plan.roleOf(id).stop().gracePeriod();
    }

    /**
     * Maelstrom kills only the process that it has started, closes its stdin, and then reads its output until that ends. So
     * it never ends a test in which a script has started a program that ignores the end of its input. This tries that out
     * with one node, so call it just before {@link #stop}.
     */
    void warnIfMaelstromWouldHang() {
        if (!plan.workload().isOfMaelstrom() || plan.nodeRoles().size() > 1 || plan.hasServers()) {
            return;
        }
        TestNode node = node(plan.nodes().get(0));
        if (node.running().filter(RunningNode::outlivesInputInChild).isPresent()) {
            node.warn(
                    NodeProblem.Type.BLOCKS_MAELSTROM,
                    Sentences.withHint(
                            "has started another process, and did not exit when its stdin was closed. Maelstrom kills only the first"
                                    + " process, and can then wait forever for the output of the other one",
                            "in a script, write exec before the program that it starts, or exit at the end of stdin"));
        }
    }

    /** Stops every node, and returns their crashes. */
    List<NodeFailure> stop() {
        List<NodeFailure> crashes = new ArrayList<>();
        nodes.values().forEach(node -> crashes.addAll(node.stop()));
        warnings.end();
        if (plan.hasServers() && !crashes.isEmpty()) {
            crashes.set(0, withOtherCrashes(crashes.get(0)));
        }
        return crashes;
    }

    /** Names all servers that crashed like the first one. */
    private NodeFailure withOtherCrashes(NodeFailure first) {
        List<NodeProblem> crashes = nodes.values().stream()
                .flatMap(node -> node.crashProblem().stream())
                .toList();
        return first.with(NodeProblem.warning(NodeProblem.groups(crashes).get(0)));
    }

    private boolean isOnRealClock() {
        return loop instanceof RealTimeEventLoop;
    }

    /**
     * Finds the evidence that a finished test lacks.
     *
     * @param startupNanos how long the nodes needed for their first start
     */
    TestEvidence evidence(History history, long startupNanos) {
        Scene scene = new Scene(plan.workload().name(), "", plan.nodes(), plan.clients(), Fault.kinds(), history);
        // On the wall clock, the bench does not see the sockets of nodes.
        PeerTraffic least = isOnRealClock() ? PeerTraffic.UNCERTAIN : PeerTraffic.NONE;
        NodeActivity activity = new NodeActivity(
                idsOf(TestNode::wasMuted),
                idsOf(TestNode::printedBadLine),
                id -> least.max(node(id).peerTraffic()),
                startupNanos);
        boolean areServers = plan.hasServers() || !idsOf(TestNode::usesSockets).isEmpty();
        return TestEvidence.of(scene, activity, areServers);
    }

    private List<String> idsOf(Predicate<TestNode> wanted) {
        return nodes.keySet().stream().filter(id -> wanted.test(node(id))).toList();
    }

    @Override
    public void start(String id, Consumer<Keyword> done) {
        TestNode node = node(id);
        if (node.isRunning()) {
            done.accept(Keyword.of("already-running"));
            return;
        }
        if (node.isIdleClient()) {
            done.accept(Keyword.of("not-running"));
            return;
        }
        try {
            launch(id);
        } catch (NodeFailure e) {
            warn(id, "Node " + id + " could not be started again: " + e.getMessage());
            done.accept(Keyword.of("start-failed"));
            return;
        }
        if (!plan.roleOf(id).speaksMaelstrom()) {
            // The nemesis does not wait for a server, which may become ready only after another fault has ended.
            done.accept(Keyword.of("started"));
            return;
        }
        Client client = clients.open();
        Optional<RunningNode> life = node.running();
        new SetupRequests(this).initialize(id, client, problem -> {
            client.close();
            if (!node.running().equals(life)) {
                // A kill was aimed at this start.
                done.accept(Keyword.of("killed"));
                return;
            }
            if (problem.isPresent()) {
                boolean hasReason = node.hasExitedForItsDisk();
                node.kill();
                Sentences cause = new Sentences(problem.get().warning().advice().cause(), "");
                if (!hasReason) {
                    warnings.report(new NodeProblem(NodeProblem.Type.RESTART_FAILED, id, cause));
                }
                done.accept(Keyword.of("init-failed"));
                return;
            }
            int waited = node.redeliver();
            if (waited > 0) {
                warnings.info("Redelivering " + waited + " buffered message(s) to " + id);
            }
            done.accept(Keyword.of("started"));
        });
    }

    @Override
    public void ask(String id, ObjectNode request, Duration timeout, Consumer<Optional<ObjectNode>> done) {
        Client client = clients.open();
        Timer giveUp = loop.schedule(timeout.toNanos(), () -> done.accept(Optional.empty()));
        long sentNanos = loop.nowNanos();
        client.messages().call(id, request, Long.MAX_VALUE / 2, answer -> {
            client.close();
            if (loop.nowNanos() - sentNanos < timeout.toNanos()) {
                giveUp.cancel();
                done.accept(answer);
            }
        });
    }

    @Override
    public void warn(String id, String text) {
        warnings.accept(new Warning(Warning.Kind.ENVIRONMENT, id, text));
    }

    @Override
    public TestNode node(String id) {
        TestNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("no node " + id + ", only " + nodes.keySet());
        }
        return node;
    }
}
