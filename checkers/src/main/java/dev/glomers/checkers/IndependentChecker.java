package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Judges each key by itself, as {@code jepsen.independent} does. The ops of clients have values of the form
 * {@code [key value]}, and the checker only sees the value.
 */
public record IndependentChecker(Checker checker) implements CheckerWrapper {
    /** The history of each key, with values that no longer have the key, and with all faults. */
    public static Map<@Nullable Object, History> byKey(History history) {
        Map<@Nullable Object, History> histories = new LinkedHashMap<>();
        opsByKey(history).forEach((key, ops) -> histories.put(key, History.part(ops)));
        return histories;
    }

    private static Map<@Nullable Object, List<Op>> opsByKey(History history) {
        List<Op> faults = new ArrayList<>();
        Map<@Nullable Object, List<Op>> opsOf = new LinkedHashMap<>();
        for (Op op : history) {
            if (op.isClient()) {
                List<?> pair = pair(op);
                opsOf.computeIfAbsent(pair.get(0), key -> new ArrayList<>(faults))
                        .add(op.withValue(pair.get(1)));
            } else {
                faults.add(op);
                opsOf.values().forEach(ops -> ops.add(op));
            }
        }
        return opsOf;
    }

    @Override
    public Verdict check(History history) {
        Map<@Nullable Object, Verdict> verdicts = new LinkedHashMap<>();
        Map<String, String> explanations = new LinkedHashMap<>();
        opsByKey(history).forEach((key, ops) -> {
            Verdict verdict = checker.check(History.part(ops));
            verdicts.put(key, verdict);
            verdict.explanations().forEach((name, words) -> explanations.putIfAbsent(name, words));
        });
        return combine(verdicts, explanations).withOpsOf(history);
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new IndependentChecker(change.apply(checker));
    }

    /** Whether each request has a value of the form {@code [key value]}, even a read: {@code [key nil]}. */
    public static boolean isKeyed(History history) {
        boolean hasKey = false;
        for (Op op : history) {
            if (op.isClient() && op.type() == OpType.INVOKE) {
                if (!hasTuple(op)) {
                    return false;
                }
                hasKey |= pair(op).get(1) == null || op.f().equals("cas") && pair(op).get(1) instanceof List;
            }
        }
        return hasKey;
    }

    private static boolean hasTuple(Op op) {
        return op.value() instanceof List<?> pair && pair.size() == 2;
    }

    /** The same ops without their keys. */
    public static History withoutKeys(History history) {
        return new History(history.ops().stream()
                .map(op -> op.isClient() && hasTuple(op) ? op.withValue(pair(op).get(1)) : op)
                .toList());
    }

    /** The key and the value for that key. */
    public static List<?> pair(Op op) {
        if (op.value() instanceof List<?> pair && pair.size() == 2) {
            return pair;
        }
        throw new IllegalArgumentException("expected a key and a value, such as [3 nil], as value of " + op.f()
                + ", found " + Edn.write(op.value()));
    }

    /** Combines the verdicts of several keys. Each anomaly gets the key of its verdict. */
    public static Verdict combine(Map<@Nullable Object, Verdict> verdicts, Map<String, String> explanations) {
        Map<@Nullable Object, @Nullable Object> results = new LinkedHashMap<>();
        List<@Nullable Object> failures = new ArrayList<>();
        List<Anomaly> anomalies = new ArrayList<>();
        Validity worst = Validity.VALID;
        for (Map.Entry<@Nullable Object, Verdict> each : verdicts.entrySet()) {
            results.put(each.getKey(), each.getValue().toEdn());
            if (each.getValue().validity() == Validity.INVALID) {
                failures.add(each.getKey());
                each.getValue().anomalies().forEach(anomaly -> anomalies.add(anomaly.underKey(each.getKey())));
            }
            worst = worst.and(each.getValue().validity());
        }
        return new Verdict(worst, Edn.map("results", results, "failures", failures), explanations, Map.of(), anomalies);
    }
}
