package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import dev.glomers.runner.report.format.Numbers;
import java.util.Comparator;
import java.util.List;

/**
 * The change of one metric in one setting, or over several.
 *
 * @param where the label of the setting or the scope
 */
record JudgedMetric(String where, List<Delta> deltas, MetricChange change, Judgement judgement) {
    static final Comparator<JudgedMetric> BY_IMPORTANCE =
            comparing(JudgedMetric::judgement).thenComparing(it -> -it.change().size());

    /** @param deltas a single one, or several that are all comparable */
    static JudgedMetric of(String where, List<Delta> deltas, ChangeRule rule, Criteria criteria) {
        Delta first = deltas.get(0);
        MetricChange change =
                rule.judge(first.metric(), deltas.stream().map(Delta::samples).toList());
        if (first.cell().isDisturbed()) {
            return new JudgedMetric(where, deltas, change.withoutEvidence(), Judgement.NOT_JUDGED);
        }
        return first.isComparable() || change.outcome() == Outcome.SAME
                ? new JudgedMetric(where, deltas, change, criteria.judgement(change.outcome()))
                : new JudgedMetric(where, deltas, change.withoutEvidence(), Judgement.NOT_COMPARABLE);
    }

    Metric metric() {
        return change.metric();
    }

    /** The first of its settings. */
    CellComparison cell() {
        return deltas.get(0).cell();
    }

    /** Whether an undecided difference would matter, and has no interval, is twofold, or only lacks seeds for its size. */
    boolean isSuspect() {
        return judgement == Judgement.UNDECIDED
                && change.exceedsThreshold()
                && (change.interval().isEmpty() || larger() >= 2 * smaller() || isConsistent());
    }

    /** Whether the interval excludes 0. */
    boolean isConsistent() {
        return change.interval()
                .filter(it -> it.isAboveZero() || it.isBelowZero())
                .isPresent();
    }

    /** Whether the mean is worse by more than the threshold, but that may be chance. */
    boolean seemsWorse() {
        return judgement == Judgement.UNDECIDED && change.seemsWorse();
    }

    /** Whether more seeds could show a regression. */
    boolean mayBeWorse() {
        return judgement == Judgement.UNDECIDED && change.mayBeWorse();
    }

    double smaller() {
        return Math.min(change.before(), change.after());
    }

    double larger() {
        return Math.max(change.before(), change.after());
    }

    Difference row() {
        String interval = change.intervalText();
        String remark = interval.isEmpty() ? "" : ChangeRule.INTERVAL_NAME + " " + interval;
        String before = Numbers.mean(metric(), change.before());
        return new Difference(
                judgement,
                metric().words(),
                where,
                before,
                Numbers.mean(metric(), change.after()),
                change.ratioText(),
                remark);
    }
}
