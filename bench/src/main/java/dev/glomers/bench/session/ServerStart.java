package dev.glomers.bench.session;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.http.HttpClient;
import dev.glomers.bench.client.http.ReadinessProbe;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.advice.Advice;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Waits until all nodes of a role are ready, if they are servers. A server that is not ready is probed again. */
final class ServerStart implements ReadinessProbe.Fixes {
    private static final long PAUSE_NANOS = 100_000_000;
    private static final long MORE_CRASHES_NANOS = 1_000_000_000;

    private final Cluster cluster;
    private final EventLoop loop;
    private final Role role;
    /** Why each node is not ready yet. A node that is ready has no entry. */
    private final Map<String, Advice> unready = new LinkedHashMap<>();

    ServerStart(Cluster cluster, Role role) {
        this.cluster = cluster;
        this.loop = cluster.loop();
        this.role = role;
    }

    /** @param request the HTTP request that must succeed; empty if it is enough that the port is open */
    void await(int port, Optional<String> request, Duration timeout) throws NodeFailure, InterruptedException {
        ReadinessProbe probe = new ReadinessProbe(port, request, this);
        for (String id : cluster.plan().nodesOf(role)) {
            unready.put(id, new Advice("it did not answer", ""));
            Client client = cluster.clients().open();
            probeUntilReady(probe, id, client, new HttpClient(client));
        }
        awaitAll(timeout);
    }

    /** The nodes must already be looking for the text. */
    void awaitLog(Duration timeout) throws NodeFailure, InterruptedException {
        String cause = role.readiness() instanceof Readiness.LogText log
                ? "it did not log \"" + log.text() + "\""
                : role.readiness() instanceof Readiness.Exit
                        ? "its command did not exit with 0"
                        : "its readiness command did not succeed";
        for (String id : cluster.plan().nodesOf(role)) {
            unready.put(id, new Advice(cause, "correct its readiness check, or raise startup-timeout"));
            watchUntilReady(id);
        }
        awaitAll(timeout);
    }

    private void watchUntilReady(String id) {
        if (cluster.node(id).awaitsLog()) {
            loop.schedule(PAUSE_NANOS, () -> watchUntilReady(id));
        } else {
            unready.remove(id);
        }
    }

    private void awaitAll(Duration timeout) throws NodeFailure, InterruptedException {
        long endNanos = loop.nowNanos() + timeout.toNanos();
        List<TestNode> nodes =
                cluster.plan().nodesOf(role).stream().map(cluster::node).toList();
        loop.runUntil(() -> loop.nowNanos() >= endNanos
                || unready.isEmpty()
                || nodes.stream().anyMatch(node -> !node.canSend()));
        if (nodes.stream().anyMatch(TestNode::hasCrashed)) {
            // Other servers may be about to crash, too, and the error should name all of them.
            long lastNanos = loop.nowNanos() + MORE_CRASHES_NANOS;
            loop.schedule(MORE_CRASHES_NANOS, () -> {});
            loop.runUntil(() -> loop.nowNanos() >= lastNanos);
        }
        if (!unready.isEmpty()) {
            throw failure(timeout);
        }
    }

    private void probeUntilReady(ReadinessProbe probe, String id, Client client, HttpClient http) {
        probe.probe(http, id, problem -> {
            if (problem.isPresent()) {
                unready.put(id, problem.get());
                loop.schedule(PAUSE_NANOS, () -> probeUntilReady(probe, id, client, http));
            } else {
                unready.remove(id);
                client.close();
            }
        });
    }

    private NodeFailure failure(Duration timeout) {
        Map.Entry<String, Advice> first = unready.entrySet().iterator().next();
        boolean isOne = unready.size() == 1;
        String ofRole = cluster.plan().namedRoles().isEmpty() ? "" : " of the role " + role.name();
        String failed = NodeNames.subject(unready.keySet()) + ofRole + (isOne ? " was" : " were") + " not ready within "
                + Seconds.shown(timeout.toNanos()) + (isOne ? ": " : ". Node " + first.getKey() + ": ");
        return SetupFailure.withStderr(
                first.getKey(), cluster.node(first.getKey()), first.getValue().after(failed));
    }

    @Override
    public String changePort(Optional<Integer> port) {
        if (isCheckOfWorkload()) {
            return "write port:" + (port.isPresent() ? " " + port.get() : "") + " below workload";
        }
        return "give the readiness check of the role " + role.name()
                + (port.isPresent() ? " the port " + port.get() : " another port");
    }

    @Override
    public String changeRequest() {
        return isCheckOfWorkload()
                ? "name another request below ready"
                : "give the readiness check of the role " + role.name() + " another request";
    }

    private boolean isCheckOfWorkload() {
        return role.servesClients()
                && role.readiness().equals(Readiness.of(cluster.plan().workload()));
    }
}
