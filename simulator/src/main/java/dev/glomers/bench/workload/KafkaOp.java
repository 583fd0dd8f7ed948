package dev.glomers.bench.workload;

import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values of kafka's ops. A send or a poll is a transaction of one step: {@code [[:send "k" v]]}, completed
 * {@code [[:send "k" [offset v]]]}; {@code [[:poll]]}, completed {@code [[:poll {"k" [[offset v] ...]}]]}. The value of
 * an assign is the list of keys to poll. Keys are numbers for generators, and strings for nodes.
 *
 * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/kafka.clj">jepsen.tests.kafka,
 *     op->max-offsets</a>
 */
final class KafkaOp {
    static final String SEND = "send";
    static final String POLL = "poll";
    static final String ASSIGN = "assign";
    static final String CRASH = "crash";

    static final long NONE = -1;
    private static final Keyword SEND_STEP = Keyword.of(SEND);
    private static final Keyword POLL_STEP = Keyword.of(POLL);

    private KafkaOp() {}

    static Plan send(long key, long message) {
        return Plan.invoke(SEND, List.of(List.of(SEND_STEP, Long.toString(key), message)));
    }

    static Plan poll() {
        return Plan.invoke(POLL, List.of(List.of(POLL_STEP)));
    }

    static Plan assign(Collection<Long> keys) {
        return Plan.invoke(ASSIGN, keys.stream().map(String::valueOf).toList());
    }

    static Plan crash() {
        return Plan.invoke(CRASH, null);
    }

    static Object sent(List<?> send, @Nullable Object offset) {
        return List.of(List.of(SEND_STEP, send.get(1), List.of(Objects.requireNonNull(offset), send.get(2))));
    }

    /** The value of a completed poll. The messages are lists of entries with an offset and a message, by key. */
    static Object polled(Map<?, ?> messages) {
        return List.of(List.of(POLL_STEP, messages));
    }

    static boolean isOk(Op op, String f) {
        return op.type() == OpType.OK && op.f().equals(f);
    }

    static List<?> step(Op op) {
        return (List<?>) ((List<?>) Objects.requireNonNull(op.value())).get(0);
    }

    static List<String> keys(@Nullable Object value) {
        return ((List<?>) Objects.requireNonNull(value))
                .stream().map(String::valueOf).toList();
    }

    /** The highest offset of each key in a successful send; empty for other ops. */
    static SortedMap<Long, Long> highestSent(Op op) {
        SortedMap<Long, Long> highest = new TreeMap<>();
        if (isOk(op, SEND)) {
            List<?> send = step(op);
            putNumbered(highest, (String) send.get(1), Math.max(0, highest(List.of(send.get(2)))));
        }
        return highest;
    }

    /** The highest offset or {@link #NONE} of each key in a successful poll; empty for other ops. */
    static SortedMap<Long, Long> highestPolled(Op op) {
        SortedMap<Long, Long> highest = new TreeMap<>();
        if (isOk(op, POLL)) {
            ((Map<?, ?>) step(op).get(1))
                    .forEach((key, entries) -> putNumbered(highest, (String) key, highest((List<?>) entries)));
        }
        return highest;
    }

    /** Merges two maps into a new one with the higher offsets. */
    static SortedMap<Long, Long> highest(SortedMap<Long, Long> one, SortedMap<Long, Long> other) {
        SortedMap<Long, Long> highest = new TreeMap<>(one);
        other.forEach((key, offset) -> highest.merge(key, offset, Math::max));
        return highest;
    }

    /** The highest offset among entries with an offset and a message, or {@link #NONE}. */
    static long highest(@Nullable List<?> entries) {
        long highest = NONE;
        for (Object entry : entries == null ? List.of() : entries) {
            highest = Math.max(highest, offset(((List<?>) entry).get(0)));
        }
        return highest;
    }

    /** Offsets beyond the range of a long become the last one within it. */
    static long offset(Object number) {
        double approximate = ((Number) number).doubleValue();
        return number instanceof Long exact ? exact : approximate < 0 ? Long.MIN_VALUE : Long.MAX_VALUE - 1;
    }

    private static void putNumbered(Map<Long, Long> highest, String key, long offset) {
        try {
            highest.put(Long.parseLong(key), offset);
        } catch (NumberFormatException e) {
            // The node returned a key that no client used.
        }
    }
}
