package dev.glomers.bench.sim;

import dev.glomers.bench.sim.Segment.Kind;
import dev.glomers.node.Timer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the segments of one direction of a TCP connection exactly once and in order. A lost segment is retransmitted
 * with exponential backoff, and later segments wait for it, until the sender gives up. A partition loses a segment if
 * it exists at the time when the segment would arrive.
 *
 * <p>Acknowledgements are no packets of the {@link Network}. They take no time, and only a partition loses them.
 */
final class RetransmissionQueue {
    private static final long LOST = -1;
    private static final long NEVER = Long.MAX_VALUE;

    private final Connections connections;
    private final EventLoop loop;
    private final Network network;
    private final TcpEndpoint sender;
    private final Deque<InFlight> queue = new ArrayDeque<>();
    /** Fires when the first segment arrives or must be retransmitted. */
    private @Nullable Timer timer;

    /** Fires when a segment must be retransmitted that has arrived, but whose acknowledgement was lost. */
    private @Nullable Timer lostAckTimer;

    /** Whether that timer has fired. From then on, the sender transmits nothing new until it is acknowledged. */
    private boolean isStalled;

    /** When the first retransmission since the last acknowledgement was due. */
    private long firstRetransmissionNanos = NEVER;

    /** One transmission of a segment. Each retransmission is a new packet. */
    private record InFlight(Segment segment, Packet packet, long sentNanos, long arrivalNanos, long rtoNanos) {
        InFlight lost() {
            return new InFlight(segment, packet, sentNanos, LOST, rtoNanos);
        }

        InFlight abandoned() {
            return new InFlight(segment, packet, sentNanos, arrivalNanos, NEVER);
        }

        boolean isAbandoned() {
            return rtoNanos == NEVER;
        }
    }

    RetransmissionQueue(Connections connections, TcpEndpoint sender) {
        this.connections = connections;
        this.loop = connections.loop();
        this.network = connections.network();
        this.sender = sender;
    }

    void add(Segment segment) {
        long rtoNanos = segment.kind() == Kind.CONNECT ? TcpOptions.SYN_RTO_NANOS : TcpOptions.MIN_RTO_NANOS;
        queue.add(transmit(segment, rtoNanos, true));
        if (queue.size() == 1) {
            awaitFirst();
        }
    }

    /** Whether the peer has acknowledged all segments. */
    boolean isEmpty() {
        return queue.isEmpty() && lostAckTimer == null;
    }

    /** Discards the segments in flight. */
    void clear() {
        queue.clear();
        if (timer != null) {
            timer.cancel();
        }
        acknowledgeArrivedSegments();
        firstRetransmissionNanos = NEVER;
    }

    /** Lets the segments in flight arrive, but retransmits none. The peer's program gets nothing after a lost one. */
    void abandon() {
        List<InFlight> travelling = queue.stream()
                .takeWhile(sent -> !isStalled && sent.arrivalNanos != LOST)
                .map(InFlight::abandoned)
                .toList();
        clear();
        queue.addAll(travelling);
        awaitFirst();
    }

    /** Makes up for lost acknowledgements. Every segment from the peer does that. */
    void acknowledgeArrivedSegments() {
        if (lostAckTimer == null) {
            return;
        }
        lostAckTimer.cancel();
        lostAckTimer = null;
        firstRetransmissionNanos = NEVER;
        if (isStalled) {
            isStalled = false;
            awaitFirst();
        }
    }

    private InFlight transmit(Segment segment, long rtoNanos, boolean isFirstTransmission) {
        Packet packet = network.connections().packetOf(sender.machine(), sender.peerMachine(), segment);
        List<Long> delays = network.transmit(packet, isFirstTransmission);
        long now = loop.nowNanos();
        // If the network duplicates the packet, TCP ignores the later copy.
        return new InFlight(segment, packet, now, delays.isEmpty() ? LOST : now + Collections.min(delays), rtoNanos);
    }

