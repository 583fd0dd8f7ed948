package dev.glomers.bench.session;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.OnError;
import dev.glomers.bench.client.RpcClient;
import dev.glomers.bench.explain.SetupFailure;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.sim.EngineRules;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the requests that nodes must answer before a test can begin: Maelstrom's {@code init}, and a workload's setup.
 */
record SetupRequests(Cluster cluster) {

    private interface Request {
        /** @param done takes what is wrong with the response; empty if it is correct */
        void send(String id, Client client, Consumer<Optional<NodeFailure>> done);
    }

    /** Sends {@code init} to all nodes of a role, and waits for their responses. */
    void initialize(Role role) throws NodeFailure, InterruptedException {
        long sentNanos = cluster.loop().nowNanos();

        sendToEach(
                cluster.plan().nodesOf(role),
                cluster.plan().startupTimeout(role),
                (id, client, done) -> initialize(id, client, problem -> {
                    if (problem.isEmpty()) {
                        reportInitTime(id, cluster.loop().nowNanos() - sentNanos);
                        reportCpuTime(id);
                    }
                    done.accept(problem);
                }));
        long endNanos = cluster.loop().nowNanos() + EngineRules.AFTER_INIT_NANOS;
        cluster.loop().schedule(EngineRules.AFTER_INIT_NANOS, () -> {});
        cluster.loop().runUntil(() -> cluster.loop().nowNanos() >= endNanos);
    }

    /** Sends {@code init} to one node. The message lists the nodes of the same role. */
    void initialize(String id, Client client, Consumer<Optional<NodeFailure>> done) {
        List<String> ofRole = cluster.plan().nodesOf(cluster.plan().roleOf(id));
        Duration timeout = initTimeout(id);
        ObjectNode body = Json.body("init").put("node_id", id);
        ofRole.forEach(body.putArray("node_ids")::add);
        if (cluster.initialMembers().isPresent()) {
            cluster.initialMembers().get().stream()
                    .filter(ofRole::contains)
                    .forEach(body.putArray("initial_member_ids")::add);
        }
        client.messages()
                .call(
                        id,
                        body,
                        timeout.toNanos(),
                        response -> done.accept(failure(id, client, timeout).problemOf(response)));
    }

    private Duration initTimeout(String id) {
        return cluster.plan().startupTimeout(cluster.plan().roleOf(id));
    }

    /** Warns of a node that needs more than half of its time, since it might fail on a busier machine. */
    private void reportInitTime(String id, long nanos) {
        long limitNanos = initTimeout(id).toNanos();
        if (nanos > limitNanos / 2) {
            String cause = "took " + Seconds.shown(nanos) + " to answer init; above " + Seconds.shown(limitNanos)
                    + ", which is " + SetupFailure.nameOfLimit("init", limitNanos) + ", the test would have crashed";
            cluster.warnings().report(new NodeProblem(NodeProblem.Type.SLOW_INIT, id, new Sentences(cause, "")));
        } else {
            cluster.warnings().info("Node " + id + " answered init after " + Seconds.shown(nanos));
        }
    }

    /** In virtual time, a node answers in time however long it computes. */
    private void reportCpuTime(String id) {
        Duration limit = initTimeout(id);
        cluster.node(id)
                .running()
                .flatMap(node -> node.cpuTimeAbove(limit))
                .map(time -> new NodeProblem(NodeProblem.Type.SLOW_START, id, NodeCpu.slowStart(time, limit)))
                .ifPresent(cluster.warnings()::report);
    }

    /** Lets the workload prepare each node that serves clients. */
    void setUp(Workload workload) throws NodeFailure, InterruptedException {
        Duration timeout = workload.timeout();

        sendToEach(cluster.plan().clients().nodes(), timeout, (id, client, done) -> {
            Consumer<Completion> onEnd = completion -> {
                SetupFailure failure = failure(id, client, timeout);
                done.accept(
                        client.usesMessages() ? failure.problemOf(completion) : failure.problemOfServer(completion));
            };
            workload.client().get().setUp(new Exchange(client, id, null, OnError.TRUST_CODE, timeout.toNanos(), onEnd));
        });
    }

    /** Sends a request to these nodes at the same time, each from a new client, and waits for all responses. */
    private void sendToEach(List<String> ids, Duration timeout, Request request)
            throws NodeFailure, InterruptedException {
        Map<String, Optional<NodeFailure>> problems = new TreeMap<>();
        Map<String, Client> opened = new LinkedHashMap<>();
        for (String id : ids) {
            Client client = cluster.clients().open();
            opened.put(id, client);
            request.send(id, client, problem -> problems.put(id, problem));
        }
        Predicate<Map.Entry<String, Client>> isHopeless = each -> !problems.containsKey(each.getKey())
                && cannotRespond(each.getKey(), each.getValue().id());
        cluster.loop()
                .runUntil(() -> problems.size() == ids.size()
                        || opened.entrySet().stream().anyMatch(isHopeless));
        for (Map.Entry<String, Client> each : opened.entrySet()) {
            if (isHopeless.test(each)) {
                SetupFailure silence = failure(each.getKey(), each.getValue(), timeout);
                problems.put(each.getKey(), Optional.of(silence.describe()));
            }
            each.getValue().close();
        }
        for (String id : ids) {
            Optional<NodeFailure> problem = problems.getOrDefault(id, Optional.empty());
            if (problem.isPresent()) {
                throw problem.get();
            }
        }
    }

    /** Whether the node was muted or has exited, and no response to this client is on its way. */
    private boolean cannotRespond(String id, String client) {
        TestNode node = cluster.node(id);
        return !node.canSend()
                && node.lastSent().stream().noneMatch(message -> message.dest().equals(client));
    }

    private SetupFailure failure(String id, Client client, Duration timeout) {
        if (client.usesMessages()) {
            RpcClient rpc = client.messages();
            return new SetupFailure(
                    id, cluster.node(id), rpc.lastType(), client.id(), rpc.lastMsgId(), timeout.toNanos());
        }
        return new SetupFailure(id, cluster.node(id), "setup", client.id(), 0, timeout.toNanos());
    }
}
