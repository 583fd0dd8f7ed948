package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.report.effects.ChangeRule;
import java.util.List;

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
        // A lack of repeats must not hide a large change.
        String suspect = run.suspects()
                .findFirst()
                .map(JudgedMetric::row)
                .map(it -> " Even %s → %s may be chance (%s, in %s)."
                        .formatted(it.before(), it.after(), it.what(), it.where()))
                .orElse("");
        String beginning = "No clear change in " + Plural.of(undecided.size(), "measurement") + "." + suspect;

        int repeats =
                undecided.stream().mapToInt(it -> it.change().repeats()).max().orElseThrow();
        if (repeats < ChangeRule.FEWEST_REPEATS) {
            return beginning + " With " + Plural.of(repeats, "repeat") + ", the noise is unknown: most metrics need "
                    + ChangeRule.FEWEST_REPEATS + " in both runs to show any change.";
        }
        return beginning + " More repeats may show one.";
    }
}
