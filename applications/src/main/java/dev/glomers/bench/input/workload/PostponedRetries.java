package dev.glomers.bench.input.workload;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Chooses the ops of a test whose retry waits for a crash. A request takes milliseconds, so a crash hardly ever comes between
 * it and a prompt retry. Only one op waits at a time, so that the other clients keep up the load.
 */
final class PostponedRetries {
    /** How long an op waits for a crash. */
    static final Duration WAIT = Duration.ofSeconds(2);

    /** After so many of its retries have followed a restart, a request no longer waits. */
    private static final int ENOUGH_RETRIES = 3;

    private final long restNanos;
    private final Map<String, Integer> afterRestart = new TreeMap<>();
    private long freeFromNanos;

    PostponedRetries(int concurrency) {
        // A single client must also get some work done.
        this.restNanos = concurrency == 1 ? WAIT.toNanos() : 0;
    }

    /** Returns whether this op is the one that waits. It must then call {@link #release}. */
    boolean acquire(Request request, long nowNanos) {
        if (nowNanos < freeFromNanos
                || request.isReadOnly()
                || afterRestart.getOrDefault(request.name(), 0) >= ENOUGH_RETRIES) {
            return false;
        }
        freeFromNanos = Long.MAX_VALUE;
        return true;
    }

    void release(long nowNanos) {
        freeFromNanos = nowNanos + restNanos;
    }

    void countAfterRestart(Request request) {
        afterRestart.merge(request.name(), 1, Integer::sum);
    }
}
