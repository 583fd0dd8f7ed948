package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.report.compare.Comparability.Obstacle;
import dev.glomers.runner.report.effects.Difference;
import dev.glomers.runner.report.effects.Repeats;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Interval;
import dev.glomers.runner.support.statistics.Spread;
import java.util.List;
import java.util.Optional;

/**
 * One metric of one cell in two runs, over the cell's repeats.
 *
 * @param isJudged whether both runs have measurements that other programs did not disturb. Only those are compared, if
 *     there are some
 */
record Delta(
        String cell,
        Metric metric,
        Spread base,
        Spread other,
        Difference difference,
        boolean isJudged,
        Obstacle obstacle) {
    /** Empty if one of the runs does not have the metric. */
    static Optional<Delta> of(CellGroup base, CellGroup other, Metric metric, Comparability runs) {
        boolean isJudged = base.undisturbed().isPresent() && other.undisturbed().isPresent();
        CellGroup first = judged(base);
        CellGroup second = judged(other);
        Repeats before = Repeats.of(first, RunClock.of(runs.base()) == RunClock.VIRTUAL);
        Repeats after = Repeats.of(second, RunClock.of(runs.other()) == RunClock.VIRTUAL);
        return Difference.of(before, after, metric)
                .map(difference -> new Delta(
                        other.id(),
                        metric,
                        first.spread(metric).orElseThrow(),
                        second.spread(metric).orElseThrow(),
                        difference,
                        isJudged,
                        runs.obstacle(metric, difference)));
    }

    static CellGroup judged(CellGroup group) {
        return group.undisturbed().orElse(group);
    }

    /** Whether there is a difference that could matter. None does between latencies that are all below 1 ms. */
    boolean needsEvidence() {
        Interval range = difference.range();
        return isJudged
                && !difference.isIdentical()
                && obstacle == Obstacle.NONE
                && Criteria.isMeasurable(metric, Math.max(Math.abs(range.low()), Math.abs(range.high())));
    }

    Judgement judgement(Criteria criteria) {
        if (!isJudged) {
            return Judgement.NOT_JUDGED;
        }
        if (difference.isIdentical()) {
            return Judgement.SAME;
        }
        if (obstacle != Obstacle.NONE) {
            return Judgement.NOT_COMPARABLE;
        }
        if (matters(criteria)) {
            return difference.isBeyondChance(criteria.differences())
                    ? criteria.ofShownChange(isTowardWorse())
                    : Judgement.UNDECIDED;
        }
        boolean isSurelySmall = difference
                .interval()
                .map(it -> Math.max(Math.abs(it.low()), Math.abs(it.high())))
                .filter(largest -> !criteria.matters(metric, difference.before(), largest))
                .isPresent();
        return isSurelySmall || !needsEvidence() ? Judgement.NEGLIGIBLE : Judgement.UNDECIDED;
    }

    /** Whether the difference of the means is large enough to matter, be it chance or not. */
    boolean matters(Criteria criteria) {
        return criteria.matters(metric, difference.before(), difference.value());
    }

    boolean isTowardWorse() {
        return metric.lessIsBetter() ? difference.value() > 0 : difference.value() < 0;
    }

    /** {@code median operation latency (ms)}. */
    String title() {
        String unit = metric.unit().suffix();
        return metric.words() + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** The base's mean, without its unit. */
    String before() {
        return figure(difference.before());
    }

    String after() {
        return figure(difference.after());
    }

    /** A mean count of 0.3 must not show as 0. */
    private String figure(double mean) {
        return Numbers.figure(metric, mean, List.of(0.0));
    }

    boolean looksTheSame() {
        return before().equals(after());
    }

    double changeOfMedians() {
        return other.median() == base.median() ? 0 : (other.median() - base.median()) / Math.abs(base.median());
    }

    String changeInWords() {
        return inWords(difference.change());
    }

    /** {@code +25 %}, {@code −44 %}, {@code from 0}. */
    static String inWords(double change) {
        return Double.isInfinite(change) ? "from 0" : percent(change) + " %";
    }

    /** The interval of the change, {@code −8 to +12.5 %}, or of the difference if the base is 0. May be empty. */
    String intervalInWords() {
        double before = Math.abs(difference.before());
        // What is never negative can't fall by more than all of it.
        double least = Math.min(base.min(), other.min()) < 0 ? Double.NEGATIVE_INFINITY : -1;
        return difference
                .interval()
                .filter(any -> !difference.isIdentical())
                .map(it -> before == 0
                        ? signed(it.low()) + " to " + signed(it.high())
                        : percent(Math.max(least, it.low() / before)) + " to " + percent(it.high() / before) + " %")
                .orElse("");
    }

    /** A share in percent, with its sign. Rounded to one decimal, unless that gives 0. */
    private static String percent(double share) {
        double percent = 100 * share;
        double rounded = Math.rint(percent * 10) / 10;
        return signed(rounded == 0 ? percent : rounded);
    }

    private static String signed(double measurement) {
        String digits = UnitFormat.threeDigits(Math.abs(measurement));
        return digits.equals("0") ? "0" : (measurement < 0 ? "−" : "+") + digits;
    }
}
