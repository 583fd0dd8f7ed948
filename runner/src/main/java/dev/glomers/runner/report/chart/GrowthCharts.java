package dev.glomers.runner.report.chart;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Line;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.analysis.ScalingSeries;
import dev.glomers.runner.report.chart.Figure.Picture;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** How a metric depends on a number that varies, such as the node count. */
public final class GrowthCharts {
    /** With more cells than this, only the medians have marks, since the others would hide each other. */
    private static final int MAX_MARKS = 200;

    private static final String ALONE = "all cells";
    /** What grows in scaled cases. The first one shows the limits best. */
    private static final List<Metric> OF_CASES =
            List.of(Metric.OP_P50, Metric.OPS, Metric.MSGS_PER_OP, Metric.STABLE_P50);

    private final ChartData chartData;
    private final Metric metric;
    private final List<CellRecord> cells;
    private final List<String> series;
    private final Set<String> far = new LinkedHashSet<>();

    private GrowthCharts(ChartData chartData, Metric metric) {
        this.chartData = chartData;
        this.metric = metric;
        this.cells = chartData.variation().cells().stream()
                .filter(cell -> cell.status() == CellStatus.VALID && cell.metric(metric) != null)
                .toList();
        this.series = new ArrayList<>(
                chartData.variation().leading().map(Parameter::values).orElse(List.of()));
        series.add(ALONE);
    }

    /**
     * A picture for each metric, with a panel for each parameter; empty for cases with names, or if no number varies.
     */
    public static List<Figure> of(ChartData chartData) {
        List<Parameter> over = chartData.variation().varying().stream()
                .filter(parameter -> parameter.numeric() && !parameter.repeats())
                .toList();
        Map<String, Picture> choices = new LinkedHashMap<>();
        for (Metric metric : chartData.variation().named() ? List.<Metric>of() : chartData.costs()) {
            GrowthCharts chart = new GrowthCharts(chartData, metric);
            List<Panel> panels =
                    over.stream().flatMap(it -> chart.panel(it).stream()).toList();
            if (!panels.isEmpty()) {
                choices.put(metric.words(), chart.picture(over, panels));
            }
        }
        return Figure.of("growth", "How metrics grow", "metric", choices);
    }

