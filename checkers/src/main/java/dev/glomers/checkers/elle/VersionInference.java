package dev.glomers.checkers.elle;

import dev.glomers.checkers.elle.RegisterIndex.Access;
import dev.glomers.checkers.elle.RegisterVersions.Edges;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which of two values of a register came first. Each method is a source for {@link RegisterVersions}. All but
 * {@link #initialFirst} ignore transactions that may not have taken place.
 *
 * @param report knows what the models prohibit
 */
record VersionInference(RegisterIndex index, AnomalyReport report) {
    /** A register, seen by one process or by all. */
    private record Lane(int process, @Nullable Object key) {}

    /** Compares a value of a register with what an earlier transaction did there. */
    private interface Comparison {
        void compare(@Nullable Object key, Access earlier, @Nullable Object value);
    }

    /** The initial value, null, is the first one. */
    void initialFirst(Edges edges) {
        Edges found = (key, initial, value) -> {
            if (value != null) {
                edges.add(key, initial, value);
            }
        };
        for (Op op : index.transactions.possible) {
            Access access = index.access(op);
            access.writes().forEach((key, value) -> found.add(key, null, value));
            if (op.type() == OpType.OK) {
                access.reads().forEach((key, value) -> found.add(key, null, value));
            }
        }
    }

    /** {@code :wfr-keys?}: a transaction that reads and then writes a register has read an earlier value. */
    void readsFirst(Edges edges) {
        for (Op op : index.transactions.committed) {
            Access access = index.access(op);
            access.reads().forEach((key, value) -> {
                Object written = access.writes().get(key);
                if (value != null && written != null) {
                    edges.add(key, value, written);
                }
            });
        }
    }

    /**
     * Assumes that no transaction reads or writes an older value than the transactions before it. The last value that
     * an earlier transaction wrote, or else read, comes before the first value that the next one reads, or else writes.
     *
     * @param acrossProcesses whether "before" means in real time ({@code :linearizable-keys?}) instead of in the same
     *     process ({@code :sequential-keys?})
     */
    void inOrder(boolean acrossProcesses, Edges edges) {
        compareInTime(acrossProcesses, this::firstValues, (key, earlier, first) -> {
            Object written = earlier.writes().get(key);
            Object last = written == null ? earlier.reads().get(key) : written;
            if (!Objects.equals(last, first)) {
                edges.add(key, last, first);
            }
        });
    }

    /** The first value that it read from each register, or else the one that it wrote. */
    private Map<@Nullable Object, @Nullable Object> firstValues(Op completion) {
        Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
        if (completion.type() != OpType.FAIL) {
            Access access = index.access(completion);
            values.putAll(access.writes());
            if (completion.type() == OpType.OK) {
                access.reads().forEach((key, found) -> {
                    if (found != null || !access.writes().containsKey(key)) {
                        values.put(key, found);
                    }
                });
            }
        }
        return values;
    }

    /**
     * Uses edges between values if the opposite order would be an anomaly that the models prohibit. Let transaction B read a
     * value that A wrote to some register, and let A also write a to another register.
     *
     * <ul>
     *   <li>If B writes b there, a came before b. Otherwise B's write comes before A's (ww) and A's before B's read
     *       (wr), a cycle of writes and reads: G1c.
     *   <li>If B reads c there, which is not a, then c was written after a. Otherwise B missed what came after c (rw),
     *       up to A's write (ww), but saw another write of A (wr), a cycle with one anti-dependency: G-single. If B
     *       itself overwrote c, it is a cycle of writes and reads: G1c.
     * </ul>
     *
     * <p>This is sound: if a history satisfies the models, the values of each register have an order without such
     * cycles, and all edges found here agree with it. So a cycle that is found with their help also exists in that
     * order, with at most as many anti-dependencies, and the models prohibit it.
     */
    void implied(Edges edges) {
        Edges unique = (key, earlier, later) -> {
            boolean differ = earlier != null && later != null && !earlier.equals(later);
            if (differ && index.writers(key, later).size() == 1) {
                edges.add(key, earlier, later);
            }
        };
        for (Op second : index.transactions.committed) {
            Access seer = index.access(second);
            seer.reads().forEach((read, value) -> {
                int writer = index.writer(read, value);
                if (writer != Writers.NOBODY && writer != second.index()) {
                    index.access(writer).writes().forEach((key, earlier) -> {
                        unique.add(key, earlier, seer.writes().get(key));
                        if (report.prohibits("G-single-item")) {
                            unique.add(key, earlier, seer.reads().get(key));
                        }
                    });
                }
            });
        }
    }

    /**
     * Uses real time: a transaction that ended before another one began wrote, or read, an earlier value than the first
     * one that the other wrote or read. Elle's {@code :linearizable-keys?}, which Maelstrom doesn't use, assumes that
     * this holds. Here an edge between values is only used if the opposite order would be an anomaly that the models
     * prohibit. Let A end before B begins.
     *
     * <ul>
     *   <li>A and B both wrote a value. If B's came first, there is a path of writes from B to A (ww), and one in real
     *     time from A to B: G0-realtime.
     *   <li>A read a value and B wrote one. If B's came first, the path continues to the writer of the value that A
     *       read, and to A (wr): G1c-realtime.
     *   <li>B read a value. If it came before the one that A wrote or read, B missed the next value (rw), and the path
     *     continues as above: G-single-item-realtime.
     * </ul>
     *
     * <p>The initial value is known to be the first, so it is left out.
     *
     * @param found whether to compare with the values that the later transactions read (the third case) instead of
     *     those that they wrote
     */
    void inRealtime(boolean found, Edges edges) {
        Function<Op, Map<@Nullable Object, @Nullable Object>> laterValues = completion -> {
            Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
            if (completion.type() == OpType.OK) {
                Access access = index.access(completion);
                values.putAll(access.reads());
                values.putAll(access.writes());
                values.replaceAll((key, value) -> (found ? access.reads() : access.writes()).get(key));
            }
            return values;
        };
        compareInTime(true, laterValues, (key, first, later) -> {
            boolean left = first.writes().containsKey(key);
            Object earlier = left ? first.writes().get(key) : first.reads().get(key);
            String otherwise = found ? "G-single-item-realtime" : left ? "G0-realtime" : "G1c-realtime";
            if (earlier != null && later != null && !earlier.equals(later) && report.prohibits(otherwise)) {
                edges.add(key, earlier, later);
            }
        });
    }

    /**
     * Compares the value of each register in each transaction with the last transactions there that had ended before
     * this one began. Skips those that another of them followed, which add no information.
     *
     * @param acrossProcesses whether to use real time instead of the order of each process
     * @param values the registers of a completion, each with the value to compare
     */
    private void compareInTime(
            boolean acrossProcesses,
            Function<Op, Map<@Nullable Object, @Nullable Object>> values,
            Comparison comparison) {
        History history = index.transactions.history;
        Map<Lane, List<Integer>> last = new LinkedHashMap<>();
        for (Op op : index.transactions.ops) {
            int process = acrossProcesses ? Op.NEMESIS : op.process();
            if (op.type() == OpType.INVOKE) {
                history.completion(op)
                        .ifPresent(completion -> values.apply(completion)
                                .forEach((key, value) -> last.getOrDefault(new Lane(process, key), List.of())
                                        .forEach(each -> comparison.compare(key, index.access(each), value))));
            } else if (op.type() == OpType.OK) {
                int begun = history.invocation(op).map(Op::index).orElse(0);
                for (Object key : values.apply(op).keySet()) {
                    List<Integer> ended = last.computeIfAbsent(new Lane(process, key), lane -> new ArrayList<>());
                    ended.removeIf(each -> each < begun);
                    ended.add(op.index());
                }
            }
        }
    }
}
