package dev.glomers.runner.report.effects;

import static java.util.Comparator.comparingDouble;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import dev.glomers.runner.report.effects.MetricChange.Uncertainty;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import dev.glomers.runner.support.statistics.Jackknife;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The one rule that decides whether a metric has changed: the confidence interval of the change must exclude 0, and the
 * change must exceed the threshold. {@code measurements/measure calibrate-compare} measures how often it is wrong.
 *
 * @param threshold the share of the base by which a metric must change to matter; empty for the usual one
 * @param errorRate the probability that an interval misses the true change
 */
public record ChangeRule(OptionalDouble threshold, double errorRate) {
    public static final ChangeRule USUAL = new ChangeRule(OptionalDouble.empty(), 0.01);

    /** Two repeats too often agree by chance, since many metrics have only a few likely values. */
    public static final int FEWEST_REPEATS = 3;

    /** The probability that any of the intervals that are judged together misses its true change. */
    private static final double SHARED_ERROR_RATE = 0.02;

    private static final double USUAL_THRESHOLD = 0.05;
    /** Users notice it when one request in a hundred fails. */
    private static final double THRESHOLD_OF_SUCCESSES = 0.01;

    private static final double ASSUMED_FACTOR = 1.4;
    /** The number of ops is random, so this, divided by the square root of that number, is added to the factor. */
    private static final double NOISE_OF_OPS = 3;

    public ChangeRule withThreshold(OptionalDouble share) {
        return new ChangeRule(share, errorRate);
    }

    /** Widens the intervals, for so many changes of which any single one would raise an alarm (Bonferroni). */
    public ChangeRule among(long changes) {
        // With one digit, so that the level can be printed as it is.
        BigDecimal share = new BigDecimal(SHARED_ERROR_RATE / Math.max(1, changes), new MathContext(1));
        return new ChangeRule(threshold, Math.min(errorRate, share.doubleValue()));
    }

    /** Judges the repeats of one setting. Empty if one side lacks the metric. */
    public Optional<MetricChange> judge(Metric metric, List<CellRecord> before, List<CellRecord> after) {
        return Contrast.of(metric, before, after).map(contrast -> judge(metric, List.of(contrast)));
    }

    /**
     * Judges one or more settings together. Their mean is geometric, so that a setting with large values does not hide
     * the others, unless the metric can be 0.
     *
     * @param settings either all with faults or all without, since the noise of faults would drown the others
     */
    public MetricChange judge(Metric metric, List<Contrast> settings) {
        List<Sample> samples = settings.stream().flatMap(Contrast::both).toList();
        boolean isGeometric = isGeometric(metric, settings);
        MeanScale scale = new MeanScale(metric, hasGeometricMeans(metric, settings), 0);
        double before = scale.mean(settings.stream().map(Contrast::before).toList());
        double after = scale.mean(settings.stream().map(Contrast::after).toList());
        int repeats = settings.stream().mapToInt(Contrast::repeats).min().orElseThrow();
        if (settings.stream().allMatch(Contrast::isIdentical)) {
            return new MetricChange(metric, this, before, before, repeats, Optional.empty(), Outcome.SAME);
        }
        if (settings.stream().noneMatch(setting -> setting.isMeasurable(metric))) {
            return new MetricChange(metric, this, before, after, repeats, Optional.empty(), Outcome.NEGLIGIBLE);
        }
        Optional<Uncertainty> measured = repeats < FEWEST_REPEATS
                ? Optional.empty()
                : Optional.of(measured(metric, settings, before, isGeometric));
        Optional<Uncertainty> assumed = isGeometric ? assumed(metric, samples, before, after) : Optional.empty();
        Optional<Uncertainty> narrower = Stream.concat(measured.stream(), assumed.stream())
                .min(comparingDouble(it -> it.interval().high() - it.interval().low()));
        return judge(metric, before, after, repeats, narrower);
    }

    /** Judges two means by the uncertainty of their difference, which is empty with too few repeats. */
    MetricChange judge(Metric metric, double before, double after, int repeats, Optional<Uncertainty> uncertainty) {
        Outcome outcome = uncertainty
                .map(it -> outcome(metric, before, after - before, it.interval()))
                .orElse(Outcome.UNDECIDED);
        return new MetricChange(metric, this, before, after, repeats, uncertainty, outcome);
    }

