package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Contrast;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * How the mean of a metric differs between the repeats of two versions, and the evidence for that. The median would not
 * do: it ignores an outage that a third of the seeds have, and jumps if a metric has two modes.
 *
 * <p>Equal seeds are no evidence in themselves, since any change of a node can send a test down another path. They only
 * pair the repeats, which removes the noise that both versions share.
 *
 * @param isIdentical whether no repeat shows any difference
 * @param range from the least to the greatest value of both versions
 * @param interval the confidence interval of the difference, with the error rate {@link #RISK}; empty with fewer than
 *     three repeats
 * @param pValue the probability that chance alone makes such a difference, in either direction
 * @param isPlain whether it is a {@link PlainChange}
 */
public record Difference(
        double before,
        double after,
        boolean isIdentical,
        Interval range,
        Optional<Interval> interval,
        double pValue,
        boolean isPlain) {
    /**
     * The probability that one look at a comparison finds any difference by chance, half of it in each direction. With
     * up to ten looks while seeds are added, that of a false regression is at most 5 %.
     */
    public static final double RISK = 0.01;

    private static final int FEWEST_FOR_INTERVAL = 3;

    /** Empty if a version does not have the metric. */
    public static Optional<Difference> of(Repeats base, Repeats other, Metric metric) {
        SortedMap<String, Double> before = base.values(metric);
        SortedMap<String, Double> after = other.values(metric);
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        DoubleSummaryStatistics all = Stream.concat(before.values().stream(), after.values().stream())
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
        Optional<Estimate> estimate = Contrast.ofBlocks(
                        List.of(new Contrast.BlockedTerm(-1, before), new Contrast.BlockedTerm(1, after)))
                .filter(any -> Math.min(before.size(), after.size()) >= FEWEST_FOR_INTERVAL);
        double pValue = estimate.map(Estimate::pValue).orElse(1.0);
        return Optional.of(new Difference(
                Estimate.mean(List.copyOf(before.values())),
                Estimate.mean(List.copyOf(after.values())),
                before.equals(after) || all.getMin() == all.getMax(),
                new Interval(all.getMin(), all.getMax()),
                estimate.map(it -> it.interval(RISK)),
                Math.max(pValue, chanceOfSeparation(before.size(), after.size())),
                new PlainChange(base, other).isIn(metric)));
    }

    /**
     * The probability that a metric with two modes has all repeats of one version in one mode, and all of the other
     * version in the other. Student's t-test would take that for certainty, so no p-value may be smaller.
     */
    public static double chanceOfSeparation(int first, int second) {
        double worstShare = (double) first / (first + second);
        return 2 * StrictMath.pow(worstShare, first) * StrictMath.pow(1 - worstShare, second);
    }

    public double value() {
        return isIdentical ? 0 : after - before;
    }

    /** The difference as a share of the base: 0.05 for 5 % more, infinite for a rise from 0. */
    public double change() {
        return value() == 0 ? 0 : value() / Math.abs(before);
    }

    /** @param among how many differences are judged together. They share the risk (Bonferroni) */
    public boolean isBeyondChance(int among) {
        return isPlain || pValue <= RISK / among;
    }
}
