package dev.glomers.bench.check;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.StartedObjects;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options {@code initial-value} and {@code initial-values} of the checker {@code linearizable}. Their values are
 * EDN.
 */
public final class InitialValues {
    private InitialValues() {}

    public static boolean isOption(CheckerOption option) {
        return option.equals(CheckerOption.INITIAL_VALUE) || option.equals(CheckerOption.INITIAL_VALUES);
    }

    public static boolean areAmong(Map<CheckerOption, String> values) {
        return values.keySet().stream().anyMatch(InitialValues::isOption);
    }

    static boolean isValue(String text) {
        try {
            Edn.read(text);
            return true;
        } catch (EdnException e) {
            return false;
        }
    }

    static boolean isMap(String text) {
        return Edn.readOrNull(text) instanceof Map;
    }

    /** The checker with the initial values among these options, or the same checker if there are none. */
    static Checker applied(Linearizability<?, ?> objects, Map<CheckerOption, String> values) {
        if (!areAmong(values)) {
            return objects;
        }
        Object common = read(values.getOrDefault(CheckerOption.INITIAL_VALUE, "nil"));
        Map<?, ?> byKey =
                read(values.getOrDefault(CheckerOption.INITIAL_VALUES, "{}")) instanceof Map<?, ?> map ? map : Map.of();
        boolean isMap = ObjectModel.MAP.label().equals(values.get(CheckerOption.MODEL));
        return new StartedObjects<>(objects, key -> {
            if (Explained.ALONE.equals(key)) {
                if (!byKey.isEmpty()) {
                    throw new IllegalArgumentException("expected ops with keys for initial-values, found one object;"
                            + " use initial-value, or judge each key by itself with independent");
                }
                return common;
            }
            Object value = byKey.containsKey(key) ? byKey.get(key) : common;
            // Each entry of a map is checked as a map of its own.
            return isMap && value != null ? Map.of(key, value) : value;
        });
    }

    /** A shell removes the quotes of {@code "none"}, so a bare word is a string. */
    private static @Nullable Object read(String text) {
        Object value = Edn.canonical(Edn.read(text));
        return value instanceof Symbol ? text.strip() : value;
    }
}
