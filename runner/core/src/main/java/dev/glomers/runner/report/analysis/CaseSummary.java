package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toSet;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tests that are compared with each other: those of one case, or of several cases that ask the same.
 *
 * @param name of the cases; empty if they are the whole run
 * @param axes the compared one, and then the others that distinguish the configurations
 * @param choice what the user has asked for, as far as it applies to these tests
 */
public record CaseSummary(
        String name, List<CellRecord> cells, List<Metric> metrics, List<Dimension> axes, ReportChoice choice) {
    /** The axes of a case that asks what each fault does. */
    private static final List<String> FAULTS = List.of(Axes.NEMESIS);

    /** Each test of the run is in one summary, unless its design repeats another. Those that the user has asked for come first. */
    public static List<CaseSummary> of(Variation variation) {
        Collection<List<CellRecord>> cases =
                CellGroup.by(variation.cells(), CellRecord::name).values();
        boolean areRivals = areRivals(variation.cells());
        List<CaseSummary> summaries = new ArrayList<>();
        CellGroup.by(cases, ofCase -> question(variation, ofCase, areRivals)).forEach((question, alike) -> {
            List<CellRecord> cells = alike.stream().flatMap(List::stream).toList();
            List<String> names = alike.stream()
                    .map(ofCase -> SafeText.visible(ofCase.get(0).name()))
                    .toList();
            boolean isWholeRun = alike.size() == cases.size();
            summaries.add(
                    question.equals(FAULTS) && alike.size() > 1
                            ? ofFaults(isWholeRun ? "" : "faults", cells)
                            : ofDistinct(variation, isWholeRun ? "" : Enumeration.some(names, 3), cells));
        });
        summaries.sort(comparing((CaseSummary it) -> it.choice().by().isEmpty()).thenComparing(it -> !it.isChosen()));
        return summaries;
    }

    /** Students get their own results, even if they have handed in the same program. */
    private static CaseSummary ofDistinct(Variation variation, String name, List<CellRecord> cells) {
        ReportChoice choice = variation.choiceOf(cells.get(0));
        CaseSummary all = of(name, cells, choice);
        return all.isComparable() && !variation.isClass()
                ? of(name, Designs.distinct(variation.run(), cells), choice)
                : all;
    }

    private static CaseSummary of(String name, List<CellRecord> cells, ReportChoice choice) {
        List<String> named = CaseAxes.named(cells, choice.by());
        List<Dimension> axes = CaseAxes.of(cells, named.isEmpty() ? CaseAxes.byDefault(cells) : named);
        List<Metric> metrics = choice.knownMetrics().isEmpty() ? defaultMetrics(cells) : choice.knownMetrics();
        return new CaseSummary(
                name, cells, metrics, axes, new ReportChoice(choice.metrics(), named.isEmpty() ? "" : choice.by()));
    }

    /** The cases can have different workloads, so only the share of successes is comparable. Old runs do not know which were served. */
    private static CaseSummary ofFaults(String name, List<CellRecord> cells) {
        Metric share = new CellGroup(cells).figures(Metric.SERVED_FRACTION).isEmpty()
                ? Metric.OK_FRACTION
                : Metric.SERVED_FRACTION;
        return new CaseSummary(name, cells, List.of(share), CaseAxes.of(cells, FAULTS), ReportChoice.NONE);
    }

    /** Cases share a summary if this is equal for them. */
    private static List<?> question(Variation variation, List<CellRecord> ofCase, boolean areRivals) {
        ReportChoice choice = variation.choiceOf(ofCase.get(0));
        if (areRivals || Axes.of(ofCase).isEmpty() || choice.by().equals(ReportChoice.CASE)) {
            return List.of(choice);
        }
        if (choice.equals(ReportChoice.NONE) && Axes.of(ofCase).equals(FAULTS)) {
            return FAULTS;
        }
        return List.of(choice, choice.by().isEmpty() ? ofCase.get(0).name() : Axes.of(ofCase));
    }

    /** Whether there are several cases, and all get the same tests and limits, so that only their nodes can differ. */
    static boolean areRivals(List<CellRecord> cells) {
        List<String> conditions = Stream.concat(Axes.TASKS.stream(), Axes.ofConditions(cells).stream())
                .toList();
        Collection<List<CellRecord>> cases =
                CellGroup.by(cells, CellRecord::name).values();
        Stream<List<?>> tasks = cases.stream()
                .map(ofCase -> List.of(
                        new TreeSet<>(Axes.labels(ofCase, conditions)),
                        limits(ofCase).collect(toSet())));
        return cases.size() > 1 && tasks.distinct().count() == 1;
    }

    private static Stream<Bound> limits(List<CellRecord> cells) {
        return cells.stream()
                .flatMap(cell -> cell.expectations().stream())
                .flatMap(result -> Bound.of(result).stream());
    }

    /** Messages, the median latency, and the metrics with a limit, unless they are 0 in all tests. */
    private static List<Metric> defaultMetrics(List<CellRecord> cells) {
        CellGroup all = new CellGroup(cells);
        Metric latency = all.figures(Metric.STABLE_P50).isEmpty() ? Metric.OP_P50 : Metric.STABLE_P50;
        List<Metric> metrics = Stream.concat(
                        Stream.of(Metric.MSGS_PER_OP, latency), limits(cells).map(Bound::metric))
                .distinct()
                .filter(metric -> all.figures(metric).stream().anyMatch(value -> value != 0))
                .toList();
        return metrics.isEmpty() ? List.of(Metric.THROUGHPUT) : metrics;
    }

    /** Imported tests are no experiment: the program may have changed from each test to the next. */
    public static boolean isMatrix(Variation variation) {
        return !variation.isClass() && !variation.run().manifest().engine().equals(RunManifest.IMPORTED);
    }

    /** Whether the user has named the metrics or the axis. */
    public boolean isChosen() {
        return !choice.equals(ReportChoice.NONE);
    }

    /** False for a single configuration, and for a list of unrelated cases such as the challenges. */
    public boolean isComparable() {
        return !choice.by().isEmpty() || !CaseAxes.withinCases(cells).isEmpty() || areRivals(cells);
    }

    public Dimension by() {
        return axes.get(0);
    }

    public List<Dimension> axesBeside(Dimension axis) {
        return axes.stream().filter(other -> !other.equals(axis)).toList();
    }

    /** The axis whose values compete with each other. Programs for different workloads do so only if the user says so. */
    public Optional<Dimension> designs() {
        boolean hasOneTask = isComparable() && !Axes.varies(cells, "workload");
        return axes.stream()
                .filter(axis -> axis.isOfPrograms()
                        && (hasOneTask || axis.equals(by()) && !choice.by().isEmpty()))
                .findFirst();
    }

    /** The options that differ between the cases without being an axis, and so may explain a difference. */
    public List<String> confounders() {
        return Axes.ofConditions(cells).stream()
                .filter(option ->
                        axes.stream().noneMatch(axis -> axis.parameters().contains(option)))
                .toList();
    }

    public boolean comparesDesigns() {
        return designs().filter(by()::equals).isPresent();
    }

    /** The index of the test's value on each axis. */
    public List<Integer> position(CellRecord cell) {
        return axes.stream().map(axis -> axis.indexOf(cell)).toList();
    }
}
