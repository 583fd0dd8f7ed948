package dev.glomers.bench.session.recording;

import dev.glomers.bench.picture.LogLine;
import dev.glomers.checkers.text.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Keeps the first lines of nodes after {@link #begin}, and the first warnings about them. Thread-safe, since nodes can
 * be processes.
 */
public final class LogLines {
    private final LongSupplier nowNanos;
    private final List<LogLine> lines = new ArrayList<>();
    private long startNanos = Long.MAX_VALUE;

    public LogLines(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    public synchronized void begin() {
        startNanos = nowNanos.getAsLong();
    }

    /** Adds a line, and cuts a long one. It is news if it is a warning of the bench about the node. */
    public synchronized void add(String node, String line, boolean isNews) {
        if (startNanos < Long.MAX_VALUE && lines.size() < 5_000) {
            lines.add(new LogLine(node, nowNanos.getAsLong() - startNanos, Cut.at(line, 300), isNews));
        }
    }

    public synchronized List<LogLine> all() {
        return List.copyOf(lines);
    }
}
