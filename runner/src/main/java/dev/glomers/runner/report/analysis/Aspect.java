package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.stream.Stream;

/** What the key metrics say about a system, in the order of what it means to a user of that system. */
enum Aspect {
    LOSS("the number of lost values", Metric.LOST_COUNT),
    DUPLICATES("the number of duplicated values", Metric.DUPLICATED_COUNT),
    OUTAGES("the time without service", Metric.DOWNTIME, Metric.LONGEST_OUTAGE, Metric.TIME_TO_RECOVER),
    THROUGHPUT("throughput", Metric.THROUGHPUT),
    OP_LATENCY("operation latency", Metric.OP_P50, Metric.OP_P95),
    STABLE_LATENCY("stable latency", Metric.STABLE_P50, Metric.STABLE_MAX),
    LAG("the lag of polls", Metric.REALTIME_LAG),
    INDETERMINATE("the share of indeterminate operations", Metric.INFO_FRACTION),
    /** Comes late, because correct refusals lower it as well. */
    SUCCESS("the share of successful operations", Metric.OK_FRACTION),
    MESSAGES("messages per operation", Metric.MSGS_PER_OP);

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Metric> metrics;

    Aspect(String words, Metric... metrics) {
        this.words = words;
        this.metrics = List.of(metrics);
    }

    static Aspect of(Metric metric) {
        return Stream.of(values())
                .filter(aspect -> aspect.metrics.contains(metric))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the key metric " + metric + " has no aspect"));
    }

    String words() {
        return words;
    }

    /** The metric that describes the aspect best comes first. */
    List<Metric> metrics() {
        return metrics;
    }
}
