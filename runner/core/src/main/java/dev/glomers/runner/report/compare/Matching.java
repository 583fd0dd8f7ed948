package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Finds the groups or the tests of one run again in another. */
final class Matching {
    private Matching() {}

    /**
     * The partner of each item of the base that has one. No item is used twice.
     *
     * @param keys partners agree in one of these. Each key applies to the items that the earlier ones have left over
     */
    static <T> Map<T, T> of(List<T> base, List<T> other, List<Function<T, Object>> keys) {
        Map<T, T> partners = new LinkedHashMap<>();
        Set<T> left = new LinkedHashSet<>(other);
        for (Function<T, Object> key : keys) {
            Map<Object, List<T>> byKey = CellGroup.by(left, key);
            for (T item : base) {
                List<T> candidates = byKey.getOrDefault(key.apply(item), List.of());
                if (!candidates.isEmpty() && !partners.containsKey(item)) {
                    T partner = candidates.remove(0);
                    left.remove(partner);
                    partners.put(item, partner);
                }
            }
        }
        return partners;
    }
}
