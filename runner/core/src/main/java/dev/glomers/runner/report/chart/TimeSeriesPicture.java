package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.picture.TimeChart;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellDetail.TimeSeries;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Draws the latency and the throughput of one test over time, and shades the times of its faults. */
public final class TimeSeriesPicture {
    private TimeSeriesPicture() {}

    public static List<Figure> of(TimeSeries test) {
        if (test.curves().isEmpty()) {
            return List.of();
        }
        TimeChart latency = new TimeChart(test.seconds());
        TimeChart rate = new TimeChart(test.seconds());
        for (TimeSeries.FaultTime fault : test.faults()) {
            latency.addFault(fault.fault(), fault.from(), fault.to(), "");
            rate.addFault(fault.fault(), fault.from(), fault.to(), "");
        }
        return List.of(latencyPicture(test, latency), ratePicture(test, rate));
    }

    private static Figure latencyPicture(TimeSeries test, TimeChart chart) {
        int shownOps = 0;
        int allOps = 0;
        for (TimeSeries.Curve curve : test.curves()) {
            List<Point> points = IntStream.range(0, curve.at().size())
                    .mapToObj(op ->
                            Point.corner(curve.at().get(op), curve.latencyMs().get(op)))
                    .toList();
            chart.addOps(curve.f(), curve.outcome(), "", tooltip(curve, "ms, invoked at {x} s"), points, false);
            shownOps += points.size();
            allOps += curve.ops();
        }
        String sampling = shownOps == allOps
                ? ""
                : ("%s of %s ops are drawn: the fastest, the slowest, the median and the 95th percentile of"
                                + " each time window.")
                        .formatted(UnitFormat.count(shownOps), UnitFormat.count(allOps));
        return new Figure(
                "latency",
                "Latency of each op",
                chart.chart("latency of ops over time, with the times of faults", "", "latency in ms", true),
                Figure.sentences(
                        "From invocation to completion, at the time of the invocation.", sampling, faultLegend(test)));
    }

    private static Figure ratePicture(TimeSeries test, TimeChart chart) {
        for (TimeSeries.Curve curve : test.curves()) {
            List<Point> points = rates(test, curve.completed());
            chart.addOps(curve.f(), curve.outcome(), "", tooltip(curve, "per second at {x} s"), points, true);
        }
        String window = UnitFormat.threeDigits(test.windowSeconds());
        return new Figure(
                "rate",
                "Ops per second",
                chart.chart(
                        "ops completed per second over time, with the times of faults", "", "ops per second", false),
                Figure.sentences("Ops that ended, in windows of " + window + " s.", faultLegend(test)));
    }

    private static String tooltip(TimeSeries.Curve curve, String unitAndTime) {
        return curve.f() + " " + curve.outcome() + ": {y} " + unitAndTime;
    }

    private static String faultLegend(TimeSeries test) {
        Set<String> faults = new LinkedHashSet<>();
        test.faults().forEach(fault -> faults.add(fault.fault()));
        return faults.isEmpty() ? "" : "Shaded: " + String.join(", ", faults) + ".";
    }

    /**
     * The rates, at the middle of each window. If the last window is shorter than half, its ops count for the one
     * before.
     */
    private static List<Point> rates(TimeSeries test, List<Integer> completed) {
        double window = test.windowSeconds();
        int windows = Math.max(1, Math.min(completed.size(), (int) Math.round(test.seconds() / window)));
        List<Point> points = new ArrayList<>();
        for (int index = 0; index < windows; index++) {
            boolean isLast = index == windows - 1;
            double from = index * window;
            double to = isLast ? Math.max(test.seconds(), from + window / 2) : from + window;
            List<Integer> ops = completed.subList(index, isLast ? completed.size() : index + 1);
            points.add(Point.corner(
                    (from + to) / 2, ops.stream().mapToInt(it -> it).sum() / (to - from)));
        }
        return points;
    }
}
