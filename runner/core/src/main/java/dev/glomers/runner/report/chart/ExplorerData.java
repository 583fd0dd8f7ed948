package dev.glomers.runner.report.chart;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SettingWords;
import dev.glomers.runner.support.statistics.Estimate;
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
 * What {@code explorer.js} shows of one case, or of its history. The script only selects and draws: means and
 * intervals are calculated here.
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
    private static final double ERROR_RATE_OF_BARS = 0.05;

    /** The last digits would only make the page larger. */
    private static final MathContext DIGITS = new MathContext(6);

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
                            SettingWords.axis(axis.name()),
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
     * @param margins half the width of the 95 % confidence interval of each mean
     * @param limits by the index of the point
     * @param steps in a history, a letter for each point: {@code !} for a step, {@code x} for a failed run, or a space
     */
    public record Column(
            String name,
            String title,
            String unit,
            List<@Nullable BigDecimal> means,
            List<@Nullable BigDecimal> margins,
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
            Map<Integer, Double> quantiles = new TreeMap<>();
            for (Sample sample : samples) {
                column.means.add(sample.size() == 0 ? null : rounded(sample.mean(), DIGITS));
                if (sample.size() < ChangeRule.FEWEST_REPEATS) {
                    column.margins.add(null);
                } else {
                    double quantile = quantiles.computeIfAbsent(
                            sample.size(),
                            size -> new Estimate(0, 1, size - 1)
                                    .interval(ERROR_RATE_OF_BARS)
                                    .high());
                    column.margins.add(rounded(
                            quantile * Estimate.standardError(sample.bySeed().values()), new MathContext(2)));
                }
            }
            return column;
        }

        private static BigDecimal rounded(double value, MathContext digits) {
            return new BigDecimal(value, digits)
                    .setScale(9, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros();
        }
    }

    /** All cases of the run that have measured something. */
    public static List<ExplorerData> of(Variation variation) {
        Map<String, Integer> indexes = new TreeMap<>();
        variation.cells().forEach(cell -> indexes.put(cell.id(), indexes.size()));
        return CaseSummary.of(variation).stream()
                .map(summary -> of(summary, indexes))
                .filter(it -> !it.metrics().isEmpty())
                .toList();
    }

    private static ExplorerData of(CaseSummary summary, Map<String, Integer> indexes) {
        Map<List<Integer>, List<CellRecord>> points = CellGroup.by(summary.cells(), summary::position);
        List<List<CellRecord>> tests = List.copyOf(points.values());
        Map<Metric, Column> columns = new LinkedHashMap<>();
        Stream.concat(summary.metrics().stream(), Stream.of(Metric.values()))
                .filter(metric -> summary.cells().stream().anyMatch(cell -> cell.metric(metric) != null))
                .forEach(metric -> columns.computeIfAbsent(metric, any -> column(metric, tests)));
        ChartView view = ChartView.of(summary);
        return new ExplorerData(
                summary.name(),
                Axis.of(view),
                view.lines().map(Dimension::name).orElse(""),
                view.panels().map(Dimension::name).orElse(""),
                List.copyOf(points.keySet()),
                tests.stream()
                        .map(repeats -> repeats.stream()
                                .map(cell -> indexes.getOrDefault(cell.id(), 0))
                                .toList())
                        .toList(),
                List.copyOf(columns.values()));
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
