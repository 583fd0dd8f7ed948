package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.edn.Edn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the initial values of a check from YAML to the EDN of its options. The types stay: {@code "0"} is not
 * {@code 0}.
 */
final class InitialValueReader {
    private InitialValueReader() {}

    /** Reports a mistake, and returns nothing then. */
    static Optional<String> edn(CheckerOption option, Yaml given) {
        if (option.equals(CheckerOption.INITIAL_VALUE)) {
            return Optional.of(Edn.write(value(given)));
        }
        return given.asMap("a map from keys to their initial values, such as {0: 5, 1: 7}")
                .map(map -> {
                    Map<Object, @Nullable Object> byKey = new LinkedHashMap<>();
                    map.entries().forEach((key, entry) -> byKey.put(numberOrText(key), value(entry.value())));
                    return Edn.write(byKey);
                });
    }

    /** The value as a history has it if a response contains it. */
    private static @Nullable Object value(Yaml given) {
        if (given instanceof Yaml.Sequence list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.items().forEach(item -> items.add(value(item)));
            return items;
        }
        if (given instanceof Yaml.Mapping map) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            map.entries().forEach((name, entry) -> fields.put(name, value(entry.value())));
            return fields;
        }
        Yaml.Scalar scalar = (Yaml.Scalar) given;
        return switch (scalar.kind()) {
            case TEXT -> scalar.text();
            case NUMBER -> numberOrText(scalar.text());
            case BOOLEAN -> Boolean.parseBoolean(scalar.text());
            case NULL -> null;
        };
    }

    private static Object numberOrText(String text) {
        return Edn.readOrNull(text) instanceof Number number ? number : text;
    }
}
