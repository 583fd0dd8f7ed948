package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.List;

/**
 * The scale on which a finding averages a metric. Effects are mostly factors, and one slow test must not decide a mean,
 * so the scale is logarithmic and the means are geometric. Shares, outages and counts that can be 0 keep their own scale.
 *
 * @param shift is added before the logarithm: 1 ms if some latency is 0, and otherwise nothing
 */
public record MeanScale(Metric metric, boolean isLogarithmic, double shift) {
    /**
     * A few repeats often agree by luck, because all of them miss a rare event such as an election. So they are taken to
     * vary by this share on top of what they show.
     */
    private static final double UNSEEN_NOISE = 0.06;

    /** @param values all that are to be averaged */
    public static MeanScale of(Metric metric, List<Double> values) {
        boolean hasFactors =
                metric.unit() != Metric.Unit.FRACTION && !metric.isUsuallyZero() && !metric.countsViolations();
        double shift = ChangeRule.isLatency(metric) && values.contains(0.0) ? ChangeRule.resolution(metric) : 0;
        return new MeanScale(metric, hasFactors && values.stream().allMatch(value -> value + shift > 0), shift);
    }

    double apply(double value) {
        return isLogarithmic ? StrictMath.log(value + shift) : value;
    }

    private double unscaled(double scaled) {
        return isLogarithmic ? Math.max(0, StrictMath.exp(scaled) - shift) : scaled;
    }

    /** The end of an interval, which a share cannot have below 0 or above 1. */
    double invert(double scaled) {
        return metric.unit() == Metric.Unit.FRACTION ? Math.max(0, Math.min(1, scaled)) : unscaled(scaled);
    }

    /** Each sample has the same weight. */
    public double mean(List<Sample> samples) {
        // Logarithms would add a rounding error to the mean of equal values.
        double first = samples.get(0).min();
        return samples.stream().allMatch(sample -> sample.min() == first && sample.max() == first)
                ? first
                : unscaled(Estimate.mean(samples.stream().map(this::scaledMean).toList()));
    }

    double scaledMean(Sample sample) {
        return Estimate.mean(sample.bySeed().values().stream().map(this::apply).toList());
    }

    /** The standard deviation of that luck on this scale, for values of this size. */
    double unseenNoise(double size) {
        return isLogarithmic ? UNSEEN_NOISE : Math.max(ChangeRule.USUAL.negligible(metric, size, size), Float.MIN_NORMAL);
    }
}
