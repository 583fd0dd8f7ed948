package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.RowPanel.Mark;
import dev.glomers.checkers.drawing.RowPanel.Row;
import dev.glomers.checkers.drawing.RowPanel.Span;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.chart.Figure.Picture;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Spread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Charts with a row for each group of cells. */
public record CellCharts(ChartData chartData) {
    /** With more repetitions than this, a row has no marks for them, since they would hide each other. */
    private static final int MAX_MARKS = 30;

    private static final List<Chart.Entry> QUANTILES = List.of(
            new Chart.Entry(MarkStyle.ofSeries(0, true), "median"),
            new Chart.Entry(new MarkStyle("#009e73", MarkStyle.Shape.SQUARE, true), "95th percentile"),
            new Chart.Entry(new MarkStyle("#e69f00", MarkStyle.Shape.TRIANGLE, true), "99th percentile"),
            new Chart.Entry(new MarkStyle("#8a63d2", MarkStyle.Shape.DIAMOND, true), "maximum"));
    private static final List<Chart.Entry> REPEATS = List.of(
            new Chart.Entry(MarkStyle.ofSeries(0, true), "a cell"),
            new Chart.Entry(new MarkStyle("#d55e00", MarkStyle.Shape.TRIANGLE, false), "not valid"),
            new Chart.Entry(MarkStyle.MEDIAN, "median"));
    private static final List<Chart.Entry> MARGINS = List.of(
            new Chart.Entry(MarkStyle.ofSeries(0, true), "here"),
            new Chart.Entry(MarkStyle.LIMIT, "the limit"),
            CellRows.PUBLISHED);

    /** The quantiles of stable latencies and of latencies of ops, as far as the cells have them. */
    public List<Figure> latencies() {
        Map<String, Picture> choices = new LinkedHashMap<>();
        for (String kind : List.of("stable", "op")) {
            List<Metric> metrics = Stream.of("p50", "p95", "p99", "max")
                    .flatMap(quantile -> Metric.of(kind + "-latency." + quantile).stream())
                    .toList();
            List<CellGroup> groups = chartData.variation().groups().stream()
                    .filter(group -> !medians(group, metrics).isEmpty())
                    .toList();
            if (!groups.isEmpty()) {
                choices.put(name(kind), latencies(kind, metrics, groups));
            }
        }
        return Figure.of("latencies", "Latencies", "of", choices);
    }

    private static String name(String kind) {
        return kind.equals("op") ? "operation latency" : "stable latency";
    }

    /** {@code 8 groups}, or {@code 8 cells} if none was repeated. */
    static String count(List<CellGroup> groups) {
        return Plural.of(groups.size(), CellGroup.areRepeated(groups) ? "group" : "cell");
    }

    /** The median of each metric that the cells have, by its place in the list. */
    private static SortedMap<Integer, Double> medians(CellGroup group, List<Metric> metrics) {
        SortedMap<Integer, Double> medians = new TreeMap<>();
        for (Metric metric : metrics) {
            group.median(metric).ifPresent(median -> medians.put(metrics.indexOf(metric), median));
        }
        return medians;
    }

    private Picture latencies(String kind, List<Metric> metrics, List<CellGroup> groups) {
        ToDoubleFunction<CellGroup> most =
                group -> Collections.max(medians(group, metrics).values());
        CellRows rows = new CellRows(chartData, QUANTILES, groups, metrics, most);
        int without =
                chartData.variation().cells().size() - ChartData.cells(groups).size();
        return rows.picture(
                "report-latencies-" + kind + ".svg",
                kind.equals("op") ? "Operation latency" : "Stable latency",
                "quantiles of %s in %s".formatted(name(kind), count(groups)),
                name(kind) + " in ms",
                measurements -> Scale.over(measurements, true),
                group -> {
                    SortedMap<Integer, Double> medians = medians(group, metrics);
                    List<Mark> marks = new ArrayList<>();
                    medians.forEach((series, median) -> marks.add(new Mark(series, median, "", "")));
                    Span span = new Span(Collections.min(medians.values()), most.applyAsDouble(group), false);
                    return rows.row(group, List.of(span), marks);
                },
                Figure.sentences(
                        CellGroup.areRepeated(groups) ? "Each group of repeats is shown by its medians." : "",
                        without == 0
                                ? ""
                                : Plural.of(without, "cell") + (without == 1 ? " has none." : " have none.")));
    }

