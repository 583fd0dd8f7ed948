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
 * <p>Nodes start in namespaces of their own, as far as this machine allows that. With {@link NetworkMode#AUTO}, a test
 * whose nodes are only clients of outside programs can go through the {@link Stage}s that lead out of isolation.
 * docs/machine.md states the rule.
 *
 * <p>A node that polls its own server on 127.0.0.1 must never reach the developer's server on that port, whereas the
 * client of an outside database has to. Both make the same first system calls, and only an attempt in isolation shows
 * whether anything in the test listens. The decision to leave is never cached, because the same command may be another
 * program after a rebuild.
 */
public final class Isolation {
    private final Stage stage;
    private final Namespace namespace;
    /** The destinations that led an earlier attempt to this {@link Stage}. */
    private final List<Endpoint> wanted;

    private enum Stage {
        /** The test is isolated, and shows whether its nodes are only clients of outside programs. */
        TRIAL(Policy.REFUSE),
        /**
         * Nothing listened in the trial, but a node that crashes when its connection is refused may not have given its
         * own server the time to start. In this attempt, such a connection hangs, and the names in this machine's
         * /etc/hosts resolve. The result is never used.
         */
        PROBE(Policy.HOLD),
        /** Nothing listened in the probe either, so the nodes may use this machine's network as clients. */
        CLIENT(Policy.CLIENT),
        /** In the probe, a node listened at the very destination that it had tried to reach. */
        CONNECTS_EARLY(Policy.REFUSE),
        /** As a client on this machine's network, a node began to listen. */
        RETURNED(Policy.REFUSE),
        ISOLATED(Policy.REFUSE),
        HOST(Policy.HOST);

        private final Policy policy;

        Stage(Policy policy) {
            this.policy = policy;
        }
    }

    private Isolation(Stage stage, Namespace namespace, List<Endpoint> wanted) {
        this.stage = stage;
        this.namespace = namespace;
        this.wanted = wanted;
    }

    /** The isolation of a test's first attempt. */
    public static Isolation of(TestPlan plan) {
        Stage stage = switch (plan.network()) {
            case AUTO -> Stage.TRIAL;
            case ISOLATED -> Stage.ISOLATED;
            case HOST -> Stage.HOST;
        };
        boolean isIsolated = stage != Stage.HOST && plan.hasProcesses() && plan.clock() == Clock.VIRTUAL;
        return new Isolation(
                stage, isIsolated ? NamespaceSupport.ofThisMachine().best() : Namespace.NONE, List.of());
    }

    /** For a test with servers, which clients and other nodes reach through the simulated network. */
    Isolation ofServers() {
        return new Isolation(stage == Stage.HOST ? stage : Stage.ISOLATED, Namespace.CONNECTED, wanted);
    }

    NetworkAccess access() {
        return new NetworkAccess(namespace, stage.policy);
    }

    /** Whether this attempt only finds something out, so that the user need not see its output. */
    public boolean isProbe() {
        return stage == Stage.PROBE;
    }

    /**
     * The warning to show before this attempt starts, if it leaves isolation although the user did not ask for that.
     */
    public Optional<Sentences> departure() {
        return stage == Stage.CLIENT ? Optional.of(IsolationWarnings.left(wanted)) : Optional.empty();
    }

    /** Whether the test may fall back to the wall clock by itself, where nothing isolates its nodes. */
    boolean allowsRealClock(SocketUse sockets) {
        return switch (stage) {
            case HOST -> true;
            case TRIAL -> !sockets.hasIpSockets() && sockets.firstListener().isEmpty();
            case PROBE, CLIENT, CONNECTS_EARLY, RETURNED, ISOLATED -> false;
        };
    }

    /** The next attempt, after the tracer has stopped a node that needs another network. */
    Isolation afterRequest(SocketUse sockets) {
        NamespaceSupport support = NamespaceSupport.ofThisMachine();
        if (stage == Stage.CLIENT) {
            return new Isolation(Stage.RETURNED, support.best(), wanted);
        }
        if (isOnHostNetwork() && support.best() == Namespace.CONNECTED) {
            // The addresses of the test do not exist in this machine's network.
            return new Isolation(stage, Namespace.CONNECTED, wanted);
        }
        Optional<Endpoint> listener = sockets.firstListener()
                .filter(each -> each.kind() == Kind.LOOPBACK && namespace == Namespace.FORBIDDEN);
        throw new TracerFailure(IsolationWarnings.withoutNamespace(listener, support.problem()));
    }

    /**
     * The next attempt, after this one has ended with a history or a crash. Empty if this attempt's result is that of
     * the test.
     */
    Optional<Isolation> afterEnd(SocketUse sockets) {
        boolean hasOnlyClients = sockets.firstListener().isEmpty() && !sockets.hasSentToNodes();
        boolean wantsOutside =
                !sockets.outside().isEmpty() || sockets.firstNodeWithLookup().isPresent();
        if (stage == Stage.TRIAL && hasOnlyClients && wantsOutside) {
            return Optional.of(new Isolation(Stage.PROBE, namespace, sockets.outside()));
        }
        if (stage != Stage.PROBE) {
            return Optional.empty();
        }
        // After a failed lookup, only the probe knows the destination, from this machine's /etc/hosts.
        List<Endpoint> destinations = wanted.isEmpty() ? sockets.outside() : wanted;
        if (hasOnlyClients && !destinations.isEmpty()) {
            return Optional.of(new Isolation(Stage.CLIENT, Namespace.NONE, destinations));
        }
        List<Endpoint> own = wanted.stream()
                .filter(each -> sockets.nodeListeningAt(each).isPresent())
                .toList();
        return Optional.of(new Isolation(own.isEmpty() ? Stage.ISOLATED : Stage.CONNECTS_EARLY, namespace, own));
    }

    /**
     * What the user has to know if the test's nodes could reach outside programs, in this attempt or an earlier one, or
     * if they lack a namespace.
     */
    Optional<Sentences> exposure(SocketUse sockets) {
        if (stage == Stage.HOST) {
            List<Endpoint> reached = sockets.outside().stream()
                    .filter(each ->
                            isReachable(each) && sockets.nodeListeningAt(each).isEmpty())
                    .toList();
            return !reached.isEmpty() || sockets.isInRealTime()
                    ? Optional.of(IsolationWarnings.onHost(reached))
                    : Optional.empty();
        }
        if (stage == Stage.RETURNED) {
            return Optional.of(IsolationWarnings.returned(wanted));
        }
        return namespace == Namespace.NONE ? departure() : missingNamespaces();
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
        if (stage == Stage.CONNECTS_EARLY) {
            // The advice to use this machine's network would send the node to the developer's server.
            return List.of(IsolationWarnings.connectedEarly(wanted));
        }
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
        return (stage == Stage.CLIENT || stage == Stage.HOST) && !namespace.exists();
    }

    private boolean isReachable(Endpoint destination) {
        return isOnHostNetwork() || (stage == Stage.HOST && destination.kind() == Kind.UNIX);
    }
}
