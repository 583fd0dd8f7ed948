package dev.glomers.bench.sim;

import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Segment.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Connects machines over TCP and UDP. Each {@link Segment} is a packet of the {@link Network}, with its latency and its
 * faults, but it waits in no {@link Inbox}.
 *
 * <p>TCP segments arrive once and in order: see {@link RetransmissionQueue}. UDP datagrams can be lost, delayed and
 * duplicated, and are not retransmitted. A multicast or a broadcast is a packet for each other node, as on a switch that
 * does not track groups. The kernel of each node knows whether a socket wants it, and loops a node's own back.
 *
 * <p>What kernels exchange without their programs is no packet: acknowledgements, window updates, probes and ICMP errors.
 * It is not counted or drawn, needs no random numbers, and is lost only in a partition or a power failure.
 *
 * <p>If a program ends, the kernel of its machine keeps running: it closes the program's connections, and refuses new
 * ones.
 */
public final class Connections {
    /** How long it takes until a connection to an address that no machine has is refused. */
    private static final long UNREACHABLE_NANOS = 1_000_000;

    private final EventLoop loop;
    private final Network network;
    private final Map<String, String> idsByAddress = new TreeMap<>();
    /** The ids of the nodes, in the order of their addresses. */
    private final Set<String> nodes = new LinkedHashSet<>();
    /** By the ids of their machines. */
    private final Map<String, Receiver> programs = new TreeMap<>();
    /** The machines without power, which get nothing. */
    private final Set<String> poweredOff = new TreeSet<>();
    /** The ends of all connections that programs have open, by {@link TcpEndpoint#key()}. */
    private final Map<String, TcpEndpoint> endpoints = new TreeMap<>();

    /** The machines of clients and mocks, whose programs run in this JVM. */
    private final Set<String> joined = new TreeSet<>();

    private final IcmpRateLimit icmpRateLimit = new IcmpRateLimit();
    private @Nullable SegmentSplitter splitter;
    private TcpGate gate = TcpGate.OPEN;
    private UnaryOperator<String> payloadLabels = payload -> "";

    Connections(EventLoop loop, Network network) {
        this.loop = loop;
        this.network = network;
    }

    /** Assigns the nodes their addresses. Clients and mocks get theirs with {@link #join}. */
    public void add(Addresses addresses) {
        for (String id : addresses.ids()) {
            nodes.add(id);
            idsByAddress.put(addresses.of(id), id);
            idsByAddress.put(addresses.inBrackets(id), id);
        }
    }

    /** Connects a machine that is no node: a client, or a server that nodes use. */
    public void join(String id, String address, Receiver program) {
        idsByAddress.put(address, id);
        joined.add(id);
        begin(id, program);
    }

    /**
     * Lets nodes receive TCP data in other pieces than it was sent in. The data is split on arrival, and joined with
     * the data that has waited for it. This changes neither the packets nor their times.
     */
    public void changePieces(SegmentSplitter splitter) {
        this.splitter = splitter;
    }

    /**
     * Names TCP payloads in journals, pictures and scenarios.
     *
     * @param labels takes the first bytes of a payload, with one character for each, and returns an empty string if it does not know their protocol
     */
    public void labelWith(UnaryOperator<String> labels) {
        this.payloadLabels = labels;
    }

    public void setGate(TcpGate gate) {
        this.gate = gate;
    }

    TcpGate gate() {
        return gate;
    }

    Packet packetOf(String src, String dest, Segment segment) {
        return Packet.ofSegment(src, dest, segment, payloadLabels);
    }

    boolean changesPieces() {
        return splitter != null;
    }

    List<Segment> piecesOf(Segment segment) {
        return splitter == null ? List.of(segment) : splitter.split(segment);
    }

    /** Whether a segment goes to another machine that is not a client. */
    boolean isForPeer(String src, Segment segment) {
        return receiversOf(src, segment).stream().anyMatch(dest -> !dest.equals(src) && !Packet.isClient(dest));
    }

    private List<String> receiversOf(String src, Segment segment) {
        if (segment.isForGroup()) {
            return nodes.stream().filter(id -> !id.equals(src)).toList();
        }
        String dest = idsByAddress.get(Segment.address(segment.to()));
        return dest == null ? List.of() : List.of(dest);
    }

    public String addressOf(String id) {
        return idsByAddress.entrySet().stream()
                .filter(each -> each.getValue().equals(id))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no machine " + id));
    }

    /** A program begins on this machine, without connections. */
    void begin(String id, Receiver program) {
        programs.put(id, program);
        poweredOff.remove(id);
    }

    /** Closes the connections of a program that has ended. A second call has no effect. */
    public void end(String id) {
        Receiver program = programs.remove(id);
        if (program != null && !endpointsOn(id).isEmpty()) {
            program.closeSockets();
        }
        endpointsOn(id).forEach(TcpEndpoint::closeByKernel);
    }

