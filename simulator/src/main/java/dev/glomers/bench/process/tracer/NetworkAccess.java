package dev.glomers.bench.process.tracer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The network in which the tracer runs a node, and what the tracer does if the node tries to reach a program outside
 * the test.
 */
public record NetworkAccess(Namespace namespace, Policy policy) {

    public enum Namespace {
        /** The node uses this machine's network on purpose. */
        NONE(List.of()),
        /** This machine forbids network namespaces. */
        FORBIDDEN(List.of()),
        /** The namespace has only a loopback interface, so the node cannot reach other nodes. */
        LOOPBACK(List.of("-l")),
        /** The namespace is connected to the simulated network of the test. */
        CONNECTED(List.of("-w"));

        private final List<String> flags;

        Namespace(List<String> flags) {
            this.flags = flags;
        }

        /** Whether the node's kernel has a network stack for this node alone. */
        public boolean exists() {
            return this == LOOPBACK || this == CONNECTED;
        }
    }

    public enum Policy {
        /** The attempt fails. */
        REFUSE,
        /** Everything is allowed. */
        HOST
    }

    /** Whether the node may connect to the Unix sockets of this machine, most of which are in /tmp and /run. */
    boolean allowsHostSockets() {
        return policy == Policy.HOST;
    }

    List<String> tracerFlags() {
        List<String> flags = new ArrayList<>(namespace.flags);
        flags.addAll(List.of("-i", policy.name().toLowerCase(Locale.ROOT)));
        return flags;
    }
}
