package dev.glomers.runner.support.statistics;

import java.util.Collection;
import java.util.List;
import org.apache.commons.statistics.distribution.TDistribution;

/** An estimated quantity whose error follows Student's t-distribution. */
public record Estimate(double value, double standardError, double degreesOfFreedom) {
    /** Sums of equal values leave rounding errors of this size, which are no differences. */
    private static final double ROUNDING = 1e-12;

    public static double mean(Collection<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    /** The sum of the squared distances from the mean. */
    static double sumOfSquares(List<Double> values) {
        double mean = mean(values);
        return values.stream().mapToDouble(it -> (it - mean) * (it - mean)).sum();
    }

    /** Whether all values were equal, so that there is nothing to test. */
    public boolean isExactlyZero() {
        return standardError < ROUNDING && Math.abs(value) < ROUNDING;
    }

    /** The probability of an estimate at least this far from 0, in either direction, if the true value is 0. */
    public double pValue() {
        if (standardError < ROUNDING) {
            return isExactlyZero() ? 1 : 0;
        }
        return 2 * TDistribution.of(degreesOfFreedom).survivalProbability(Math.abs(value) / standardError);
    }

    /** Half the width of the 95 % confidence interval. */
    public double margin() {
        return margin(0.05);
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
