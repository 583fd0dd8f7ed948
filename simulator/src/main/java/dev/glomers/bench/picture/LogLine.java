package dev.glomers.bench.picture;

/** A line from a node's log or, as news, a warning of the bench about the node. The time is since the test began. */
public record LogLine(String node, long timeNanos, String text, boolean isNews, boolean isInSheet) {
    /** A line that only the interactive page shows, since a still picture has no room for all of them. */
    public LogLine(String node, long timeNanos, String text, boolean isNews) {
        this(node, timeNanos, text, isNews, false);
    }
}