    /**
     * A picture for each metric, with a panel for each case in which one number varies; empty if no case was scaled.
     */
    public static List<Figure> ofCases(ChartData chartData) {
        List<ScalingSeries> cases = ScalingSeries.of(chartData.variation());
        List<Chart.Entry> legend = List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), "cells"));
        Map<String, Picture> choices = new LinkedHashMap<>();
        for (Metric metric : OF_CASES) {
            GrowthCharts chart = new GrowthCharts(chartData, metric);
            List<Panel> panels =
                    cases.stream().flatMap(it -> chart.panel(it).stream()).toList();
            if (!panels.isEmpty()) {
                String title = "growth of " + metric.words() + " in each case";
                Picture picture = new Picture(
                        "report-ramps-" + metric.label() + ".svg",
                        "Growth in each case: " + metric.words(),
                        new Chart(title, legend, "", panels, List.of(metric.label()), false),
                        "A vertical line marks the first value at which a limit was reached.");
                choices.put(metric.words(), picture);
            }
        }
        return Figure.of("ramps", "How the metrics of each case grow", "metric", choices);
    }

    private Optional<Panel> panel(ScalingSeries scaled) {
        List<CellGroup> measured = scaled.steps().stream()
                .filter(step -> step.median(metric).isPresent())
                .toList();
        if (measured.size() < 2) {
            return Optional.empty();
        }
        ToDoubleFunction<CellGroup> value =
                step -> Double.parseDouble(scaled.over().of(step.first()));
        List<Point> points = new ArrayList<>();
        for (CellGroup step : measured) {
            boolean isGood = StatusMark.ofAll(step.cells()) == StatusMark.GOOD;
            double median = step.median(metric).orElseThrow();
            CellReference cells = chartData.focus().all(step.cells());
            points.add(new Point(value.applyAsDouble(step), median, isGood, "", cells));
        }
        List<Line> limit = scaled.limit().stream()
                .map(it -> {
                    CellReference cells = chartData.focus().all(it.step().cells());
                    return new Line(true, value.applyAsDouble(it.step()), it.word(), false, cells);
                })
                .toList();
        CellReference all = chartData.focus().all(ChartData.cells(measured));
        return Optional.of(new PointPanel(
                scaled.name(),
                150,
                across(
                        scaled.over(),
                        scaled.steps().stream().mapToDouble(value).boxed().toList()),
                upwards(points.stream().map(Point::y).toList()),
                List.of(Layer.curve(0, points, all), Layer.marks(0, "", points)),
                limit,
                List.of(),
                scaled.parameter()));
    }

    private static Axis across(Parameter over, List<Double> values) {
        return new Axis(over.name().equals("latency") ? "latency in ms" : over.name(), Scale.at(values));
    }

    private Axis upwards(List<Double> measurements) {
        return new Axis(Numbers.nameWithUnit(metric), Scale.over(measurements, metric.unit() == Metric.Unit.MILLIS));
    }

    private Picture picture(List<Parameter> over, List<Panel> panels) {
        List<Chart.Entry> legend = new ArrayList<>();
        series.forEach(name -> legend.add(new Chart.Entry(MarkStyle.ofSeries(legend.size(), true), name)));
        String parameters = over.stream().map(Parameter::name).collect(joining(" and "));
        String title = "growth of %s over %s".formatted(metric.words(), parameters);
        ChartFocus focus = chartData.focus();
        return new Picture(
                chartData.isForemost(metric) ? "report-growth-" + metric.label() + ".svg" : "",
                "Growth: " + metric.words(),
                new Chart(title, legend, "", panels, List.of(metric.label()), false),
                focus.setting().isEmpty() ? "" : "At " + focus.describe() + ", but for the axis below.",
                Figure.sentences("Valid cells; lines go through the medians.", Bound.beyond(far)));
    }

    private Optional<Panel> panel(Parameter over) {
        List<CellRecord> placed = cells.stream()
                .filter(cell -> !over.of(cell).equals(Numbers.NOTHING))
                .toList();
        List<Double> values =
                placed.stream().map(it -> Double.valueOf(over.of(it))).toList();
        if (values.stream().distinct().count() < 2) {
            return Optional.empty();
        }
        List<Double> measurements =
                new ArrayList<>(placed.stream().map(this::measurement).toList());
        double max = Collections.max(measurements);
        List<Line> lines = new ArrayList<>();
        for (Bound bound : chartData.bounds(placed, List.of(metric))) {
            if (bound.isFar(max)) {
                far.add(bound.words());
            } else {
                CellReference reference = chartData.focus().reference(bound.cells(), over.name());
                lines.add(new Line(false, bound.value(), bound.text(), bound.isPublished(), reference));
                measurements.add(bound.value());
            }
        }
        List<Layer> layers = layers(placed, over);
        return Optional.of(new PointPanel(
                "", 220, across(over, values), upwards(measurements), layers, lines, List.of(), over.name()));
    }

    private Double measurement(CellRecord cell) {
        return Objects.requireNonNull(cell.metric(metric));
    }

    private int series(CellRecord cell, Parameter over) {
        Optional<Parameter> leading = chartData.variation().leading().filter(it -> !it.equals(over));
        return leading.map(it -> series.indexOf(it.of(cell))).orElse(series.size() - 1);
    }

    /** For each setting and value of the leading parameter, a line through the medians and a mark for each cell. */
    private List<Layer> layers(List<CellRecord> placed, Parameter over) {
        List<Layer> layers = new ArrayList<>();
        SortedMap<Integer, List<CellRecord>> bySeries =
                placed.stream().collect(groupingBy(cell -> series(cell, over), TreeMap::new, toList()));
        bySeries.forEach((place, all) -> {
            List<Point> points = new ArrayList<>();
            for (List<CellRecord> members : CellGroup.by(
                            all, cell -> chartData.focus().settingOf(cell, over.name()))
                    .values()) {
                List<Point> medians = medians(members, over);
                CellReference reference = chartData.focus().reference(members, over.name());
                if (medians.size() > 1) {
                    layers.add(Layer.curve(place, medians, reference));
                } else if (!reference.inFocus()) {
                    // A single point shows no growth, and there may be hundreds of them.
                    continue;
                }
                if (placed.size() > MAX_MARKS) {
                    points.addAll(medians);
                } else {
                    members.forEach(cell -> points.add(point(List.of(cell), over)));
                }
            }
            layers.add(Layer.marks(place, "", points));
        });
        return layers;
    }

    private Point point(List<CellRecord> same, Parameter over) {
        double median = new CellGroup(same).median(metric).orElseThrow();
        double value = Double.parseDouble(over.of(same.get(0)));
        return new Point(value, median, true, "", chartData.focus().reference(same, over.name()));
    }

    private List<Point> medians(List<CellRecord> members, Parameter over) {
        SortedMap<Double, List<CellRecord>> byValue =
                members.stream().collect(groupingBy(it -> Double.valueOf(over.of(it)), TreeMap::new, toList()));
        return byValue.values().stream().map(same -> point(same, over)).toList();
    }
}
