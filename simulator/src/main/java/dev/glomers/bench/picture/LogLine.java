package dev.glomers.bench.picture;

import dev.glomers.checkers.text.Cut;

/** A line from a node's log or, as news, a warning of the bench about the node. The time is since the test began. */
public record LogLine(String node, long timeNanos, String text, boolean isNews, boolean isInSheet) {
    private static final int MAX_LENGTH = 300;

    /** A line that only the interactive page shows, since a still picture has no room for all of them. */
    public LogLine(String node, long timeNanos, String text, boolean isNews) {
        this(node, timeNanos, text, isNews, false);
    }

    /** The same for a text of any length, which it cuts. */
    public static LogLine of(String node, long timeNanos, String text, boolean isNews) {
        return new LogLine(node, timeNanos, Cut.at(text, MAX_LENGTH), isNews);
    }
}
