package dev.glomers.runner.report.effects;

import dev.glomers.runner.support.statistics.Estimate;

/**
 * Which changes {@link ChangeRule} would show in four of five attempts, if the noise stays as it was measured.
 *
 * @param noise the logarithm of the ratio, with its error
 */
public record Sensitivity(MetricChange change, Estimate noise) {
    /** One attempt in five falls below the interval with this error rate. */
    private static final double MISSES = 2 * 0.2;

    /** The smallest ratio above 1 that so many repeats would show. */
    public double smallestRatio(int repeats) {
        double error = noise.standardError() * Math.sqrt((double) change.repeats() / repeats);
        Estimate scaled = new Estimate(0, error, noise.degreesOfFreedom() * (repeats - 1) / (change.repeats() - 1));
        double margin = scaled.interval(change.rule().errorRate()).high();
        double threshold = change.rule().tolerance(change.metric(), change.before()) / change.before();
        return Math.max(StrictMath.exp(margin), 1 + threshold)
                * StrictMath.exp(scaled.interval(MISSES).high());
    }

    /** Whether the customary 95 % interval would exclude the ratio 1. */
    public boolean isNearlyClear() {
        return noise.pValue() < 0.05;
    }
}
