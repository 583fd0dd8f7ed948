package dev.glomers.runner.report.chart;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.answer.Finding;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the explorer shows of one case, or of its history. The mean of each configuration is calculated here, and {@code view.js}
 * averages those of several settings.
 *
 * @param axes the compared one comes first
 * @param lines the name of the axis that gets lines at first; empty for none, as with {@code panels}
 * @param points the configurations, each as the indexes of its values on the axes
 * @param tests for each point, the indexes of its tests in the run; empty in a history
 * @param metrics the one to show at first comes first
 */
public record ExplorerData(
        String name,
        List<Axis> axes,
        String lines,
        String panels,
        List<List<Integer>> points,
        List<List<Integer>> tests,
        List<Column> metrics) {
    /** The last digits would only make the page larger. */
    private static final MathContext DIGITS = new MathContext(9);

    /**
     * An axis.
     *
     * @param numbers the positions of the values; empty if they have no order
     * @param links the page of each value; empty unless the values are runs
     */
    public record Axis(
            String name,
            String title,
            List<String> values,
            List<String> labels,
            List<Double> numbers,
            int pin,
            List<String> links) {
        public static List<Axis> of(ChartView view) {
            return view.summary().axes().stream()
                    .map(axis -> new Axis(
                            axis.name(),
                            axis.title(),
                            axis.values(),
                            axis.labels(),
                            axis.numbers(),
                            view.pin(axis),
                            List.of()))
                    .toList();
        }
    }

    /**
     * One metric at each point.
     *
     * @param compared the indexes of the points over which the metric's finding averages; empty if it has no finding
     * @param limits by the index of the point
     * @param steps in a history, a letter for each point: {@code !} for a step, {@code x} for a failed run, or a space
     */
    public record Column(
            String name,
            String title,
            String unit,
            List<@Nullable BigDecimal> means,
            List<Integer> compared,
            Map<Integer, List<Double>> limits,
            String steps) {
        public static Column of(Metric metric, List<Sample> samples, String steps) {
            Column column = new Column(
                    metric.label(),
                    Numbers.nameWithUnit(metric),
                    metric.unit().name().toLowerCase(Locale.ROOT),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new TreeMap<>(),
                    steps);
            samples.forEach(sample -> column.means.add(sample.size() == 0 ? null : rounded(sample.mean())));
            return column;
        }

        private static BigDecimal rounded(double value) {
            return new BigDecimal(value, DIGITS)
                    .setScale(12, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros();
        }
    }

    /** All cases of the run that have measured something. */
    public static List<ExplorerData> of(Variation variation, List<Finding> findings) {
        Map<String, Integer> indexes = new TreeMap<>();
        variation.cells().forEach(cell -> indexes.put(cell.id(), indexes.size()));
        return CaseSummary.of(variation).stream()
                .map(summary -> of(summary, indexes, findings))
                .filter(it -> !it.metrics().isEmpty())
                .toList();
    }

    private static ExplorerData of(CaseSummary summary, Map<String, Integer> indexes, List<Finding> findings) {
        Map<List<Integer>, List<CellRecord>> points = CellGroup.by(summary.cells(), summary::position);
        List<List<CellRecord>> tests = List.copyOf(points.values());
        Map<Metric, Column> columns = new LinkedHashMap<>();
        Stream.concat(summary.metrics().stream(), Stream.of(Metric.values()))
                .filter(metric -> summary.cells().stream().anyMatch(cell -> cell.metric(metric) != null))
                .forEach(metric -> columns.computeIfAbsent(metric, any -> column(metric, tests)));
        List<List<Integer>> positions = List.copyOf(points.keySet());
        for (Finding finding : findings) {
            Column column = columns.get(finding.metric());
            if (column != null && finding.summary().name().equals(summary.name())) {
                comparedPositions(finding).map(positions::indexOf).forEach(column.compared()::add);
            }
        }
        ChartView view = ChartView.of(summary);
        return new ExplorerData(
                summary.name(),
                Axis.of(view),
                view.lines().map(Dimension::name).orElse(""),
                view.panels().map(Dimension::name).orElse(""),
                positions,
                tests.stream()
                        .map(repeats -> repeats.stream()
                                .map(cell -> indexes.getOrDefault(cell.id(), 0))
                                .toList())
                        .toList(),
                List.copyOf(columns.values()));
    }

    private static Stream<List<Integer>> comparedPositions(Finding finding) {
        return finding.settings().stream()
                .flatMap(setting -> setting.alternatives().stream())
                .flatMap(configuration -> configuration.cells().stream().limit(1))
                .map(finding.summary()::position);
    }

    private static Column column(Metric metric, List<List<CellRecord>> points) {
        Column column = Column.of(
                metric,
                points.stream()
                        .map(repeats -> Alternative.sample(repeats, metric))
                        .toList(),
                "");
        for (int point = 0; point < points.size(); point++) {
            column.limits().put(point, Numbers.limits(points.get(point), metric));
        }
        column.limits().values().removeIf(List::isEmpty);
        return column;
    }
}
