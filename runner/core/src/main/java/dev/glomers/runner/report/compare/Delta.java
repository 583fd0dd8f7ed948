package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.compare.Comparability.Obstacle;
import dev.glomers.runner.report.effects.Contrast;
import java.util.Optional;

/** One metric of one setting in two runs. Tests that other programs disturbed count only if there are no others, and unfinished ones never. */
record Delta(CellComparison cell, Metric metric, Contrast samples, Obstacle obstacle) {
    /** Empty if one of the runs does not have the metric. */
    static Optional<Delta> of(CellComparison cell, Metric metric, Comparability runs) {
        return Contrast.of(
                        metric,
                        judged(cell.base()).cells(),
                        judged(cell.other()).cells())
                .map(samples -> new Delta(cell, metric, samples, runs.obstacle(metric, samples)));
    }

    static CellGroup judged(CellGroup group) {
        return new CellGroup(group.undisturbed().orElse(group).cells().stream()
                .filter(test -> test.outcome() != Outcome.UNFINISHED)
                .toList());
    }

    boolean isComparable() {
        return !cell.isDisturbed() && obstacle == Obstacle.NONE;
    }

    /** Whether the setting counts in the mean of its scope. */
    boolean isMeasured() {
        return isComparable() && samples.isMeasurable(metric);
    }

    /** Whether there is a difference that chance could make look like a regression. */
    boolean differs() {
        return isMeasured() && !samples.isIdentical();
    }
}
