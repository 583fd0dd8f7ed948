package dev.glomers.bench.session;

import dev.glomers.bench.application.ApplicationClients;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ServerProbe;
import dev.glomers.bench.explain.SetupFailure;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds out when the nodes of a role are ready, if they are servers. A server that is not ready is probed again. */
final class ServerStart implements ServerProbe.Fixes {
    static final long PAUSE_NANOS = 100_000_000;

    private final Cluster cluster;
    private final EventLoop loop;
    private final Role role;

    /** Why each node is not ready yet. A node that is ready has no entry. */
    private final Map<String, Sentences> unready = new LinkedHashMap<>();

    private boolean isAbandoned;

    /** Begins to check nodes that have just been started. The event loop does the rest. */
    ServerStart(Cluster cluster, Role role, List<String> ids) {
        this.cluster = cluster;
        this.loop = cluster.loop();
        this.role = role;
        if (role.readiness() instanceof Readiness.OpenPort open) {
            probe(ids, ApplicationClients.installed().probe(open.port(), Optional.empty(), this));
        } else if (role.readiness() instanceof Readiness.HttpRequest http) {
            probe(ids, ApplicationClients.installed().probe(http.port(), Optional.of(http.request()), this));
        } else if (Supervisor.readyText(role.readiness()).isPresent()) {
            ids.forEach(this::watchLog);
        }
    }

    Role role() {
        return role;
    }

    boolean isReady() {
        return unready.isEmpty();
    }

    /** Stops the checks. */
    void abandon() {
        isAbandoned = true;
    }

    private void probe(List<String> ids, ServerProbe probe) {
        for (String id : ids) {
            unready.put(id, new Sentences("it did not answer", ""));
            Client client = cluster.clients().open();
            probeUntilReady(probe, id, client);
        }
    }

    private void probeUntilReady(ServerProbe probe, String id, Client client) {
        probe.probe(client, id, problem -> {
            if (problem.isPresent() && !isAbandoned) {
                unready.put(id, problem.get());
                loop.schedule(PAUSE_NANOS, () -> probeUntilReady(probe, id, client));
            } else {
                unready.remove(id);
                client.close();
            }
        });
    }

    private void watchLog(String id) {
        if (cluster.node(id).awaitsLog() && !isAbandoned) {
            unready.putIfAbsent(
                    id, Sentences.withHint(missingLine(), "correct its readiness check, or raise startup-timeout"));
            loop.schedule(PAUSE_NANOS, () -> watchLog(id));
        } else {
            unready.remove(id);
        }
    }

    private String missingLine() {
        if (role.readiness() instanceof Readiness.LogText log) {
            return "it did not log \"" + log.text() + "\"";
        }
        return role.readiness() instanceof Readiness.Exit
                ? "its command did not exit with 0"
                : "its readiness command did not succeed";
    }

    /**
     * Explains why the first node is not ready.
     *
     * @param withContext adds what the caller knows about the other roles
     */
    NodeFailure failure(UnaryOperator<Sentences> withContext) {
        Map.Entry<String, Sentences> first = unready.entrySet().iterator().next();
        boolean isOne = unready.size() == 1;
        // This sentence becomes the signature of the failure, so other words would no longer match known failures.
        String ofRole = cluster.plan().namedRoles().isEmpty() ? "" : " of the role " + role.name();
        String failed = NodeNames.subject(unready.keySet()) + ofRole + (isOne ? " was" : " were") + " not ready within "
                + Seconds.shown(cluster.plan().startupTimeout(role).toNanos())
                + (isOne ? ": " : ". Node " + first.getKey() + ": ");
        return SetupFailure.withStderr(
                first.getKey(),
                cluster.node(first.getKey()),
                withContext.apply(first.getValue().after(failed)));
    }

    @Override
    public String changePort(Optional<Integer> port) {
        if (isCheckOfWorkload()) {
            return "write port:" + (port.isPresent() ? " " + port.get() : "") + " below workload";
        }
        return "give the readiness check of the service " + role.name()
                + (port.isPresent() ? " the port " + port.get() : " another port");
    }

    @Override
    public String changeRequest() {
        return isCheckOfWorkload()
                ? "name another request below ready"
                : "give the readiness check of the service " + role.name() + " another request";
    }

    private boolean isCheckOfWorkload() {
        return role.servesClients()
                && role.readiness().equals(Readiness.of(cluster.plan().workload()));
    }
}
