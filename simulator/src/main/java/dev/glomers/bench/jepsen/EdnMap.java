package dev.glomers.bench.jepsen;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * A map from the files of a store. Any key can be missing, and any value can have another
 * type than usual.
 */
record EdnMap(Map<?, ?> entries) {
    static EdnMap of(@Nullable Object value) {
        Object plain = value instanceof Tagged tagged ? tagged.value() : value;
        return new EdnMap(plain instanceof Map<?, ?> map ? map : Map.of());
    }

    @Nullable
    Object get(String keyword) {
        try {
            return entries.get(Keyword.of(keyword));
        } catch (ClassCastException e) {
            // A sorted map with numbers as keys can't look up a keyword.
            return null;
        }
    }

    /** Whether the map has this key, if only with nil. */
    boolean has(String keyword) {
        return entries.containsKey(Keyword.of(keyword));
    }

    EdnMap map(String keyword) {
        return of(get(keyword));
    }

    OptionalDouble number(String keyword) {
        return get(keyword) instanceof Number number ? OptionalDouble.of(number.doubleValue()) : OptionalDouble.empty();
    }

    Collection<?> items(String keyword) {
        return get(keyword) instanceof Collection<?> items ? items : List.of();
    }

    /** The value of {@code :valid?}; empty if it is neither true nor false. */
    Optional<Boolean> valid() {
        return get("valid?") instanceof Boolean valid ? Optional.of(valid) : Optional.empty();
    }

    static String name(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : Edn.excerpt(value, 120);
    }
}
