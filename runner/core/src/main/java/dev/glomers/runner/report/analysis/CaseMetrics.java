package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Bound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the few metrics that say something about the system of a case. */
public final class CaseMetrics {
    /** Shorter latencies of ops consist mostly of the delay that the harness gives each message. */
    public static final double HARNESS_DELAY_MS = 5;

    /** The harness holds a request for up to one network latency behind a slower message. A round trip takes two. */
    private static final double HELD_LATENCIES = 1.5;

    /** The cost comes first, and then what the clients wait for. A workload has only some of these. */
    private static final List<Metric> CANDIDATES = List.of(
            Metric.MSGS_PER_OP,
            Metric.STABLE_P50,
            Metric.STABLE_MAX,
            Metric.OP_P50,
            Metric.DOWNTIME,
            Metric.REALTIME_LAG);

    private static final int USUAL_COUNT = 3;
    private static final int MAX_COUNT = 4;

    private CaseMetrics() {}

    /** Empty if the cells have no results. */
    public static List<Metric> of(List<CellRecord> cells) {
        List<Metric> telling = tellingOf(CANDIDATES.stream(), cells);
        // Throughput mostly repeats the requested rate, so it only fills a free slot.
        return telling.size() < USUAL_COUNT
                ? tellingOf(Stream.concat(telling.stream(), Stream.of(Metric.THROUGHPUT)), cells)
                : telling;
    }

    /**
     * The same, with the metrics that the experiment limits right after the first one, since they are what it asks
     * about. A limit of 0, as on lost values, counts only once a valid test has missed it.
     */
    static List<Metric> withLimits(List<CellRecord> cells) {
        List<Metric> usual = of(cells);
        List<Metric> metrics = new ArrayList<>(usual.subList(0, Math.min(1, usual.size())));
        cells.stream()
                .filter(Variant::isMeasured)
                .flatMap(cell -> cell.expectations().stream())
                .sorted(comparing(CellRecord.ExpectationResult::met))
                .flatMap(result -> Bound.of(result).filter(limit -> limit.value() > 0 || !result.met()).stream())
                .forEach(limit -> metrics.add(limit.metric()));
        metrics.addAll(usual);
        return metrics.stream()
                .distinct()
                .filter(metric -> mean(cells, metric).isPresent())
                .limit(MAX_COUNT)
                .toList();
    }

    /** The statistic that stands for the tests of a configuration; empty if none of them has the metric. */
    public static Optional<Double> mean(List<CellRecord> tests, Metric metric) {
        Sample sample = Sample.of(tests, metric);
        return sample.size() == 0 ? Optional.empty() : Optional.of(sample.mean());
    }

    private static List<Metric> tellingOf(Stream<Metric> metrics, List<CellRecord> cells) {
        return metrics.filter(metric -> cells.stream().anyMatch(cell -> isTelling(metric, cell)))
                .limit(MAX_COUNT)
                .toList();
    }

    /** Whether the cell's value is above 0, and above what the harness alone can cause. */
    public static boolean isTelling(Metric metric, CellRecord cell) {
        Double value = cell.metric(metric);
        return value != null && value > (metric == Metric.OP_P50 ? harnessDelayMs(cell) : 0);
    }

    private static double harnessDelayMs(CellRecord cell) {
        String latency = Axes.value(cell, TestOption.LATENCY.label());
        // Requests over TCP never wait for other connections, and the workloads that send them are not built in.
        boolean holdsRequests = Axes.value(cell, TestOption.OVERTAKING.label()).equals("false")
                && Workloads.names().contains(Parameter.valueOf(cell, "workload"))
                && Axes.isNumber(latency);
        return Math.max(HARNESS_DELAY_MS, holdsRequests ? HELD_LATENCIES * Double.parseDouble(latency) : 0);
    }
}
