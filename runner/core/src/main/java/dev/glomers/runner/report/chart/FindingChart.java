package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.answer.Amounts;
import dev.glomers.runner.report.answer.Contest;
import dev.glomers.runner.report.answer.Finding;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The chart of a finding: a curve for a numeric axis, and bars for any other. Dots show the settings behind each mean. */
public record FindingChart(Finding finding) {
    private static final int HEIGHT = 200;

    /** The series of the legend. Those of the lines follow. */
    private static final int FAILED = 0;

    private static final int SETTINGS = 1;
    private static final int FIRST_LINE = 2;

    /**
     * @param value the index on the compared axis
     * @param figure in the unit of the chart's axis
     */
    private record Dot(int series, int value, double figure, String amount, String words) {}

    public Chart draw() {
        List<Dot> means = means();
        List<Dot> dots = dots();
        List<Double> figures =
                Stream.concat(means.stream(), dots.stream()).map(Dot::figure).toList();
        Dimension by = finding.summary().by();
        // A logarithmic axis would bend a straight line, and has no room for bars.
        Scale scale = finding.lines().isEmpty() || by.isNumeric()
                ? Scale.linear(figures.stream().reduce(0.0, Math::max))
                : Scale.over(figures, ChangeRule.isLatency(finding.metric()));
        Axis axis = isShare()
                ? new Axis(finding.metric().words() + " in %", scale.high() > 100 ? Scale.until(100) : scale)
                : new Axis(Numbers.nameWithUnit(finding.metric()), scale);
        Panel panel = by.isNumeric() ? curves(axis, means, dots) : rows(axis, means, dots);
        return Chart.of(finding.metric().words() + " by " + by.name(), legend(), List.of(panel));
    }

    private List<Chart.Entry> legend() {
        List<Chart.Entry> legend = new ArrayList<>();
        legend.add(new Chart.Entry(new MarkStyle("", MarkStyle.Shape.RED_CROSS, true), "not valid"));
        legend.add(new Chart.Entry(
                new MarkStyle("", MarkStyle.Shape.SMALL_CIRCLE, true),
                finding.contests().size() > 1 ? "one setting" : "one test"));
        for (String name : finding.lines().map(Dimension::labels).orElse(List.of("mean"))) {
            legend.add(new Chart.Entry(MarkStyle.ofAlternative(legend.size() - FIRST_LINE), name));
        }
        return legend;
    }

    private List<Dot> means() {
        List<Dot> means = new ArrayList<>();
        List<List<Contest>> lines = finding.settingsOfLines();
        List<Chart.Entry> legend = legend();
        for (int line = 0; line < lines.size(); line++) {
            for (int value = 0; value < finding.summary().by().size(); value++) {
                Optional<Double> mean = finding.mean(value, lines.get(line));
                if (mean.isPresent()) {
                    means.add(dot(
                            FIRST_LINE + line,
                            value,
                            mean.get(),
                            legend.get(FIRST_LINE + line).name()));
                }
            }
        }
        return means;
    }

    /** The settings, or the tests if there is only one setting. Lines replace them, but never the failed tests. */
    private List<Dot> dots() {
        Metric metric = finding.metric();
        boolean hasDotsOfSettings =
                finding.lines().isEmpty() && finding.contests().size() > 1;
        List<Dot> dots = new ArrayList<>();
        for (Contest setting : finding.contests()) {
            for (Alternative tests : setting.alternatives()) {
                for (CellRecord test : tests.cells()) {
                    Double figure = test.metric(metric);
                    if (figure != null
                            && (test.showsBrokenNodes() || finding.contests().size() == 1)) {
                        dots.add(dot(
                                test.showsBrokenNodes() ? FAILED : SETTINGS, tests.index(), figure, test.readableId()));
                    }
                }
                if (hasDotsOfSettings) {
                    finding.mean(tests.index(), List.of(setting))
                            .ifPresent(mean -> dots.add(dot(SETTINGS, tests.index(), mean, setting.label())));
                }
            }
        }
        return dots;
    }

    private Dot dot(int series, int value, double figure, String name) {
        String amount = Amounts.of(finding.metric(), figure);
        return new Dot(series, value, onAxis(figure), amount, SafeText.visible(name) + ": " + amount);
    }

    private boolean isShare() {
        return finding.metric().unit() == Metric.Unit.FRACTION;
    }

    private double onAxis(double figure) {
        return Math.max(0, isShare() ? 100 * figure : figure);
    }

    private Panel curves(Axis axis, List<Dot> means, List<Dot> dots) {
        Dimension by = finding.summary().by();
        List<Double> numbers = by.numbers();
        Function<Dot, Point> point =
                dot -> new Point(numbers.get(dot.value()), dot.figure(), true, dot.words(), CellReference.NONE);
        List<Layer> layers = new ArrayList<>();
        CellGroup.by(means, Dot::series)
                .forEach((series, own) ->
                        layers.add(Layer.curve(series, own.stream().map(point).toList())));
        CellGroup.by(Stream.concat(means.stream(), dots.stream()).toList(), Dot::series)
                .forEach((series, own) -> layers.add(
                        Layer.marks(series, "", own.stream().map(point).toList())));
        List<PointPanel.Line> limits = Numbers.limits(finding.summary().cells(), finding.metric()).stream()
                .map(this::onAxis)
                .filter(limit ->
                        limit > axis.scale().low() && limit <= axis.scale().high())
                .map(limit -> new PointPanel.Line(false, limit, "limit"))
                .toList();
        Axis across = new Axis(SettingWords.axis(by.name()), Scale.linear(Collections.max(numbers)));
        return new PointPanel("", HEIGHT, across, axis, layers, limits);
    }

    private Panel rows(Axis axis, List<Dot> means, List<Dot> dots) {
        List<RowPanel.Row> rows = new ArrayList<>();
        double low = axis.scale().low();
        boolean isBar = finding.lines().isEmpty();
        for (String label : finding.summary().by().labels()) {
            int value = rows.size();
            DoubleSummaryStatistics own = means.stream()
                    .filter(dot -> dot.value() == value)
                    .mapToDouble(Dot::figure)
                    .summaryStatistics();
            RowPanel.Span span = own.getCount() == 0
                    ? new RowPanel.Span(low, low, false)
                    : new RowPanel.Span(isBar ? low : own.getMin(), own.getMax(), isBar);
            List<RowPanel.Mark> marks = Stream.concat(means.stream(), dots.stream())
                    .filter(dot -> dot.value() == value)
                    .map(dot -> new RowPanel.Mark(
                            dot.series(),
                            dot.figure(),
                            isBar && dot.series() == FIRST_LINE ? dot.amount() : "",
                            dot.words()))
                    .toList();
            rows.add(new RowPanel.Row(label, span, marks));
        }
        return RowPanel.of(axis, rows);
    }
}
