package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.Metric;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a change that is too large for chance, although there are too few repeats for a statistical test: every
 * repeat of one version exceeds every repeat of the other by a factor that seeds do not cause.
 *
 * <p>The factors are assumptions about tests, which {@code benchmarks/calibrate-compare} checks. They hold for metrics
 * that sum over all ops of a test. They do not hold for a single quantile, which can jump between two modes, or for
 * outages, which are 0 with one seed and seconds with the next.
 */
final class PlainChange {
    private static final double FACTOR = 1.4;
    /** The number of ops is random, so this, divided by the square root of that number, is added to the factor. */
    private static final double NOISE_OF_OPS = 3;
    /** The seed decides whom a fault hits, and when. */
    private static final double FACTOR_WITH_FAULTS = 6;

    /** One slow start can fail a burst of requests. */
    private static final double BURST_SHARE = 0.05;

    private static final double BURST_COUNT = 10;

    /** The quantiles of each latency, from the median and the 95th percentile up. */
    private static final List<List<Metric>> LATENCIES = List.of(
            List.of(Metric.OP_P50, Metric.OP_P95, Metric.OP_P99, Metric.OP_MAX),
            List.of(Metric.STABLE_P50, Metric.STABLE_P95, Metric.STABLE_P99, Metric.STABLE_MAX));

    private final Repeats base;
    private final Repeats other;
    private final boolean hasFaults;

    PlainChange(Repeats base, Repeats other) {
        this.base = base;
        this.other = other;
        this.hasFaults = base.hasFaults() || other.hasFaults();
    }

    boolean isIn(Metric metric) {
        if (metric.unit() != Metric.Unit.MILLIS) {
            return direction(metric) != 0;
        }
        Optional<List<Metric>> quantiles =
                LATENCIES.stream().filter(it -> it.contains(metric)).findFirst();
        if (quantiles.isEmpty() || hasFaults || !base.isVirtual() || !other.isVirtual()) {
            return false;
        }
        // If the median and the 95th percentile have both moved, so has the whole distribution.
        int direction = direction(metric);
        return direction != 0 && quantiles.get().stream().limit(2).allMatch(it -> direction(it) == direction);
    }

    /** 1 or -1 if the other version's values are plainly higher or lower, and otherwise 0. */
    private int direction(Metric metric) {
        DoubleSummaryStatistics before = amounts(base, metric);
        DoubleSummaryStatistics after = amounts(other, metric);
        long repeats = Math.min(before.getCount(), after.getCount());
        if (repeats < (hasFaults ? 2 : 1)) {
            return 0;
        }
        // With each further repeat, chance is less likely to leave a gap between the two versions.
        double factor = StrictMath.pow(factorOfOneRepeat(), 1.0 / repeats);
        if (after.getMin() > factor * before.getMax() + burst(metric)) {
            return 1;
        }
        return before.getMin() > factor * after.getMax() + burst(metric) ? -1 : 0;
    }

    private double factorOfOneRepeat() {
        double ops = Math.min(
                amounts(base, Metric.OPS).getMin(), amounts(other, Metric.OPS).getMin());
        return (hasFaults ? FACTOR_WITH_FAULTS : FACTOR) + NOISE_OF_OPS / Math.sqrt(Math.max(1, ops));
    }

    /** Of a share such as that of the successful ops, the rest is what can change by a factor. */
    private static DoubleSummaryStatistics amounts(Repeats repeats, Metric metric) {
        boolean isOfSuccesses = metric.unit() == Metric.Unit.FRACTION && !metric.lessIsBetter();
        return repeats.values(metric).values().stream()
                .mapToDouble(value -> isOfSuccesses ? Math.max(0, 1 - value) : value)
                .summaryStatistics();
    }

    private static double burst(Metric metric) {
        if (metric.unit() == Metric.Unit.FRACTION) {
            return BURST_SHARE;
        }
        return metric.unit() == Metric.Unit.COUNT ? BURST_COUNT : 0;
    }
}
