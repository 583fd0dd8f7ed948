package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparingDouble;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Line;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.chart.Figure.Picture;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Messages per op against latency, or what {@code tune} minimized against the limits. Each cell is a point, and
 * the cells of a group share one. The setting in focus is in front of the others, with its own limits, published results and
 * best cells. Cases with names have no picture, since they are not comparable. Neither has a single program, because
 * conditions are no trade-offs.
 */
public final class TradeoffPicture {
    private static final List<Metric> LATENCIES = List.of(
            Metric.STABLE_P50, Metric.STABLE_P95, Metric.STABLE_MAX, Metric.OP_P50, Metric.OP_P95, Metric.OP_MAX);

    private static final int HEIGHT = 330;
    private static final int MAX_NAMED = 12;

    private final ChartData chartData;
    private final Metric x;
    private final Metric y;
    private final List<CellGroup> cells;
    private final List<String> series;
    private final List<Line> lines = new ArrayList<>();
    private final List<Point> stars = new ArrayList<>();
    private final List<String> far = new ArrayList<>();

    private TradeoffPicture(ChartData chartData, Metric x) {
        this.chartData = chartData;
        this.x = x;
        this.y = cost(chartData);
        this.cells = having(chartData, x);
        this.series = chartData.variation().cells().stream()
                .map(this::seriesOf)
                .distinct()
                .toList();
        addBounds();
    }

    public static List<Figure> of(ChartData chartData) {
        boolean hasCompetitors = chartData.tuned().isPresent()
                || chartData.variation().compared().isPresent();
        if (chartData.variation().named() || !hasCompetitors) {
            return List.of();
        }
        Map<String, Picture> choices = new LinkedHashMap<>();
        Set<Metric> latencies =
                new LinkedHashSet<>(chartData.tuned().map(TunedRun::limited).orElse(List.of()));
        latencies.addAll(LATENCIES);
        latencies.remove(cost(chartData));
        for (Metric latency : latencies) {
            if (!having(chartData, latency).isEmpty()) {
                Picture picture = new TradeoffPicture(chartData, latency).picture(choices.isEmpty());
                choices.put(latency.words(), picture);
            }
        }
        return Figure.of("tradeoff", title(chartData), "latency", choices);
    }

    private static Metric cost(ChartData chartData) {
        return chartData.tuned().map(TunedRun::cost).orElse(Metric.MSGS_PER_OP);
    }

    private static String title(ChartData chartData) {
        Metric cost = cost(chartData);
        return cost == Metric.MSGS_PER_OP ? "Messages against latency" : "The price of lowering " + cost.words();
    }

    /** Settings that {@code tune} found have their names beside them, so they need no colours. */
    private String seriesOf(CellRecord cell) {
        return chartData.tuned().isPresent() ? "settings" : chartData.leadingValueOf(cell);
    }

    private static List<CellGroup> having(ChartData chartData, Metric latency) {
        return chartData.groups(latency).stream()
                .filter(group -> !group.figures(cost(chartData)).isEmpty())
                .toList();
    }

    private static double measurement(CellGroup group, Metric metric) {
        return group.median(metric).orElseThrow();
    }

    private static boolean isValid(CellGroup group) {
        return group.cells().stream().allMatch(cell -> cell.status() == CellStatus.VALID);
    }

    private boolean isFar(Bound bound) {
        return bound.isFar(Collections.max(
                cells.stream().map(it -> measurement(it, bound.metric())).toList()));
    }

    private Point point(CellGroup cell) {
        boolean isFilled = chartData.tuned().isPresent() ? cell.passRate().isPerfect() : isValid(cell);
        CellReference reference = chartData.focus().reference(cell.cells());
        return new Point(measurement(cell, x), measurement(cell, y), isFilled, "", reference);
    }

