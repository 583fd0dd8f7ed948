package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.MissingValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One read or write of a completed transaction.
 *
 * @param value of a list, the last element
 */
record ObservedStep(
        Op txn,
        int position,
        boolean isRead,
        Object key,
        @Nullable Object value) {
    private static final Keyword READ = Keyword.of("r");

    static List<ObservedStep> of(Op txn) {
        List<ObservedStep> steps = new ArrayList<>();
        for (Object step : ResultMap.items(txn.value())) {
            Object key = Edn.at(step, 1);
            Object value = Edn.at(step, 2);
            if (value instanceof List<?> list) {
                value = list.isEmpty() ? null : list.get(list.size() - 1);
            }
            if (key != null) {
                steps.add(new ObservedStep(txn, steps.size(), READ.equals(Edn.at(step, 0)), key, value));
            }
        }
        return steps;
    }

    /** The steps of all transactions, in the order of their completions. */
    static Stream<ObservedStep> in(History history) {
        return history.clientOps()
                .filter(op -> op.f().equals("txn") && op.type() != OpType.INVOKE)
                .flatMap(op -> of(op).stream());
    }

    /** Identifies the write, since no value is written to a key twice. */
    List<@Nullable Object> version() {
        return Arrays.asList(key, value);
    }

    String name() {
        return "key " + TestTraffic.shown(key) + " = " + TestTraffic.shown(String.valueOf(value));
    }

    /** The last write of the same transaction to the same key before a position. */
    Optional<ObservedStep> ownWriteBefore(int end) {
        return of(txn).stream()
                .limit(end)
                .filter(step -> !step.isRead && step.key.equals(key))
                .reduce((earlier, later) -> later);
    }

    Trail trail(TestTraffic traffic) {
        return Trail.of(
                traffic,
                name(),
                new MissingValue(key, Objects.requireNonNullElse(value, "null"), txn, Optional.empty()));
    }
}
