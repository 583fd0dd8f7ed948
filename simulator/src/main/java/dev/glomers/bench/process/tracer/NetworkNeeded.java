package dev.glomers.bench.process.tracer;

/**
 * The tracer has stopped a node before a syscall that the node's {@link NetworkAccess} cannot serve, such as listening
 * on a port.
 */
public final class NetworkNeeded extends RuntimeException {
    private static final long serialVersionUID = 1;

    NetworkNeeded(String node) {
        super("Node " + node + " needs another network");
    }
}
