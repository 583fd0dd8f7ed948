package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Merges a later file into an earlier one, or a service into the one that it extends. Both are in their {@link
 * LongForms long forms}. The result keeps the tags of the later one, since they also apply to the next merge.
 */
final class Merge {
    static final String RESET = "!reset";
    static final String OVERRIDE = "!override";

    /** The lists that are one value, and that a later file replaces. */
    private static final List<String> COMMANDS = List.of("command", "entrypoint", "test");

    private Merge() {}

    static Yaml.Mapping of(Yaml.Mapping earlier, Yaml.Mapping later) {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>(earlier.entries());
        later.entries()
                .forEach((key, entry) -> entries.merge(
                        key,
                        entry,
                        (first, second) -> new Yaml.Entry(second.key(), of(key, first.value(), second.value()))));
        return new Yaml.Mapping(earlier.position(), entries);
    }

    private static Yaml of(String key, Yaml earlier, Yaml later) {
        if (tagOf(later).isPresent() || COMMANDS.contains(key) || hasTag(earlier, RESET)) {
            return later;
        }
        if (earlier instanceof Yaml.Mapping tagged && hasTag(tagged, OVERRIDE)) {
            return Trees.withValues(tagged, value -> of(key, value, later));
        }
        if (earlier instanceof Yaml.Mapping first && later instanceof Yaml.Mapping second) {
            return of(first, second);
        }
        if (earlier instanceof Yaml.Sequence first && later instanceof Yaml.Sequence second) {
            return new Yaml.Sequence(
                    first.position(),
                    Stream.concat(first.items().stream(), second.items().stream())
                            .toList());
        }
        return Trees.isNull(later) && !(earlier instanceof Yaml.Scalar) ? earlier : later;
    }

    static Optional<String> tagOf(Yaml value) {
        return Stream.of(RESET, OVERRIDE).filter(tag -> hasTag(value, tag)).findFirst();
    }

    private static boolean hasTag(Yaml value, String tag) {
        return value instanceof Yaml.Mapping map && map.has(tag);
    }

    /** Applies a change to a value, or to what its tag {@code !override} stands before. */
    static Yaml belowTag(Yaml value, UnaryOperator<Yaml> change) {
        if (hasTag(value, RESET)) {
            return value;
        }
        return hasTag(value, OVERRIDE) ? Trees.withValues((Yaml.Mapping) value, change) : change.apply(value);
    }

    /** The result after the last merge: without tags, and without the keys that were reset. */
    static Yaml.Mapping finished(Yaml.Mapping map) {
        return Trees.withValues(map.only(key -> !hasTag(map.get(key).orElseThrow(), RESET)), Merge::untagged);
    }

    private static Yaml untagged(Yaml value) {
        if (value instanceof Yaml.Mapping map) {
            return map.get(OVERRIDE).map(Merge::untagged).orElseGet(() -> finished(map));
        }
        return value;
    }
}
