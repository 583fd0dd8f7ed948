package dev.glomers.checkers.elle;

import static dev.glomers.checkers.ResultMap.get;
import static dev.glomers.checkers.ResultMap.text;

import dev.glomers.checkers.OpText;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An anomaly in the results of a transaction test, with its transactions and the reasons for their order.
 *
 * @param name the anomaly's name, such as {@code G1c}
 * @param words what is wrong, in a sentence, which calls the transactions T1, T2 and so on
 * @param txns at least one
 * @param reasons why each transaction comes before the next one; in a cycle, also the last before the first; may be
 *     empty
 * @param marked for each transaction the index of another operation to highlight, or -1; may be empty
 */
public record TransactionAnomaly(
        String name, String words, List<Txn> txns, List<Reason> reasons, List<Integer> marked) {
    private static final int MAX_REASONS_IN_SENTENCE = 3;
    /** The maximal length of a cycle, since readers can't follow a longer one in a picture. */
    private static final int MAX_CYCLE_LENGTH = 24;
    /** The index that stands for a whole transaction, or for nothing. */
    private static final int NONE = -1;

    /** A transaction in the results: the fields of its op, and its operations, such as {@code [:r 5 nil]}. */
    public record Txn(Map<?, ?> op, List<List<?>> steps) {
        /** Whether this value is an op. Lists in results can also contain other values, such as an ellipsis. */
        private static boolean is(@Nullable Object op) {
            return op instanceof Tagged && get(ResultMap.fields(op), "value") instanceof List;
        }

        private static Txn of(@Nullable Object op) {
            Stream<?> steps = ResultMap.items(get(ResultMap.fields(op), "value")).stream()
                    .filter(step -> step instanceof List<?> parts && parts.size() == 3);
            return new Txn(
                    ResultMap.fields(op),
                    steps.<List<?>>map(step -> (List<?>) step).toList());
        }

        /** {@code ok}, {@code info}, {@code fail} */
        public String type() {
            return get(op, "type") instanceof Keyword ended ? ended.name() : "";
        }

        public String text(int step) {
            List<?> parts = steps.get(step);
            String f = parts.get(0) instanceof Keyword keyword ? keyword.name() : ResultMap.text(parts.get(0));
            return f + " " + ResultMap.text(parts.get(1)) + " " + ResultMap.text(parts.get(2));
        }

        /** The index of the operation that writes this value to this key, or -1. */
        private int write(@Nullable Object key, @Nullable Object value) {
            return IntStream.range(0, steps.size())
                    .filter(i -> !Keyword.of("r").equals(steps.get(i).get(0))
                            && Objects.equals(steps.get(i).get(1), key)
                            && Objects.equals(steps.get(i).get(2), value))
                    .findFirst()
                    .orElse(NONE);
        }
    }

    /**
     * The reason why one transaction must come before the next one.
     *
     * @param kind {@code ww}, {@code wr}, {@code rw}, {@code realtime}, {@code process}
     * @param from the index of the operation in the first transaction; -1 for the whole transaction
     * @param to the same in the second transaction
     * @param words the reason as a clause, with keys and values
     */
    public record Reason(String kind, int from, int to, String words) {
        private static Reason of(Map<?, ?> step, String first, String second) {
            String kind = get(step, "type") instanceof Keyword type ? type.name() : "";
            String key = "key " + text(get(step, "key"));
            String value = text(get(step, "value"));
            String next = text(get(step, "value'"));
            String words = switch (kind) {
                case "ww" -> second + " wrote " + next + " to " + key + " after " + first + "'s " + value;
                case "wr" -> second + " saw " + value + ", which " + first + " had written to " + key;
                case "rw" -> first + " saw " + key + state(value) + ", before " + second + " wrote " + next;
                case "realtime" -> first + " had ended" + gap(step) + " before " + second + " began";
                case "process" ->
                    "process " + text(get(step, "process"))
                            + (step.containsKey(Keyword.of("value")) ? " saw " + value + " of " : " did ") + first
                            + " before "
                            + second;
                default -> "";
            };
            int from = get(step, "a-mop-index") instanceof Long index ? index.intValue() : NONE;
            int to = get(step, "b-mop-index") instanceof Long index ? index.intValue() : NONE;
            return new Reason(kind, from, to, words);
        }

        private static String gap(Map<?, ?> step) {
            return Edn.at(step, "b", "time") instanceof Long began
                            && Edn.at(step, "a'", "time") instanceof Long ended
                            && began > ended
                    ? " " + UnitFormat.seconds(began - ended)
                    : "";
        }

        /** Whether the reason is data that the transactions read or wrote, and not the time or the process. */
        public boolean isOfData() {
            return from != NONE && to != NONE;
        }
    }

    /** Reads an entry of the results. Empty if it has no transactions to show, or too many. */
    static Optional<TransactionAnomaly> of(String name, @Nullable Object entry) {
        if (!(entry instanceof Map<?, ?> map)) {
            return Optional.empty();
        }
        if (get(map, "cycle") instanceof List<?> ops && get(map, "steps") instanceof List<?> steps) {
            return steps.size() < ops.size() && steps.size() <= MAX_CYCLE_LENGTH
                    ? Optional.of(cycle(name, txns(ops.subList(0, steps.size())), steps))
                    : Optional.empty();
        }
        if (get(map, "txns") instanceof List<?> ops) {
            List<Txn> txns =
                    txns(ops.stream().filter(Txn::is).limit(MAX_CYCLE_LENGTH).toList());
            return txns.isEmpty() ? Optional.empty() : Optional.of(updates(name, txns, map));
        }
        return Txn.is(get(map, "op")) ? Optional.of(read(name, map)) : Optional.empty();
    }

    private static List<Txn> txns(List<?> ops) {
        return ops.stream().map(Txn::of).toList();
    }

    private static TransactionAnomaly cycle(String name, List<Txn> txns, List<?> steps) {
        List<Reason> reasons = new ArrayList<>();
        for (int i = 0; i < txns.size(); i++) {
            String next = "T" + ((i + 1) % txns.size() + 1);
            reasons.add(Reason.of(ResultMap.fields(steps.get(i)), "T" + (i + 1), next));
        }
        return new TransactionAnomaly(name, words(reasons), txns, reasons, List.of());
    }

    /** The reasons for a short cycle; those for a long one do not fit into a sentence. */
    private static String words(List<Reason> reasons) {
        int last = reasons.size() - 1;
        if (reasons.size() > MAX_REASONS_IN_SENTENCE) {
            return reasons.size()
                    + " transactions, of which each must come before the next, and the last before the first.";
        }
        String first = reasons.stream().limit(last).map(Reason::words).collect(Collectors.joining(", and "));
        return (last == 0 ? "T1 must come before itself: " : first + ", but ") + reasons.get(last).words + ".";
    }

    /**
     * Writes to one key after the same read (lost update), or after the write of a failed transaction (dirty update).
     */
    private static TransactionAnomaly updates(String name, List<Txn> txns, Map<?, ?> entry) {
        Object key = get(entry, "key");
        String found = (txns.size() == 2 ? "T1 and T2 both" : "All of T1 to T" + txns.size()) + " found key "
                + text(key) + state(text(get(entry, "value"))) + ", and wrote to it: only one can have come first.";
        String dirty = "T1 failed, but what it had written to key " + text(key) + " was there when T2 wrote to it.";
        List<Integer> marked = txns.stream()
                .map(txn -> (int) txn.steps.stream()
                        .takeWhile(step -> !Objects.equals(step.get(1), key))
                        .count())
                .toList();
        return new TransactionAnomaly(name, name.equals("dirty-update") ? dirty : found, txns, List.of(), marked);
    }

    private static String state(String value) {
        return value.equals("nil") || value.equals("[]") ? " empty" : " at " + value;
    }

    private static TransactionAnomaly read(String name, Map<?, ?> entry) {
        Object read = get(entry, "mop");
        Txn reader = Txn.of(get(entry, "op"));
        int index = reader.steps.indexOf(read);
        if (!Txn.is(get(entry, "writer")) || !(read instanceof List<?> step) || step.size() < 3) {
            String words = switch (name) {
                case "internal" ->
                    "T1 read " + text(read instanceof List<?> all && all.size() > 2 ? all.get(2) : null)
                            + ", but what it had read or written before makes " + text(get(entry, "expected")) + ".";
                case "duplicate-elements" -> "T1 saw an element more than once.";
                case "unwritten-value" -> element(entry) + ", but no transaction wrote that value to it.";
                case "future-read" -> element(entry) + ", but wrote that value only later.";
                case "mismatched-answer" ->
                    "T1 requested " + text(get(entry, "expected")) + ", but the response was "
                            + text(get(reader.op, "value")) + ".";
                default -> "T1 can't have seen this.";
            };
            return new TransactionAnomaly(name, words, List.of(reader), List.of(), List.of(index));
        }
        Txn writer = Txn.of(get(entry, "writer"));
        Object value = entry.containsKey(Keyword.of("element")) ? get(entry, "element") : step.get(2);
        String seen = "T2 saw " + text(value) + ", which T1 had written to key " + text(step.get(1));
        String but = writer.type().equals("fail") ? ", but T1 failed." : ", but T1 went on and wrote to it again.";
        Reason reason = new Reason("wr", writer.write(step.get(1), value), index, seen);
        return new TransactionAnomaly(name, seen + but, List.of(writer, reader), List.of(reason), List.of());
    }

    private static String element(Map<?, ?> entry) {
        return "T1 read " + OpText.value(get(entry, "element")) + " from key " + text(Edn.at(entry, "mop", 1));
    }

    public boolean isCycle() {
        return reasons.size() == txns.size();
    }

    public boolean isPart(int txn, int step) {
        return !marked.isEmpty() && marked.get(txn) == step
                || IntStream.range(0, reasons.size())
                        .anyMatch(i -> i == txn && reasons.get(i).from == step
                                || (i + 1) % txns.size() == txn && reasons.get(i).to == step);
    }
}
