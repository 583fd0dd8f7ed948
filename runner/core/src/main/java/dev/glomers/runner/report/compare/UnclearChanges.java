package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.report.effects.ChangeRule;
import java.util.List;
import java.util.Optional;

/** The one line that stands for all metrics without a clear change. */
final class UnclearChanges {

    private UnclearChanges() {}

    /** Empty if every metric is decided. */
    static String line(RunComparison run) {
        List<JudgedMetric> undecided = run.findings()
                .filter(it -> it.judgement() == Judgement.UNDECIDED)
                .toList();
        if (undecided.isEmpty()) {
            return "";
        }
        int repeats =
                undecided.stream().mapToInt(it -> it.change().repeats()).max().orElseThrow();
        String line = Plural.of(undecided.size(), "difference") + (undecided.size() == 1 ? " is" : " are")
                + " undecided after " + Plural.of(repeats, "repeat") + "."
                + (repeats < ChangeRule.FEWEST_REPEATS
                        ? " It takes " + ChangeRule.FEWEST_REPEATS + " in both runs to tell a change from chance."
                        : "");
        // A lack of repeats must not hide a large change.
        List<Difference> shown = run.differences();
        return run.suspects()
                .findFirst()
                .or(() -> closestToThreshold(run))
                .map(JudgedMetric::row)
                .filter(it -> !shown.contains(it))
                .map(it -> "%s In %s, the %s went from %s to %s."
                        .formatted(line, it.where(), it.what(), it.before(), it.after()))
                .orElse(line);
    }

    /** A gate that passes shows the measured change that came closest to failing it. */
    private static Optional<JudgedMetric> closestToThreshold(RunComparison run) {
        if (run.criteria().threshold().isEmpty()) {
            return Optional.empty();
        }
        return run.findings()
                .filter(it ->
                        it.mayBeWorse() && it.change().isRise() == it.metric().lessIsBetter())
                .filter(it -> it.change().size() > 0)
                .findFirst();
    }
}