    /** Whether {@link #judge} gives geometric means for these settings. */
    public static boolean hasGeometricMeans(Metric metric, List<Contrast> settings) {
        return settings.size() > 1 && isGeometric(metric, settings);
    }

    private static boolean isGeometric(Metric metric, List<Contrast> settings) {
        return !metric.isUsuallyZero()
                && settings.stream().flatMap(Contrast::both).allMatch(it -> it.min() > 0);
    }

    private Outcome outcome(Metric metric, double base, double difference, Interval interval) {
        double tolerance = tolerance(metric, base);
        if ((interval.isAboveZero() || interval.isBelowZero()) && Math.abs(difference) > tolerance) {
            return (difference > 0) == metric.lessIsBetter() ? Outcome.WORSE : Outcome.BETTER;
        }
        return -tolerance <= interval.low() && interval.high() <= tolerance ? Outcome.NEGLIGIBLE : Outcome.UNDECIDED;
    }

    private Uncertainty measured(Metric metric, List<Contrast> settings, double base, boolean isGeometric) {
        // The interval is that of the mean that is shown, which is arithmetic for a single setting.
        boolean isSingle = settings.size() == 1;
        UnaryOperator<Sample> scaleOfValues = isGeometric && !isSingle ? Sample::logarithms : UnaryOperator.identity();
        DoubleUnaryOperator scaleOfMeans = isGeometric && isSingle ? StrictMath::log : DoubleUnaryOperator.identity();
        double weight = 1.0 / settings.size();
        List<Jackknife.Term> terms = new ArrayList<>();
        for (Contrast setting : settings) {
            terms.add(new Jackknife.Term(
                    -weight, scaleOfValues.apply(setting.before()).bySeed()));
            terms.add(new Jackknife.Term(
                    weight, scaleOfValues.apply(setting.after()).bySeed()));
        }
        Estimate estimate = Jackknife.of(terms, scaleOfMeans);
        Interval interval = estimate.interval(errorRate);
        if (isGeometric) {
            interval = new Interval(base * StrictMath.expm1(interval.low()), base * StrictMath.expm1(interval.high()));
        }
        // Only this metric can fall by more than all of it.
        double low = metric == Metric.STABLE_OVER_CUT ? interval.low() : Math.max(-Math.abs(base), interval.low());
        return new Uncertainty(new Interval(low, interval.high()), Optional.of(estimate));
    }

    /**
     * Without faults, a seed moves a sum over all ops only by a small factor, so a single test can show that messages
     * have doubled. Empty for other metrics, which one event can decide, and if the repeats contradict the assumption.
     */
    private static Optional<Uncertainty> assumed(Metric metric, List<Sample> samples, double before, double after) {
        boolean isSum = switch (metric) {
            case MSGS_PER_OP, MSGS_PER_OP_ALL, SERVER_MESSAGES, MESSAGES, OPS, OK_COUNT, OK_FRACTION, THROUGHPUT ->
                true;
            default -> false;
        };
        double ops = samples.stream().mapToDouble(Sample::fewestOps).min().orElseThrow();
        double factor = ASSUMED_FACTOR + NOISE_OF_OPS / Math.sqrt(Math.max(1, ops));
        if (!isSum || samples.stream().anyMatch(it -> it.hasFaults() || it.max() > factor * it.min())) {
            return Optional.empty();
        }
        Interval interval = new Interval(after / factor - before, after * factor - before);
        return Optional.of(new Uncertainty(interval, Optional.empty()));
    }

    /** The largest difference from this base that does not matter. */
    double tolerance(Metric metric, double base) {
        return Math.max(resolution(metric), thresholdOf(metric) * Math.abs(base));
    }

    public double thresholdOf(Metric metric) {
        boolean isShareOfSuccesses = metric == Metric.OK_FRACTION || metric == Metric.SERVED_FRACTION;
        return threshold.orElse(isShareOfSuccesses ? THRESHOLD_OF_SUCCESSES : USUAL_THRESHOLD);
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

    /** {@code 99 % interval}. */
    public String intervalName() {
        BigDecimal percent = BigDecimal.valueOf(errorRate).movePointRight(2);
        return UnitFormat.exact(BigDecimal.valueOf(100).subtract(percent)) + " % interval";
    }
}
