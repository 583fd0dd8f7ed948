package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each final read of a counter is the sum of all {@code add} ops that took place, plus any of those that
 * may have. Ignores earlier reads; without a final read the history is valid.
 *
 * <p>Results have {@code :errors} (the wrong final reads, or null), {@code :final-reads} (their values, in order) and
 * {@code :acceptable} (all possible sums, as separate ranges {@code [lower upper]} with both ends included). The check
 * throws if a read or an add has no integer, or if a sum exceeds 64 bits: see {@link CrashSafeChecker}.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/workload/pn_counter.clj">maelstrom.workload.pn-counter</a>
 */
public record CounterChecker(boolean isStrict) implements Checker {
    public static final AnomalyKind WRONG_SUM = new AnomalyKind(
                    "wrong-sum", "A final read of a counter is not a possible sum of the additions.")
            .in(AnomalyKind.Category.CONVERGENCE);
    public static final AnomalyKind IMPOSSIBLE_READ = new AnomalyKind(
            "impossible-read", "A read of a counter is no sum of the additions that had begun by then.");

    public CounterChecker() {
        this(false);
    }

    /**
     * Also checks earlier reads: {@code :impossible-reads} are those that {@link CounterBounds} rules out; any of them
     * makes the history invalid.
     */
    @Override
    public CounterChecker strict() {
        return new CounterChecker(true);
    }

    @Override
    public Verdict check(History history) {
        Ranges acceptable = acceptable(history);
        List<Op> reads = history.clientOps()
                .filter(op -> op.type() == OpType.OK && op.isFinal())
                .toList();
        List<Op> wrong = reads.stream()
                .filter(read -> !acceptable.contains(number(read)))
                .toList();
        List<Tagged> errors = wrong.stream().map(OpEdn::toTagged).toList();
        Map<Keyword, @Nullable Object> results = Edn.map(
                "errors", errors.isEmpty() ? null : EdnList.copyOf(errors),
                "final-reads", EdnList.copyOf(reads.stream().map(Op::value).toList()),
                "acceptable", acceptable.toEdn());
        // Reads on the way to a wrong sum show the same mistake, which keeps the name that it has on Maelstrom.
        List<CounterBounds.Violation> impossible =
                isStrict && wrong.isEmpty() ? CounterBounds.violations(history) : List.of();
        if (isStrict) {
            results.put(
                    Keyword.of("impossible-reads"),
                    EdnList.copyOf(impossible.stream()
                            .map(CounterBounds.Violation::toEdn)
                            .toList()));
        }
        List<Anomaly> anomalies = new ArrayList<>();
        wrong.stream().limit(Anomaly.MAX_PER_KIND).forEach(read -> anomalies.add(wrongSum(read, acceptable.toEdn())));
        impossible.stream()
                .limit(Anomaly.MAX_PER_KIND)
                .forEach(violation ->
                        anomalies.add(impossibleRead(List.of(violation.read())).namingNode(history)));
        return Verdict.of(errors.isEmpty() && impossible.isEmpty(), results).withAnomalies(anomalies);
    }

    /** @param acceptable the possible sums, as the results have them */
    public static Anomaly wrongSum(Op read, Collection<?> acceptable) {
        return Anomaly.deferred(
                WRONG_SUM,
                () -> new Finding(
                        describe(read) + ", but the additions sum to " + Ranges.describe(acceptable) + ".",
                        "",
                        List.of(read)));
    }

    /** @param ops the impossible read, and then the earlier read that it contradicts, if there is one */
    public static Anomaly impossibleRead(List<Op> ops) {
        return Anomaly.of(
                IMPOSSIBLE_READ, describe(ops.get(0)) + ", which is not a sum of what had been added by then.", ops);
    }

    private static String describe(Op read) {
        return "Process " + read.shownProcess() + " read " + OpText.value(read.value()) + OpText.at(read);
    }

    private static Ranges acceptable(History history) {
        long definite = 0;
        // How often each number may have been added. The order of equal numbers doesn't matter.
        Map<Long, Integer> possible = new TreeMap<>();
        for (Op op : history) {
            if (op.isOk("add")) {
                definite = Math.addExact(definite, number(op));
            } else if (op.f().equals("add") && op.type() == OpType.INFO) {
                possible.merge(number(op), 1, Integer::sum);
            }
        }
        Ranges sums = Ranges.of(definite);
        for (Map.Entry<Long, Integer> each : possible.entrySet()) {
            sums = sums.plusUpTo(each.getValue(), each.getKey());
        }
        return sums;
    }

    static long number(Op op) {
        if (op.value() instanceof Long number) {
            return number;
        }
        throw op.unexpected("a whole number as :value");
    }
}
