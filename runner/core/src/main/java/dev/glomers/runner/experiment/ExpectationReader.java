package dev.glomers.runner.experiment;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Key;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads {@code expectations}: a map of {@code verdict} and metrics to limits, or a list of such maps, each perhaps for
 * some cells.
 */
record ExpectationReader(MatrixReader matrixReader, List<String> caseNames) {
    private static final String CASES = "cases";
    private static final String WHEN = "when";
    private static final String FAILURE = "failure";
    private static final List<CellStatus> VERDICTS = List.of(
            CellStatus.VALID,
            CellStatus.INVALID,
            CellStatus.UNKNOWN,
            CellStatus.HUNG,
            CellStatus.CRASHED,
            CellStatus.TIMED_OUT);

    /** An expectation, empty for any verdict, and its cells. Two in the same position are one, read for several cases. */
    record Group(
            Yaml.Position position,
            String metric,
            Optional<Expectation> expectation,
            Set<String> cases,
            SortedMap<String, Set<String>> when) {
        /** How many values to compare with a cell. */
        int size() {
            return Math.max(1, when.size());
        }

        boolean appliesTo(String caseName, Map<String, String> parameters) {
            return isForCase(caseName) && matches(when, parameters);
        }

        boolean isForCase(String caseName) {
            return cases.isEmpty() || cases.contains(caseName);
        }
    }

    /** Whether a cell's parameters have the values of a {@code when}. Both are {@link CanonicalValues}. */
    static boolean matches(SortedMap<String, Set<String>> when, Map<String, String> parameters) {
        return when.entrySet().stream()
                .allMatch(each -> each.getValue().contains(parameters.getOrDefault(each.getKey(), "")));
    }

    List<Group> read(Yaml.Mapping entries) {
        List<Group> all = new ArrayList<>();
        entries.get("expectations").ifPresent(given -> {
            List<Yaml> groups = given instanceof Yaml.Sequence sequence ? sequence.items() : List.of(given);
            groups.forEach(group -> group(group, all));
        });
        return all;
    }

    private void group(Yaml value, List<Group> all) {
        String expected = ExperimentKeys.expected("expectations");
        if (value instanceof Yaml.Scalar scalar && verdictOf(scalar.text()).isPresent()) {
            value.refuse(expected, "write {verdict: " + scalar.text() + "}");
            return;
        }
        value.asMap(expected).ifPresent(group -> {
            Set<String> cases = group.get(CASES).map(this::cases).orElse(Set.of());
            SortedMap<String, Set<String>> when =
                    group.get(WHEN).map(matrixReader::when).orElse(new TreeMap<>());
            List<String> failures =
                    group.get(FAILURE).map(given -> failures(given, group)).orElse(List.of());
            group.entries().forEach((key, entry) -> {
                if (key.equals(Expectation.Verdict.KEY)) {
                    verdict(entry.value(), failures)
                            .ifPresent(verdict -> all.add(new Group(entry.key(), key, verdict, cases, when)));
                } else if (!ExperimentKeys.EXPECTATION.has(key)) {
                    limit(key, entry)
                            .ifPresent(limit -> all.add(new Group(entry.key(), key, Optional.of(limit), cases, when)));
                }
            });
        });
    }

    private static List<String> failures(Yaml value, Yaml.Mapping group) {
        String expected = "a kind of failure or a signature, such as lost-element";
        List<Yaml> items = value instanceof Yaml.Sequence sequence ? sequence.items() : List.of(value);
        if (items.isEmpty()) {
            value.refuse(expected, "");
        }
        if (!(group.get(Expectation.Verdict.KEY).orElse(null) instanceof Yaml.Scalar verdict)
                || !Set.of("invalid", "hung", "crashed").contains(verdict.text())) {
            value.refuse("a failure without its verdict", "the verdict invalid, hung or crashed beside it", "");
        }
        return items.stream().flatMap(item -> item.asText(expected).stream()).toList();
    }

    /** Empty for a mistake; an empty expectation for any verdict. */
    private static Optional<Optional<Expectation>> verdict(Yaml value, List<String> failures) {
        String expected = "valid, invalid, unknown, hung, crashed, timed-out or any";
        return value.asText(expected).flatMap(text -> {
            Optional<Expectation> verdict = verdictOf(text).map(status -> new Expectation.Verdict(status, failures));
            if (verdict.isEmpty() && !text.equals("any")) {
                List<String> labels = VERDICTS.stream().map(CellStatus::label).toList();
                return value.refuse(expected, Nearest.hint(text, labels));
            }
            return Optional.of(verdict);
        });
    }

    private static Optional<CellStatus> verdictOf(String label) {
        return VERDICTS.stream().filter(status -> status.label().equals(label)).findFirst();
    }

    private static Optional<Expectation> limit(String key, Yaml.Entry entry) {
        Optional<Metric> metric = Metric.of(key);
        if (metric.isEmpty()) {
            List<String> known = knownKeys();
            entry.key().refuseKey(known, MetricNames.hintForHeading(key).orElseGet(() -> Nearest.hint(key, known)));
            return Optional.empty();
        }
        Yaml value = entry.value();
        String expected = Limit.example(metric.get());
        Optional<Limit> limit = value.asParsed(expected, text -> Limit.parse(text, metric.get()));
        Metric.Unit unit = metric.get().unit();
        limit.filter(it ->
                        it.comparison() == Limit.Comparison.EQUAL && !it.text().startsWith("="))
                .filter(it -> unit == Metric.Unit.RATIO || unit == Metric.Unit.MILLIS)
                .ifPresent(it -> value.position()
                        .warn(
                                value.describe() + ", which only exactly this value meets",
                                "write \"< " + it.text() + "\" if less is as good, or \"= " + it.text() + "\""));
        return limit.map(within -> new Expectation.Figure(metric.get(), within));
    }

    /** The keys of an expectation, with the names of all metrics in the place of their placeholder. */
    private static List<String> knownKeys() {
        List<String> known = new ArrayList<>();
        for (Key key : ExperimentKeys.EXPECTATION.keys()) {
            if (key.isPlaceholder()) {
                Arrays.stream(Metric.values()).map(Metric::label).forEach(known::add);
            } else {
                known.add(key.name());
            }
        }
        return known;
    }

    private Set<String> cases(Yaml value) {
        Set<String> names = matrixReader.oneOrMore("", value);
        for (String name : names) {
            if (caseNames.isEmpty()) {
                value.refuse("\"" + name + "\"", "no cases", "remove the key, since there are no cases");
            } else if (!caseNames.contains(name)) {
                String expected = "one of " + String.join(", ", caseNames);
                value.refuse("\"" + name + "\"", expected, Nearest.hint(name, caseNames));
            }
        }
        return names;
    }
}
