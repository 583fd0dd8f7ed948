package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MeaningfulChange;
import dev.glomers.runner.support.statistics.Interval;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a comparison judges its differences by.
 *
 * @param threshold the share by which a metric must change to matter; empty for that of {@link MeaningfulChange}
 * @param differences how many differences the whole comparison has, in all cells of all runs
 * @param runs how many runs are compared with the base
 * @param comparesEngines whether one run is on the simulator and the other on Maelstrom, so that a difference says
 *     nothing about the node
 */
record Criteria(OptionalDouble threshold, int differences, int runs, boolean comparesEngines) {
    boolean matters(Metric metric, double base, double difference) {
        if (threshold.isEmpty()) {
            return MeaningfulChange.between(metric, base, base + difference);
        }
        return isMeasurable(metric, difference) && Math.abs(difference) > threshold.getAsDouble() * Math.abs(base);
    }

    /** Whether no difference within this confidence interval would matter. */
    boolean isSurelySmall(Metric metric, double base, Optional<Interval> interval) {
        return interval.filter(it -> !matters(metric, base, Math.max(Math.abs(it.low()), Math.abs(it.high()))))
                .isPresent();
    }

    /** False for a difference that never matters, whatever the base, such as a latency of less than a millisecond. */
    static boolean isMeasurable(Metric metric, double difference) {
        return MeaningfulChange.between(metric, 0, Math.abs(difference));
    }

    /** For a change that matters, and that chance does not explain. */
    Judgement ofShownChange(boolean isWorse) {
        return comparesEngines ? Judgement.DIFFERENT : isWorse ? Judgement.REGRESSION : Judgement.IMPROVEMENT;
    }
}
