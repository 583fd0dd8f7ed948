package dev.glomers.runner.support.statistics;

import dev.glomers.bench.support.Seed;
import java.util.Arrays;
import java.util.Collection;
import java.util.random.RandomGenerator;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Estimates the difference of two medians from small samples with any distribution, with the percentile bootstrap (B.
 * Efron and R. Tibshirani, <em>An Introduction to the Bootstrap</em>, 1993, chapter 13).
 */
public final class MedianDifference {
    /**
     * The smallest size of a sample. Two samples of 3 values fail to overlap by chance one time in 10; of 4 values, one
     * in 35.
     */
    public static final int FEWEST = 4;

    private static final int RESAMPLES = 2_000;
    private static final double TAIL = 0.025;
    private static final Median MEDIAN = Median.withDefaults().withCopy(false);

    private MedianDifference() {}

    /** The 95 % confidence interval of the second median minus the first. The same seed gives the same interval. */
    public static Interval interval(Collection<Double> first, Collection<Double> second, Seed seed) {
        if (Math.min(first.size(), second.size()) < FEWEST) {
            throw new IllegalArgumentException("expected at least %s values in each sample, found %s and %s"
                    .formatted(FEWEST, first.size(), second.size()));
        }
        double[] from = first.stream().mapToDouble(Double::doubleValue).toArray();
        double[] to = second.stream().mapToDouble(Double::doubleValue).toArray();
        RandomGenerator random = seed.stream();
        double[] differences = new double[RESAMPLES];
        double[] fromDrawn = new double[from.length];
        double[] toDrawn = new double[to.length];
        for (int i = 0; i < RESAMPLES; i++) {
            differences[i] = median(to, toDrawn, random) - median(from, fromDrawn, random);
        }
        Arrays.sort(differences);
        int cut = (int) (TAIL * RESAMPLES);
        return new Interval(differences[cut], differences[RESAMPLES - 1 - cut]);
    }

    /** The median of a random sample with replacement. */
    private static double median(double[] measurements, double[] drawn, RandomGenerator random) {
        for (int i = 0; i < drawn.length; i++) {
            drawn[i] = measurements[random.nextInt(measurements.length)];
        }
        return MEDIAN.evaluate(drawn);
    }
}
