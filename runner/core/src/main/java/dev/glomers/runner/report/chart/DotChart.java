package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.Axis;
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
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Draws the first metric of a case for readers without the explorer: in Markdown, and in a browser without JavaScript. */
public record DotChart(ChartView view, Metric metric, Axis axis) {
    private static final int HEIGHT = 170;

    public static Chart of(CaseSummary summary) {
        ChartView view = ChartView.of(summary);
        Metric metric = summary.metrics().get(0);
        List<CellRecord> cells = new ArrayList<>(summary.cells());
        cells.removeIf(cell -> cell.metric(metric) == null);
        cells.sort(comparingInt(summary.by()::indexOf));
        for (Dimension pinned : view.pinned()) {
            int pin = view.pin(pinned);
            cells.removeIf(cell -> pinned.indexOf(cell) != pin);
        }
        List<Double> values = new CellGroup(cells).figures(metric);
        // A logarithmic axis would flatten the growth of a single curve.
        Scale scale = view.lines().isEmpty()
                ? Scale.linear(values.stream().reduce(0.0, Math::max))
                : Scale.over(values, ChangeRule.isLatency(metric));
        DotChart chart = new DotChart(view, metric, new Axis(Numbers.nameWithUnit(metric), scale));
        List<Dimension> fixed =
                Stream.concat(view.panels().stream(), view.pinned().stream()).toList();
        List<Panel> panels = new ArrayList<>();
        CellGroup.by(cells, cell -> fixed.stream().map(it -> it.label(cell)).collect(joining(", ")))
                .forEach((title, own) ->
                        panels.add(summary.by().isNumeric() ? chart.curves(title, own) : chart.rows(title, own)));
        return Chart.of(metric.words() + " by " + summary.by().name(), chart.legend(), panels);
    }

    /** The first series has the tests that are not valid, and the lines follow. */
    private List<Chart.Entry> legend() {
        List<Chart.Entry> legend = new ArrayList<>();
        legend.add(new Chart.Entry(new MarkStyle("", MarkStyle.Shape.RED_CROSS, true), "not valid"));
        for (String name : view.lines().map(Dimension::labels).orElse(List.of("valid"))) {
            legend.add(
                    new Chart.Entry(MarkStyle.ofAlternative(legend.size() - 1).small(), name));
        }
        return legend;
    }

    private int series(CellRecord cell) {
        return cell.status() == CellStatus.VALID
                ? 1 + view.lines().map(it -> it.indexOf(cell)).orElse(0)
                : 0;
    }

    private double value(CellRecord cell) {
        return Objects.requireNonNull(cell.metric(metric));
    }

    private Panel curves(String title, List<CellRecord> cells) {
        Dimension by = view.summary().by();
        List<Double> numbers = by.numbers();
        Map<Integer, List<Point>> means = new TreeMap<>();
        List<Layer> layers = new ArrayList<>();
        for (CellGroup repeats : CellGroup.of(cells)) {
            double x = numbers.get(by.indexOf(repeats.first()));
            repeats.cells()
                    .forEach(cell -> layers.add(Layer.marks(series(cell), "", List.of(Point.corner(x, value(cell))))));
            if (repeats.cells().stream().allMatch(Variant::isMeasured)) {
                means.computeIfAbsent(series(repeats.first()), any -> new ArrayList<>())
                        .add(Point.corner(x, Sample.of(repeats.cells(), metric).mean()));
            }
        }
        means.forEach((series, corners) -> layers.add(Layer.curve(series, corners)));
        List<PointPanel.Line> limits = Numbers.limits(cells, metric).stream()
                .filter(limit ->
                        limit > axis.scale().low() && limit <= axis.scale().high())
                .map(limit -> new PointPanel.Line(false, limit, "limit"))
                .toList();
        Axis across = new Axis(SettingWords.axis(by.name()), Scale.linear(Collections.max(numbers)));
        return new PointPanel(title, HEIGHT, across, axis, layers, limits, List.of());
    }

    private Panel rows(String title, List<CellRecord> cells) {
        List<RowPanel.Row> rows = new ArrayList<>();
        RowPanel.Span none = new RowPanel.Span(axis.scale().low(), axis.scale().low(), false);
        CellGroup.by(cells, view.summary().by()::label).forEach((label, tests) -> {
            Stream<RowPanel.Mark> marks =
                    tests.stream().map(cell -> new RowPanel.Mark(series(cell), value(cell), "", ""));
            rows.add(new RowPanel.Row(label, none, marks.toList()));
        });
        return new RowPanel(title, axis, rows, RowPanel.room(rows));
    }
}
