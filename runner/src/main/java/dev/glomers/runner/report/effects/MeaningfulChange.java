package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.Metric;

/** Decides whether two measurements differ by enough to matter, however certain the difference is. */
public final class MeaningfulChange {
    private static final double MIN_SHARE = 0.05;
    /** Users notice it when one request in a hundred fails. */
    private static final double MIN_SHARE_OF_FRACTION = 0.01;
    /**
     * Stable latencies are measured in whole milliseconds, and shorter times of requests are mostly the harness's own.
     */
    private static final double MIN_LATENCY_MS = 1;

    /** For metrics that are usually 0, where any change is a large share. */
    private static final double MIN_OUTAGE_MS = 100;

    private static final double MIN_INDETERMINATE_FRACTION = 0.002;

    private MeaningfulChange() {}

    public static boolean between(Metric metric, double before, double after) {
        double difference = Math.abs(after - before);
        if (metric.isUsuallyZero()) {
            double least = metric == Metric.INFO_FRACTION ? MIN_INDETERMINATE_FRACTION : MIN_OUTAGE_MS;
            return difference >= least && difference > MIN_SHARE * before;
        }
        if (isLatency(metric) && difference < MIN_LATENCY_MS) {
            return false;
        }
        double share = metric.unit() == Metric.Unit.FRACTION ? MIN_SHARE_OF_FRACTION : MIN_SHARE;
        return difference > share * Math.abs(before);
    }

    /** Whether the metric is a time on the test's clock, and neither CPU time nor the length of an outage. */
    public static boolean isLatency(Metric metric) {
        return metric.unit() == Metric.Unit.MILLIS && metric != Metric.CPU_PER_OP && !metric.isUsuallyZero();
    }
}
