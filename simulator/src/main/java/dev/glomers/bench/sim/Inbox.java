package dev.glomers.bench.sim;

import static dev.glomers.bench.sim.Network.NANOS_PER_MILLI;

import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.node.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages for one receiver until they are due.
 *
 * <p>As in Maelstrom, a single reader takes the message that is due first, and then waits until it is due: a message
 * that is sent meanwhile comes after it, even if it is due earlier. So a client's request also waits behind slow
 * messages from other nodes. And whether a partition drops a message is decided when the reader takes it, not when it
 * is due.
 *
 * <p>If the receiver {@linkplain Receiver#readsLate reads a message late}, and the next one follows closely, the first waits
 * for the second, as it would in the pipe.
 *
 * <p>As in Maelstrom 0.2.5, some messages for a killed node can wait for its next life.
 *
 * <p>If messages may overtake one another, the reader puts its message back when another one is due earlier. Nothing
 * overtakes {@code init}, or a message for which unread ones wait.
 */
final class Inbox {
    /** How long Maelstrom's reader waits for a message before it looks whether its node was killed. */
    private static final long READ_NANOS = 1_000_000_000;

    private final Network network;
    private final EventLoop loop;
    private final String id;
    private final Receiver receiver;
    private final PriorityQueue<Envelope> waiting = new PriorityQueue<>();
    /** The messages that have arrived, and that the receiver will read together with the next one. */
    private final List<Packet> unread = new ArrayList<>();

    private long nextSequence;
    private boolean open;
    private boolean closed;
    private @Nullable Held held;
    /** The message of which the receiver knows that it comes next. */
    private @Nullable Held expected;

    private boolean isDelivering;
    private boolean isKept;
    private int capacity = Integer.MAX_VALUE;
    private long readNanos;
    private long nothingBeforeNanos;
    private long readerEndsNanos;
    private long startNanos;

    /** @param sleepNanos the whole milliseconds for which an idle reader sleeps before it delivers the message */
    private record Envelope(Packet packet, long dueNanos, long sleepNanos, long sequence)
            implements Comparable<Envelope> {
        @Override
        public int compareTo(Envelope other) {
            return dueNanos == other.dueNanos
                    ? Long.compare(sequence, other.sequence)
                    : Long.compare(dueNanos, other.dueNanos);
        }
    }

    /** The message that the reader has taken. */
    private record Held(Envelope envelope, long deliveryNanos, Timer delivery) {}

    Inbox(Network network, EventLoop loop, String id, Receiver receiver) {
        this.network = network;
        this.loop = loop;
        this.id = id;
        this.receiver = receiver;
    }

    void put(Packet packet, long dueNanos) {
        if (closed) {
            return;
        }
        if (isKept && loop.nowNanos() < readerEndsNanos) {
            // The reader takes it, finds that its node is dead, and ends.
            readerEndsNanos = 0;
            return;
        }
        if (waiting.size() >= capacity) {
            return;
        }
        if (dueNanos < nothingBeforeNanos) {
            throw new IllegalStateException("a message for " + packet.dest() + " is due at " + dueNanos
                    + " ns, but the node went on alone until " + nothingBeforeNanos + " ns");
        }
        if (network.overtakes()
                && held != null
                && unread.isEmpty()
                && dueNanos < held.envelope.dueNanos
                && !held.envelope.packet.type().equals("init")) {
            held.delivery.cancel();
            waiting.add(held.envelope);
            held = null;
        }
        long sleepNanos = (dueNanos - loop.nowNanos()) / NANOS_PER_MILLI * NANOS_PER_MILLI;
        waiting.add(new Envelope(packet, dueNanos, sleepNanos, nextSequence++));
        readNext();
    }

    /** Delivers nothing before this time. Call this before the first message comes. */
    void holdUntil(long nanos) {
        startNanos = nanos;
    }

    /** Starts or stops the reader: a client reads only while it waits for an answer. */
    void setOpen(boolean open) {
        this.open = open;
        readNext();
    }

    /**
     * The receiver was killed. The message that the reader has taken is lost, or else the first that comes within a
     * second. The others wait, and new ones are dropped while this many wait: <a
     * href="https://github.com/jepsen-io/maelstrom/pull/103">as in Maelstrom</a>.
     */
    void keep(int atMost) {
        long now = loop.nowNanos();
        readerEndsNanos = held == null ? now + READ_NANOS - (now - readNanos) % READ_NANOS : 0;
        if (held != null) {
            held.delivery.cancel();
            held = null;
        }
        unread.clear();
        open = false;
        isKept = true;
        capacity = atMost;
    }

    boolean isKept() {
        return isKept;
    }

    /** Takes what waits in another inbox, the earliest first, while fewer than this many messages wait here. */
    int takeFrom(Inbox other, int atMost) {
        int taken = 0;
        for (Envelope next = other.waiting.poll(); next != null; next = other.waiting.poll()) {
            if (waiting.size() < atMost) {
                put(next.packet, next.dueNanos);
                taken++;
            }
        }
        return taken;
    }

    /** Drops all messages, also those that come later. */
    void close() {
        closed = true;
        waiting.clear();
        unread.clear();
    }

    boolean isClosed() {
        return closed;
    }

    /** No message arrives before this time, but for those that wait already. */
    void expectNothingBefore(long nanos) {
        nothingBeforeNanos = nanos;
        announceHeld();
        tellReceiver();
    }

    private void tellReceiver() {
        if (open && held == null && loop.nowNanos() < nothingBeforeNanos) {
            receiver.expectNothingBefore(nothingBeforeNanos);
        }
    }

    private void readNext() {
        readNanos = loop.nowNanos();
        while (open && !closed && held == null && !waiting.isEmpty()) {
            Envelope next = waiting.remove();
            if (!network.isDropped(next.packet.src(), id)) {
                long deliveryNanos = Math.max(startNanos, loop.nowNanos() + waitNanos(next));
                held = new Held(next, deliveryNanos, loop.schedule(deliveryNanos - loop.nowNanos(), this::deliver));
            }
        }
        announceHeld();
    }

    /** Tells the receiver which message it gets next, as soon as it is certain that no other one comes with it. */
    private void announceHeld() {
        if (held == null || isDelivering || closed || held.equals(expected)) {
            return;
        }
        long deliveryNanos = Math.max(held.deliveryNanos, loop.nowNanos());
        if (!unread.isEmpty() || (mayBeFollowed(deliveryNanos) && receiver.readsLate(held.envelope.packet))) {
            receiver.expectNothingBefore(deliveryNanos);
        } else {
            expected = held;
            receiver.expect(held.envelope.packet, deliveryNanos);
        }
    }

    /** Whether another message can follow closely on one that is delivered at this time. */
    private boolean mayBeFollowed(long deliveryNanos) {
        long nextDueNanos = waiting.isEmpty() ? Long.MAX_VALUE : waiting.element().dueNanos;
        return Math.min(nextDueNanos, nothingBeforeNanos) <= deliveryNanos + EngineRules.WAKE_UP_NANOS;
    }

    /**
     * How long the reader keeps a message that it takes now. With {@link Network#sleepWholeMillis}, a message is due a
     * millisecond before Maelstrom's deadline, so a reader that comes late wakes up within that millisecond.
     */
    private long waitNanos(Envelope envelope) {
        long restNanos = Math.max(0, envelope.dueNanos - loop.nowNanos());
        boolean isLate = restNanos < envelope.sleepNanos;
        return isLate && network.sleepsWholeMillis() && !network.overtakes()
                ? (restNanos + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI * NANOS_PER_MILLI
                : restNanos;
    }

    private void deliver() {
        Held due = held;
        held = null;
        if (due == null || closed) {
            return;
        }
        Packet packet = due.envelope.packet;
        network.arrived(packet);
        isDelivering = true;
        if (!Packet.isClient(packet.dest())) {
            // Before the node can send itself an answer. A client stops reading once it has its answer.
            readNext();
        }
        boolean isFollowed = held != null && held.deliveryNanos <= loop.nowNanos() + EngineRules.WAKE_UP_NANOS;
        if (isFollowed && receiver.readsLate(packet)) {
            unread.add(packet);
        } else {
            handOver(packet);
        }
        isDelivering = false;
        readNext();
        tellReceiver();
    }

    /** Gives the receiver this message, after those that have waited for it. */
    private void handOver(Packet packet) {
        if (unread.isEmpty()) {
            receiver.receive(packet);
            packet.keepOnlyText();
            return;
        }
        unread.add(packet);
        List<Packet> together = List.copyOf(unread);
        unread.clear();
        receiver.receiveInOneRead(together);
        together.forEach(Packet::keepOnlyText);
    }
}
