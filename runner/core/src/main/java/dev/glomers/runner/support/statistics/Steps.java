package dev.glomers.runner.support.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Divides a series of measurements into levels, so that the measurements of each are as close to their mean as possible.
 * More levels must pay off by the Bayesian information criterion. Whether two levels really differ is for the caller to judge.
 */
public final class Steps {
    /** Measurements with less noise than this share of their level count as equally exact. */
    private static final double EXACT = 0.005;

    private static final int MAX_PARTS = 8;
    private static final double PRICE_OF_PART = 3;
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

    /**
     * The index of the first measurement of each level but the first.
     *
     * @param measurements in the order of time
     */
    public static List<Integer> in(double[] measurements) {
        List<Integer> bounds = new ArrayList<>();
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
        return bounds;
    }

    /** The sum of the squared distances of some measurements from their mean. */
    private double scatter(int from, int to) {
        double sum = sums[to] - sums[from];
        double scatter = squares[to] - squares[from] - sum * sum / (to - from);
        // What rounding leaves of equal measurements is no noise.
        return scatter <= 1e-9 * squares[measurements.length] ? 0 : scatter;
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
