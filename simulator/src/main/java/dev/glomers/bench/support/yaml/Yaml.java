package dev.glomers.bench.support.yaml;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.checkers.text.Cut;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A part of a YAML document. The {@code as...} methods report a problem if it does not have the type that is expected
 * there.
 */
public sealed interface Yaml {
    Position position();

    /** What it is, for a message: {@code "abc"}, {@code a list}, {@code nothing}. */
    String describe();

    default Location at() {
        return position().at();
    }

    /** Reports that something else is expected here. Returns nothing, for a reader that ends with this. */
    default <T> Optional<T> refuse(String expected, String fix) {
        return refuse(describe(), expected, fix);
    }

    default <T> Optional<T> refuse(String found, String expected, String fix) {
        return position().refuse(found, expected, fix);
    }

    default Optional<Mapping> asMap(String expected) {
        return this instanceof Mapping mapping ? Optional.of(mapping) : refuse(expected, Fixes.toMap(this));
    }

    default Map<String, Entry> asEntries(String expected) {
        return asMap(expected).map(Mapping::entries).orElse(Map.of());
    }

    /** The items of a list that has at least one. */
    default List<Yaml> asList(String expected) {
        return asList(expected, Fixes.toList(this));
    }

    default List<Yaml> asList(String expected, String fix) {
        if (this instanceof Sequence sequence && !sequence.items().isEmpty()) {
            return sequence.items();
        }
        refuse(expected, fix);
        return List.of();
    }

    default Optional<Scalar> asValue(String expected) {
        return asValue(expected, "");
    }

    default Optional<Scalar> asValue(String expected, String fix) {
        if (this instanceof Scalar scalar && scalar.kind() != Kind.NULL) {
            return Optional.of(scalar);
        }
        return refuse(expected, fix);
    }

    /** A text that is not blank, without spaces around it. */
    default Optional<String> asText(String expected) {
        Optional<String> text = asValue(expected).map(scalar -> scalar.text().strip());
        return text.filter(String::isEmpty).isPresent() ? refuse("an empty string", expected, "") : text;
    }

    /** @param parser returns nothing for a text that is not expected */
    default <T> Optional<T> asParsed(String expected, Function<String, Optional<T>> parser) {
        return asValue(expected).flatMap(scalar -> parser.apply(scalar.text()).or(() -> refuse(expected, "")));
    }

    default Optional<Long> asNumber(long min, long max) {
        return asParsed(
                "a whole number from " + min + " to " + max,
                text -> Optional.of(text)
                        .filter(it -> it.matches("-?[0-9]{1,18}"))
                        .map(Long::valueOf)
                        .filter(it -> it >= min && it <= max));
    }

    default Optional<Boolean> asBoolean() {
        return asParsed(
                "true or false",
                text -> Optional.of(text)
                        .filter(List.of("true", "false")::contains)
                        .map(Boolean::valueOf));
    }

    /** A time above zero, with its unit: {@code 90 s}, {@code 5 min}. */
    default Optional<Duration> asDuration() {
        return asParsed(TimeWithUnit.EXPECTED, text -> TimeWithUnit.parse(text).filter(time -> !time.isZero()));
    }

    /** A text as errors show it. */
    static String cut(String text) {
        return Cut.at(text, 200);
    }

    /** @param path by keys: {@code cases[2].options.rate}; empty for the whole document */
    record Position(Problems problems, Location at, String path) {
        /** Reports what is wrong with the value in this position. */
        public <T> Optional<T> refuse(String found, String expected, String fix) {
            problems.add(Problems.Kind.MISTAKE, this, "", found, expected, fix);
            return Optional.empty();
        }

        public void refuseKey(Collection<String> known, String fix) {
            refuse(Problem.UNKNOWN_KEY, "one of " + String.join(", ", known), fix);
        }

        /** Reports what is wrong with the whole that begins here, beside what is wrong with its first key. */
        public <T> Optional<T> refuseWhole(String found, String expected, String fix) {
            problems.add(Problems.Kind.MISTAKE, this, found, found, expected, fix);
            return Optional.empty();
        }

        /** Reports what other mistakes may have caused: the user sees it only if there are no others. */
        public void refuseAsConsequence(String found, String expected, String fix) {
            problems.add(Problems.Kind.CONSEQUENCE, this, found, found, expected, fix);
        }

        /** Reports what can run, but is probably a mistake. */
        public void warn(String found, String fix) {
            problems.add(Problems.Kind.WARNING, this, "", found, "", fix);
        }

