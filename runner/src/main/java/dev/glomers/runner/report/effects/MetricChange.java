package dev.glomers.runner.report.effects;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import java.util.List;
import java.util.Optional;

/**
 * How the mean of a metric differs between two sides, as {@link ChangeRule} has judged it.
 *
 * @param repeats the fewest seeds that a setting has on one side
 * @param uncertainty empty with too few repeats, and if the values are identical or next to nothing
 */
public record MetricChange(
        Metric metric,
        ChangeRule rule,
        double before,
        double after,
        int repeats,
        Optional<Uncertainty> uncertainty,
        Outcome outcome) {
    /** A few noisy repeats can put the end of an interval at a number with hundreds of digits. */
    private static final double LARGEST_PRINTED = 1e7;

    public enum Outcome {
        WORSE,
        BETTER,
        UNDECIDED,
        /** No change within the interval would matter. */
        NEGLIGIBLE,
        /** No seed shows any difference. */
        SAME
    }

    /**
     * @param interval that of {@code after - before}
     * @param estimate empty if the noise is assumed, and not measured
     */
    public record Uncertainty(Interval interval, Optional<Estimate> estimate) {}

    /** The confidence interval of {@code after - before}. */
    public Optional<Interval> interval() {
        return uncertainty.map(Uncertainty::interval);
    }

    /** The same interval for the {@link #ratio}; empty unless the base is above 0. */
    public Optional<Interval> ratioInterval() {
        return interval()
                .filter(any -> before > 0)
                .map(it -> new Interval(1 + it.low() / before, 1 + it.high() / before));
    }

    /** Only the two means, for a difference that says nothing about the node. */
    public MetricChange withoutEvidence() {
        return new MetricChange(metric, rule, before, after, repeats, Optional.empty(), Outcome.UNDECIDED);
    }

    /** Whether the metric is worse or better. */
    public boolean isClear() {
        return outcome == Outcome.WORSE || outcome == Outcome.BETTER;
    }

    public boolean isRise() {
        return after > before;
    }

    /** Whether the means differ by enough to matter, be it chance or not. */
    public boolean exceedsThreshold() {
        return Math.abs(after - before) > rule.tolerance(metric, before);
    }

    /** Not finite if the base is 0. */
    public double ratio() {
        return after / before;
    }

    /** 0.05 for 5 % more; infinite for a rise from 0. */
    public double share() {
        return after == before ? 0 : (after - before) / Math.abs(before);
    }

    /** Orders the changes of different metrics, from 0 for none. Doubling and halving have the same size. */
    public double size() {
        return after == before ? 0 : Math.abs(after - before) / Math.max(Math.abs(before), Math.abs(after));
    }

    /** {@code +12.1 %}, {@code from 0}. */
    public String changeText() {
        return Double.isInfinite(share()) ? "from 0" : percent(share()) + " %";
    }

    /** {@code +11 to +13.1 %}, or in the metric's unit if the base is 0. Empty without an interval. */
    public String intervalText() {
        return uncertainty
                .map(it -> text(it.interval()) + (it.estimate().isEmpty() ? ", assumed" : ""))
                .orElse("");
    }

    /** For a sentence: {@code 99 % interval +11 to +13.1 %}, or why there is none. */
    public String evidenceText() {
        return uncertainty
                .map(it -> (it.estimate().isEmpty() ? "assumed interval" : rule.intervalName()) + " "
                        + text(it.interval()))
                .orElse(outcome == Outcome.UNDECIDED ? "too few repeats for an interval" : "no measurable difference");
    }

    private String text(Interval interval) {
        if (before == 0) {
            double limit = ChangeRule.resolution(metric);
            String ends = signed(interval.low(), limit) + " to " + signed(interval.high(), limit);
            return (ends + " " + metric.unit().suffix()).strip();
        }
        return percent(interval.low() / Math.abs(before)) + " to " + percent(interval.high() / Math.abs(before)) + " %";
    }

    private String percent(double share) {
        return signed(100 * share, 100 * rule.thresholdOf(metric));
    }

    /** Has enough digits to show on which side of 0 and of the limit the number is. */
    private static String signed(double number, double limit) {
        double size = Math.abs(number);
        String digits = size > LARGEST_PRINTED
                ? "∞"
                : UnitFormat.exact(Rounding.within(size, size < 100 ? 1 : 0, List.of(0.0, limit)));
        return number == 0 ? "0" : (number < 0 ? "−" : "+") + digits;
    }
}
