package dev.glomers.bench.session;

import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.process.tracer.NamespaceSupport;
import dev.glomers.bench.process.tracer.NetworkAccess.Namespace;
import dev.glomers.bench.process.tracer.RealClockIsolation;
import dev.glomers.bench.process.tracer.SocketUse;
import dev.glomers.bench.process.tracer.SocketUse.Endpoint;
import dev.glomers.bench.process.tracer.SocketUse.Kind;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages about the {@link Isolation} of a test. Each names the address, and the option that changes what
 * happened.
 */
public final class IsolationWarnings {
    private static final int MAX_NAMED = 3;
    private static final String HOST = "network: host (--network host)";
    private static final String REAL_TIME = "The test runs in real time, so another run with the same seed may differ.";

    private IsolationWarnings() {}

    /** Warns if nodes on the real clock lack the isolation that the mode promises. Otherwise it is empty. */
    public static String onRealClock(NetworkMode mode) {
        return mode != NetworkMode.HOST && RealClockIsolation.best() == RealClockIsolation.NONE
                ? "Without the tracer, nodes are not isolated from this machine's network; network: isolated forbids that."
                : "";
    }

    static Sentences onHost(List<Endpoint> reached) {
        String what = reached.isEmpty()
                ? "the nodes connected to each other through this machine's network"
                : nodes("node", reached) + " used " + addresses(reached) + " outside the test";
        return new Sentences("With network: host, this test is not isolated: " + what, "", REAL_TIME);
    }

    static Sentences refused(List<Endpoint> refused, SocketUse sockets) {
        Endpoint first = refused.get(0);
        Optional<String> listening = sockets.nodeListeningAt(first).filter(node -> first.kind() == Kind.LOOPBACK);
        if (listening.isPresent()) {
            return new Sentences(
                    triedToReach("Node", List.of(first)) + ". Node " + listening.get()
                            + " listens on that port, but each node has its own loopback interface",
                    "use the addresses in GLOMERS_ADDRESS and GLOMERS_PEERS, or set " + HOST);
        }
        // Nodes in the simulated network have no route to this machine's network, whatever the option says.
        boolean canUseHost = first.kind() == Kind.UNIX || !sockets.hasSentToNodes();
        return Sentences.withHint(
                triedToReach("Node", refused) + ", which failed because the test is isolated",
                canUseHost
                        ? "if a node starts that server itself, check that it has started, and wait for it. If the nodes need a program outside the test, set "
                                + HOST
                        : "start that program in a node, or mock it. Nodes that use the simulated network reach only"
                                + " Unix sockets of this machine, and only with " + HOST);
    }

    static Sentences failedLookup(String node) {
        return Sentences.withHint(
                "Node " + node + " tried to look up a name in DNS, which failed because the test is isolated",
                "if the nodes need a host outside the test, set " + HOST);
    }

    static Sentences notSealed(NamespaceSupport support) {
        List<String> effects = new ArrayList<>();
        if (!support.hasMounts()) {
            effects.add("share /tmp and /run with this machine");
        }
        if (support.best() != Namespace.CONNECTED) {
            effects.add("have no network interface with their address");
        }
        return new Sentences(
                "The nodes " + listed(effects) + ", because this machine does not allow all namespaces."
                        + " That does not affect nodes that use only stdin, stdout and their storage",
                "run glomers doctor, which says how to allow them",
                support.problem().lines().findFirst().orElse(""));
    }

    /** @param listener what needs the namespace; empty if the nodes use the addresses of the simulated network */
    static String withoutNamespace(Optional<Endpoint> listener, String problem) {
        if (listener.isEmpty()) {
            return "The nodes use the addresses of the test's network.\n" + problem;
        }
        return "Node " + listener.get().node() + " listens on " + listener.get().address()
                + ", and cannot be isolated from this machine's network.\n" + Sentences.sentence(problem)
                + "\nTo run the test without isolation, set " + HOST + ".";
    }

    private static String triedToReach(String noun, List<Endpoint> destinations) {
        return nodes(noun, destinations) + " tried to reach " + addresses(destinations);
    }

    private static String nodes(String noun, List<Endpoint> endpoints) {
        List<String> nodes =
                endpoints.stream().map(Endpoint::node).distinct().sorted().toList();
        return noun + (nodes.size() == 1 ? " " : "s ") + listed(nodes);
    }

    private static String addresses(List<Endpoint> endpoints) {
        return listed(endpoints.stream().map(Endpoint::address).distinct().toList());
    }

    private static String listed(List<String> names) {
        int count = names.size();
        if (count > MAX_NAMED) {
            return String.join(", ", names.subList(0, MAX_NAMED)) + " and " + (count - MAX_NAMED) + " more";
        }
        return count == 1
                ? names.get(0)
                : String.join(", ", names.subList(0, count - 1)) + " and " + names.get(count - 1);
    }
}
