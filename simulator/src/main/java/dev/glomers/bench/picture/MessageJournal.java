package dev.glomers.bench.picture;

import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Records the messages of a test from {@link #begin} on. After a limit, which saves memory, it only counts them. */
public final class MessageJournal implements NetworkLog {
    private static final int MAX_EVENTS = 200_000;
    private static final long MAX_BYTES = 16 << 20;

    private final LongSupplier nowNanos;
    private final List<Event> events = new ArrayList<>();
    private boolean begun;
    private long startNanos;
    private long bytes;
    private long unseen;
    private boolean isCut;
    /** Each packet knows its position. If a fault duplicates a packet, it arrives twice. */
    private final List<Message> messages = new ArrayList<>();

    /** @param timeNanos the time since the test began */
    public record Event(Message message, boolean isSend, long timeNanos) {}

    /**
     * The number is the message's position in the order of sends, from 0. A duplicated message has several arrivals.
     */
    public record Message(int number, Packet packet, long sentNanos, List<Long> arrivals) {
        /** Each message is itself only. What Java generates for records also takes long. */
        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return number;
        }

        public String src() {
            return packet.src();
        }

        public String dest() {
            return packet.dest();
        }

        /** The type for people. Go writes a field without a tag as {@code Type}, and nodes need no type among themselves. */
        public String type() {
            return packet.type().isEmpty() ? body().path("Type").asString("untyped") : packet.type();
        }

        /** Parses the body, which is empty if this is not a Maelstrom message. */
        public JsonNode body() {
            return EventText.body(packet);
        }

        public boolean isReceived() {
            return !arrivals.isEmpty();
        }

        public boolean hasReached(String node) {
            return isReceived() && dest().equals(node);
        }

        /** When the message arrived for the first time. */
        public long receivedNanos() {
            return arrivals.get(0);
        }
    }

    public MessageJournal(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    /** Starts recording, and the test's time. Earlier messages only set up the nodes. */
    public void begin() {
        begun = true;
        startNanos = nowNanos.getAsLong();
    }

    @Override
    public void sent(Packet packet) {
        if (begun && isFull()) {
            unseen++;
        } else if (begun) {
            bytes += packet.json().length;
            long timeNanos = nowNanos.getAsLong() - startNanos;
            Message message = new Message(messages.size(), packet, timeNanos, new ArrayList<>(1));
            if (packet.isSegment(Segment.Kind.RESET)) {
                refuse(message);
            }
            packet.setPosition(messages.size());
            messages.add(message);
            events.add(new Event(message, true, message.sentNanos));
        }
    }

    /** What a machine answers with a reset has reached no program there. */
    private void refuse(Message reset) {
        for (int i = events.size() - 1; i >= 0 && events.get(i).timeNanos == reset.sentNanos; i--) {
            Message other = events.get(i).message;
            if (other.packet.src().equals(reset.packet.dest())
                    && other.packet.dest().equals(reset.packet.src())) {
                other.arrivals.clear();
            }
        }
    }

    @Override
    public void received(Packet packet) {
        if (!begun) {
            return;
        }
        @Nullable Message message = packet.index() < 0 ? null : messages.get(packet.index());
        long timeNanos = nowNanos.getAsLong() - startNanos;
        if (message != null) {
            message.arrivals.add(timeNanos);
        }
        if (isFull()) {
            unseen++;
        } else if (message != null) {
            events.add(new Event(message, false, timeNanos));
        }
    }

    /** A finished journal without the messages that were sent before this time, from which its times count. */
    public MessageJournal since(long beginNanos) {
        MessageJournal later = new MessageJournal(nowNanos);
        later.unseen = unseen;
        later.isCut = isCut;
        Message[] copies = new Message[messages.size()];
        for (Event event : events) {
            Message message = event.message;
            if (message.sentNanos < beginNanos) {
                continue;
            }
            if (event.isSend) {
                List<Long> arrivals = message.arrivals.stream()
                        .map(nanos -> nanos - beginNanos)
                        .toList();
                message.packet.setPosition(later.messages.size());
                copies[message.number] =
                        new Message(later.messages.size(), message.packet, message.sentNanos - beginNanos, arrivals);
                later.messages.add(copies[message.number]);
            }
            later.events.add(new Event(copies[message.number], event.isSend, event.timeNanos - beginNanos));
        }
        return later;
    }

    /** Notes that the source of the messages ends before the test does. */
    public void markIncomplete() {
        isCut = true;
    }

    /** Whether this has all messages of the test. */
    public boolean isComplete() {
        return unseen == 0 && !isCut;
    }

    /** Counts an event in place of recording it. */
    public void skip() {
        unseen++;
    }

    /** Whether further events are only counted. */
    public boolean isFull() {
        return events.size() >= MAX_EVENTS || bytes >= MAX_BYTES;
    }

    public List<Event> events() {
        return events;
    }

    public List<Message> messages() {
        return Collections.unmodifiableList(messages);
    }

    /** The number of sends and receives that were only counted. */
    public long unseen() {
        return unseen;
    }
}
