package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import dev.glomers.runner.report.effects.Sensitivity;
import dev.glomers.runner.report.format.Numbers;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

    /** Whether an undecided change would matter, and has no repeats, or is twofold, or has narrowly missed the rule. */
    boolean isSuspect() {
        return judgement == Judgement.UNDECIDED
                && change.exceedsThreshold()
                && (change.repeats() < ChangeRule.FEWEST_REPEATS
                        || larger() >= 2 * smaller()
                        || sensitivity().filter(Sensitivity::isNearlyClear).isPresent());
    }

    double smaller() {
        return Math.min(change.before(), change.after());
    }

    double larger() {
        return Math.max(change.before(), change.after());
    }

    Optional<Sensitivity> sensitivity() {
        return change.rule()
                .sensitivity(change, deltas.stream().map(Delta::samples).toList());
    }

    Difference row() {
        String interval = change.intervalText();
        String remark = interval.isEmpty() ? "" : change.rule().intervalName() + " " + interval;
        String before = mean(change.before());
        return new Difference(
                judgement, metric().words(), where, before, mean(change.after()), change.ratioText(), remark);
    }

    /** A mean count of 0.3 does not show as 0. */
    private String mean(double mean) {
        return (Numbers.figure(metric(), mean, List.of(0.0)) + " "
                        + metric().unit().suffix())
                .strip();
    }
}
