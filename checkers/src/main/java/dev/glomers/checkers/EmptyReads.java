package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads of registers that found nothing, although a write of the key had been acknowledged before they began, and
 * nothing deletes keys. For Knossos, nil means that the value is unknown, and it ignores reads that fail.
 */
public final class EmptyReads {
    public static final AnomalyKind EMPTY_READ = new AnomalyKind(
            "empty-read", "A read found no value, although a write was acknowledged before and nothing deletes keys.");

    /** The names that tools give to the error. Any other thing that is not found, such as a leader, is no missing key. */
    private static final Pattern NOT_FOUND =
            Pattern.compile("(?is)key-does-not-exist|no.?such.?key|(key.?|^\\W*)not.?found");

    private static final List<String> READS = List.of("read", "get");
    private static final List<String> WRITES = List.of("write", "cas", "put", "append");

    private EmptyReads() {}

    /** The same checker, which also rejects such reads. */
    public static Checker rejected(Checker checker) {
        return rejected(checker, EmptyReads::in);
    }

    /** The same for a checker of registers, whose history may also be that of one register, without keys. */
    public static Checker rejectedInRegisters(Checker checker) {
        return rejected(checker, history -> {
            boolean hasNoKeys = history.clientOps().anyMatch(op -> op.isInvocation("read") && op.value() == null);
            return hasNoKeys ? in(history, op -> Arrays.asList(null, op.value())) : in(history);
        });
    }

    private static Checker rejected(Checker checker, Function<History, List<Op>> search) {
        return CheckerWrapper.around(checker, (inner, history) -> {
            Verdict verdict = inner.check(history);
            List<Op> empty = verdict.validity() == Validity.INVALID ? List.of() : search.apply(history);
            if (empty.isEmpty()) {
                return verdict;
            }
            List<Anomaly> anomalies = empty.stream()
                    .map(read -> anomaly(read).namingNode(history))
                    .toList();
            return Verdict.invalid(anomalies.get(0).explanation(), empty.get(0)).withAnomalies(anomalies);
        });
    }

    /**
     * @param history its values have the form {@code [key value]}; one with other ops, such as removals, has no such
     *     reads
     */
    private static List<Op> in(History history) {
        return in(history, Op::value);
    }

    private static List<Op> in(History history, Function<Op, @Nullable Object> keyAndValue) {
        // For each key the end of its first write; never, if nil was written.
        Map<@Nullable Object, Integer> written = new LinkedHashMap<>();
        List<Op> reads = new ArrayList<>();
        for (Op op : history) {
            if (!op.isClient()) {
                continue;
            }
            if (!READS.contains(op.f()) && !WRITES.contains(op.f())
                    || !(keyAndValue.apply(op) instanceof List<?> pair)
                    || pair.size() != 2) {
                return List.of();
            }
            Object change = pair.get(1);
            Object value = op.f().equals("cas") && change instanceof List<?> ? Edn.at(change, 1) : change;
            if (READS.contains(op.f())) {
                if (value == null && (op.type() == OpType.OK || isNotFound(op))) {
                    reads.add(op);
                }
            } else if (value == null) {
                written.put(pair.get(0), Integer.MAX_VALUE);
            } else if (op.type() == OpType.OK) {
                written.putIfAbsent(pair.get(0), op.index());
            }
        }
        reads.removeIf(read -> written.getOrDefault(keyOf(read), Integer.MAX_VALUE) > history.began(read));
        return reads;
    }

    /** An error of the form {@code [code text]} counts by its code, since a node may write anything into the text. */
    private static boolean isNotFound(Op read) {
        Object error = read.extra().get(Keyword.of("error"));
        Object name = Edn.at(error, 0) instanceof Keyword code ? code : error;
        return read.type() == OpType.FAIL && NOT_FOUND.matcher(Edn.write(name)).find();
    }

    /** What is wrong, in a sentence without an end. */
    private static String describe(Op read) {
        Object key = keyOf(read);
        return "Process " + read.shownProcess() + " found nothing" + (key == null ? "" : " at key " + Edn.write(key))
                + " at index " + read.shownIndex()
                + ", though a write there had been acknowledged, and nothing deletes keys";
    }

    private static Anomaly anomaly(Op read) {
        return Anomaly.deferred(EMPTY_READ, () -> new Finding(describe(read) + ".", "", List.of(read)))
                .withKey(keyOf(read));
    }

    /** Null for the read of a register without keys, which found nothing and so has no value at all. */
    private static @Nullable Object keyOf(Op read) {
        return read.value() == null ? null : IndependentChecker.pair(read).get(0);
    }
}
