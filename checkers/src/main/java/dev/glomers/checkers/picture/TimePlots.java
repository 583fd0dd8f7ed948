package dev.glomers.checkers.picture;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Plots of how long ops took, and of how many completed per second. They divide the time of a test into about forty
 * windows.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/checker/perf.clj">jepsen.checker.perf</a>
 */
public final class TimePlots {
    private static final double ABOUT = 40;
    private static final List<Double> QUANTILES = List.of(0.5, 0.95, 0.99, 1.0);
    private static final String LATENCY = "latency in ms";
    /** A series with more ops than this has no tooltips, and skips points that others would cover. */
    private static final int MAX_WITH_TOOLTIPS = 500;

    private final Scene scene;
    private final TimeChart chart;
    private final double end;
    /** The length of a window: a round number of seconds. */
    private final double window;
    /** The number of windows. The last one ends with the test, so it can be up to half a window longer or shorter. */
    private final int windows;

    private TimePlots(Scene scene) {
        this.scene = scene;
        this.chart = TimeChart.of(scene);
        this.end = UnitFormat.secondsOf(scene.endNanos());
        this.window = Math.max(1, Scale.roundUp(Math.max(1, end) / ABOUT));
        this.windows = Math.max(1, (int) Math.round(end / window));
    }

    /** Creates latency-raw.svg, with a point for each op, at the time of its invocation. */
    public static String latencies(Scene scene) {
        TimePlots plots = new TimePlots(scene);
        plots.addOps(false, (ops, name) -> plots.points(ops, ops.get(0).type() == OpType.OK ? 2 : 8));
        return plots.chart.file(scene, "latency of each op", LATENCY, true);
    }

    /** Creates rate.svg, with a line for each function and outcome. */
    public static String rates(Scene scene) {
        TimePlots plots = new TimePlots(scene);
        plots.addOps(true, plots::rates);
        String subject = "completed ops per second, in windows of " + UnitFormat.threeDigits(plots.window) + " s";
        return plots.chart.file(scene, subject, "ops per second", false);
    }

    /** Creates latency-quantiles.svg, with three quantiles and the maximum for each function and time window. */
    public static String quantiles(Scene scene) {
        TimePlots plots = new TimePlots(scene);
        scene.completedOperations().forEach((f, operations) -> {
            SortedMap<Integer, List<Operation>> byWindow = new TreeMap<>();
            operations.forEach(each -> byWindow.computeIfAbsent(
                            plots.windowAt(each.invocation().timeNanos()), key -> new ArrayList<>())
                    .add(each));
            for (double quantile : QUANTILES) {
                String name = f + " " + (quantile == 1 ? "max" : UnitFormat.threeDigits(quantile));
                plots.chart.addLines(name, plots.lines(byWindow, quantile, name));
            }
        });
        String subject = "latency quantiles in windows of " + UnitFormat.threeDigits(plots.window) + " s";
        return plots.chart.file(scene, subject, LATENCY, true);
    }

    private void addOps(boolean isJoined, BiFunction<List<Operation>, String, List<Point>> points) {
        scene.completedOperations().forEach((f, operations) -> {
            for (OpType type : List.of(OpType.OK, OpType.INFO, OpType.FAIL)) {
                List<Operation> ops =
                        operations.stream().filter(each -> each.type() == type).toList();
                if (!ops.isEmpty()) {
                    String count = " " + UnitFormat.count(ops.size());
                    chart.addOps(f, type.label(), count, "", points.apply(ops, f + " " + type.label()), isJoined);
                }
            }
        });
    }

    /**
     * @param size the size of a point in pixels; if several ops are that close to each other, only the first gets a
     *     point
     */
    private List<Point> points(List<Operation> ops, int size) {
        boolean haveTooltips = ops.size() <= MAX_WITH_TOOLTIPS;
        Map<Object, Point> points = new LinkedHashMap<>();
        for (Operation op : ops) {
            double x = UnitFormat.secondsOf(op.invocation().timeNanos());
            double y = millis(op);
            long column = Math.round(700 * x / end / size);
            long row = Math.round(40 * StrictMath.log(y + 0.001) / size);
            String words = haveTooltips ? op.title() : "";
            points.putIfAbsent(
                    haveTooltips ? op : List.of(column, row), new Point(x, y, true, words, CellReference.NONE));
        }
        return List.copyOf(points.values());
    }

    private List<Point> rates(List<Operation> ops, String name) {
        long[] counts = new long[windows];
        ops.forEach(each -> counts[windowAt(each.last().timeNanos())]++);
        List<Point> points = new ArrayList<>();
        for (int index = 0; index < counts.length; index++) {
            double rate = counts[index] / length(index);
            points.add(point(index, rate, name + ": " + UnitFormat.threeDigits(rate) + " Hz"));
        }
        return points;
    }

    /** The lines of a quantile. A window without ops interrupts the line. */
    private List<List<Point>> lines(SortedMap<Integer, List<Operation>> byWindow, double quantile, String name) {
        List<List<Point>> lines = new ArrayList<>();
        int next = -1;
        for (Map.Entry<Integer, List<Operation>> entry : byWindow.entrySet()) {
            int index = entry.getKey();
            if (index != next) {
                lines.add(new ArrayList<>());
            }
            next = index + 1;
            double latency = quantile(entry.getValue(), quantile);
            String words = name + " of " + Plural.of(entry.getValue().size(), "op") + ": "
                    + UnitFormat.threeDigits(latency) + " ms";
            lines.get(lines.size() - 1).add(point(index, latency, words));
        }
        return lines;
    }

    /** As in Jepsen, takes the latency at index floor(n * quantile) of n sorted latencies, or the last one. */
    private static double quantile(List<Operation> operations, double quantile) {
        double[] sorted =
                operations.stream().mapToDouble(TimePlots::millis).sorted().toArray();
        return sorted[Math.min(sorted.length - 1, (int) (sorted.length * quantile))];
    }

    private static double millis(Operation operation) {
        return UnitFormat.millisOf(operation.latencyNanos());
    }

    private int windowAt(long nanos) {
        return Math.min(windows - 1, (int) (UnitFormat.secondsOf(nanos) / window));
    }

    private double length(int index) {
        return index < windows - 1 ? window : Math.max(window / 2, end - index * window);
    }

    private Point point(int index, double value, String words) {
        double from = index * window;
        String time = UnitFormat.threeDigits(from) + " to " + UnitFormat.threeDigits(from + length(index)) + " s";
        return new Point(from + length(index) / 2, value, true, words + ", " + time, CellReference.NONE);
    }
}
