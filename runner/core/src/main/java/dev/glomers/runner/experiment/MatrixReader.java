package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Secret;
import dev.glomers.runner.support.LookalikeNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads {@code matrix}, {@code exclude} and {@code include}, and finds the parameters that their names stand for. */
final class MatrixReader {
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,9}) *(?:\\.{2,3}|-|to) *([0-9]{1,9})");
    /** For a longer range, the advice has only its ends and its middle. */
    private static final int MAX_LISTED = 10;

    private final Parameters parameters;
    private final List<Yaml.Scalar> nodes;
    /** By how their names look: macOS writes an accent in a directory's name as a character of its own. */
    private final Map<String, Yaml.Scalar> nodesByLook = new LinkedHashMap<>();
    /** The positions of names that no parameter has: one mistake each, wherever they are used. */
    private final Map<String, List<Yaml.Position>> unknown = new LinkedHashMap<>();

    /** @param nodes the names of the experiment's {@code nodes}, an axis of every matrix; may be empty */
    MatrixReader(Parameters parameters, List<Yaml.Scalar> nodes) {
        this.parameters = parameters;
        this.nodes = nodes;
        nodes.forEach(node -> nodesByLook.put(LookalikeNames.of(node.text()), node));
    }

    /**
     * The case's matrix; without axes, one empty combination. A case replaces single axes of the experiment, and other
     * keys as a whole.
     */
    Matrix read(Yaml.Mapping shared, Yaml.Mapping own) {
        Map<String, Matrix.Axis> given = axes(shared);
        given.putAll(axes(own));
        if (given.isEmpty()) {
            refuseEmpty(shared);
            refuseEmpty(own);
        }
        Map<String, Matrix.Axis> axes = new LinkedHashMap<>();
        if (!nodes.isEmpty()) {
            // They vary slowest. A matrix that lists some of them has only these.
            axes.put(
                    Parameters.NODE,
                    new Matrix.Axis(Parameters.NODE, nodes.get(0).position(), nodes));
        }
        axes.putAll(given);
        Yaml.Mapping all = own.over(shared);
        List<Yaml> includes = ExperimentKeys.items(all, "include");
        if ((long) includes.size() * nodes.size() > Matrix.MAX_COMBINATIONS) {
            String found = includes.size() + " items for each of " + nodes.size() + " nodes";
            all.key("include").refuse(found, "at most " + Matrix.MAX_COMBINATIONS + " configurations", "remove some");
            includes = List.of();
        }
        return new Matrix(
                List.copyOf(axes.values()),
                ExperimentKeys.items(all, "exclude").stream()
                        .map(item -> exclude(item, axes.keySet()))
                        .toList(),
                includes.stream().flatMap(item -> forEachNode(values(item))).toList());
    }

    private Stream<SortedMap<String, Yaml.Scalar>> forEachNode(SortedMap<String, Yaml.Scalar> values) {
        if (nodes.isEmpty() || values.containsKey(Parameters.NODE)) {
            return Stream.of(values);
        }
        return nodes.stream().map(node -> {
            SortedMap<String, Yaml.Scalar> each = new TreeMap<>(values);
            each.put(Parameters.NODE, node);
            return each;
        });
    }

    private static void refuseEmpty(Yaml.Mapping entries) {
        if (entries.get("matrix").orElse(null) instanceof Yaml.Mapping matrix
                && matrix.entries().isEmpty()) {
            String fix = "add a list such as node-count: [5, 25], or remove the key";
            matrix.refuse("an empty matrix", "at least one parameter", fix);
        }
    }

    private Map<String, Matrix.Axis> axes(Yaml.Mapping entries) {
        Map<String, Matrix.Axis> axes = new LinkedHashMap<>();
        ExperimentKeys.entries(entries, "matrix").forEach((name, entry) -> {
            if (parameters.resolve(name).isEmpty() && ExperimentKeys.isMisplaced(name, entry.key(), "matrix")) {
                return;
            }
            String parameter = resolve(name, entry.key()).name();
            List<Yaml.Scalar> values = distinct(parameter, entry.value()).stream()
                    .map(value -> named(parameter, value))
                    .toList();
            values.forEach(value -> refuseCredential(parameter, value));
            axes.put(parameter, new Matrix.Axis(parameter, entry.key(), values));
        });
        return axes;
    }

    private static List<Yaml.Scalar> distinct(String parameter, Yaml value) {
        List<Yaml.Scalar> values = new ArrayList<>();
        Map<String, String> seen = new TreeMap<>();
        String fix = fixForRange(value).orElse(Yaml.Fixes.toList(value));
        for (Yaml item : value.asList("a list of at least one value, such as [5, 25]", fix)) {
            item.asValue("single values").ifPresent(scalar -> {
                String earlier = seen.putIfAbsent(CanonicalValues.of(parameter, scalar.text()), scalar.text());
                if (earlier != null) {
                    String why = earlier.equals(scalar.text()) ? "" : "it is the same value as " + Yaml.cut(earlier);
                    item.refuse(item.describe() + " a second time", "each value once", why);
                }
                values.add(scalar);
            });
        }
        return values;
    }

    /** Spells out a range such as {@code 3..5}, which a matrix does not accept. Empty for any other value. */
    static Optional<String> fixForRange(Yaml value) {
        Matcher range = RANGE.matcher(value instanceof Yaml.Scalar scalar ? scalar.text() : "");
        if (!range.matches()) {
            return Optional.empty();
        }
        long first = Long.parseLong(range.group(1));
        long last = Long.parseLong(range.group(2));
        LongStream values = Math.abs(last - first) < MAX_LISTED
                ? LongStream.rangeClosed(Math.min(first, last), Math.max(first, last))
                : LongStream.of(first, (first + last) / 2, last);
        return Optional.of(
                "list the values below matrix, as in " + values.boxed().toList());
    }

    private Matrix.Exclude exclude(Yaml item, Set<String> axes) {
        SortedMap<String, Set<String>> values = new TreeMap<>();
        item.asEntries("a map of the matrix's parameters to values").forEach((name, entry) -> {
            String parameter = resolve(name, entry.key()).name();
            if (!unknown.containsKey(name) && !axes.contains(parameter)) {
                String expected = axes.isEmpty()
                        ? "a matrix with it: there is none"
                        : "one of the matrix's: " + String.join(", ", axes);
                entry.key().refuse("a parameter that does not vary", expected, "");
            }
            values.put(parameter, oneOrMore(parameter, entry.value()));
        });
        return new Matrix.Exclude(item.position(), values);
    }

    SortedMap<String, Set<String>> when(Yaml value) {
        SortedMap<String, Set<String>> when = new TreeMap<>();
        value.asEntries("a map of parameters to values").forEach((name, entry) -> {
            String parameter = resolve(name, entry.key()).name();
            when.put(parameter, oneOrMore(parameter, entry.value()));
        });
        return when;
    }

    private Yaml.Scalar named(String parameter, Yaml.Scalar given) {
        Yaml.Scalar node = parameter.equals(Parameters.NODE) ? nodesByLook.get(LookalikeNames.of(given.text())) : null;
        return node == null ? given : new Yaml.Scalar(given.position(), node.text(), given.kind());
    }

    /** @param parameter whose values these are; empty if they are names of cases */
    Set<String> oneOrMore(String parameter, Yaml value) {
        List<Yaml.Scalar> values = value instanceof Yaml.Sequence
                ? distinct(parameter, value)
                : value.asValue("a value, or a list of values").stream().toList();
        return values.stream()
                .map(each ->
                        CanonicalValues.of(parameter, named(parameter, each).text()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private SortedMap<String, Yaml.Scalar> values(Yaml item) {
        SortedMap<String, Yaml.Scalar> values = new TreeMap<>();
        item.asMap("a map of parameters to values").ifPresent(map -> {
            if (map.entries().isEmpty()) {
                map.refuse("at least one parameter", "");
            }
            map.entries().forEach((name, entry) -> {
                String parameter = resolve(name, entry.key()).name();
                entry.value()
                        .asValue("a single value")
                        .ifPresent(scalar -> values.put(parameter, named(parameter, scalar)));
            });
        });
        values.forEach(MatrixReader::refuseCredential);
        return values;
    }

    /** The parameter of that name. An unknown one counts as an argument, so that the rest can be checked. */
    Parameters.Parameter resolve(String name, Yaml.Position position) {
        if (Tunable.isVariable(name)) {
            checkVariable(name.substring(Tunable.ENVIRONMENT_PREFIX.length()), position);
        }
        return parameters.resolve(name).orElseGet(() -> {
            unknown.computeIfAbsent(name, first -> new ArrayList<>()).add(position);
            return Parameters.argument(name);
        });
    }

    private static void checkVariable(String variable, Yaml.Position position) {
        if (!VARIABLE.matcher(variable).matches()) {
            position.refuse("\"" + variable + "\"", "an environment variable: letters, digits and underscores", "");
        }
    }

    /** Results show the values that vary, and the ids of tests consist of them. */
    static void refuseCredential(String parameter, Yaml.Scalar value) {
        if (TestOption.of(parameter).isEmpty() && Secret.isCredential(parameter, value.text())) {
            value.refuse(
                    "a value that looks like a credential",
                    "one that results may show",
                    "write it in the env or args of the node, where it is hidden. To compare values, give each an entry of nodes");
        }
    }

    Set<String> unknown() {
        return unknown.keySet();
    }

    /** Reports each unknown name. Call it when everything has been read. */
    void reportUnknownNames() {
        unknown.forEach((name, positions) -> {
            Yaml.Position first = positions.get(0);
            Set<Integer> others = new TreeSet<>();
            positions.forEach(position -> others.add(position.at().line()));
            others.remove(first.at().line());
            List<String> lines = others.stream().map(String::valueOf).toList();
            String also = others.isEmpty()
                    ? ""
                    : "; the same name is in line" + (others.size() == 1 ? " " : "s ") + String.join(" and ", lines);
            first.refuse("an unknown key", "one of " + String.join(", ", parameters.known()) + also, hint(name));
        });
    }

    private String hint(String name) {
        Optional<String> near =
                Parameters.optionMeantBy(name).map(TestOption::label).or(() -> Nearest.to(name, parameters.known()));
        String argument = Parameters.ARGUMENT_PREFIX + name;
        if (near.isPresent()) {
            return "did you mean " + near.get() + "?"
                    + (parameters.hasCommands() ? " An argument of your node is written " + argument + "." : "");
        }
        return parameters.hasCommands()
                ? "write " + argument + " if it is an argument of your node"
                : parameters.ownerElsewhere(name);
    }
}
