package dev.glomers.runner.report.effects;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The evidence for one difference: the ratio of the two sides for each seed, as a logarithm. Noise grows with the size of
 * a metric, so a few ratios show a large effect where as many differences would not. One seed gives all settings the same
 * faults, so it is one observation, however many settings there are.
 */
record PairedRatios(Metric metric, List<Setting> settings) {
    /** Values that include 0 have no ratios. They are raised until the smallest is this share of their range. */
    private static final double LIFT = 0.1;

    /** @param shift is added to each value, so that all are positive, and next to nothing has no large ratios */
    record Setting(List<Contrast.Pair> pairs, double shift) {
        double logRatio(int index) {
            Contrast.Pair pair = pairs.get(index);
            return StrictMath.log((pair.after() + shift) / (pair.before() + shift));
        }

        /** The size of one side, by which the setting is weighted. It is geometric, so that no outlier weighs itself. */
        double size(ToDoubleFunction<Contrast.Pair> side) {
            return StrictMath.exp(Estimate.mean(pairs.stream()
                    .map(pair -> StrictMath.log(side.applyAsDouble(pair) + shift))
                    .toList()));
        }
    }

    /** @param contrasts each with at least two repeats */
    static PairedRatios of(Metric metric, List<Contrast> contrasts) {
        List<List<Contrast.Pair>> pairs =
                contrasts.stream().map(Contrast::pairs).toList();
        Map<String, Long> settingsBySeed =
                pairs.stream().flatMap(List::stream).collect(groupingBy(Contrast.Pair::seed, TreeMap::new, counting()));
        // The seeds that all settings have come first, so that they get the same index in each.
        Comparator<Contrast.Pair> commonFirst = comparing(pair -> -settingsBySeed.getOrDefault(pair.seed(), 0L));
        Function<List<Contrast.Pair>, Setting> setting = own -> new Setting(
                own.stream()
                        .sorted(commonFirst.thenComparing(Contrast.Pair::seed))
                        .toList(),
                shift(metric, own));
        return new PairedRatios(metric, pairs.stream().map(setting).toList());
    }

    private static double shift(Metric metric, List<Contrast.Pair> pairs) {
        DoubleSummaryStatistics values = new DoubleSummaryStatistics();
        for (Contrast.Pair pair : pairs) {
            values.accept(pair.before());
            values.accept(pair.after());
        }
        double lift = values.getMin() > 0 ? 0 : LIFT * (values.getMax() - values.getMin()) - values.getMin();
        // A setting whose values are all 0 has the ratio 1, and next to no weight.
        return Math.max(Float.MIN_NORMAL, ChangeRule.resolution(metric) + lift);
    }

    /**
     * The logarithm of the ratio of the sides, with the error between seeds. A setting weighs as much as it does in the
     * mean: with logarithmic means as weights, the settings' ratios give the ratio of their sums (B. W. Ang, <em>The LMDI
     * approach to decomposition analysis</em>, 2005).
     */
    Estimate logRatio() {
        double[] before = sizes(Contrast.Pair::before);
        double[] after = sizes(Contrast.Pair::after);
        double total = logarithmicMean(
                Arrays.stream(before).sum(), Arrays.stream(after).sum());
        int seeds = settings.stream().mapToInt(it -> it.pairs().size()).min().orElseThrow();
        List<Double> bySeed = new ArrayList<>();
        for (int seed = 0; seed < seeds; seed++) {
            double sum = 0;
            for (int at = 0; at < settings.size(); at++) {
                sum += logarithmicMean(before[at], after[at])
                        / total
                        * settings.get(at).logRatio(seed);
            }
            bySeed.add(sum);
        }
        return Estimate.ofMean(bySeed);
    }

    private double[] sizes(ToDoubleFunction<Contrast.Pair> side) {
        return settings.stream().mapToDouble(setting -> setting.size(side)).toArray();
    }

    private static double logarithmicMean(double first, double second) {
        return first == second ? first : (second - first) / StrictMath.log1p((second - first) / first);
    }

    /**
     * The confidence interval of the difference between these means of the sides. A rare event moves a mean further than
     * the typical ratio, so the interval is widened if it would not include the measured difference.
     */
    Interval interval(double before, double after, double errorRate) {
        Interval logarithms = logRatio().interval(errorRate);
        double base =
                before + Estimate.mean(settings.stream().map(Setting::shift).toList());
        // Only this metric can be negative, and no share is above 1.
        double lowest = metric == Metric.STABLE_OVER_CUT ? Double.NEGATIVE_INFINITY : -before;
        double highest = metric.unit() == Metric.Unit.FRACTION ? 1 - before : Double.POSITIVE_INFINITY;
        return new Interval(
                Math.min(after - before, Math.max(lowest, base * StrictMath.expm1(logarithms.low()))),
                Math.max(after - before, Math.min(highest, base * StrictMath.expm1(logarithms.high()))));
    }
}
