package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Jackknife;
import java.util.List;
import java.util.SortedMap;
import java.util.function.DoubleUnaryOperator;

/**
 * Comparisons that a reader sees together. A difference is clear if {@link ChangeRule#USUAL} says so, and if it also
 * passes Holm's step-down procedure, which limits the probability of any false claim in the whole family.
 *
 * @param cutoff the largest p-value that is clear
 */
public record ComparisonFamily(double cutoff) {
    /** Below the promised 5 %, because the tests are only approximate for skewed metrics. */
    private static final double ERROR_RATE = 0.04;

    /** One comparison. Neither sample is empty. */
    public record Member(Metric metric, Sample before, Sample after) {
        private Contrast contrast() {
            return Contrast.of(before, after).orElseThrow();
        }
    }

    /** @param unlisted the number of further comparisons, which count as if none of them were clear */
    public static ComparisonFamily of(List<Member> members, long unlisted) {
        double[] pValues = members.stream()
                .filter(member ->
                        !member.contrast().isIdentical() && member.contrast().repeats() >= ChangeRule.FEWEST_REPEATS)
                .mapToDouble(member -> pValue(member.metric(), member.contrast()))
                .sorted()
                .toArray();
        long remaining = pValues.length + unlisted;
        for (double pValue : pValues) {
            if (pValue > ERROR_RATE / remaining) {
                break;
            }
            remaining--;
        }
        return new ComparisonFamily(ERROR_RATE / Math.max(1, remaining));
    }

    /** The result has the means of the whole samples, as tables show them, even if only their shared seeds were judged. */
    public MetricChange judge(Member member) {
        Contrast contrast = member.contrast();
        MetricChange alone = ChangeRule.USUAL.judge(member.metric(), List.of(contrast));
        MetricChange shown =
                alone.withMeans(member.before().mean(), member.after().mean());
        if (!alone.isClear()) {
            return shown;
        }
        // With fewer repeats, the rule rests on an upper bound of the noise, and there is no p-value to correct.
        boolean passes = contrast.repeats() < ChangeRule.FEWEST_REPEATS || pValue(member.metric(), contrast) <= cutoff;
        return passes && shown.isRise() == alone.isRise() ? shown : shown.withoutEvidence();
    }

    /**
     * Pairing by seed removes the luck that both sides share, but halves the degrees of freedom, which are scarce with three
     * repeats. So the paired and the unpaired test each get half of the error rate.
     */
    private static double pValue(Metric metric, Contrast contrast) {
        boolean isFactor = ChangeRule.isGeometric(metric, List.of(contrast));
        SortedMap<String, Double> before = (isFactor ? contrast.before().logarithms() : contrast.before()).bySeed();
        SortedMap<String, Double> after = (isFactor ? contrast.after().logarithms() : contrast.after()).bySeed();
        Estimate paired = Jackknife.of(
                List.of(new Jackknife.Term(-1, before), new Jackknife.Term(1, after)), DoubleUnaryOperator.identity());
        return 2
                * Math.min(
                        paired.pValue(),
                        Estimate.ofDifference(before.values(), after.values()).pValue());
    }
}
