package dev.glomers.runner.report.index;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;

/** A metric over some runs, oldest first, as a small line chart. */
public record Trend(Metric metric, List<Point> points) {
    /** In pixels. */
    public static final int WIDTH = 140;

    public static final int HEIGHT = 36;

    private static final int MARGIN = 4;
    /** Smaller differences don't fill the height, since they would look large. */
    private static final double SMALLEST_SPAN = 0.1;

    /** @param run its place among the runs, from 0 for the oldest */
    public record Point(int run, String value, String x, String y) {}

    /** @param values of at least two runs; NaN for a run without a value, which gets no point */
    public static Trend of(Metric metric, List<Double> values) {
        DoubleSummaryStatistics range =
                values.stream().mapToDouble(it -> it).filter(Double::isFinite).summaryStatistics();
        double span = Math.max(range.getMax() - range.getMin(), Math.abs(range.getMax()) * SMALLEST_SPAN);
        double middle = range.getMin() / 2 + range.getMax() / 2;
        List<Point> points = new ArrayList<>();
        for (int run = 0; run < values.size(); run++) {
            double value = values.get(run);
            if (Double.isFinite(value)) {
                double across = run / (values.size() - 1.0);
                double up = span == 0 ? 0.5 : 0.5 + (value - middle) / span;
                points.add(new Point(
                        run,
                        Numbers.withUnit(metric, value),
                        pixels(MARGIN + across * (WIDTH - 2 * MARGIN)),
                        pixels(HEIGHT - MARGIN - up * (HEIGHT - 2 * MARGIN))));
            }
        }
        return new Trend(metric, points);
    }

    /** The points of an SVG polyline: {@code 0,12 20,4}. */
    public String line() {
        return points.stream().map(point -> point.x() + "," + point.y()).collect(Collectors.joining(" "));
    }

    /** The value of the run at this place, or a dash. */
    public String valueAt(int run) {
        return points.stream()
                .filter(point -> point.run() == run)
                .map(Point::value)
                .findFirst()
                .orElse(Numbers.NOTHING);
    }

    /** For people who can't see the chart. */
    public String words() {
        return metric.words() + ", oldest run first: "
                + points.stream().map(Point::value).collect(Collectors.joining(", "));
    }

    public static String pixels(double value) {
        return BigDecimal.valueOf(value).setScale(1, RoundingMode.HALF_UP).toPlainString();
    }
}
