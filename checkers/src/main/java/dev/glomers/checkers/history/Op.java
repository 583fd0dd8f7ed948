package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An op of a history: an invocation or a completion. Immutable. */
public final class Op {
    /** The process of the nemesis and of everything else that is not a client; written {@code :nemesis}. */
    public static final int NEMESIS = -1;
    /** The time of an op without a known time, as in Jepsen. */
    public static final long NO_TIME = -1;

    private static final Keyword FINAL = Keyword.of("final?");

    private final int index;
    private final long timeNanos;
    private final OpType type;
    private final int process;
    private final String f;
    private final @Nullable Object value;
    private final Map<Keyword, @Nullable Object> extra;

    /**
     * @param index position in the history, from 0
     * @param timeNanos nanoseconds since the start of the test, or {@link #NO_TIME}
     * @param process the logical process, or {@link #NEMESIS}
     * @param f the function, such as {@code read}, {@code broadcast}, {@code start-partition}
     * @param value argument or result, with the types of {@link dev.glomers.checkers.edn}
     * @param extra further entries of the op's map, in order: {@code :error}, {@code :exception}, {@code :final?}; also
     *     {@code :index} and {@code :process} if the file has others than these, to show them to users
     */
    public Op(
            int index,
            long timeNanos,
            OpType type,
            int process,
            String f,
            @Nullable Object value,
            Map<Keyword, @Nullable Object> extra) {
        this.index = index;
        this.timeNanos = timeNanos;
        this.type = type;
        this.process = process;
        this.f = f;
        this.value = value;
        this.extra = extra.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(new LinkedHashMap<>(extra));
    }

    public int index() {
        return index;
    }

    public long timeNanos() {
        return timeNanos;
    }

    public OpType type() {
        return type;
    }

    public int process() {
        return process;
    }

    public String f() {
        return f;
    }

    public @Nullable Object value() {
        return value;
    }

    public Map<Keyword, @Nullable Object> extra() {
        return extra;
    }

    public boolean isClient() {
        return process != NEMESIS;
    }

    public boolean isOk(String function) {
        return type == OpType.OK && f.equals(function);
    }

    public boolean isInvocation(String function) {
        return type == OpType.INVOKE && f.equals(function);
    }

    /** Whether the workload marked it as one of the last reads, after all updates. */
    public boolean isFinal() {
        return isMarked(FINAL);
    }

    /** The elements of the value. If it is no collection, the exception says that this was expected. */
    public Collection<?> elements(String expected) {
        if (value instanceof Collection<?> elements) {
            return elements;
        }
        throw unexpected(expected);
    }

    /** An exception that says what was expected, and shows this op. */
    public IllegalArgumentException unexpected(String expected) {
        return new IllegalArgumentException("expected " + expected + ", found " + Edn.write(OpEdn.toMap(this)));
    }

    public Op withTime(long nanos) {
        return new Op(index, nanos, type, process, f, value, extra);
    }

    public Op withValue(@Nullable Object other) {
        return new Op(index, timeNanos, type, process, f, other, extra);
    }

    public Op withFunction(String other) {
        return new Op(index, timeNanos, type, process, other, value, extra);
    }

    /** Whether it has this further entry, with a value other than nil and false. */
    public boolean isMarked(Keyword flag) {
        Object entry = extra.get(flag);
        return entry != null && !entry.equals(false);
    }

    /** The index in the op's file, to show to users. */
    public Object shownIndex() {
        return Objects.requireNonNull(OpEdn.toMap(this).get(OpEdn.INDEX));
    }

    /** The process in the op's file, to show to users. */
    public Object shownProcess() {
        return Objects.requireNonNull(OpEdn.toMap(this).get(OpEdn.PROCESS));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Op op && fields().equals(op.fields());
    }

    private List<@Nullable Object> fields() {
        return Arrays.asList(index, timeNanos, type, process, f, value, extra);
    }

    @Override
    public int hashCode() {
        return fields().hashCode();
    }

    @Override
    public String toString() {
        return "Op[index=" + index + ", timeNanos=" + timeNanos + ", type=" + type + ", process=" + process + ", f=" + f
                + ", value=" + value() + ", extra=" + extra + "]";
    }
}
