package dev.glomers.bench.workload.generator;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.OpType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An op that a generator plans.
 *
 * @param timeNanos the earliest time; unknown until {@link #fill}
 * @param process unknown until {@link #fill}
 * @param value the argument of an op, the seconds of a sleep, or the text of a log line
 * @param extra further entries of the op's map
 */
public record Plan(
        Kind kind,
        long timeNanos,
        OpType type,
        int process,
        String f,
        @Nullable Object value,
        Map<Keyword, @Nullable Object> extra) {
    public enum Kind {
        /** Goes to a worker, and into the history. */
        OP,
        /** Goes to a worker, but not into the history. */
        AWAIT,
        /** Keeps a worker busy for {@code value} seconds. */
        SLEEP,
        /** Writes {@code value} to the log. */
        LOG
    }

    private static Plan of(Kind kind, OpType type, String f, @Nullable Object value) {
        return new Plan(kind, 0, type, 0, f, value, Map.of());
    }

    public static Plan invoke(String f, @Nullable Object value) {
        return of(Kind.OP, OpType.INVOKE, f, value);
    }

    public static Plan nemesis(String f, @Nullable Object value) {
        return of(Kind.OP, OpType.INFO, f, value);
    }

    public static Plan sleep(double seconds) {
        return of(Kind.SLEEP, OpType.INFO, "sleep", seconds);
    }

    /** Waits for an event that its worker knows by this name. */
    public static Plan await(String event) {
        return of(Kind.AWAIT, OpType.INFO, event, null);
    }

    public static Plan log(String line) {
        return of(Kind.LOG, OpType.INFO, "log", line);
    }

    public Plan with(String key, @Nullable Object entry) {
        Map<Keyword, @Nullable Object> more = new LinkedHashMap<>(extra);
        more.put(Keyword.of(key), entry);
        return new Plan(kind, timeNanos, type, process, f, value, more);
    }

    public Plan withValue(@Nullable Object newValue) {
        return new Plan(kind, timeNanos, type, process, f, newValue, extra);
    }

    public Plan at(long newTimeNanos) {
        return new Plan(kind, newTimeNanos, type, process, f, value, extra);
    }

    /** Assigns this op to the next free process, now. Pending if all are busy. */
    public Step fill(Context context, Generator rest) {
        OptionalInt free = context.threads().nextFreeProcess();
        return free.isEmpty()
                ? Step.pending()
                : new Step.Emit(new Plan(kind, context.timeNanos(), type, free.getAsInt(), f, value, extra), rest);
    }
}
