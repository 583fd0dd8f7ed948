package dev.glomers.runner.archive;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a cell's page shows beyond {@link CellRecord}: {@code detail.json}, with which the page can be recreated without
 * the store. The last words are log lines of nodes that crashed, were muted or did not reply.
 */
public record CellDetail(
        List<OpCounts> byFunction,
        List<Traffic> network,
        List<ServiceRequests> services,
        List<LastWords> lastWords,
        TimeSeries course,
        List<FaultImpact> impacts) {
    public static final CellDetail NONE =
            new CellDetail(List.of(), List.of(), List.of(), List.of(), TimeSeries.NONE, List.of());

    public CellDetail {
        byFunction = List.copyOf(byFunction);
        network = List.copyOf(network);
        services = List.copyOf(services);
        lastWords = List.copyOf(lastWords);
        impacts = List.copyOf(impacts);
    }

    public CellDetail withImpacts(List<FaultImpact> found) {
        return new CellDetail(byFunction, network, services, lastWords, course, found);
    }

    /** The {@link #course} without the partitions that cut no link, which older archives have among its faults. */
    public TimeSeries courseInForce() {
        List<TimeSeries.FaultTime> inForce = new ArrayList<>(course.faults());
        impacts.stream()
                .filter(impact -> impact.shape() == PartitionShape.NO_CUT)
                .forEach(impact ->
                        inForce.removeIf(time -> time.fault().equals(impact.fault()) && time.from() == impact.from()));
        return new TimeSeries(course.seconds(), course.windowSeconds(), inForce, course.curves());
    }

    /** Whether the test had faults whose impact is unknown, as in the archives of versions that did not record it. */
    public boolean lacksImpacts() {
        return impacts.isEmpty() && !course.faults().isEmpty();
    }

    /**
     * How the ops of a function ended, from {@code :stats :by-f} in results.edn. Ops that ended in info may have had an
     * effect.
     */
    public record OpCounts(String f, long count, long ok, long fail, long info) {}

    /** The messages among {@code all}, {@code clients} or {@code servers}. {@code messages} has no duplicates. */
    public record Traffic(
            String among,
            long sent,
            long received,
            long messages,
            @Nullable Double perOp) {}

    /** How many requests of one type a service such as lin-kv has answered with {@code ok}, or with the error of this name. */
    public record ServiceRequests(String service, String type, String outcome, long count) {}

    /** The last lines of a node's log. If the node had a panic, it comes first. */
    public record LastWords(String node, List<String> lines) {
        public LastWords {
            lines = List.copyOf(lines);
        }
    }

    /** A test over time, thinned out. Completions are counted in windows, of which the last one may be shorter. */
    public record TimeSeries(double seconds, double windowSeconds, List<FaultTime> faults, List<Curve> curves) {
        public static final TimeSeries NONE = new TimeSeries(0, 0, List.of(), List.of());

        public TimeSeries {
            faults = List.copyOf(faults);
            curves = List.copyOf(curves);
        }

        /** When there was a fault, in seconds. It ends with the test if it did not end before. */
        public record FaultTime(String fault, double from, double to) {}

        /**
         * The ops of a function with the same outcome: how many there were, when those that are kept were invoked, in
         * seconds, and how many ended in each window.
         */
        public record Curve(
                String f, String outcome, int ops, List<Double> at, List<Double> latencyMs, List<Integer> completed) {
            public Curve {
                at = List.copyOf(at);
                latencyMs = List.copyOf(latencyMs);
                completed = List.copyOf(completed);
                if (at.size() != latencyMs.size()) {
                    throw new IllegalArgumentException(
                            "%s %s has %s times and %s latencies".formatted(f, outcome, at.size(), latencyMs.size()));
                }
            }
        }
    }
}
