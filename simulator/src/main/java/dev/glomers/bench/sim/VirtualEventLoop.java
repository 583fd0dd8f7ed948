package dev.glomers.bench.sim;

import dev.glomers.node.TaskQueue;
import dev.glomers.node.Timer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An event loop in virtual time: the clock jumps to the next task. */
public final class VirtualEventLoop implements EventLoop {
    private static final long LONG_DELAY_NANOS = 1_000_000_000;

    private final TaskQueue tasks = new TaskQueue();

    /**
     * The tasks with long delays. Most are timeouts of requests, which are soon cancelled. Here they leave the queue at once,
     * whereas thousands of them would pile up behind the other tasks.
     */
    private final TaskQueue distant = new TaskQueue();

    private long nowNanos;

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return (delayNanos < LONG_DELAY_NANOS ? tasks : distant).add(nowNanos + Math.max(0, delayNanos), task);
    }

    /** Of two tasks that are due at the same time, the one with the long delay was scheduled first. */
    private TaskQueue.@Nullable Task poll() {
        TaskQueue.Task near = tasks.peek();
        TaskQueue.Task earlier = distant.pollDue(near == null ? Long.MAX_VALUE : near.dueNanos());
        return earlier != null ? earlier : tasks.poll();
    }

    @Override
    public void runUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            // An interrupt only stops the run, and cannot change what happens before.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            TaskQueue.Task task = poll();
            if (task == null) {
                throw new IllegalStateException("no tasks are left at " + nowNanos + " ns of virtual time");
            }
            nowNanos = task.dueNanos();
            task.run();
        }
    }
}
