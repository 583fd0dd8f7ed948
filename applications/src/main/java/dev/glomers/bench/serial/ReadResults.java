package dev.glomers.bench.serial;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.checkers.serial.RoundOps;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reduces the result of a request to what its round is about. */
final class ReadResults {

    private ReadResults() {}

    /** Turns a page into the lines of its visible text, and leaves any other result as it is. */
    static @Nullable Object withoutMarkup(@Nullable Object result) {
        return result instanceof String text ? Map.of(RoundOps.LINES, HtmlPage.visibleLines(text)) : result;
    }

    /** The number of texts, numbers and other single values in a result. */
    static int countValues(@Nullable Object result) {
        Object parts = result instanceof Map<?, ?> fields ? fields.values() : result;
        return parts instanceof Collection<?> items
                ? items.stream().mapToInt(ReadResults::countValues).sum()
                : 1;
    }

    /** Whether a result has lost more than half of its values. */
    static boolean isEmptied(@Nullable Object before, @Nullable Object now) {
        return before != null && 2 * countValues(now) < countValues(before);
    }

    /** What has changed in data that all rounds share: the new items of each list, and the growth of each number. */
    static @Nullable Object since(@Nullable Object before, @Nullable Object now) {
        return changes(before, now, ItemIdentity::between);
    }

    /** The same for data that may belong to the round, so that an item which has changed counts too. */
    static @Nullable Object withChangedItemsSince(@Nullable Object before, @Nullable Object now) {
        return changes(before, now, (earlier, items) -> item -> item);
    }

    private static @Nullable Object changes(
            @Nullable Object before,
            @Nullable Object now,
            BiFunction<List<?>, List<?>, UnaryOperator<@Nullable Object>> identities) {
        if (now instanceof Map<?, ?> fields && before instanceof Map<?, ?> earlier) {
            Map<Object, @Nullable Object> changes = new LinkedHashMap<>();
            fields.forEach((key, value) -> {
                // In a map from names to items, each round would add a field to all later ones.
                if (!(value instanceof Map && value.equals(earlier.get(key)))) {
                    changes.put(key, changes(earlier.get(key), value, identities));
                }
            });
            return changes;
        }
        if (now instanceof List<?> items && before instanceof List<?> earlier) {
            UnaryOperator<@Nullable Object> identity = identities.apply(earlier, items);
            Map<@Nullable Object, Integer> old = new LinkedHashMap<>();
            earlier.forEach(item -> old.merge(identity.apply(item), 1, Integer::sum));
            return items.stream()
                    .filter(item -> old.merge(identity.apply(item), -1, Integer::sum) < 0)
                    .toList();
        }
        if (now instanceof Long number && before instanceof Long earlier) {
            return number - earlier;
        }
        return now instanceof Number number && before instanceof Number earlier
                ? (Object) (number.doubleValue() - earlier.doubleValue())
                : now;
    }
}
