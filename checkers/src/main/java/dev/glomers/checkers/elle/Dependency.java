package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Why one transaction must come before another.
 *
 * @param details the cause as results show it: {@code :key}, {@code :value}, {@code :value'}, and {@code :a-mop-index},
 *     {@code :b-mop-index}, the positions of the micro-ops in the two transactions
 * @param words makes a sentence of the reason, from short names for the two transactions
 */
public record Dependency(Relation relation, Map<Keyword, @Nullable Object> details, BinaryOperator<String> words) {
    /**
     * A dependency that follows from what two transactions did to a key.
     *
     * @param value the version that the first one wrote or read
     * @param next the later version, which the second one wrote; not used for {@link Relation#WR}
     * @param first the position of the micro-op in the first transaction
     * @param second the position in the second one
     */
    public static Dependency ofData(
            Relation relation,
            @Nullable Object key,
            @Nullable Object value,
            @Nullable Object next,
            @Nullable Long first,
            @Nullable Long second,
            BinaryOperator<String> words) {
        Map<Keyword, @Nullable Object> details =
                Edn.map("key", key, "value", value, "value'", next, "a-mop-index", first, "b-mop-index", second);
        if (relation == Relation.WR) {
            details.remove(Keyword.of("value'"));
        }
        return new Dependency(relation, details, words);
    }

    /** The step of a cycle in results: {@code {:type :wr, :key 5, ...}}. */
    public Map<Keyword, @Nullable Object> toEdn() {
        Map<Keyword, @Nullable Object> map = Edn.map("type", relation.toEdn());
        map.putAll(details);
        return map;
    }
}
