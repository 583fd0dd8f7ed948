package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One setting on both sides of a comparison: in two runs, with two designs, or at two values of a condition. */
public record Contrast(Sample before, Sample after) {
    /** @param seed that of the first side */
    record Pair(String seed, double before, double after) {}

    /** Empty if one side lacks the metric. */
    public static Optional<Contrast> of(Metric metric, List<CellRecord> before, List<CellRecord> after) {
        return of(Sample.of(before, metric), Sample.of(after, metric));
    }

    /** Leaves out the seeds that only one side has, unless those are most of them. */
    public static Optional<Contrast> of(Sample before, Sample after) {
        return before.size() == 0 || after.size() == 0
                ? Optional.empty()
                : Optional.of(new Contrast(before.matchedWith(after), after.matchedWith(before)));
    }

    /**
     * The values of each seed that both sides have. Other tests, such as those on the real clock, are independent, so any
     * pairing of them is valid, and they are paired in order.
     */
    List<Pair> pairs() {
        Iterator<Double> unmatched = after.bySeed().entrySet().stream()
                .filter(test -> !before.bySeed().containsKey(test.getKey()))
                .map(Map.Entry::getValue)
                .iterator();
        List<Pair> pairs = new ArrayList<>();
        before.bySeed().forEach((seed, value) -> {
            Double partner = after.bySeed().get(seed);
            if (partner != null || unmatched.hasNext()) {
                pairs.add(new Pair(seed, value, partner != null ? partner : unmatched.next()));
            }
        });
        return pairs;
    }

    public int repeats() {
        return Math.min(before.size(), after.size());
    }

    public boolean isIdentical() {
        return before.bySeed().equals(after.bySeed()) || before.min() == after.max() && before.max() == after.min();
    }

    /** False if all values are next to nothing, as zeros and latencies below 1 ms are. */
    public boolean isMeasurable(Metric metric) {
        return Stream.of(before, after)
                .anyMatch(sample -> Math.max(sample.max(), -sample.min()) > ChangeRule.resolution(metric));
    }
}