        /** Reports one of several warnings about the whole that begins here. */
        public void warnOfWhole(String found, String fix) {
            problems.add(Problems.Kind.WARNING, this, found, found, "", fix);
        }
    }

    enum Kind {
        TEXT,
        NUMBER,
        BOOLEAN,
        NULL
    }

    /** @param text as it is written, without quotes */
    record Scalar(Position position, String text, Kind kind) implements Yaml {
        @Override
        public String describe() {
            return switch (kind) {
                case TEXT -> "\"" + cut(text) + "\"";
                case NUMBER, BOOLEAN -> cut(text);
                case NULL -> "nothing";
            };
        }
    }

    record Sequence(Position position, List<Yaml> items) implements Yaml {
        public Sequence {
            items = List.copyOf(items);
        }

        @Override
        public String describe() {
            return items.isEmpty() ? "an empty list" : "a list";
        }
    }

    record Entry(Position key, Yaml value) {}

    /** Keys with values, in the order of the file. */
    record Mapping(Position position, Map<String, Entry> entries) implements Yaml {
        public Mapping {
            entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        }

        @Override
        public String describe() {
            return entries.isEmpty() ? "an empty map" : "a map of " + cut(String.join(", ", entries.keySet()));
        }

        public boolean has(String key) {
            return entries.containsKey(key);
        }

        /** The position of a key, which has to be there. */
        public Position key(String key) {
            return Objects.requireNonNull(entries.get(key)).key();
        }

        public Optional<Yaml> get(String key) {
            return Optional.ofNullable(entries.get(key)).map(Entry::value);
        }

        /** What is below a key, which needs a map; nothing without the key. */
        public Map<String, Entry> entries(String key, String expected) {
            return get(key).map(value -> value.asEntries(expected)).orElse(Map.of());
        }

        public Optional<String> text(String key, String expected) {
            return get(key).flatMap(value -> value.asText(expected));
        }

        /** The value, which has to be there. */
        public Optional<Yaml> required(String key, String expected, String fix) {
            if (!has(key)) {
                position.refuseWhole("no " + key, expected, fix);
            }
            return get(key);
        }

        /** These entries, and those of another map that have other keys. */
        public Mapping over(Mapping other) {
            Map<String, Entry> all = new LinkedHashMap<>(other.entries);
            all.putAll(entries);
            return new Mapping(position, all);
        }

        public Mapping only(Predicate<String> isWanted) {
            Map<String, Entry> some = new LinkedHashMap<>(entries);
            some.keySet().removeIf(isWanted.negate());
            return new Mapping(position, some);
        }

        public Mapping without(String key) {
            return only(each -> !each.equals(key));
        }

        /** Reports each key that is not one of these. */
        public void allowOnly(Collection<String> known) {
            allowOnly(known, key -> "");
        }

        /** @param elsewhere where a key belongs; empty if it may be misspelled */
        public void allowOnly(Collection<String> known, UnaryOperator<String> elsewhere) {
            entries.forEach((key, entry) -> {
                if (!known.contains(key)) {
                    String other = elsewhere.apply(key);
                    entry.key.refuseKey(known, other.isEmpty() ? Nearest.hint(key, known) : other);
                }
            });
        }
    }

    /** How to write a value of another type, if that can be told from what is there. */
    final class Fixes {
        private static final Pattern NO_SPACE = Pattern.compile("[A-Za-z][A-Za-z0-9.-]*:\\S.*");
        private static final Pattern NO_COLON = Pattern.compile("[a-z][a-z0-9.-]*(?: | *= *)\\S+");
        private static final String INDENT = "indent the lines that belong to it by two spaces more than it";

        private Fixes() {}

        private static String toMap(Yaml value) {
            if (value instanceof Sequence) {
                return "write a map: a line key: value for each, without a - before it";
            }
            if (!(value instanceof Scalar scalar)) {
                return "";
            }
            if (scalar.kind() == Kind.NULL) {
                return INDENT;
            }
            if (NO_SPACE.matcher(scalar.text()).matches()) {
                return "put a space after the colon: " + scalar.text().replaceFirst(":", ": ");
            }
            return NO_COLON.matcher(scalar.text()).matches()
                    ? "put a colon after the key: " + scalar.text().replaceFirst("[ =]+", ": ")
                    : "";
        }

        public static String toList(Yaml value) {
            if (value instanceof Mapping mapping) {
                return mapping.entries().isEmpty() ? "" : "write a list: begin each item with a -";
            }
            if (value instanceof Scalar scalar) {
                return scalar.kind() == Kind.NULL ? INDENT : "write a list: [" + scalar.text() + "]";
            }
            return "";
        }
    }
}