    /** The share of successful requests. The caption counts the cells in which all requests succeeded. */
    public List<Figure> availability() {
        Metric share = Metric.OK_FRACTION;
        List<CellGroup> having = chartData.groups(share);
        if (having.isEmpty()) {
            return List.of();
        }
        List<CellGroup> missing =
                having.stream().filter(it -> it.median(share).orElseThrow() < 1).toList();
        List<Chart.Entry> legend = List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), share.words()));
        CellRows rows = new CellRows(chartData, legend, missing, List.of(share), group -> 1);
        int whole = ChartData.cells(having).size() - ChartData.cells(missing).size();
        // Correct nodes reject some requests, and Jepsen's stats count these as failed.
        boolean hasRegisters = missing.stream()
                .anyMatch(group -> "lin-kv".equals(group.parameters().get("workload")));
        Picture picture = rows.picture(
                missing.isEmpty() ? "" : "report-availability.svg",
                "Successful operations",
                "share of requests that succeeded, of " + count(missing),
                "share of requests that succeeded",
                Scale::ofShares,
                group -> {
                    double median = group.median(share).orElseThrow();
                    return rows.row(group, List.of(new Span(median, 1, false)), List.of(new Mark(0, median, "", "")));
                },
                Figure.sentences(
                        whole == 0 ? "" : Plural.of(whole, "cell") + " completed every request successfully.",
                        hasRegisters
                                ? "In lin-kv, a request also fails if its key has no value, or not the one that it"
                                        + " compares with."
                                : ""));
        return List.of(new Figure("availability", picture));
    }

    /** The spread of each metric over the cells of a group; empty without repeats. */
    public List<Figure> spreads() {
        Map<String, Picture> choices = new LinkedHashMap<>();
        for (Metric metric : chartData.costs()) {
            // A single measurement has no spread.
            List<CellGroup> groups = chartData.variation().groups().stream()
                    .filter(group -> group.figures(metric).size() > 1)
                    .toList();
            if (!groups.isEmpty()) {
                choices.put(metric.words(), spread(metric, groups));
            }
        }
        return Figure.of("spread", "Spread over repeats", "metric", choices);
    }

    private Picture spread(Metric metric, List<CellGroup> groups) {
        ToDoubleFunction<CellGroup> most = group -> Collections.max(group.figures(metric));
        CellRows rows = new CellRows(chartData, REPEATS, groups, List.of(metric), most);
        return rows.picture(
                chartData.isForemost(metric) ? "report-spread-%s.svg".formatted(metric.label()) : "",
                "Spread over repeats: " + metric.words(),
                metric.words() + " in " + count(groups),
                Numbers.nameWithUnit(metric),
                measurements -> Scale.over(measurements, metric.unit() == Metric.Unit.MILLIS),
                group -> {
                    Spread spread = group.spread(metric).orElseThrow();
                    Span whole = new Span(spread.min(), spread.max(), false);
                    Span middle = new Span(spread.q1(), spread.q3(), true);
                    return rows.row(group, List.of(whole, middle), marks(group, metric, spread));
                },
                "Thin lines run from the minimum to the maximum, and thick lines cover the middle half.");
    }

    private List<Mark> marks(CellGroup group, Metric metric, Spread spread) {
        List<Mark> marks = new ArrayList<>();
        for (CellRecord cell : spread.count() <= MAX_MARKS ? group.cells() : List.<CellRecord>of()) {
            Double measurement = cell.metric(metric);
            if (measurement != null) {
                int series = cell.status() == CellStatus.VALID ? 0 : 1;
                marks.add(
                        new Mark(series, measurement, "", "", chartData.focus().all(List.of(cell))));
            }
        }
        String least = Numbers.withUnit(metric, spread.min());
        String median = Numbers.withUnit(metric, spread.median());
        String words =
                "least %s, median %s, greatest %s".formatted(least, median, Numbers.withUnit(metric, spread.max()));
        marks.add(new Mark(2, spread.median(), "", words));
        return marks;
    }

    /** How far cases stay within their limits, as shares of these, since cases have different metrics. */
    public List<Figure> margins() {
        List<Row> rows = new ArrayList<>();
        for (CellGroup group :
                chartData.variation().named() ? chartData.variation().groups() : List.<CellGroup>of()) {
            group.first().expectations().stream()
                    .flatMap(expectation -> Bound.of(expectation).stream())
                    .filter(Bound::isUpperLimit)
                    .forEach(limit -> group.spread(limit.metric())
                            .ifPresent(measurements -> rows.add(margin(group, limit, measurements))));
        }
        if (rows.isEmpty()) {
            return List.of();
        }
        RowPanel panel = RowPanel.of(new Axis("share of the limit", Scale.over(RowPanel.values(rows), true)), rows);
        String title = UnitFormat.count(rows.size()) + " metrics as shares of their limits";
        String caption = Figure.sentences(
                "A mark to the left of the limit meets the limit.",
                CellGroup.areRepeated(chartData.variation().groups())
                        ? "For a group of repeats, the mark is the median, and the line runs from the lowest to"
                                + " the highest value."
                        : "");
        Chart chart = Chart.of(title, MARGINS, List.of(panel));
        return List.of(new Figure("margins", new Picture("report-margins.svg", "Against the limits", chart, caption)));
    }

    private Row margin(CellGroup group, Bound limit, Spread measurements) {
        Metric metric = limit.metric();
        String found = Numbers.withUnit(metric, measurements.median());
        List<Mark> marks = new ArrayList<>();
        marks.add(new Mark(1, 1, "", limit.words()));
        for (Bound bound : chartData.bounds(List.of(group.first()), List.of(metric))) {
            if (bound.isPublished()) {
                String name = Numbers.withUnit(metric, bound.value()) + " by " + CellRows.who(bound.by());
                marks.add(new Mark(2, bound.value() / limit.value(), name, bound.words()));
            }
        }
        String words = "%s %s, expected %s".formatted(metric.words(), found, limit.text());
        marks.add(new Mark(0, measurements.median() / limit.value(), "", words));
        return new Row(
                group.name() + ": " + metric.words(),
                found + " of " + limit.text().replaceAll("^[<=]+\\s*", ""),
                chartData.focus().all(group.cells()),
                List.of(new Span(measurements.min() / limit.value(), measurements.max() / limit.value(), false)),
                marks);
    }
}
