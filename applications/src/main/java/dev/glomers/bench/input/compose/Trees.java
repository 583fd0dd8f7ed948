package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Builds and inspects YAML trees. In a Compose file, a key without a value is the same as no key. */
final class Trees {
    private Trees() {}

    static Yaml.Scalar text(Yaml.Position position, String text) {
        return new Yaml.Scalar(position, text, Yaml.Kind.TEXT);
    }

    static Yaml.Scalar nothing(Yaml.Position position) {
        return new Yaml.Scalar(position, "", Yaml.Kind.NULL);
    }

    static Yaml.Mapping emptyMap(Yaml.Position position) {
        return new Yaml.Mapping(position, Map.of());
    }

    static Yaml.Mapping map(String key, Yaml value) {
        return with(emptyMap(value.position()), key, value);
    }

    static Yaml.Mapping with(Yaml.Mapping map, String key, Yaml value) {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>(map.entries());
        entries.put(key, new Yaml.Entry(map.has(key) ? map.key(key) : value.position(), value));
        return new Yaml.Mapping(map.position(), entries);
    }

    static Yaml.Mapping withValues(Yaml.Mapping map, UnaryOperator<Yaml> change) {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        map.entries()
                .forEach((key, entry) -> entries.put(key, new Yaml.Entry(entry.key(), change.apply(entry.value()))));
        return new Yaml.Mapping(map.position(), entries);
    }

    /** Changes each string value of a tree, but no key. */
    static Yaml withTexts(Yaml tree, Function<Yaml.Scalar, String> change) {
        if (tree instanceof Yaml.Mapping map) {
            return withValues(map, value -> withTexts(value, change));
        }
        if (tree instanceof Yaml.Sequence list) {
            return new Yaml.Sequence(
                    list.position(),
                    list.items().stream().map(item -> withTexts(item, change)).toList());
        }
        Yaml.Scalar scalar = (Yaml.Scalar) tree;
        return scalar.kind() == Yaml.Kind.TEXT ? text(scalar.position(), change.apply(scalar)) : scalar;
    }

    static boolean isNull(Yaml value) {
        return value instanceof Yaml.Scalar scalar && scalar.kind() == Yaml.Kind.NULL;
    }

    static boolean is(Yaml value, String text) {
        return value instanceof Yaml.Scalar scalar && scalar.text().equals(text);
    }

    static Optional<Yaml> get(Yaml.Mapping map, String key) {
        return map.get(key).filter(value -> !isNull(value));
    }

    static Optional<Yaml> nonEmpty(Yaml.Mapping map, String key) {
        return get(map, key).filter(value -> !is(value, ""));
    }

    /** Keeps a text such as {@code $NODE} from being taken for one of our variables. */
    static Yaml literal(Yaml tree) {
        return withTexts(tree, scalar -> scalar.text().replace("$", "$$"));
    }

    /** The map below a key, which is empty if the key is missing or wrong. */
    static Yaml.Mapping mapAt(Yaml.Mapping map, String key) {
        return get(map, key).flatMap(value -> value.asMap("a map")).orElse(emptyMap(map.position()));
    }

    static Optional<String> textAt(Yaml.Mapping map, String key) {
        return get(map, key).flatMap(value -> value.asValue("a single value")).map(Yaml.Scalar::text);
    }

    static Optional<Boolean> booleanAt(Yaml.Mapping map, String key) {
        return get(map, key).flatMap(value -> value.asParsed("true or false", Trees::parseBoolean));
    }

    private static Optional<Boolean> parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on" -> Optional.of(true);
            case "false", "no", "n", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** The items of a list. Any other value stands for a list of itself. */
    static List<Yaml> items(Yaml value) {
        if (value instanceof Yaml.Sequence list) {
            return list.items();
        }
        return isNull(value) ? List.of() : List.of(value);
    }

    static List<Yaml> itemsAt(Yaml.Mapping map, String key) {
        return map.get(key).map(Trees::items).orElse(List.of());
    }

    static List<Yaml.Scalar> valuesAt(Yaml.Mapping map, String key) {
        return itemsAt(map, key).stream()
                .flatMap(item -> item.asValue("a single value").stream())
                .toList();
    }

    /** The absolute path that a value names. */
    static Optional<Path> path(Yaml value, Path directory) {
        return value.asText("a path").flatMap(text -> {
            try {
                return Optional.of(directory.resolve(ShellWords.withHome(text)).normalize());
            } catch (InvalidPathException e) {
                return value.refuse("a path", "");
            }
        });
    }
}
