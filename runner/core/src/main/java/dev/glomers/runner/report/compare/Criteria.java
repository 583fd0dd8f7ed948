package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import java.util.OptionalDouble;

/**
 * What a comparison judges its differences by.
 *
 * @param threshold the share by which a metric must change to matter; empty for the usual one
 * @param runs how many runs are compared with the base
 * @param comparesEngines whether one run is on the simulator and the other on Maelstrom, so that a difference says
 *     nothing about the node
 */
record Criteria(OptionalDouble threshold, int runs, boolean comparesEngines) {
    /** The rule for this many differences in each run, any of which can fail the gate. */
    ChangeRule among(long differences) {
        return ChangeRule.USUAL.withThreshold(threshold).among(runs * differences);
    }

    /** Up to this factor, two means count as near each other. */
    double band(Metric metric) {
        return comparesEngines ? EngineAgreement.FACTOR : 1 + among(1).thresholdOf(metric);
    }

    Judgement judgement(Outcome outcome) {
        return switch (outcome) {
            case WORSE -> comparesEngines ? Judgement.DIFFERENT : Judgement.REGRESSION;
            case BETTER -> comparesEngines ? Judgement.DIFFERENT : Judgement.IMPROVEMENT;
            case NEGLIGIBLE -> comparesEngines ? Judgement.CLOSE : Judgement.NEGLIGIBLE;
            case UNDECIDED -> Judgement.UNDECIDED;
            case SAME -> Judgement.SAME;
        };
    }
}
