package dev.glomers.bench.picture;

import dev.glomers.bench.sim.Packet;
import java.util.function.Consumer;

/**
 * The messages and log lines of a test for which memory had no room. They are in files, from which a diagram takes those around
 * the failure. Both come in the order of their times, and after those in memory.
 */
public interface Overflow {
    Overflow NONE = new Overflow() {};

    /** Takes the events of messages. The times are since the test began, and both events of a message have the same id. */
    interface MessageReader {
        void sent(long id, long timeNanos, Packet packet);

        void received(long id, long timeNanos);
    }

    /** Returns whether it has passed on all that the {@link MessageJournal} lacks. */
    default boolean readMessages(MessageReader reader) {
        return false;
    }

    default void readLines(Consumer<LogLine> reader) {}
}
