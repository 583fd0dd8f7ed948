package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import dev.glomers.runner.support.statistics.Interval;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The one rule that decides whether a metric differs between two sides. Each difference has its own paired t interval,
 * from {@link PairedRatios}. It is clear if that interval excludes 0 and the means differ by enough. The sides are about
 * the same if the whole interval lies within a tolerance. Anything else is undecided, and needs more seeds.
 *
 * <p>A few seeds can all miss a rare event, such as an election, and then agree on a difference that is not there. So a
 * small difference needs more seeds than a large one, however narrow its interval is.
 *
 * @param threshold the share of the base by which a metric must change to matter; empty for the usual one
 * @param differences how many differences share the {@link #ERROR_RATE}
 */
public record ChangeRule(OptionalDouble threshold, long differences) {
    public static final ChangeRule USUAL = new ChangeRule(OptionalDouble.empty(), 1);

    /** Two repeats too often agree by chance, since many metrics have only a few likely values. */
    public static final int FEWEST_REPEATS = 3;

    public static final int MOST_REPEATS = 24;

    /** The numbers of repeats after which an undecided difference is judged again. */
    public static final List<Integer> LOOKS = List.of(FEWEST_REPEATS, 6, 12, MOST_REPEATS);

    /** The probability that any of the intervals that are judged together misses its true change, at any look. */
    public static final double ERROR_RATE = 0.05;

    public static final String INTERVAL_NAME = "95 % interval";

    private static final double USUAL_THRESHOLD = 0.1;
    /** Users notice it when one request in a hundred fails. */
    private static final double THRESHOLD_OF_SUCCESSES = 0.01;

    /** The interval of two sides that are about the same lies within this many usual thresholds: a quarter. */
    private static final double TOLERANCE = 2.5;
    /** A difference is large beyond this many usual thresholds: a third. */
    private static final double LARGE = 10.0 / 3;

    /** The first look after this many repeats. Beyond the last of the {@link #LOOKS}, they go on doubling. */
    public static int nextLook(int repeats) {
        int look = FEWEST_REPEATS;
        while (look <= repeats) {
            look *= 2;
        }
        return look;
    }

    public ChangeRule withThreshold(OptionalDouble share) {
        return new ChangeRule(share, differences);
    }

    /** Widens the intervals, for so many differences of which any single one would be reported. */
    public ChangeRule among(long count) {
        return new ChangeRule(threshold, Math.max(1, count));
    }

    /** The share of the {@link #ERROR_RATE} that one difference has at one look (Bonferroni). */
    public double errorRate() {
        return ERROR_RATE / differences / LOOKS.size();
    }

    /** Judges the repeats of one setting. Empty if one side lacks the metric. */
    public Optional<MetricChange> judge(Metric metric, List<CellRecord> before, List<CellRecord> after) {
        return Contrast.of(metric, before, after).map(contrast -> judge(metric, List.of(contrast)));
    }

    /** Judges the mean over one or more settings. It can hide a difference in one of them, so judge each of them too. */
    public MetricChange judge(Metric metric, List<Contrast> settings) {
        double before = Sample.mean(settings.stream().map(Contrast::before).toList());
        double after = Sample.mean(settings.stream().map(Contrast::after).toList());
        int repeats = settings.stream().mapToInt(Contrast::repeats).min().orElseThrow();
        if (settings.stream().allMatch(Contrast::isIdentical)) {
            return new MetricChange(metric, this, before, before, repeats, Optional.empty(), Outcome.SAME);
        }
        if (settings.stream().noneMatch(setting -> setting.isMeasurable(metric))) {
            return new MetricChange(metric, this, before, after, repeats, Optional.empty(), Outcome.NEGLIGIBLE);
        }
        if (repeats < FEWEST_REPEATS) {
            return new MetricChange(metric, this, before, after, repeats, Optional.empty(), Outcome.UNDECIDED);
        }
        PairedRatios ratios = PairedRatios.of(metric, settings);
        Interval interval = ratios.interval(before, after, errorRate());
        return new MetricChange(
                metric,
                this,
                before,
                after,
                repeats,
                Optional.of(
                        new MetricChange.Uncertainty(interval, ratios.logRatio().pValue())),
                outcome(metric, before, after, repeats, interval));
    }

    private Outcome outcome(Metric metric, double before, double after, int repeats, Interval interval) {
        double difference = Math.abs(after - before);
        double negligible = negligible(metric, before, after);
        if ((interval.isAboveZero() || interval.isBelowZero()) && difference > negligible) {
            boolean isLarge = difference > LARGE * usualThreshold(metric) * base(before, after);
            if (!isLarge && repeats < repeatsForSmallDifferences()) {
                return Outcome.UNDECIDED;
            }
            return (after > before) == metric.lessIsBetter() ? Outcome.WORSE : Outcome.BETTER;
        }
        double tolerance = threshold.isPresent()
                ? negligible
                : Math.max(negligible, TOLERANCE * usualThreshold(metric) * base(before, after));
        return -tolerance <= interval.low() && interval.high() <= tolerance ? Outcome.NEGLIGIBLE : Outcome.UNDECIDED;
    }

    /** A user who names a threshold asks for differences of that size, so they wait only for the second look. */
    private int repeatsForSmallDifferences() {
        return threshold.isPresent() ? nextLook(FEWEST_REPEATS) : MOST_REPEATS;
    }

    /** The largest difference between two such means that does not matter. */
    double negligible(Metric metric, double before, double after) {
        return Math.max(resolution(metric), thresholdOf(metric) * base(before, after));
    }

    /** A threshold is a share of the first side. Otherwise the smaller side counts, so that their order decides nothing. */
    private double base(double before, double after) {
        return threshold.isPresent() ? Math.abs(before) : Math.min(Math.abs(before), Math.abs(after));
    }

    public double thresholdOf(Metric metric) {
        return threshold.orElse(usualThreshold(metric));
    }

    private static double usualThreshold(Metric metric) {
        boolean isShareOfSuccesses = metric == Metric.OK_FRACTION || metric == Metric.SERVED_FRACTION;
        return isShareOfSuccesses ? THRESHOLD_OF_SUCCESSES : USUAL_THRESHOLD;
    }

    /** The largest difference that never matters, however large a share of the base it is. */
    public static double resolution(Metric metric) {
        if (metric.isUsuallyZero()) {
            return metric.unit() == Metric.Unit.MILLIS ? 100 : 0.002;
        }
        // Stable latencies are whole milliseconds, and shorter times of requests are mostly the harness's own.
        return isLatency(metric) ? 1 : 0;
    }

    /** Whether the metric is a time on the test's clock, and neither CPU time nor the length of an outage. */
    public static boolean isLatency(Metric metric) {
        return metric.unit() == Metric.Unit.MILLIS && metric != Metric.CPU_PER_OP && !metric.isUsuallyZero();
    }
}
