package dev.glomers.bench.jepsen;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * One event of a {@link StoredTimeline}.
 *
 * @param micros the time on the axis of the history, which is negative while the nodes start. Empty if the store does
 *     not have it
 * @param node where the event happened; empty if it belongs to no single node
 * @param peers the other nodes that the event concerns, such as the other end of a message
 * @param text may have several lines, and any characters that a node has written
 */
public record TimelineEntry(OptionalLong micros, Kind kind, String node, List<String> peers, String text) {
    public enum Kind {
        /** A line of a node's log. */
        LOG,
        /** The invocation or the completion of a client's operation. */
        OP,
        /** An operation of the nemesis. */
        FAULT,
        /** A message that is sent, or one that arrives. */
        MESSAGE,
        /** A step of the test, or a warning of the harness. */
        TEST;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    TimelineEntry(long micros, Kind kind, String node, List<String> peers, String text) {
        this(OptionalLong.of(micros), kind, node, peers, text);
    }
}
