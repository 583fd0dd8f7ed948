package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** The key {@code report} of a case: which metrics its report shows, and along which axis it compares them. */
record ReportKey(List<Metric> metrics, Optional<Yaml.Scalar> by) {
    static final String KEY = "report";

    /** A case replaces single keys of the experiment's {@code report}. */
    static ReportKey read(Yaml.Mapping shared, Yaml.Mapping own) {
        Yaml.Mapping entries = entriesOf(own).over(entriesOf(shared));
        return new ReportKey(
                entries.get("metrics").map(ReportKey::readMetrics).orElse(List.of()),
                entries.get("by").flatMap(value -> value.asValue("one parameter, such as nemesis")));
    }

    private static Yaml.Mapping entriesOf(Yaml.Mapping parent) {
        Yaml.Mapping entries = new Yaml.Mapping(parent.position(), ExperimentKeys.entries(parent, KEY));
        entries.allowOnly(ExperimentKeys.REPORT.names());
        return entries;
    }

    private static List<Metric> readMetrics(Yaml value) {
        List<Yaml> items = value instanceof Yaml.Sequence ? value.asList("at least one metric") : List.of(value);
        return items.stream()
                .flatMap(item -> MetricNames.read(item).stream())
                .distinct()
                .toList();
    }

    ReportChoice choice() {
        return new ReportChoice(metrics.stream().map(Metric::label).toList(), axis());
    }

    /** The axis under the name that it has in cells; empty without the key {@code by}. */
    private String axis() {
        return by.map(word ->
                        Parameters.named(ReportChoice.axisNamed(word.text())).name())
                .orElse("");
    }

    /** Reports each {@code by} that does not vary among the cells which it is to compare. */
    static void checkAxes(List<Case> cases, List<Cell> cells) {
        Map<String, Set<String>> varyingByAxis = new TreeMap<>();
        CellGroup.by(cells, cell -> cell.report().by()).forEach((axis, compared) -> {
            if (!axis.isEmpty()) {
                varyingByAxis.put(axis, varyingIn(compared));
            }
        });
        for (Case each : cases) {
            ReportKey report = each.report();
            Set<String> varying = varyingByAxis.get(report.axis());
            if (varying != null && !varying.contains(report.axis())) {
                report.refuseAxis(varying);
            }
        }
    }

    private static Set<String> varyingIn(List<Cell> cells) {
        Set<String> names = new TreeSet<>();
        cells.forEach(cell -> names.addAll(cell.parameters().keySet()));
        names.removeAll(CellGroup.REPETITION);
        // The entries of nodes always count, because a pattern may find only one directory today.
        names.removeIf(name -> !name.equals(Parameters.NODE)
                && !varies(cells, cell -> cell.parameters().getOrDefault(name, "")));
        if (names.stream().anyMatch(ReportKey::describesProgram)) {
            names.add(ReportChoice.DESIGN);
        }
        if (varies(cells, Cell::name)) {
            names.add(ReportChoice.CASE);
        }
        return names;
    }

    private static boolean describesProgram(String parameter) {
        return TestOption.of(parameter).isEmpty()
                && !List.of(Parameters.WORKLOAD, CaseScenario.KEY).contains(parameter);
    }

    private static boolean varies(List<Cell> cells, Function<Cell, String> value) {
        return cells.stream().map(value).distinct().count() > 1;
    }

    private void refuseAxis(Set<String> varying) {
        Yaml.Scalar written = by.orElseThrow();
        String expected =
                varying.isEmpty() ? "a parameter with several values" : "one of " + String.join(", ", varying);
        written.position()
                .refuseAsConsequence(
                        written.describe() + ", which does not vary here", expected, fix(written.text(), varying));
    }

    private static String fix(String word, Set<String> varying) {
        if (Metric.of(word).isPresent()) {
            return word + " is a metric: write it after metrics";
        }
        if (TestOption.of(word).isPresent() || varying.isEmpty()) {
            return "list several values of the parameter below matrix, or remove by";
        }
        return Parameters.optionMeantBy(word)
                .map(TestOption::label)
                .filter(varying::contains)
                .map(option -> "did you mean " + option + "?")
                .orElseGet(() -> Nearest.hint(word, varying));
    }
}
