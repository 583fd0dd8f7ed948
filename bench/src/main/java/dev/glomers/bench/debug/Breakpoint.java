package dev.glomers.bench.debug;

/**
 * A point between two tasks of a replay: the first at which so many tasks have run, and no task is due by this time.
 * Each replay of a test has the same tasks, so {@link Timeline} can name the moment of an op or a log line.
 *
 * @param loopNanos counts from the start of the nodes, not from the first op
 */
public record Breakpoint(long tasks, long loopNanos) {
    /** The last op has ended, and the nodes still run. */
    public static final Breakpoint END = new Breakpoint(Long.MAX_VALUE, 0);

    /** Everything that is due by this time has happened. */
    public static Breakpoint at(long loopNanos) {
        return new Breakpoint(0, loopNanos);
    }

    /** The task with this number, from 0, is due at this time and comes next. */
    static Breakpoint before(long task, long loopNanos) {
        return new Breakpoint(task, loopNanos - 1);
    }
}
