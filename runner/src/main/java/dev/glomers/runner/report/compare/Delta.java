package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.report.compare.Comparability.Obstacle;
import dev.glomers.runner.report.effects.Difference;
import dev.glomers.runner.report.effects.Repeats;
import dev.glomers.runner.support.statistics.Interval;
import dev.glomers.runner.support.statistics.Spread;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One metric of one cell in two runs, over the cell's repeats.
 *
 * @param isJudged whether both runs have measurements that other programs did not disturb. Only those are compared, if
 *     there are some
 * @param hasOwnFaults whether there are faults, and neither run has played those of the other
 * @param pairs a test of each run
 * @param pairsOfSeeds two tests of the same run
 */
record Delta(
        String cell,
        Metric metric,
        Spread base,
        Spread other,
        Difference difference,
        boolean isJudged,
        Obstacle obstacle,
        boolean hasOwnFaults,
        List<Pair> pairs,
        List<Pair> pairsOfSeeds) {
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
                        runs.obstacle(metric, difference),
                        after.hasFaults() && !runs.haveSameFaults(base, other),
                        Pair.across(first, second, metric),
                        Stream.of(first, second)
                                .flatMap(group -> Pair.within(group, metric).stream())
                                .toList()));
    }

    static CellGroup judged(CellGroup group) {
        return group.undisturbed().orElse(group);
    }

    boolean isComparable() {
        return isJudged && obstacle == Obstacle.NONE;
    }

    /** Whether the values are large enough to compare. Zeros are not, and neither are latencies below 1 ms. */
    boolean isMeasured() {
        Interval range = difference.range();
        return isComparable() && Criteria.isMeasurable(metric, Math.max(Math.abs(range.low()), Math.abs(range.high())));
    }

    /** Whether there is a difference that could matter. */
    boolean needsEvidence() {
        return isMeasured() && !difference.isIdentical();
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
        boolean isSurelySmall = criteria.isSurelySmall(metric, difference.before(), difference.interval());
        return isSurelySmall || !needsEvidence() ? Judgement.NEGLIGIBLE : Judgement.UNDECIDED;
    }

    /** Whether the difference of the means is large enough to matter, be it chance or not. */
    boolean matters(Criteria criteria) {
        return criteria.matters(metric, difference.before(), difference.value());
    }

    boolean isTowardWorse() {
        return metric.lessIsBetter() ? difference.value() > 0 : difference.value() < 0;
    }

    boolean hasNegativeValue() {
        return difference.range().low() < 0;
    }

    double changeOfMedians() {
        return other.median() == base.median() ? 0 : (other.median() - base.median()) / Math.abs(base.median());
    }
}
