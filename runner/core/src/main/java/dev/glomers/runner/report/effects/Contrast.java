package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One setting on both sides of a comparison: in two runs, with two designs, or at two values of a condition. */
public record Contrast(Sample before, Sample after) {
    /** Empty if one side lacks the metric. */
    public static Optional<Contrast> of(Metric metric, List<CellRecord> before, List<CellRecord> after) {
        return of(Sample.of(before, metric), Sample.of(after, metric));
    }

    public static Optional<Contrast> of(Sample before, Sample after) {
        return before.size() == 0 || after.size() == 0
                ? Optional.empty()
                : Optional.of(new Contrast(before.matchedWith(after), after.matchedWith(before)));
    }

    Stream<Sample> both() {
        return Stream.of(before, after);
    }

    public int repeats() {
        return Math.min(before.size(), after.size());
    }

    public boolean isIdentical() {
        return before.bySeed().equals(after.bySeed()) || before.min() == after.max() && before.max() == after.min();
    }

    /** False if all values are next to nothing, as zeros and latencies below 1 ms are. */
    public boolean isMeasurable(Metric metric) {
        return both().anyMatch(sample -> Math.max(sample.max(), -sample.min()) > ChangeRule.resolution(metric));
    }
}
