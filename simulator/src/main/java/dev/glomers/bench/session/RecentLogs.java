package dev.glomers.bench.session;

import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Cut;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Keeps what the nodes logged around the moments that an explanation may need: server errors and faults. Thread-safe,
 * since lines come from other threads on the real clock.
 */
final class RecentLogs implements SessionObserver {
    private static final int MAX_RECENT_LINES = 500;
    private static final int MAX_KEPT_LINES = 50_000;
    private static final int MAX_LINE_LENGTH = 400;
    /** Many servers log an error just after they have responded. */
    private static final long AFTERMATH_NANOS = Duration.ofMillis(20).toNanos();

    private final LongSupplier clock;
    private final Deque<Line> recent = new ArrayDeque<>();
    private final List<Line> kept = new ArrayList<>();
    private long keepsUntilNanos = Long.MIN_VALUE;

    /** @param timeNanos the time in the history */
    record Line(long timeNanos, String node, String text) {}

    /** @param clock tells the time in the history, which is negative before the history begins */
    RecentLogs(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public NodeLog nodeLog(String id) {
        return text -> add(new Line(clock.getAsLong(), id, Cut.at(text, MAX_LINE_LENGTH)));
    }

    private synchronized void add(Line line) {
        if (line.timeNanos < 0 || line.text.isBlank() || kept.size() >= MAX_KEPT_LINES) {
            return;
        }
        if (line.timeNanos <= keepsUntilNanos) {
            kept.add(line);
            return;
        }
        if (recent.size() == MAX_RECENT_LINES) {
            recent.removeFirst();
        }
        recent.addLast(line);
    }

    @Override
    public synchronized void op(Op op) {
        if (!op.isClient() || ServerErrors.isIn(op)) {
            kept.addAll(recent);
            recent.clear();
            keepsUntilNanos = op.timeNanos() + AFTERMATH_NANOS;
        }
    }

    /** The lines from the invocation of an op until just after its server error. */
    List<Line> during(Op invocation, Op completion) {
        return between(invocation.timeNanos(), completion.timeNanos() + AFTERMATH_NANOS);
    }

    /** The lines of a period that ends with a fault or a server error. */
    synchronized List<Line> between(long fromNanos, long toNanos) {
        return kept.stream()
                .filter(line -> line.timeNanos >= fromNanos && line.timeNanos <= toNanos)
                .toList();
    }
}
