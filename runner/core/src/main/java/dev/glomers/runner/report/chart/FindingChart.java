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
import dev.glomers.runner.report.answer.Amounts;
import dev.glomers.runner.report.answer.Contest;
import dev.glomers.runner.report.answer.Finding;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The chart of a finding: a curve for a numeric axis, and bars for any other. It has the figures of the finding's table:
 * the means over settings, and a dot for each setting behind them.
 */
public record FindingChart(Finding finding) {
    private static final int HEIGHT = 200;

    /** The series of the legend. Those of the colours follow. */
    private static final int FAILED = 0;

    private static final int SETTINGS = 1;
    private static final int MEANS = 2;
    private static final int FIRST_COLOUR = 3;

    /**
     * @param value the index on the compared axis
     * @param figure in the unit of the chart's axis
     */
    private record Dot(int series, int value, double figure, String amount, String words) {}

    public Chart draw() {
        List<Dot> means = means(finding.settings(), MEANS, Finding.MEAN);
        List<List<Dot>> settings = finding.contests().stream()
                .filter(any -> finding.contests().size() > 1)
                .map(setting -> means(List.of(setting), series(setting), setting.label()))
                .toList();
        List<Dot> dots = Stream.of(settings.stream().flatMap(List::stream).toList(), tests(), means)
                .flatMap(List::stream)
                .toList();
        Scale scale = Scale.linear(dots.stream().map(Dot::figure).reduce(0.0, Math::max));
        Axis axis = isShare()
                ? new Axis(finding.metric().words() + " in %", scale.high() > 100 ? Scale.until(100) : scale)
                : new Axis(Numbers.nameWithUnit(finding.metric()), scale);
        Dimension by = finding.summary().by();
        Stream<List<Dot>> coloured = finding.colours().isPresent() ? settings.stream() : Stream.empty();
        Panel panel = by.isNumeric()
                ? curves(axis, Stream.concat(coloured, Stream.of(means)).toList(), dots)
                : rows(axis, dots);
        return Chart.of(finding.metric().words() + " by " + by.name(), legend(), List.of(panel));
    }

    private List<Chart.Entry> legend() {
        List<Chart.Entry> legend = new ArrayList<>();
        legend.add(new Chart.Entry(new MarkStyle("", MarkStyle.Shape.RED_CROSS, true), "not valid"));
        legend.add(new Chart.Entry(
                new MarkStyle("", MarkStyle.Shape.SMALL_CIRCLE, true),
                finding.contests().size() > 1 ? "one setting" : "one test"));
        MarkStyle ofMeans = finding.colours().isEmpty()
                ? MarkStyle.ofAlternative(0)
                : new MarkStyle("", MarkStyle.Shape.CIRCLE, true);
        legend.add(new Chart.Entry(ofMeans, Finding.MEAN));
        for (String name : finding.colours().map(Dimension::labels).orElse(List.of())) {
            legend.add(new Chart.Entry(MarkStyle.ofAlternative(legend.size() - FIRST_COLOUR), name));
        }
        return legend;
    }

    private int series(Contest setting) {
        return finding.colours()
                .map(axis -> FIRST_COLOUR + setting.indexOn(axis))
                .orElse(SETTINGS);
    }

    private List<Dot> means(List<Contest> settings, int series, String name) {
        return finding.summary().by().indexes().stream()
                .flatMap(value -> finding.mean(value, settings).map(mean -> dot(series, value, mean, name)).stream())
                .toList();
    }

    /** The failed tests, and all tests if there is only one setting. */
    private List<Dot> tests() {
        List<Dot> dots = new ArrayList<>();
        for (CellRecord test : finding.summary().cells()) {
            Double figure = test.metric(finding.metric());
            if (figure != null && (test.showsBrokenNodes() || finding.contests().size() == 1)) {
                int value = finding.summary().by().indexOf(test);
                dots.add(dot(test.showsBrokenNodes() ? FAILED : SETTINGS, value, figure, test.readableId()));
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

    private Panel curves(Axis axis, List<List<Dot>> curves, List<Dot> dots) {
        Dimension by = finding.summary().by();
        List<Double> numbers = by.numbers();
        Function<Dot, Point> point =
                dot -> new Point(numbers.get(dot.value()), dot.figure(), true, dot.words(), CellReference.NONE);
        List<Layer> layers = new ArrayList<>();
        curves.stream()
                .filter(curve -> !curve.isEmpty())
                .forEach(curve -> layers.add(Layer.curve(
                        curve.get(0).series(), curve.stream().map(point).toList())));
        CellGroup.by(dots, Dot::series)
                .forEach((series, own) -> layers.add(
                        Layer.marks(series, "", own.stream().map(point).toList())));
        List<PointPanel.Line> limits = Numbers.limits(finding.summary().cells(), finding.metric()).stream()
                .map(this::onAxis)
                .filter(limit ->
                        limit > axis.scale().low() && limit <= axis.scale().high())
                .map(limit -> new PointPanel.Line(false, limit, "limit"))
                .toList();
        Axis across = new Axis(by.title(), Scale.linear(Collections.max(numbers)));
        return new PointPanel("", HEIGHT, across, axis, layers, limits);
    }

    private Panel rows(Axis axis, List<Dot> dots) {
        List<RowPanel.Row> rows = new ArrayList<>();
        double low = axis.scale().low();
        for (String label : finding.summary().by().labels()) {
            int value = rows.size();
            List<Dot> own = dots.stream().filter(dot -> dot.value() == value).toList();
            RowPanel.Span bar = own.stream()
                    .filter(dot -> dot.series() == MEANS)
                    .findFirst()
                    .map(mean -> new RowPanel.Span(low, mean.figure(), true))
                    .orElse(new RowPanel.Span(low, low, false));
            List<RowPanel.Mark> marks = own.stream()
                    .map(dot -> new RowPanel.Mark(
                            dot.series(), dot.figure(), dot.series() == MEANS ? dot.amount() : "", dot.words()))
                    .toList();
            rows.add(new RowPanel.Row(label, bar, marks));
        }
        return RowPanel.of(axis, rows);
    }
}
