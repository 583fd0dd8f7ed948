package dev.glomers.runner.report.index;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A metric over some runs, oldest first, as a small chart whose scale begins at 0. Each run is a dot. The line stays level
 * until {@link ChangeRule} finds a clear change, so noise has no slope.
 */
public record Trend(Metric metric, int runs, List<Point> points) {
    /** The area of the dots, in pixels. */
    public static final int WIDTH = 110;

    public static final int HEIGHT = 32;

    /**
     * @param run its index among the runs, from 0 for the oldest
     * @param since the first run of its level
     */
    public record Point(int run, double value, int since) {}

    /** @param runs the samples of the same configurations in each run; none for a run that gets no point */
    static Trend of(Metric metric, List<List<Sample>> runs) {
        ChangeRule rule = ChangeRule.USUAL.among(runs.size());
        List<Point> points = new ArrayList<>();
        int since = 0;
        for (int run = 0; run < runs.size(); run++) {
            List<Sample> samples = runs.get(run);
            if (!samples.isEmpty()) {
                if (points.isEmpty()
                        || rule.judge(metric, contrasts(runs.get(since), samples))
                                .isClear()) {
                    since = run;
                }
                // A run's comparison with itself has the mean that the rule judges, over all of its seeds.
                points.add(new Point(
                        run, rule.judge(metric, contrasts(samples, samples)).after(), since));
            }
        }
        return new Trend(metric, runs.size(), points);
    }

    private static List<Contrast> contrasts(List<Sample> before, List<Sample> after) {
        return IntStream.range(0, before.size())
                .mapToObj(index ->
                        Contrast.of(before.get(index), after.get(index)).orElseThrow())
                .toList();
    }

    /** The end of the scale: the largest value, rounded up to two digits. */
    public double top() {
        double largest = points.stream().mapToDouble(Point::value).max().orElse(0);
        return BigDecimal.valueOf(largest)
                .round(new MathContext(2, RoundingMode.CEILING))
                .doubleValue();
    }

    public int x(Point point) {
        return point.run() * WIDTH / (runs - 1);
    }

    public long y(double value) {
        return Math.round(HEIGHT * (1 - value / top()));
    }

    /** The points of an SVG polyline: {@code 0,12 20,12}. */
    public String line() {
        Map<Integer, Double> levels = points.stream().collect(groupingBy(Point::since, averagingDouble(Point::value)));
        return points.stream()
                .map(point -> x(point) + "," + y(levels.getOrDefault(point.since(), 0.0)))
                .collect(joining(" "));
    }

    public String text(Point point) {
        return Numbers.withUnit(metric, point.value());
    }

    /** For people who can't see the chart. */
    public String words() {
        return metric.words() + ", oldest run first: "
                + points.stream().map(this::text).collect(joining(", "));
    }
}