    private Picture picture(boolean isFirst) {
        ChartFocus focus = chartData.focus();
        List<Layer> layers = new ArrayList<>();
        List<List<PointPanel.Name>> names = new ArrayList<>();
        for (List<CellGroup> members :
                CellGroup.by(cells, cell -> focus.settingOf(cell.first())).values()) {
            if (!focus.setting().isEmpty() || chartData.tuned().isPresent()) {
                layers.add(frontier(members));
            }
            if (members.size() <= MAX_NAMED) {
                names.add(members.stream()
                        .map(cell -> new PointPanel.Name(chartData.leadingValueOf(cell.first()), point(cell)))
                        .toList());
            }
        }
        List<Chart.Entry> legend = new ArrayList<>();
        for (String name : series) {
            Stream<CellGroup> members =
                    cells.stream().filter(it -> seriesOf(it.first()).equals(name));
            layers.add(Layer.marks(legend.size(), "", members.map(this::point).toList()));
            legend.add(new Chart.Entry(MarkStyle.ofSeries(legend.size(), true), name));
        }
        legend.add(ChartData.PUBLISHED);
        if (!stars.isEmpty()) {
            layers.add(Layer.marks(series.size(), "", stars));
        }
        Axis across = new Axis(Numbers.nameWithUnit(x), Scale.over(measurements(true), true));
        Axis upwards = new Axis(Numbers.nameWithUnit(y), Scale.over(measurements(false), false));
        PointPanel panel = new PointPanel("", HEIGHT, across, upwards, layers, lines, names);
        String words = "%s against %s of %s"
                .formatted(
                        y.words(), x.words(), Plural.of(cells.size(), CellGroup.areRepeated(cells) ? "group" : "cell"));
        return new Picture(
                isFirst ? "report-tradeoff.svg" : "",
                title(chartData),
                new Chart(words, legend, "", List.of(panel), List.of(x.label(), y.label()), true),
                focus.setting().isEmpty()
                        ? ""
                        : "In focus: " + focus.describe() + "; the other cells stand behind, faint.",
                caption(layers));
    }

    /** The Pareto frontier of a setting: a line through the valid cells that no other valid cell beats. */
    private Layer frontier(List<CellGroup> members) {
        List<CellGroup> rivals =
                members.stream().filter(TradeoffPicture::isValid).toList();
        List<Point> best = rivals.stream()
                .filter(cell -> rivals.stream().noneMatch(rival -> beats(rival, cell)))
                .map(this::point)
                .sorted(comparingDouble(Point::x).thenComparingDouble(Point::y))
                .toList();
        return new Layer(Layer.Kind.FRONTIER, -1, "", best, chartData.focus().reference(ChartData.cells(members)));
    }

    private boolean beats(CellGroup rival, CellGroup cell) {
        double across = measurement(cell, x) - measurement(rival, x);
        double up = measurement(cell, y) - measurement(rival, y);
        return across >= 0 && up >= 0 && across + up > 0;
    }

    private List<Double> measurements(boolean across) {
        List<Double> measurements = new ArrayList<>();
        cells.forEach(cell -> measurements.add(measurement(cell, across ? x : y)));
        stars.forEach(star -> measurements.add(across ? star.x() : star.y()));
        lines.stream().filter(line -> line.upright() == across).forEach(line -> measurements.add(line.at()));
        return measurements;
    }

    /** Adds published results with both metrics as stars. Other results, and limits, are lines. */
    private void addBounds() {
        List<Bound> bounds = chartData.bounds(ChartData.cells(cells), List.of(x, y));
        for (Bound bound : bounds) {
            CellReference reference = chartData.focus().reference(bound.cells());
            boolean isAcross = bound.metric() == x;
            Optional<Bound> other = bounds.stream()
                    .filter(it -> bound.isPublished() && it.by().equals(bound.by()) && it.metric() != bound.metric())
                    .filter(it -> !Collections.disjoint(it.cells(), bound.cells()))
                    .findFirst();
            if (other.isEmpty() && isFar(bound)) {
                far.add(bound.words());
            } else if (other.isEmpty()) {
                lines.add(new Line(isAcross, bound.value(), bound.text(), bound.isPublished(), reference));
            } else if (isAcross) {
                String text = UnitFormat.threeDigits(bound.value()) + " / "
                        + other.get().text();
                if (isFar(bound) || isFar(other.get())) {
                    far.add(text);
                } else {
                    String words = "latency / messages: " + text;
                    stars.add(new Point(bound.value(), other.get().value(), false, words, reference));
                }
            }
        }
    }

    private String caption(List<Layer> layers) {
        boolean hasFrontier = layers.stream()
                .filter(layer ->
                        layer.kind() == Layer.Kind.FRONTIER && layer.reference().inFocus())
                .anyMatch(layer -> layer.points().size() > 1);
        boolean areValid = cells.stream().allMatch(TradeoffPicture::isValid);
        String published = String.join("; ", stars.stream().map(Point::words).toList());
        return Figure.sentences(
                "Lower left is better.",
                hasFrontier ? "No valid cell in focus beats those on the dotted line in both." : "",
                chartData.tuned().isPresent()
                        ? "Hollow marks missed an expectation with some seed."
                        : areValid ? "" : "Hollow marks are cells that are not valid.",
                CellGroup.areRepeated(cells) ? "A group of repeats is one mark, at its medians." : "",
                lines.stream().anyMatch(Line::published)
                        ? "Finely dotted lines across are what others have published."
                        : "",
                stars.isEmpty() ? "" : "Stars are what others have published: " + published + ".",
                Bound.beyond(far));
    }
}