    private void awaitFirst() {
        InFlight first = queue.peek();
        if (first == null || isStalled) {
            return;
        }
        timer = first.arrivalNanos == LOST
                ? scheduleRetransmission(first.sentNanos + first.rtoNanos, this::retransmit)
                : loop.schedule(first.arrivalNanos - loop.nowNanos(), this::reachGate);
    }

    /** Runs the retransmission at this time, unless the sender gives up by then. */
    private Timer scheduleRetransmission(long dueNanos, Runnable retransmission) {
        return loop.schedule(Math.min(dueNanos, deadlineNanos()) - loop.nowNanos(), () -> {
            firstRetransmissionNanos = Math.min(firstRetransmissionNanos, loop.nowNanos());
            if (loop.nowNanos() >= deadlineNanos()) {
                sender.timeOut();
            } else {
                retransmission.run();
            }
        });
    }

    private long deadlineNanos() {
        return firstRetransmissionNanos == NEVER || sender.isConnecting()
                ? NEVER
                : firstRetransmissionNanos + sender.retransmissionLimitNanos();
    }

    private void retransmit() {
        InFlight lost = queue.remove();
        queue.addFirst(transmit(lost.segment, TcpOptions.backOff(lost.rtoNanos), false));
        awaitFirst();
    }

    private void reachGate() {
        InFlight first = queue.element();
        TcpGate.Data data =
                new TcpGate.Data(sender.machine(), sender.peerMachine(), sender.isActiveOpen(), first.segment);
        if (first.segment.kind() == Kind.CONNECT) {
            connections.gate().connects(data);
        }
        if (first.segment.kind() != Kind.BYTES || connections.gate().admits(data, () -> release(first))) {
            arrive();
        }
    }

    /** The connection may have been reset while the segment was held. */
    private void release(InFlight held) {
        if (held.equals(queue.peek())) {
            arrive();
        }
    }

    private void arrive() {
        InFlight first = queue.remove();
        if (network.isDropped(sender.machine(), sender.peerMachine())
                || connections.isPoweredOff(sender.peerMachine())) {
            queue.addFirst(first.lost());
            if (first.isAbandoned()) {
                queue.removeIf(InFlight::isAbandoned);
            }
            awaitFirst();
            return;
        }
        network.arrived(first.packet);
        Segment segment = connections.changesPieces() ? joinWaitingBytes(first.segment) : first.segment;
        boolean needsAck = !first.isAbandoned() && (segment.kind() == Kind.BYTES || segment.kind() == Kind.END);
        if (!needsAck || connections.reaches(sender.peerMachine(), sender.machine())) {
            acknowledgeArrivedSegments();
            firstRetransmissionNanos = NEVER;
            sender.heardFromPeer();
        } else if (lostAckTimer == null) {
            awaitAcknowledgement(first.sentNanos, first.rtoNanos);
        }
        awaitFirst();
        sender.peer().receive(segment);
    }

    /** Appends the data that has arrived earlier, and has only waited for this segment. */
    private Segment joinWaitingBytes(Segment first) {
        StringBuilder joined = new StringBuilder();
        while (first.kind() == Kind.BYTES && hasArrivedBytes(queue.peek())) {
            InFlight next = queue.remove();
            network.arrived(next.packet);
            joined.append(next.segment.bytes());
        }
        return joined.isEmpty() ? first : Segment.of(first.from(), first.to(), first.bytes() + joined);
    }

    private boolean hasArrivedBytes(@Nullable InFlight next) {
        return next != null
                && next.segment.kind() == Kind.BYTES
                && next.arrivalNanos != LOST
                && next.arrivalNanos <= loop.nowNanos();
    }

    private void awaitAcknowledgement(long sentNanos, long rtoNanos) {
        lostAckTimer = scheduleRetransmission(sentNanos + rtoNanos, () -> {
            isStalled = true;
            if (timer != null) {
                timer.cancel();
            }
            if (sender.probe()) {
                acknowledgeArrivedSegments();
            } else {
                awaitAcknowledgement(loop.nowNanos(), TcpOptions.backOff(rtoNanos));
            }
        });
    }
}
