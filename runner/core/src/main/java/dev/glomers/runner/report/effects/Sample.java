package dev.glomers.runner.report.effects;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the repeats of one setting measured of one metric. A seed is one observation, however often it ran. */
public record Sample(SortedMap<String, Double> bySeed) {
    /** Takes every test that has the metric, valid or not. A test without a seed shares its luck with no other. */
    public static Sample of(List<CellRecord> repeats, Metric metric) {
        return new Sample(repeats.stream()
                .filter(test -> test.metric(metric) != null)
                .collect(groupingBy(
                        test -> Objects.toString(test.seed(), test.id()),
                        TreeMap::new,
                        averagingDouble(test -> Objects.requireNonNull(test.metric(metric))))));
    }

    /** The tests of one setting in several runs. */
    public static Sample joined(List<Sample> samples) {
        return new Sample(samples.stream()
                .flatMap(sample -> sample.bySeed().entrySet().stream())
                .collect(groupingBy(Map.Entry::getKey, TreeMap::new, averagingDouble(Map.Entry::getValue))));
    }

    /** The statistic that stands for these tests; empty if none of them has the metric. */
    public static Optional<Double> meanOf(List<CellRecord> tests, Metric metric) {
        Sample sample = of(tests, metric);
        return sample.size() == 0 ? Optional.empty() : Optional.of(sample.mean());
    }

    public int size() {
        return bySeed.size();
    }

    /** Every figure in a report is this arithmetic mean, or its {@link #mean(List) mean over settings}. */
    public double mean() {
        return Estimate.mean(bySeed.values());
    }

    /** Each setting has the same weight, however many repeats it has. */
    public static double mean(List<Sample> settings) {
        return Estimate.mean(settings.stream().map(Sample::mean).toList());
    }

    public double min() {
        return Collections.min(bySeed.values());
    }

    public double max() {
        return Collections.max(bySeed.values());
    }

    /** If the two share most seeds of the smaller one, the other seeds would only add their luck to the difference. */
    Sample matchedWith(Sample other) {
        SortedMap<String, Double> shared = new TreeMap<>(bySeed);
        shared.keySet().retainAll(other.bySeed.keySet());
        int fewer = Math.min(size(), other.size());
        boolean areEnough = 2 * shared.size() > fewer && shared.size() >= Math.min(fewer, ChangeRule.FEWEST_REPEATS);
        return areEnough ? new Sample(shared) : this;
    }
}
