package dev.glomers.bench.session;

import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.tracer.NamespaceSupport;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.process.tracer.NetworkAccess.Namespace;
import dev.glomers.bench.process.tracer.NetworkAccess.Policy;
import dev.glomers.bench.process.tracer.SocketUse;
import dev.glomers.bench.process.tracer.SocketUse.Endpoint;
import dev.glomers.bench.process.tracer.SocketUse.Kind;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the nodes can reach during one attempt at a test, and whether another attempt has to follow.
 *
 * <p>Nodes start in namespaces of their own, as far as this machine allows that. Only {@link NetworkMode#HOST} lets them
 * reach other programs. The client of an outside database and a node whose own database has failed to start make the
 * same system calls, so only the user can tell them apart.
 */
public final class Isolation {
    private final NetworkMode mode;
    private final Namespace namespace;

    private Isolation(NetworkMode mode, Namespace namespace) {
        this.mode = mode;
        this.namespace = namespace;
    }

    /** The isolation of a test's first attempt. */
    public static Isolation of(TestPlan plan) {
        boolean isIsolated = plan.network() != NetworkMode.HOST && plan.hasProcesses() && plan.clock() == Clock.VIRTUAL;
        return new Isolation(
                plan.network(), isIsolated ? NamespaceSupport.ofThisMachine().best() : Namespace.NONE);
    }

    /** For a test with servers, which clients and other nodes reach through the simulated network. */
    Isolation ofServers() {
        return new Isolation(mode, Namespace.CONNECTED);
    }

    NetworkAccess access() {
        return new NetworkAccess(namespace, mode == NetworkMode.HOST ? Policy.HOST : Policy.REFUSE);
    }

    /** Whether the test may fall back to the wall clock by itself, where its nodes would share one loopback interface. */
    boolean allowsRealClock(SocketUse sockets) {
        return switch (mode) {
            case HOST -> true;
            case AUTO -> !sockets.hasIpSockets() && sockets.firstListener().isEmpty();
            case ISOLATED -> false;
        };
    }

    /** The next attempt, after the tracer has stopped a node that needs another network. */
    Isolation afterRequest(SocketUse sockets) {
        NamespaceSupport support = NamespaceSupport.ofThisMachine();
        if (isOnHostNetwork() && support.best() == Namespace.CONNECTED) {
            // The addresses of the test do not exist in this machine's network.
            return new Isolation(mode, Namespace.CONNECTED);
        }
        Optional<Endpoint> listener = sockets.firstListener()
                .filter(each -> each.kind() == Kind.LOOPBACK && namespace == Namespace.FORBIDDEN);
        throw new TracerFailure(IsolationWarnings.withoutNamespace(listener, support.problem()));
    }

    /** What the user has to know if the nodes could reach outside programs, or if they lack a namespace. */
    Optional<Sentences> exposure(SocketUse sockets) {
        if (mode == NetworkMode.HOST) {
            List<Endpoint> reached = sockets.outside().stream()
                    .filter(each ->
                            isReachable(each) && sockets.nodeListeningAt(each).isEmpty())
                    .toList();
            return !reached.isEmpty() || sockets.isInRealTime()
                    ? Optional.of(IsolationWarnings.onHost(reached))
                    : Optional.empty();
        }
        return namespace == Namespace.NONE ? Optional.empty() : missingNamespaces();
    }

    private static Optional<Sentences> missingNamespaces() {
        NamespaceSupport support = NamespaceSupport.ofThisMachine();
        return support.problem().isEmpty() ? Optional.empty() : Optional.of(IsolationWarnings.notSealed(support));
    }

    /**
     * What the nodes tried to reach in vain.
     *
     * @param hasFailed whether the test crashed, or no operation succeeded
     * @param isExpected whether the user has asked for isolation, and so only wants to hear about what may explain a
     *     failure
     */
    List<Sentences> refusals(SocketUse sockets, boolean hasFailed, boolean isExpected) {
        List<Sentences> all = new ArrayList<>();
        List<Endpoint> refused =
                sockets.outside().stream().filter(each -> !isReachable(each)).toList();
        if (!refused.isEmpty() && (hasFailed || !isExpected)) {
            all.add(IsolationWarnings.refused(refused, sockets));
        }
        if (hasFailed && refused.isEmpty() && !isOnHostNetwork()) {
            sockets.firstNodeWithLookup().map(IsolationWarnings::failedLookup).ifPresent(all::add);
        }
        return all;
    }

    private boolean isOnHostNetwork() {
        return mode == NetworkMode.HOST && !namespace.exists();
    }

    private boolean isReachable(Endpoint destination) {
        return isOnHostNetwork() || (mode == NetworkMode.HOST && destination.kind() == Kind.UNIX);
    }
}
