package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import java.util.ArrayList;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Moves a window on through the messages of an {@link Overflow}, and notes when those in the window arrive. */
final class LateMessages implements Overflow.MessageReader {
    /** Keeps the memory of a window, and the file of a long test, small. */
    private static final int MAX_BYTES = 1_000;

    private final Window<Message> window;
    private final int size;
    private final NavigableMap<Long, Message> latest = new TreeMap<>();
    private int number;

    /** @param size that of the window */
    LateMessages(Window<Message> window, int size, MessageJournal journal) {
        this.window = window;
        this.size = size;
        this.number = journal.messages().size();
    }

    /** The packet, or one with the beginning of its body. */
    static Packet shortened(Packet packet) {
        return packet.json().length <= MAX_BYTES ? packet : SpacetimePage.cut(packet, MAX_BYTES / 2);
    }

    @Override
    public void sent(long id, long timeNanos, Packet packet) {
        Message message = new Message(number++, shortened(packet), timeNanos, new ArrayList<>(1));
        if (!window.isClosed()) {
            latest.put(id, message);
        }
        // Maelstrom's threads can send messages in another order than that of their ids.
        if (latest.size() > 2 * size) {
            latest.pollFirstEntry();
        }
        window.add(message);
    }

    @Override
    public void received(long id, long timeNanos) {
        Message message = latest.get(id);
        if (message != null) {
            message.arrivals().add(timeNanos);
        }
    }
}
