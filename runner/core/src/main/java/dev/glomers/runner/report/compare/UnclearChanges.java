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
        int repeats =
                undecided.stream().mapToInt(it -> it.change().repeats()).max().orElseThrow();
        String advice = repeats < ChangeRule.FEWEST_REPEATS
                ? " With " + Plural.of(repeats, "repeat") + ", the noise is unknown: most metrics need "
                        + ChangeRule.FEWEST_REPEATS + " in both runs to show any change."
                : " More repeats may show one.";
        // A lack of repeats must not hide a large change.
        String suspect = run.suspects()
                .findFirst()
                .map(JudgedMetric::row)
                .map(it -> " One candidate is the %s in %s: it went from %s to %s."
                        .formatted(it.what(), it.where(), it.before(), it.after()))
                .orElse("");
        return "The repeats show no clear change in " + Plural.of(undecided.size(), "measurement") + "." + advice
                + suspect;
    }
}
