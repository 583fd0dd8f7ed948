package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Limit;
import java.util.Optional;

/**
 * For a metric that missed its limit, the largest part of the miss that other programs on the machine can have caused.
 */
record LoadEffect(Metric metric, Limit limit, double figure, double explained) {
    /** A message waits for a CPU twice on each hop: when the harness passes it on, and when the node wakes up. */
    private static final int WAITS_PER_HOP = 2;

    private static final double USUAL = 0.95;
    private static final double MAX_QUANTILE = 1;
    private static final double MILLIS_PER_SECOND = 1000;
    private static final double MIN_LEFT = 0.01;

    /** Empty if the expectation is met, or if the other programs can explain any measurement. */
    static Optional<LoadEffect> of(Expectation expectation, Cell cell, CellResult result, MachineLoad load) {
        if (!(expectation instanceof Expectation.Figure expected) || load.explainsAll()) {
            return Optional.empty();
        }
        Double measurement = result.metrics().get(expected.metric());
        if (measurement == null || expected.limit().isMetBy(measurement)) {
            return Optional.empty();
        }
        Metric metric = expected.of();
        double explained = switch (metric) {
            case LOST_COUNT, DUPLICATED_COUNT -> 0;
            default ->
                metric.unit() == Metric.Unit.MILLIS
                        ? late(metric, measurement, cell, load)
                        : slower(metric, measurement, load);
        };
        return Optional.of(new LoadEffect(metric, expected.limit(), measurement, explained));
    }

    /** The difference if the test had had all cores, and everything had been faster in proportion. */
    private static double slower(Metric metric, double measurement, MachineLoad load) {
        double left = Math.max(MIN_LEFT, 1 - load.busyElsewhere());
        return metric.lessIsBetter() ? measurement * (1 - left) : measurement / left - measurement;
    }

    /** How late the messages behind a latency can have been. */
    private static double late(Metric metric, double measurement, Cell cell, MachineLoad load) {
        double latency = cell.number(TestOption.LATENCY);
        double nodes = cell.number(TestOption.NODE_COUNT);
        double hops = latency > 0 ? Math.min(nodes, Math.ceil(measurement / latency)) : nodes;
        double usual = WAITS_PER_HOP * (hops + 1) * load.clockLagMillis().getOrDefault(USUAL, 0.0);
        double starved = load.nodes().starvedSeconds() * MILLIS_PER_SECOND;
        boolean isMedian = metric.label().endsWith(".p50");
        return isMedian ? usual : usual + load.clockLagMillis().getOrDefault(MAX_QUANTILE, 0.0) + starved;
    }

    /** Whether the limit may have been met on a quiet machine. */
    boolean isEnough() {
        return Math.abs(figure - limit.bound()) <= explained;
    }

    /**
     * To be read after "expected < 400 ms". Empty if the other programs can explain nothing, or the whole difference.
     */
    String describe() {
        return explained == 0 || isEnough()
                ? ""
                : "; other programs can explain at most " + Limit.show(metric, explained) + " of the difference";
    }
}
