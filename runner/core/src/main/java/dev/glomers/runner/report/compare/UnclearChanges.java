package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Sensitivity;
import dev.glomers.runner.report.format.Numbers;
import java.util.Collections;
import java.util.List;

/** The one line that stands for all metrics without a clear change. */
final class UnclearChanges {
    private static final double WANTED_RATIO = 1.1;
    private static final double LARGEST_RATIO = 10;
    /** The noise of a few repeats is known only roughly, so finer steps would mean nothing. */
    private static final List<Integer> REPEATS = List.of(5, 8, 12, 20, 30, 50, 100, 200, 500, 1000);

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
        List<Sensitivity> measured =
                undecided.stream().flatMap(it -> it.sensitivity().stream()).toList();
        int repeats =
                undecided.stream().mapToInt(it -> it.change().repeats()).min().orElseThrow();
        if (measured.isEmpty() && repeats < ChangeRule.FEWEST_REPEATS) {
            return beginning + " With " + Plural.of(repeats, "repeat") + ", the noise is unknown: most metrics need "
                    + ChangeRule.FEWEST_REPEATS + " in both runs to show any change.";
        }
        return beginning + (measured.isEmpty() ? "" : sensitivity(run, measured));
    }

    private static String sensitivity(RunComparison run, List<Sensitivity> measured) {
        double ratio = typicalRatio(measured, 0);
        String shown = ratio > LARGEST_RATIO
                ? " These repeats would typically miss even " + Numbers.factor(LARGEST_RATIO)
                : " These repeats could typically have shown " + Numbers.factor(ratio);
        if (ratio <= WANTED_RATIO || 1 + run.criteria().threshold().orElse(0) >= WANTED_RATIO) {
            return shown + ".";
        }
        String needed = REPEATS.stream()
                .filter(repeats -> typicalRatio(measured, repeats) <= WANTED_RATIO)
                .map(repeats -> "about " + repeats)
                .findFirst()
                .orElse("not even " + Collections.max(REPEATS));
        return shown + ", and " + needed + " repeats would show 10 %.";
    }

    /** The median of the smallest visible ratios, if each configuration had at least so many repeats. */
    private static double typicalRatio(List<Sensitivity> measured, int repeats) {
        return measured.stream()
                .map(it -> it.smallestRatio(Math.max(repeats, it.change().repeats())))
                .sorted()
                .toList()
                .get((measured.size() - 1) / 2);
    }
}
