package dev.glomers.bench.sim;

import dev.glomers.node.Timer;
import java.util.function.BooleanSupplier;

/**
 * Runs tasks one at a time, in the order of their times. Tasks with the same time run in the order in which they were
 * added.
 */
public interface EventLoop {
    long nowNanos();

    /** Runs a task after a delay. With a delay of zero or less, it runs after the tasks that are due already. */
    Timer schedule(long delayNanos, Runnable task);

    /**
     * Runs tasks until the condition holds, which is checked after each. Throws an IllegalStateException if it never
     * does.
     */
    void runUntil(BooleanSupplier condition) throws InterruptedException;
}
