package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Keyword;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How an op ended: OK, FAIL or INFO. It has no position in the history yet. The extra entries are added to those of the
 * invocation.
 */
public record Completion(OpType type, @Nullable Object value, Map<Keyword, @Nullable Object> extra) {
    private static final Keyword ERROR = Keyword.of("error");

    public static Completion ok(@Nullable Object value) {
        return new Completion(OpType.OK, value, Map.of());
    }

    public static Completion error(OpType type, @Nullable Object value, Object error) {
        return new Completion(type, value, Map.of(ERROR, error));
    }

    /** The same with a further entry. */
    public Completion with(Keyword key, Object entry) {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>(extra);
        entries.put(key, entry);
        return new Completion(type, value, entries);
    }

    public Op of(Op invocation, int index, long timeNanos) {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>(invocation.extra());
        entries.putAll(extra);
        return new Op(index, timeNanos, type, invocation.process(), invocation.f(), value, entries);
    }
}
