package dev.glomers.runner.support.statistics;

import java.util.Collection;
import org.apache.commons.statistics.distribution.TDistribution;

/** An estimated quantity whose error follows Student's t-distribution. */
public record Estimate(double value, double standardError, double degreesOfFreedom) {
    /** Sums of equal values leave rounding errors of this size, which are no differences. */
    private static final double ROUNDING = 1e-12;

    /** The mean of at least two independent values. */
    public static Estimate ofMean(Collection<Double> values) {
        return new Estimate(mean(values), standardError(values), values.size() - 1);
    }

    public static double mean(Collection<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    /** That of the mean of at least two values. */
    public static double standardError(Collection<Double> values) {
        return Math.sqrt(sumOfSquares(values) / (values.size() - 1) / values.size());
    }

    private static double sumOfSquares(Collection<Double> values) {
        double mean = mean(values);
        return values.stream()
                .mapToDouble(value -> (value - mean) * (value - mean))
                .sum();
    }

    /** The probability of an estimate at least this far from 0, in either direction, if the true value is 0. */
    public double pValue() {
        if (standardError < ROUNDING) {
            return Math.abs(value) < ROUNDING ? 1 : 0;
        }
        return 2 * TDistribution.of(degreesOfFreedom).survivalProbability(Math.abs(value) / standardError);
    }

    /** The confidence interval that misses the true value with this probability. */
    public Interval interval(double errorRate) {
        double margin = margin(errorRate);
        return new Interval(value - margin, value + margin);
    }

    private double margin(double errorRate) {
        return standardError < ROUNDING
                ? 0
                : standardError * TDistribution.of(degreesOfFreedom).inverseSurvivalProbability(errorRate / 2);
    }
}
