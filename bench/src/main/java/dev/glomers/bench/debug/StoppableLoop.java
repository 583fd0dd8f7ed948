package dev.glomers.bench.debug;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.node.TaskQueue;
import dev.glomers.node.Timer;
import java.util.function.BooleanSupplier;

/** An event loop in virtual time that calls a hook before each task. Its order is that of {@link VirtualEventLoop}. */
final class StoppableLoop implements EventLoop {
    private final TaskQueue tasks = new TaskQueue();
    private final Hook hook;
    private long nowNanos;
    private long begunTasks;

    interface Hook {
        /** May block, and may run tasks. */
        void beforeTask() throws InterruptedException;
    }

    StoppableLoop(Hook hook) {
        this.hook = hook;
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return tasks.add(nowNanos + Math.max(0, delayNanos), task);
    }

    @Override
    public void runUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            hook.beforeTask();
            if (!runNextTask()) {
                throw new IllegalStateException("no tasks are left at " + nowNanos + " ns of virtual time");
            }
        }
    }

    /** Runs a task without the hook. Returns false if there is none. */
    boolean runNextTask() {
        TaskQueue.Task task = tasks.poll();
        if (task == null) {
            return false;
        }
        nowNanos = task.dueNanos();
        begunTasks++;
        task.run();
        return true;
    }

    /** How many tasks have begun, including the one that is running. */
    long begunTasks() {
        return begunTasks;
    }

    long nextDueNanos() {
        TaskQueue.Task next = tasks.peek();
        return next == null ? Long.MAX_VALUE : next.dueNanos();
    }

    /** Stops at the moment if it has come, and returns whether it has. */
    boolean arriveAt(Breakpoint moment) {
        if (begunTasks < moment.tasks() || nextDueNanos() <= moment.loopNanos()) {
            return false;
        }
        // The next task sets the clock anyway, so only a guest can notice this.
        nowNanos = Math.max(nowNanos, moment.loopNanos());
        return true;
    }
}
