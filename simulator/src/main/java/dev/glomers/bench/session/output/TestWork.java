package dev.glomers.bench.session.output;

import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.sim.Packet;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Counts what a test of processes costs. Unlike its CPU time, these counts follow from the seed. The unit of work is the
 * delivery of a short message, which takes about 80 µs with a node in Go. Only the last attempt counts, because a cache can
 * make the earlier ones unnecessary.
 */
public final class TestWork implements SessionObserver {
    /** Writing and parsing this much JSON costs about as much as a further message. */
    private static final int BYTES_PER_MESSAGE = 500;

    /** A survey and the start of a JVM each take about as long as this many messages. */
    private static final int MESSAGES_PER_PREPARATION = 5_000;

    private final LongConsumer afterMessage;
    private Optional<Preemptions> preemptions = Optional.empty();
    private volatile long messages;
    private volatile long bytes;

    /** @param afterMessage takes the {@link #traffic} after each message, on the thread of the test */
    public TestWork(LongConsumer afterMessage) {
        this.afterMessage = afterMessage;
    }

    @Override
    public void begins(Session session) {
        preemptions = Optional.of(session.preemptions());
        messages = 0;
        bytes = 0;
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the thread of the test writes.
    public void received(Packet packet) {
        messages++;
        bytes += packet.isSegment() ? packet.payloadBytes() : packet.json().length;
        afterMessage.accept(traffic());
    }

    /** The work for the messages that have been delivered so far. Any thread may call this. */
    public long traffic() {
        return messages + bytes / BYTES_PER_MESSAGE;
    }

    /** The work for finding the sites at which threads can be preempted. Call this after the test. */
    public long preparation() {
        return (long) MESSAGES_PER_PREPARATION
                * preemptions.map(Preemptions::preparations).orElse(0);
    }

    /** How often a thread was preempted. Call this after the test. */
    public int preemptions() {
        return preemptions.map(all -> all.held().size()).orElse(0);
    }
}
