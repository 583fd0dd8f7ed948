package dev.glomers.runner.report.effects;

import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.RepeatedMeasures;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The analysis of a factorial experiment with seeds as blocks, which decides what a finding calls clear. The values of one
 * axis are the levels, and each combination of the other axes is a setting. One seed gives all settings the same faults,
 * so they are no independent observations: each seed contributes one mean over the settings for each level.
 *
 * @param samples by level and then by setting, with at least two levels. None is empty
 */
public record Factorial(MeanScale scale, List<List<Sample>> samples) {
    /** The probability that any interval of one finding misses the truth. They share it equally (Bonferroni). */
    public static final double ERROR_RATE = 0.05;

    /** An effect differs much between settings if it is this many times as large in some of them. */
    private static final double MUCH = 1.5;

    public double mean(int level) {
        return scale.mean(samples.get(level));
    }

    /** The same experiment with only these settings. */
    public Factorial within(List<Integer> settings) {
        return new Factorial(
                scale,
                samples.stream()
                        .map(ofLevel -> settings.stream().map(ofLevel::get).toList())
                        .toList());
    }

    /** The difference between two levels on the scale, which orders effects by their size. */
    public double size(int from, int to) {
        return scale.apply(mean(to)) - scale.apply(mean(from));
    }

    /** Two levels in each setting. */
    public List<Contrast> contrasts(int from, int to) {
        return IntStream.range(0, samples.get(from).size())
                .mapToObj(setting -> new Contrast(
                        samples.get(from).get(setting), samples.get(to).get(setting)))
                .toList();
    }

    /** The main effect of going from one level to each level, as one of so many comparisons of a finding. */
    public List<MetricChange> effects(int from, int comparisons) {
        return IntStream.range(0, samples.size())
                .mapToObj(to -> ChangeRule.USUAL.among(comparisons).judge(scale.metric(), contrasts(from, to)))
                .toList();
    }

    /**
     * The interaction of an effect with another axis: by how much the effect differs between that axis' values, on the
     * scale. Empty unless it differs much, and by more than chance if there are enough repeats to tell.
     *
     * @param groups the settings of each value of the other axis
     * @param searches how many interactions the finding looks for
     */
    public OptionalDouble interaction(int from, int to, List<List<Integer>> groups, int searches) {
        boolean isPaired = haveSameSeeds();
        DoubleSummaryStatistics sizes = new DoubleSummaryStatistics();
        List<SortedMap<String, Double>> effects = new ArrayList<>();
        for (List<Integer> settings : groups) {
            Factorial group = within(settings);
            sizes.accept(group.size(from, to));
            SortedMap<String, Double> before = group.bySeed(from, isPaired);
            SortedMap<String, Double> effect = group.bySeed(to, isPaired);
            effect.keySet().retainAll(before.keySet());
            before.forEach((seed, value) -> effect.computeIfPresent(seed, (any, after) -> after - value));
            effects.add(effect);
        }
        double spread = sizes.getMax() - sizes.getMin();
        double largest = Math.max(sizes.getMax(), -sizes.getMin());
        boolean isMuch = scale.isLogarithmic()
                ? spread > StrictMath.log(MUCH)
                : largest > MUCH * (largest - spread) && spread > unseenNoise();
        // The two extremes are picked from all pairs of groups.
        double errorRate = ERROR_RATE / searches / (groups.size() * (groups.size() - 1) / 2.0);
        boolean counts = isMuch
                && error(effects, Math.sqrt(2) * unseenNoise())
                        .map(error -> error.estimate(spread).pValue() < errorRate)
                        .orElse(true);
        return counts ? OptionalDouble.of(spread) : OptionalDouble.empty();
    }

    private double unseenNoise() {
        return scale.unseenNoise(Estimate.mean(all().map(Sample::mean).toList()));
    }

    private Stream<Sample> all() {
        return samples.stream().flatMap(List::stream);
    }

    /** Tests on the real clock share no seeds, and those of a stored run need not. Any pairing of them is valid. */
    private boolean haveSameSeeds() {
        long seeds = all().flatMap(sample -> sample.bySeed().keySet().stream())
                .distinct()
                .count();
        return 2 * seeds <= all().mapToLong(Sample::size).sum();
    }

    /** How far each seed lies from the mean of a level. Deviations are not biased by a setting that lacks the seed. */
    private SortedMap<String, Double> bySeed(int level, boolean isPaired) {
        Map<String, List<Double>> deviations = new TreeMap<>();
        for (Sample sample : samples.get(level)) {
            double mean = scale.scaledMean(sample);
            int rank = 0;
            for (Map.Entry<String, Double> test : sample.bySeed().entrySet()) {
                deviations
                        .computeIfAbsent(isPaired ? test.getKey() : Integer.toString(rank++), any -> new ArrayList<>())
                        .add(scale.apply(test.getValue()) - mean);
            }
        }
        SortedMap<String, Double> means = new TreeMap<>();
        deviations.forEach((seed, own) -> means.put(seed, Estimate.mean(own)));
        return means;
    }

    private static Set<String> sharedSeeds(List<SortedMap<String, Double>> rows) {
        Set<String> seeds = new TreeSet<>(rows.get(0).keySet());
        rows.forEach(row -> seeds.retainAll(row.keySet()));
        return seeds;
    }

    /** Empty if the rows share too few seeds. */
    private static Optional<RepeatedMeasures> error(List<SortedMap<String, Double>> rows, double unseenNoise) {
        Set<String> seeds = sharedSeeds(rows);
        if (seeds.size() < ChangeRule.FEWEST_REPEATS) {
            return Optional.empty();
        }
        List<List<Double>> complete = rows.stream()
                .map(row ->
                        seeds.stream().map(seed -> row.getOrDefault(seed, 0.0)).toList())
                .toList();
        return Optional.of(RepeatedMeasures.of(complete, unseenNoise));
    }
}
