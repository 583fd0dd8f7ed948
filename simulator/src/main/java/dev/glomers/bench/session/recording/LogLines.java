package dev.glomers.bench.session.recording;

import dev.glomers.bench.picture.LogLine;
import dev.glomers.bench.picture.OverflowFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Keeps the first lines of nodes after {@link #begin}, and the first warnings about them. Thread-safe, since nodes can
 * be processes.
 */
public final class LogLines {
    private static final int MAX_LINES = 5_000;

    private final LongSupplier nowNanos;
    private final Optional<OverflowFile> overflow;
    private final List<LogLine> lines = new ArrayList<>();
    private long startNanos = Long.MAX_VALUE;
    private int ofNodes;

    /** @param overflow takes the later lines. Without it, the last line says that there were more */
    public LogLines(LongSupplier nowNanos, Optional<OverflowFile> overflow) {
        this.nowNanos = nowNanos;
        this.overflow = overflow;
    }

    public synchronized void begin() {
        startNanos = nowNanos.getAsLong();
    }

    /** Adds a line, and cuts a long one. It is news if it is a warning of the bench about the node. */
    public synchronized void add(String node, String line, boolean isNews) {
        if (startNanos == Long.MAX_VALUE) {
            return;
        }
        LogLine timed = LogLine.of(node, nowNanos.getAsLong() - startNanos, line, isNews);
        if (isNews) {
            if (lines.size() - ofNodes < MAX_LINES) {
                lines.add(timed);
            }
        } else if (ofNodes < MAX_LINES) {
            boolean isLast = ++ofNodes == MAX_LINES && overflow.isEmpty();
            lines.add(isLast ? new LogLine(node, timed.timeNanos(), "Later log lines are not shown.", false) : timed);
        } else {
            overflow.ifPresent(file -> file.logged(timed));
        }
    }

    public synchronized List<LogLine> all() {
        return List.copyOf(lines);
    }
}
