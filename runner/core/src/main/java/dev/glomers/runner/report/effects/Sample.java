package dev.glomers.runner.report.effects;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the repeats of one setting measured of one metric. A seed is one observation, however often it ran.
 *
 * @param fewestOps the number of ops in the shortest test; infinite if that is unknown
 */
public record Sample(SortedMap<String, Double> bySeed, boolean hasFaults, double fewestOps) {
    /** @param seed any name of its own for a test without a seed, which shares its luck with no other */
    public record Observation(
            String seed, double value, @Nullable Double ops) {}

    /** Takes every test that has the metric, valid or not. */
    public static Sample of(List<CellRecord> repeats, Metric metric) {
        List<Observation> observations = new ArrayList<>();
        for (CellRecord test : repeats) {
            Double value = test.metric(metric);
            if (value != null) {
                observations.add(
                        new Observation(Objects.toString(test.seed(), test.id()), value, test.metric(Metric.OPS)));
            }
        }
        return of(observations, repeats.stream().anyMatch(test -> Axes.hasFaults(test.parameters())));
    }

    public static Sample of(List<Observation> observations, boolean hasFaults) {
        SortedMap<String, Double> bySeed = observations.stream()
                .collect(groupingBy(Observation::seed, TreeMap::new, averagingDouble(Observation::value)));
        double fewestOps = observations.stream()
                .map(Observation::ops)
                .filter(Objects::nonNull)
                .reduce(Double.POSITIVE_INFINITY, Math::min);
        return new Sample(bySeed, hasFaults, fewestOps);
    }

    /** The statistic that stands for these tests; empty if none of them has the metric. */
    public static Optional<Double> meanOf(List<CellRecord> tests, Metric metric) {
        Sample sample = of(tests, metric);
        return sample.size() == 0 ? Optional.empty() : Optional.of(sample.mean());
    }

    public int size() {
        return bySeed.size();
    }

    public double mean() {
        return Estimate.mean(bySeed.values());
    }

    Sample logarithms() {
        SortedMap<String, Double> logarithms = new TreeMap<>(bySeed);
        logarithms.replaceAll((seed, value) -> StrictMath.log(value));
        return new Sample(logarithms, hasFaults, fewestOps);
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
        return areEnough ? new Sample(shared, hasFaults, fewestOps) : this;
    }
}
