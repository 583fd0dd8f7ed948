package dev.glomers.bench.session;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.text.Sentences;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts each role of a system as soon as the roles on which it depends are ready, and waits until all are ready. A client
 * program is left to {@link ProgramRun}.
 *
 * <p>A server often waits for another one without saying so. So a server's time begins anew whenever another role starts or
 * becomes ready, and the start fails only when all servers that are not ready have used up their time.
 */
final class SystemStart {
    private static final long MORE_CRASHES_NANOS = 1_000_000_000;

    private final Cluster cluster;
    private final TestPlan plan;
    private final EventLoop loop;

    /** The roles that are not ready, in the plan's order. */
    private final List<Role> unready = new ArrayList<>();

    private final List<Role> unstarted = new ArrayList<>();
    private final List<ServerStart> starting = new ArrayList<>();

    /** The roles that no longer keep later ones from starting, unless those name them. */
    private final List<Role> overtaken = new ArrayList<>();

    /** For each started role, the servers that had been started before it, and were not known to be ready. */
    private final Map<String, List<String>> unawaited = new LinkedHashMap<>();

    SystemStart(Cluster cluster) {
        this.cluster = cluster;
        this.plan = cluster.plan();
        this.loop = cluster.loop();
    }

    void run() throws NodeFailure, InterruptedException {
        plan.nodeRoles().stream().filter(role -> !plan.isClientProgram(role)).forEach(unready::add);
        unstarted.addAll(unready);
        for (Role role : plan.nodeRoles()) {
            if (unready.indexOf(role) != 0) {
                nodesOf(role).forEach(TestNode::reserveId);
            }
        }
        while (!unready.isEmpty()) {
            Optional<Role> next = unstarted.stream().filter(this::mayStart).findFirst();
            if (next.isPresent()) {
                start(next.get());
            } else if (!starting.isEmpty()) {
                awaitOneServer();
            } else {
                // Only nodes that speak Maelstrom's protocol are left. They may use the servers when they get init.
                new SetupRequests(cluster).initialize(unready.remove(0));
            }
        }
    }

    private boolean mayStart(Role role) {
        if (role.after().isPresent()) {
            return unready.stream().map(Role::name).noneMatch(role.after().get()::contains);
        }
        return overtaken.containsAll(unready.subList(0, unready.indexOf(role)));
    }

    private void start(Role role) throws NodeFailure {
        unawaited.put(
                role.name(),
                plan.nodeRoles().stream()
                        .filter(this::mayBeStarting)
                        .map(Role::name)
                        .toList());
        unstarted.remove(role);
        for (String id : plan.nodesOf(role)) {
            cluster.launch(id);
        }
        if (!role.speaksMaelstrom()) {
            starting.add(new ServerStart(cluster, role, plan.nodesOf(role)));
        }
    }

    private boolean mayBeStarting(Role role) {
        boolean isStartedServer = unawaited.containsKey(role.name())
                && !role.speaksMaelstrom()
                && !(role.launch() instanceof Launch.Mock);
        return isStartedServer && (unready.contains(role) || role.readiness() instanceof Readiness.Immediate);
    }

    private void awaitOneServer() throws NodeFailure, InterruptedException {
        long endNanos = loop.nowNanos()
                + starting.stream()
                        .mapToLong(server -> plan.startupTimeout(server.role()).toNanos())
                        .max()
                        .orElseThrow();
        List<TestNode> nodes =
                starting.stream().flatMap(server -> nodesOf(server.role())).toList();
        loop.runUntil(() -> loop.nowNanos() >= endNanos
                || starting.stream().anyMatch(ServerStart::isReady)
                || nodes.stream().anyMatch(node -> !node.canSend()));
        if (nodes.stream().anyMatch(TestNode::hasCrashed)) {
            // Other servers may be about to crash, too, and the error should name all of them.
            long lastNanos = loop.nowNanos() + MORE_CRASHES_NANOS;
            loop.schedule(MORE_CRASHES_NANOS, () -> {});
            loop.runUntil(() -> loop.nowNanos() >= lastNanos);
        }
        List<ServerStart> ready = starting.stream().filter(ServerStart::isReady).toList();
        starting.removeAll(ready);
        ready.forEach(server -> unready.remove(server.role()));
        for (ServerStart server : starting) {
            if (!nodesOf(server.role()).allMatch(TestNode::canSend)) {
                mentionOrder(server.role());
                mentionDate();
                throw server.failure(advice -> advice);
            }
        }
        if (ready.isEmpty() && !letOthersOvertake()) {
            // An application that is not ready has probably waited for its database.
            ServerStart cause = starting.stream()
                    .filter(server -> !server.role().servesClients())
                    .findFirst()
                    .orElse(starting.get(0));
            mentionOrder(cause.role());
            mentionDate();
            throw cause.failure(advice -> withOtherRoles(advice, cause.role()));
        }
    }

    /** Loading an application takes no virtual time, so it can be ahead of a database that is always up first in Docker. */
    private void mentionOrder(Role failed) {
        List<String> others = unawaited.getOrDefault(failed.name(), List.of());
        if (!others.isEmpty()) {
            cluster.warnings()
                    .explainStart("The service " + failed.name() + " did not wait for " + String.join(", ", others)
                            + " to be ready. If it needs a service at its start, give that one a key such as ready: PORT in the experiment,"
                            + " and name it in depends_on or after.");
        }
    }

    /** Few users expect the date, and a service that refuses an expired licence rarely prints it. */
    private void mentionDate() {
        cluster.warnings()
                .explainStart("The simulated date was "
                        + plan.date().atOffset(ZoneOffset.UTC).toLocalDate()
                        + ". If a licence, a token or a certificate is not valid then, set the option date.");
    }

    /** An application that is listed before its database may be waiting for it. Returns whether a role can start now. */
    private boolean letOthersOvertake() {
        starting.stream().map(ServerStart::role).filter(Role::servesClients).forEach(overtaken::add);
        return unstarted.stream().anyMatch(this::mayStart);
    }

    private Sentences withOtherRoles(Sentences advice, Role late) {
        List<String> alsoLate = starting.stream()
                .map(server -> server.role().name())
                .filter(name -> !name.equals(late.name()))
                .toList();
        String cause = advice.cause() + (alsoLate.isEmpty() ? "" : ". Also not ready: " + String.join(", ", alsoLate));
        if (unstarted.isEmpty()) {
            return advice.withCause(cause);
        }
        List<String> waiting = unstarted.stream().map(Role::name).toList();
        String order = "if " + late.name() + " needs " + (waiting.size() == 1 ? waiting.get(0) : "one of these")
                + ", change the order with the key after, or with depends_on in a Compose file";
        return Sentences.withHint(
                cause + ". Not started yet: " + String.join(", ", waiting),
                advice.fix().isEmpty() ? order : order + ". Otherwise, " + advice.fix(),
                advice.evidence());
    }

    private Stream<TestNode> nodesOf(Role role) {
        return plan.nodesOf(role).stream().map(cluster::node);
    }
}
