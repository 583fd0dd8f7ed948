package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How a metric differs between two settings, and whether that is clear enough for a sentence.
 *
 * <p>A matrix has many pairs of settings and few repeats, so a t-test alone would miss even a change by 50 times. A change
 * is therefore also clear if every repeat shows it by a factor that seeds do not cause. These factors are assumptions,
 * which {@code benchmarks/calibrate-sentences} checks.
 */
public record SettingChange(Setting before, Setting after) {
    /** A smaller change is not worth one of the few sentences. */
    private static final double MIN_FACTOR = 1.2;

    /** The probability that the t-tests of one metric find any change by chance. */
    private static final double RISK = 0.02;

    private static final int MIN_REPEATS_OF_TEST = 3;
    /** Faults give a metric several modes, and a few repeats can all fall into one. */
    private static final int MIN_REPEATS_OF_TEST_WITH_FAULTS = 6;

    /** The factor that chance can cause in one repeat, for a metric that sums over all ops. */
    private static final double CHANCE_OF_SUM = 2;

    private static final double CHANCE_OF_SUM_WITH_FAULTS = 6;
    /** The same for a time, which a single event can decide. */
    private static final double CHANCE_OF_TIME = 3;

    private static final double CHANCE_OF_TIME_WITH_FAULTS = 30;

    public Metric metric() {
        return before.metric();
    }

    public boolean isRise() {
        return after.mean() > before.mean();
    }

    /** The higher mean as a multiple of the lower one, which orders changes of different metrics. */
    public double factor() {
        return isRise() ? ratio(after.mean(), before.mean()) : ratio(before.mean(), after.mean());
    }

    public int repeats() {
        return Math.min(before.measured().size(), after.measured().size());
    }

    /** @param among how many changes share the risk of a false finding (Bonferroni) */
    public boolean isClear(int among) {
        return before.isUsable()
                && after.isUsable()
                && factor() >= MIN_FACTOR
                && (isInEveryRepeat() || isSignificant(among));
    }

    private boolean hasFaults() {
        return before.hasFaults() || after.hasFaults();
    }

    private boolean isSignificant(int among) {
        if (repeats() < (hasFaults() ? MIN_REPEATS_OF_TEST_WITH_FAULTS : MIN_REPEATS_OF_TEST)) {
            return false;
        }
        Change change = PairedSettings.of(
                        metric(), Map.of(List.of(), before.measured()), Map.of(List.of(), after.measured()))
                .change();
        return change.isRise() == isRise() && change.isSignificant(RISK / among);
    }

    private boolean isInEveryRepeat() {
        boolean isTime = metric().unit() == Metric.Unit.MILLIS;
        // Under faults, times follow the length and the shape of the faults, and whether they happen to hit the leader.
        boolean comparesLuck = isTime
                && before.hasFaults()
                && after.hasFaults()
                && (!hasSameSeeds() || metric().isUsuallyZero() || repeats() < MIN_REPEATS_OF_TEST);
        if (comparesLuck || hasFaults() && repeats() == 1) {
            return false;
        }
        double ofTime = hasFaults() ? CHANCE_OF_TIME_WITH_FAULTS : CHANCE_OF_TIME;
        double ofSum = hasFaults() ? CHANCE_OF_SUM_WITH_FAULTS : CHANCE_OF_SUM;
        // With each further repeat, chance is less likely to move all of them.
        return leastFactor() >= StrictMath.pow(isTime ? ofTime : ofSum, 1.0 / repeats());
    }

    /** The smallest factor between two repeats with the same seed, or between any two if the seeds differ. */
    private double leastFactor() {
        List<Double> higher = (isRise() ? after : before).values();
        List<Double> lower = (isRise() ? before : after).values();
        if (!hasSameSeeds()) {
            return ratio(Collections.min(higher), Collections.max(lower));
        }
        return IntStream.range(0, higher.size())
                .mapToDouble(repeat -> ratio(higher.get(repeat), lower.get(repeat)))
                .min()
                .orElseThrow();
    }

    private boolean hasSameSeeds() {
        return before.measured().stream().allMatch(cell -> cell.seed() != null)
                && seeds(before).equals(seeds(after));
    }

    private static List<Long> seeds(Setting setting) {
        return setting.measured().stream().map(CellRecord::seed).toList();
    }

    /** Values that are next to nothing count as a small value, so that a rise from 0 has a factor. */
    private double ratio(double higher, double lower) {
        double smallMs = metric().isUsuallyZero() ? 500 : 20;
        double small = metric().unit() == Metric.Unit.MILLIS ? smallMs : 0.1;
        return Math.max(higher, small) / Math.max(lower, small);
    }
}
