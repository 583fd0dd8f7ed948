package dev.glomers.runner.report.effects;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Numbers;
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
     * @param pValue of the paired t-test, without a correction for other differences
     */
    public record Uncertainty(Interval interval, double pValue) {}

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

    public boolean isAboutTheSame() {
        return outcome == Outcome.NEGLIGIBLE || outcome == Outcome.SAME;
    }

    public boolean isDecided() {
        return outcome != Outcome.UNDECIDED;
    }

    /** Whether the difference is undecided, and the seeds do not rule out that it is worse by more than the threshold. */
    public boolean mayBeWorse() {
        return !isDecided()
                && interval()
                        .map(it -> metric.lessIsBetter() ? it.high() : -it.low())
                        .map(worst -> worst > rule.negligible(metric, before, after))
                        .orElse(true);
    }

    /** Whether the mean is worse by enough to matter, but that may be chance. */
    public boolean seemsWorse() {
        return isOpen() && isRise() == metric.lessIsBetter();
    }

    /** Whether the difference would matter, but may be chance. */
    public boolean isOpen() {
        return outcome == Outcome.UNDECIDED && exceedsThreshold();
    }

    public boolean hasRatio() {
        return before > 0 && after > 0;
    }

    public boolean isRise() {
        return after > before;
    }

    /** Whether the means differ by enough to matter, be it chance or not. */
    public boolean exceedsThreshold() {
        return Math.abs(after - before) > rule.negligible(metric, before, after);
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

    /** {@code 1.25 ×}, {@code from 0}. Empty if the means have no ratio. */
    public String ratioText() {
        if (before == 0 && after != 0) {
            return "from 0";
        }
        return before > 0 && after >= 0 ? factor(ratio()) : "";
    }

    /** {@code 1.22 to 2.4 ×}. Only the interval of a clear change informs, so any other is empty. */
    public String intervalText() {
        return ratioInterval()
                .filter(any -> isClear())
                .filter(it -> it.low() > 0 && !factor(it.low()).equals(factor(it.high())))
                .map(it -> factor(it.low()).replace("×", "to ") + factor(it.high()))
                .orElse("");
    }

    /** A clear change is never rounded to 1. */
    private String factor(double ratio) {
        return isClear() && Math.abs(ratio - 1) < 0.01
                ? UnitFormat.exact(Rounding.within(ratio, 2, List.of(1.0))) + " ×"
                : Numbers.factor(ratio);
    }
}