    /** Turns a machine off until a program begins there. Its peers do not learn that its connections are gone. */
    void cutPower(String id) {
        poweredOff.add(id);
        programs.remove(id);
        endpointsOn(id).forEach(TcpEndpoint::forget);
    }

    private List<TcpEndpoint> endpointsOn(String id) {
        return endpoints.values().stream()
                .filter(endpoint -> endpoint.machine().equals(id))
                .toList();
    }

    public void send(Segment segment) {
        String src = idsByAddress.get(Segment.address(segment.from()));
        String dest = idsByAddress.get(Segment.address(segment.to()));
        TcpEndpoint endpoint = endpoints.get(TcpEndpoint.key(segment.from(), segment.to()));
        if (src == null && segment.kind() == Kind.DATAGRAM) {
            // Linux sends a multicast even from the address ::1, and its receivers drop it.
            return;
        }
        if (src == null) {
            throw new IllegalArgumentException("no machine has the address of the sender in: " + segment.text());
        }
        if (segment.kind() == Kind.DATAGRAM) {
            receiversOf(src, segment).forEach(receiver -> sendDatagram(src, receiver, segment));
        } else if (segment.kind() == Kind.UNREACHABLE) {
            sendUnreachable(src, dest, segment);
        } else if (segment.kind() != Kind.CONNECT) {
            if (endpoint != null) {
                endpoint.send(segment);
            }
        } else if (dest == null) {
            loop.schedule(UNREACHABLE_NANOS, () -> deliver(src, segment.answer(Kind.REFUSED)));
        } else {
            new TcpEndpoint(this, src, dest, segment).send(segment);
        }
    }

    private void sendDatagram(String src, String dest, Segment segment) {
        Packet packet = packetOf(src, dest, segment);
        for (long delay : network.transmit(packet, true)) {
            loop.schedule(delay, () -> {
                if (network.isDropped(src, dest)) {
                    return;
                }
                network.arrived(packet);
                if (hasProgram(dest)) {
                    deliver(dest, segment);
                } else if (!isPoweredOff(dest) && !segment.isForGroup()) {
                    sendUnreachable(dest, src, segment.answer(Kind.UNREACHABLE));
                }
            });
        }
    }

    private void sendUnreachable(String src, @Nullable String dest, Segment error) {
        if (dest != null && icmpRateLimit.allows(src, dest, loop.nowNanos())) {
            loop.schedule(network.meanDelayNanos(src, dest), () -> {
                if (reaches(src, dest)) {
                    deliver(dest, error);
                }
            });
        }
    }

    void deliver(String id, Segment segment) {
        Receiver program = programs.get(id);
        if (program != null) {
            program.receive(segment);
        }
    }

    /**
     * Resets these connections at once, even through a partition. Returns the machines that had one. A connection that
     * is not established yet is refused.
     *
     * @param isHit takes the machine of an end and that of its peer. If only one end is hit, the other is not told
     */
    public Set<String> reset(BiPredicate<String, String> isHit) {
        Set<String> hit = new TreeSet<>();
        for (TcpEndpoint endpoint : List.copyOf(endpoints.values())) {
            String own = idInFaults(endpoint.machine());
            String peer = idInFaults(endpoint.peerMachine());
            if (isHit.test(own, peer)) {
                hit.add(endpoint.machine());
                if (isHit.test(peer, own)) {
                    endpoint.reset();
                } else {
                    endpoint.resetAlone();
                }
            }
        }
        return hit;
    }

    /** Makes an endpoint the owner of its 4-tuple. Returns whether it replaces an older one. */
    boolean register(TcpEndpoint endpoint) {
        TcpEndpoint older = endpoints.put(endpoint.key(), endpoint);
        if (older != null) {
            older.stopTimers();
        }
        return older != null;
    }

    boolean isRegistered(TcpEndpoint endpoint) {
        return endpoints.get(endpoint.key()) == endpoint;
    }

    void unregister(TcpEndpoint endpoint) {
        endpoints.remove(endpoint.key(), endpoint);
        endpoint.stopTimers();
    }

    /** The id by which a fault names a machine. A client gets a new id after each indeterminate op, so all share one. */
    String idInFaults(String id) {
        return Packet.isClient(id) && joined.contains(id) ? Network.ALL_CLIENTS : id;
    }

    /** Whether the machine is a node, whose tracer has buffers of a limited size. Others read all data at once. */
    boolean isNode(String id) {
        return !joined.contains(id);
    }

    boolean isPaused(String id) {
        Receiver program = programs.get(id);
        return program != null && program.isProgramPaused();
    }

    /** Whether the kernel of one machine would now get what the kernel of another sends. */
    boolean reaches(String src, String dest) {
        return !network.isPartitioned(src, dest) && !isPoweredOff(dest);
    }

    boolean hasProgram(String id) {
        return programs.containsKey(id);
    }

    boolean isPoweredOff(String id) {
        return poweredOff.contains(id);
    }

    EventLoop loop() {
        return loop;
    }

    Network network() {
        return network;
    }
}
