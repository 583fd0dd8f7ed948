package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.sidebyside.Entry;
import dev.glomers.runner.report.sidebyside.SideBySide;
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

    /** {@code messages per operation in 3c, from 2.04 to 2.54 (+24.6 %; 99 % interval +22 to +27.3 %)}. */
    String inWords() {
        return "%s in %s, from %s to %s (%s%s)"
                .formatted(
                        metric().words(),
                        where,
                        mean(change.before()),
                        mean(change.after()),
                        change.before() == 0 ? "" : change.changeText() + "; ",
                        change.evidenceText());
    }

    /** @param remark follows the judgement; may be empty */
    SideBySide.Row row(String name, String remark) {
        // The conclusion says once that there are too few repeats, so a small change needs only its ratio.
        boolean isPlain = judgement == Judgement.UNDECIDED
                && change.repeats() < ChangeRule.FEWEST_REPEATS
                && !change.exceedsThreshold();
        Entry after = isPlain
                ? new Entry(mean(change.after()), Optional.of(change.withoutEvidence()), "", "")
                : new Entry(mean(change.after()), Optional.of(change), judgement.marked() + remark, judgement.label());
        return new SideBySide.Row(new SideBySide.Heading(name), List.of(Entry.of(mean(change.before())), after));
    }

    /** A mean count of 0.3 does not show as 0. */
    private String mean(double mean) {
        return (Numbers.figure(metric(), mean, List.of(0.0)) + " "
                        + metric().unit().suffix())
                .strip();
    }
}
