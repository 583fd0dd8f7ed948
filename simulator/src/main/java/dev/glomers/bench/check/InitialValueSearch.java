package dev.glomers.bench.check;

import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the initial values that explain most of a history which is not linearizable if its objects start empty. A
 * history does not record initial values, but only an op that began before the first change was acknowledged can have
 * observed one.
 */
public final class InitialValueSearch {
    /** Each candidate costs another check. An object has at most one candidate for each concurrent client. */
    private static final int MAX_CANDIDATES = 10;

    private static final List<String> READS = List.of("read", "get");
    private static final Keyword READ_STEP = Keyword.of("read");

    private final History history;
    private final Map<CheckerOption, String> options;
    private final boolean isKeyed;

    /** @param options those of the checker {@code linearizable}, with a model and without initial values */
    public InitialValueSearch(History history, Map<CheckerOption, String> options) {
        this.history = history;
        this.options = options;
        this.isKeyed = options.containsKey(CheckerOption.INDEPENDENT);
    }

    /**
     * The option that sets the best initial values, with its value. Empty if none explains more than empty objects do.
     */
    public Map<CheckerOption, String> best() {
        Map<Object, List<Object>> candidates = candidates();
        if (candidates.isEmpty()) {
            return Map.of();
        }
        Map<Object, Long> reached = progress(Map.of());
        candidates.keySet().removeIf(key -> reached.getOrDefault(key, Long.MAX_VALUE) == Long.MAX_VALUE);
        Map<Object, Object> best = new LinkedHashMap<>();
        for (int round = 0; round < MAX_CANDIDATES && !candidates.isEmpty(); round++) {
            Map<Object, Object> tried = new LinkedHashMap<>();
            candidates.forEach((key, values) -> tried.put(key, values.remove(0)));
            progress(tried).forEach((key, index) -> {
                if (tried.containsKey(key) && index > reached.getOrDefault(key, Long.MAX_VALUE)) {
                    reached.put(key, index);
                    best.put(key, tried.get(key));
                }
            });
            candidates.values().removeIf(List::isEmpty);
        }
        Set<Object> distinct = new LinkedHashSet<>(best.values());
        if (isKeyed && distinct.size() == 1) {
            // Usually all keys start at the same value, and the option for that is shorter.
            Map<Object, Object> all = new LinkedHashMap<>();
            reached.keySet().forEach(key -> all.put(key, distinct.iterator().next()));
            if (progress(all).equals(reached)) {
                return Map.of(
                        CheckerOption.INITIAL_VALUE,
                        Edn.write(distinct.iterator().next()));
            }
        }
        return asOption(best);
    }

    private Map<CheckerOption, String> asOption(Map<Object, Object> byKey) {
        if (byKey.isEmpty()) {
            return Map.of();
        }
        return isKeyed
                ? Map.of(CheckerOption.INITIAL_VALUES, Edn.write(byKey))
                : Map.of(CheckerOption.INITIAL_VALUE, Edn.write(byKey.get(Explained.ALONE)));
    }

    /** For each key, the index of the first op that no order explains, or the largest number if there is no such op. */
    private Map<Object, Long> progress(Map<Object, Object> initialValues) {
        Map<CheckerOption, String> all = new LinkedHashMap<>();
        all.putAll(options);
        all.putAll(asOption(initialValues));
        Verdict verdict = LibraryChecker.LINEARIZABLE
                .definition()
                .judge(new CheckSettings(all, CheckOptions.DEFAULT))
                .check(history);
        Map<Object, Long> progress = new LinkedHashMap<>();
        if (Edn.at(verdict.results(), "results") instanceof Map<?, ?> results) {
            results.forEach((key, result) ->
                    progress.put(key, Edn.at(result, "op", "index") instanceof Long index ? index : Long.MAX_VALUE));
        }
        return progress;
    }

    private Map<Object, List<Object>> candidates() {
        if (ObjectModel.MULTI_REGISTER.label().equals(options.get(CheckerOption.MODEL))) {
            return isKeyed ? Map.of() : candidatesOfTransactions();
        }
        Map<Object, List<Object>> candidates = new LinkedHashMap<>();
        Set<Object> changed = new LinkedHashSet<>();
        for (Op op : history.clientOps().toList()) {
            Object key = isKeyed ? Edn.at(op.value(), 0) : Explained.ALONE;
            if (key == null || changed.contains(key)) {
                continue;
            }
            if (op.type() == OpType.OK && !READS.contains(op.f())) {
                changed.add(key);
            }
            Object observed = op.type() == OpType.INVOKE ? observedBy(op) : null;
            if (observed != null) {
                List<Object> values = candidates.computeIfAbsent(key, added -> new ArrayList<>());
                if (!values.contains(observed)) {
                    values.add(observed);
                }
            }
        }
        return candidates;
    }

    /**
     * The state that this op found, or may have found if it is an indeterminate cas. Null if the op does not show a
     * state.
     */
    private @Nullable Object observedBy(Op invocation) {
        if (invocation.f().equals("cas") && history.end(invocation) != OpType.FAIL) {
            return Edn.at(withoutKey(invocation), 0);
        }
        return READS.contains(invocation.f()) && history.end(invocation) == OpType.OK
                ? withoutKey(history.completion(invocation).orElseThrow())
                : null;
    }

    private @Nullable Object withoutKey(Op op) {
        return isKeyed ? Edn.at(op.value(), 1) : op.value();
    }

    /** One candidate: for each register, the value of its first acknowledged step, if that step is a read. */
    private Map<Object, List<Object>> candidatesOfTransactions() {
        Map<@Nullable Object, @Nullable Object> first = new LinkedHashMap<>();
        for (Op op : history.clientOps().filter(each -> each.isOk("txn")).toList()) {
            for (Object step : op.value() instanceof List<?> steps ? steps : List.of()) {
                if (!first.containsKey(Edn.at(step, 1))) {
                    first.put(Edn.at(step, 1), READ_STEP.equals(Edn.at(step, 0)) ? Edn.at(step, 2) : null);
                }
            }
        }
        first.values().removeIf(Objects::isNull);
        Map<Object, List<Object>> candidates = new LinkedHashMap<>();
        if (!first.isEmpty()) {
            candidates.put(Explained.ALONE, new ArrayList<>(List.of(first)));
        }
        return candidates;
    }
}
