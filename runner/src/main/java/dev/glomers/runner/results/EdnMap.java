package dev.glomers.runner.results;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Ratio;
import dev.glomers.checkers.edn.Tagged;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * A map in a checker's results, in memory or from results.edn. Any key can be missing, and any value can have another
 * type than usual.
 */
public record EdnMap(Map<?, ?> entries) {
    public static EdnMap of(@Nullable Object value) {
        Object plain = value instanceof Tagged tagged ? tagged.value() : value;
        return new EdnMap(plain instanceof Map<?, ?> map ? map : Map.of());
    }

    public @Nullable Object get(String keyword) {
        try {
            return entries.get(Keyword.of(keyword));
        } catch (ClassCastException e) {
            // A sorted map with numbers as keys can't look up a keyword.
            return null;
        }
    }

    /** Whether the map has this key, if only with nil. */
    public boolean has(String keyword) {
        return entries.containsKey(Keyword.of(keyword));
    }

    /** The value at the end of these keywords, each of which leads to a map. */
    @Nullable
    Object at(List<String> keywords) {
        Object value = entries;
        for (String keyword : keywords) {
            value = of(value).get(keyword);
        }
        return value;
    }

    public EdnMap map(String keyword) {
        return of(get(keyword));
    }

    /** Empty for other values, and for NaN. */
    public OptionalDouble number(String keyword) {
        return number(get(keyword));
    }

    public Collection<?> items(String keyword) {
        return get(keyword) instanceof Collection<?> items ? items : List.of();
    }

    /** The value of {@code :valid?}; empty if it is neither true nor false. */
    public Optional<Boolean> valid() {
        return get("valid?") instanceof Boolean valid ? Optional.of(valid) : Optional.empty();
    }

    public static String name(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : Edn.excerpt(value, 120);
    }

    public static OptionalDouble number(@Nullable Object value) {
        double number = Double.NaN;
        if (value instanceof Float single) {
            // This is the number that results.edn shows: 2.1, and not 2.0999999046325684.
            number = Double.parseDouble(single.toString());
        } else if (value instanceof Number plain) {
            number = plain.doubleValue();
        } else if (value instanceof Ratio ratio) {
            number = ratio.doubleValue();
        }
        return Double.isFinite(number) ? OptionalDouble.of(number) : OptionalDouble.empty();
    }
}
