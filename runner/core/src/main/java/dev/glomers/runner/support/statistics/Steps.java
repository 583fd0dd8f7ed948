package dev.glomers.runner.support.statistics;

import static java.util.Comparator.comparingDouble;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Finds the steps in a series of measurements: where their level changes by more than their noise.
 *
 * <p>First, the series is divided into parts so that the measurements of each are as close to their mean as possible.
 * More parts must pay off by the Bayesian information criterion. Then each step between two parts must pass Student's
 * t-test, and the weakest that does not is removed, until all do. Both always give the same answer.
 */
public final class Steps {
    /** Smaller changes of the level don't matter. */
    private static final double SMALLEST = 0.1;
    /** Measurements with less noise than this share of their level count as equally exact. */
    private static final double EXACT = 0.005;
    /** An archive has thousands of positions for a step, so a false one must be very improbable. */
    private static final double RISK = 1e-6;

    private static final int MAX_PARTS = 8;
    private static final double PRICE_OF_PART = 3;
    /** So many equal measurements show that there is no noise. */
    private static final int CERTAIN = 3;

    /** A long series is divided in overlapping windows, so that the time stays linear and the steps are not limited. */
    private static final int WINDOW = 60;

    private static final int OVERLAP = 20;

    private final double[] measurements;
    private final double[] sums;
    private final double[] squares;

    private Steps(double[] measurements) {
        this.measurements = measurements;
        this.sums = new double[measurements.length + 1];
        this.squares = new double[measurements.length + 1];
        double middle = Arrays.stream(measurements).average().orElse(0);
        for (int i = 0; i < measurements.length; i++) {
            double off = measurements[i] - middle;
            sums[i + 1] = sums[i] + off;
            squares[i + 1] = squares[i] + off * off;
        }
    }

    /** A change of the level: its first measurement, and the means since the last step and until the next one. */
    public record Step(int at, double before, double after) {}

    /** @param measurements in the order of time */
    public static List<Step> in(double[] measurements) {
        return measurements.length <= CERTAIN ? List.of() : new Steps(measurements).find();
    }

    private List<Step> find() {
        List<Integer> bounds = boundsOfWindows();
        while (bounds.size() > 2) {
            int weakest = IntStream.range(1, bounds.size() - 1)
                    .boxed()
                    .max(comparingDouble(index -> chance(bounds, index)))
                    .orElseThrow();
            if (chance(bounds, weakest) <= RISK) {
                break;
            }
            bounds.remove(weakest);
        }
        List<Step> steps = new ArrayList<>();
        for (int i = 1; i < bounds.size() - 1; i++) {
            steps.add(new Step(
                    bounds.get(i), mean(bounds.get(i - 1), bounds.get(i)), mean(bounds.get(i), bounds.get(i + 1))));
        }
        return steps;
    }

    private List<Integer> boundsOfWindows() {
        List<Integer> bounds = new ArrayList<>(List.of(0));
        for (int start = 0; start < measurements.length; start += WINDOW) {
            int from = Math.max(0, start - OVERLAP);
            int end = Math.min(measurements.length, start + WINDOW);
            double[] window = Arrays.copyOfRange(measurements, from, Math.min(measurements.length, end + OVERLAP));
            for (int bound : new Steps(window).parts()) {
                if (from + bound >= Math.max(1, start) && from + bound < end) {
                    bounds.add(from + bound);
                }
            }
        }
        bounds.add(measurements.length);
        return bounds;
    }

    private double mean(int from, int to) {
        return Arrays.stream(measurements, from, to).average().orElseThrow();
    }

    /** The sum of the squared distances of some measurements from their mean. */
    private double scatter(int from, int to) {
        double sum = sums[to] - sums[from];
        double scatter = squares[to] - squares[from] - sum * sum / (to - from);
        // What rounding leaves of equal measurements is no noise.
        return scatter <= 1e-9 * squares[measurements.length] ? 0 : scatter;
    }

    /** The probability that noise alone makes such a step; 1 for one that does not matter. */
    private double chance(List<Integer> bounds, int index) {
        int from = bounds.get(index - 1);
        int at = bounds.get(index);
        int to = bounds.get(index + 1);
        double before = mean(from, at);
        double after = mean(at, to);
        double level = Math.max(Math.abs(before), Math.abs(after));
        double noise = scatter(from, at) + scatter(at, to);
        boolean isExact = noise == 0 && at - from >= CERTAIN;
        // One measurement alone may be an outlier.
        if (Math.abs(after - before) < SMALLEST * level || to - at == 1 && !isExact) {
            return 1;
        }
        if (isExact) {
            return 0;
        }
        int freedom = to - from - 2;
        double deviation = Math.max(Math.sqrt(noise / freedom), EXACT * level);
        double error = deviation * Math.sqrt(1.0 / (at - from) + 1.0 / (to - at));
        return 2 * TDistribution.of(freedom).survivalProbability(Math.abs(after - before) / error);
    }

    /** The bounds of the best parts, from 0 to the end. Only the last part may have a single measurement. */
    private List<Integer> parts() {
        int length = measurements.length;
        double largest = Arrays.stream(measurements).map(Math::abs).max().orElse(0);
        double exact = Math.pow(EXACT * largest, 2);
        double[] least = new double[length + 1];
        Arrays.fill(least, Double.POSITIVE_INFINITY);
        least[0] = 0;
        List<int[]> starts = new ArrayList<>();
        int best = 1;
        double lowest = Double.POSITIVE_INFINITY;
        for (int parts = 1; parts <= MAX_PARTS; parts++) {
            double[] next = new double[length + 1];
            Arrays.fill(next, Double.POSITIVE_INFINITY);
            int[] start = new int[length + 1];
            for (int to = 2; to <= length; to++) {
                for (int from = 0; from <= (to == length ? to - 1 : to - 2); from++) {
                    double scatter = least[from] + scatter(from, to);
                    if (scatter < next[to]) {
                        next[to] = scatter;
                        start[to] = from;
                    }
                }
            }
            starts.add(start);
            least = next;
            double price = length * Math.log(least[length] / length + exact) + PRICE_OF_PART * parts * Math.log(length);
            if (price < lowest) {
                lowest = price;
                best = parts;
            }
        }
        List<Integer> bounds = new ArrayList<>(List.of(length));
        for (int parts = best; parts > 0; parts--) {
            bounds.add(0, starts.get(parts - 1)[bounds.get(0)]);
        }
        return bounds;
    }
}
