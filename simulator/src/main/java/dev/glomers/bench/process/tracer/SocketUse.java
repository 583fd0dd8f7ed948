package dev.glomers.bench.process.tracer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the nodes of a test did with sockets, as their tracers reported it, in the order of the reports. */
public final class SocketUse {
    private final Set<Endpoint> listeners = new LinkedHashSet<>();
    private final Set<Endpoint> destinations = new LinkedHashSet<>();
    private final Set<String> nodesWithLookups = new LinkedHashSet<>();
    private boolean hasIpSockets;
    private boolean hasSentToNodes;
    private Optional<String> firstRealTimeCall = Optional.empty();

    public enum Kind {
        /** A loopback or wildcard address, with a port. */
        LOOPBACK,
        /** Any other IP address, with a port. */
        IP,
        UNIX
    }

    /** An address that a node listened on or tried to reach: {@code 127.0.0.1:6379}, {@code /run/redis.sock}. */
    public record Endpoint(String node, Kind kind, String address) {
        /** Whether a client on the same machine as this listener reaches it at the destination. */
        private boolean serves(Endpoint destination) {
            if (kind == Kind.UNIX || destination.kind != Kind.LOOPBACK) {
                return address.equals(destination.address);
            }
            return destination.address.endsWith(address.substring(address.lastIndexOf(':')));
        }
    }

    void addListener(Endpoint listener) {
        listeners.add(listener);
    }

    void addDestination(Endpoint destination) {
        destinations.add(destination);
    }

    void addLookup(String node) {
        nodesWithLookups.add(node);
    }

    void noteIpSocket() {
        hasIpSockets = true;
    }

    void noteSent() {
        hasSentToNodes = true;
    }

    /** @param call a sentence that names the program and the syscall; may be empty */
    void noteRealTime(String call) {
        firstRealTimeCall = firstRealTimeCall.or(() -> Optional.of(call));
    }

    /** The first attempt of a node to bind a port or a Unix socket, or to listen. */
    public Optional<Endpoint> firstListener() {
        return listeners.stream().findFirst();
    }

    /** The destinations outside the test, without those at which the same node has listened at some time. */
    public List<Endpoint> outside() {
        return destinations.stream()
                .filter(destination -> listeners.stream()
                        .noneMatch(listener -> listener.node.equals(destination.node) && listener.serves(destination)))
                .toList();
    }

    /** A node that would serve this destination if all nodes shared one network. */
    public Optional<String> nodeListeningAt(Endpoint destination) {
        return listeners.stream()
                .filter(listener -> listener.serves(destination))
                .map(Endpoint::node)
                .findFirst();
    }

    /** The first node that sent a query to a DNS server, or tried to. */
    public Optional<String> firstNodeWithLookup() {
        return nodesWithLookups.stream().findFirst();
    }

    /** Whether a node has bound an IP socket, or has given one a destination. */
    public boolean hasIpSockets() {
        return hasIpSockets;
    }

    /** Whether a node sent something through the simulated network of the test. */
    public boolean hasSentToNodes() {
        return hasSentToNodes;
    }

    /** Whether a node connected to something that is not in virtual time, so that its clock follows the real one. */
    public boolean isInRealTime() {
        return firstRealTimeCall.isPresent();
    }

    /** A sentence that names the program and the syscall that first led to real time, or an empty string. */
    public String realTimeCall() {
        return firstRealTimeCall.orElse("");
    }
}
