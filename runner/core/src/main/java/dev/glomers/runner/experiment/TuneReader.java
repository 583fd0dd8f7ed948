package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A case's {@code tune}: parameters of the node, each with a range or a list of values, for the cells that fit
 * {@code when}.
 */
record TuneReader(Map<Tunable, Yaml.Position> tunables, SortedMap<String, Set<String>> when) {
    private static final String EXPECTED = "a range such as {from: 50 ms, to: 2 s}, or a list of values";
    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,12}(?:\\.[0-9]{1,6})?) *([A-Za-z%]*)");
    private static final Map<String, Double> MILLIS = Map.of("ms", 1.0, "s", 1000.0, "min", 60_000.0);

    /** A number as it is written: {@code 50 ms}. */
    private record Bound(double number, boolean isWhole, String unit) {
        /** Times of different units become comparable. */
        Bound inMillis() {
            double millis = number * MILLIS.getOrDefault(unit, 1.0);
            return new Bound(millis, millis == Math.rint(millis), "ms");
        }
    }

    static TuneReader read(Yaml.Mapping entries, MatrixReader matrixReader) {
        Map<Tunable, Yaml.Position> tunables = new LinkedHashMap<>();
        SortedMap<String, Set<String>> when = new TreeMap<>();
        ExperimentKeys.entries(entries, "tune").forEach((name, entry) -> {
            if (name.equals("when")) {
                when.putAll(matrixReader.when(entry.value()));
            } else if (!ExperimentKeys.TUNE.has(name)) {
                name(name, entry.key(), matrixReader)
                        .flatMap(known -> tunable(known, entry.value()))
                        .ifPresent(tunable -> tunables.put(tunable, entry.key()));
            }
        });
        return new TuneReader(tunables, when);
    }

    /** What may be tuned in a cell with these parameters. */
    List<Tunable> of(Map<String, String> parameters) {
        return when.isEmpty() || ExpectationReader.matches(when, CanonicalValues.of(parameters, Function.identity()))
                ? List.copyOf(tunables.keySet())
                : List.of();
    }

    private static Optional<String> name(String name, Yaml.Position position, MatrixReader matrixReader) {
        Parameters.Parameter parameter = matrixReader.resolve(name, position);
        if (parameter.isArgument() || Tunable.isVariable(name)) {
            return Optional.of(parameter.name());
        }
        return position.refuse(
                name + ", which is not a parameter of the node",
                "an argument or an environment variable of the node",
                "write it below matrix, or " + Parameters.ARGUMENT_PREFIX + name + " if the node has such an argument");
    }

    private static Optional<Tunable> tunable(String name, Yaml value) {
        if (value instanceof Yaml.Sequence sequence) {
            Set<String> values = new LinkedHashSet<>();
            sequence.items()
                    .forEach(item -> item.asValue("single values").ifPresent(each -> {
                        MatrixReader.refuseCredential(name, each);
                        values.add(each.text());
                    }));
            if (values.size() < 2) {
                return value.refuse("at least two different values", "add some, or write the value below args in node");
            }
            return Optional.of(new Tunable(name, List.copyOf(values), false));
        }
        if (!(value instanceof Yaml.Mapping range)) {
            return value.refuse(EXPECTED, "");
        }
        range.allowOnly(ExperimentKeys.RANGE.names());
        Optional<Bound> from = range.required("from", EXPECTED, "").flatMap(TuneReader::bound);
        Optional<Bound> to = range.required("to", EXPECTED, "").flatMap(TuneReader::bound);
        return from.flatMap(first -> to.flatMap(last -> range(name, range.key("to"), first, last)));
    }

    private static Optional<Bound> bound(Yaml value) {
        String expected = "a number, with or without a unit: 50 ms";
        Optional<String> text = value.asText(expected);
        Matcher form = NUMBER.matcher(text.orElse(""));
        if (!form.matches()) {
            text.ifPresent(it -> value.refuse(expected, "list other values: [a, b]"));
            return Optional.empty();
        }
        double number = Double.parseDouble(form.group(1));
        return Optional.of(new Bound(number, !form.group(1).contains("."), form.group(2)));
    }

    private static Optional<Tunable> range(String name, Yaml.Position end, Bound first, Bound last) {
        boolean areTimes = MILLIS.containsKey(first.unit()) && MILLIS.containsKey(last.unit());
        Bound from = areTimes ? first.inMillis() : first;
        Bound to = areTimes ? last.inMillis() : last;
        if (!from.unit().equals(to.unit())) {
            String found = "the unit \"" + to.unit() + "\", and \"" + from.unit() + "\" in from";
            return end.refuse(found, "the same unit in both", "");
        }
        if (to.number() <= from.number()) {
            return end.refuse("no more than from", "a larger number than from", "exchange them");
        }
        boolean areWhole = from.isWhole() && to.isWhole();
        return Optional.of(Tunable.range(name, from.number(), to.number(), areWhole, from.unit()));
    }
}
