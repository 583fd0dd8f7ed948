package dev.glomers.checkers.picture;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.Layer.Kind;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A chart of a test over time. The background is shaded where faults were active. */
public final class TimeChart {
    private static final int HEIGHT = 280;

    private final double seconds;
    private final List<String> functions = new ArrayList<>();
    private final Map<String, List<Point>> faults = new LinkedHashMap<>();
    private final List<Chart.Entry> legend = new ArrayList<>();
    private final List<Layer> layers = new ArrayList<>();
    private final List<Double> values = new ArrayList<>();

    public TimeChart(double seconds) {
        this.seconds = seconds;
    }

    /** A chart with the scene's faults, to which ops can be added. */
    static TimeChart of(Scene scene) {
        TimeChart chart = new TimeChart(UnitFormat.secondsOf(scene.endNanos()));
        for (FaultInterval each : scene.faultIntervals()) {
            double from = UnitFormat.secondsOf(each.startNanos());
            double to = UnitFormat.secondsOf(each.stopNanos(scene.endNanos()));
            chart.addFault(each.fault().name(), from, to, each.description());
        }
        return chart;
    }

    /** @param words the text of a tooltip; may be empty */
    public void addFault(String name, double from, double to, String words) {
        faults.computeIfAbsent(name, first -> new ArrayList<>())
                .add(new Point(from, Math.min(to, seconds), true, words, CellReference.NONE));
    }

    /**
     * Adds the ops of a function with one outcome. Each function has its own colour. Successful ops are dots, and other
     * outcomes have other shapes.
     *
     * @param words the text of a tooltip for pages, with {@code {x}} and {@code {y}} in place of the values; may be
     *     empty
     * @param isJoined whether a line joins the points
     */
    public void addOps(String f, String outcome, String note, String words, List<Point> points, boolean isJoined) {
        if (!functions.contains(f)) {
            functions.add(f);
        }
        boolean isOk = outcome.equals("ok");
        MarkStyle.Shape shape = switch (outcome) {
            case "fail" -> MarkStyle.Shape.TRIANGLE;
            case "info" -> MarkStyle.Shape.DIAMOND;
            default -> MarkStyle.Shape.CIRCLE;
        };
        String colour = MarkStyle.ofSeries(functions.indexOf(f), true).colour();
        int series = add(f + " " + outcome + note, new MarkStyle(colour, shape, isOk), points);
        if (isJoined) {
            layers.add(Layer.curve(series, points));
        }
        List<Point> marks = points.stream()
                .map(point -> new Point(point.x(), point.y(), isOk, point.words(), point.reference()))
                .toList();
        layers.add(new Layer(isOk ? Kind.DOTS : Kind.MARKS, series, words, marks));
    }

    /** Adds the lines of one series. There are several lines if values are missing between them. */
    void addLines(String name, List<List<Point>> lines) {
        List<Point> points = lines.stream().flatMap(List::stream).toList();
        int series = add(name, MarkStyle.ofSeries(legend.size(), true), points);
        lines.forEach(line -> layers.add(Layer.curve(series, line)));
        layers.add(Layer.marks(series, "", points));
    }

    private int add(String name, MarkStyle style, List<Point> points) {
        legend.add(new Chart.Entry(style, name));
        points.forEach(point -> values.add(point.y()));
        return legend.size() - 1;
    }

    /** @param isTime whether the values are times */
    public Chart chart(String title, String heading, String unit, boolean isTime) {
        List<Chart.Entry> entries = new ArrayList<>(legend);
        List<Layer> all = new ArrayList<>();
        faults.forEach((fault, stretches) -> {
            all.add(new Layer(Kind.BANDS, entries.size(), "", stretches));
            entries.add(new Chart.Entry(MarkStyle.shade(all.size() - 1), fault));
        });
        all.addAll(layers);
        Axis time = new Axis("seconds since the test began", Scale.until(seconds));
        Axis upwards = new Axis(unit, Scale.over(values, isTime));
        return Chart.of(title, entries, List.of(new PointPanel(heading, HEIGHT, time, upwards, all, List.of())));
    }

    String file(Scene scene, String subject, String unit, boolean isTime) {
        String title = scene.name() + ": " + subject;
        return chart(title, title, unit, isTime).file(legend.isEmpty() ? "No client op completed." : scene.details());
    }
}
