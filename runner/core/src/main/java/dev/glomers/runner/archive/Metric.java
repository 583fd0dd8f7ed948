package dev.glomers.runner.archive;

import dev.glomers.checkers.text.WordTable;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The metrics of a cell. A new one needs a constant here, and a line in metrics.txt. */
public enum Metric {
    OPS("ops", "operations", Unit.COUNT, false, Use.DATA, "stats count"),
    OK_COUNT("ok-count", "successful operations", Unit.COUNT, false, Use.DATA, "stats ok-count"),
    FAIL_COUNT("fail-count", "failed operations", Unit.COUNT, true, Use.DATA, "stats fail-count"),
    INFO_COUNT("info-count", "indeterminate operations", Unit.COUNT, true, Use.DATA, "stats info-count"),
    OK_FRACTION(
            "ok-fraction", "share of successful operations", Unit.FRACTION, false, Use.KEY, "availability ok-fraction"),
    MSGS_PER_OP("msgs-per-op", "messages per operation", Unit.RATIO, true, Use.KEY, "net servers msgs-per-op"),
    MSGS_PER_OP_ALL(
            "msgs-per-op.all",
            "messages per operation, with those of clients",
            Unit.RATIO,
            true,
            Use.REPORT,
            "net all msgs-per-op"),
    SERVER_MESSAGES("server-messages", "messages between nodes", Unit.COUNT, true, Use.DATA, "net servers msg-count"),
    MESSAGES("messages", "messages", Unit.COUNT, true, Use.DATA, "net all msg-count"),
    STABLE_P50("stable-latency.p50", "median stable latency", Unit.MILLIS, true, Use.KEY, ""),
    STABLE_P95("stable-latency.p95", "95th percentile of stable latency", Unit.MILLIS, true, Use.REPORT, ""),
    STABLE_P99("stable-latency.p99", "99th percentile of stable latency", Unit.MILLIS, true, Use.REPORT, ""),
    STABLE_MAX("stable-latency.max", "maximum stable latency", Unit.MILLIS, true, Use.KEY, ""),
    STABLE_OVER_CUT(
            "stable-latency.over-cut",
            "stable latency beyond the longest time without a route",
            Unit.MILLIS,
            true,
            Use.DATA,
            ""),
    OP_P50("op-latency.p50", "median operation latency", Unit.MILLIS, true, Use.KEY, ""),
    OP_P95("op-latency.p95", "95th percentile of operation latency", Unit.MILLIS, true, Use.KEY, ""),
    OP_P99("op-latency.p99", "99th percentile of operation latency", Unit.MILLIS, true, Use.DATA, ""),
    OP_MAX("op-latency.max", "maximum operation latency", Unit.MILLIS, true, Use.REPORT, ""),
    REALTIME_LAG("realtime-lag.max", "maximum lag of polls", Unit.MILLIS, true, Use.KEY, ""),
    LONGEST_CUT("longest-cut", "longest time without a route between two nodes", Unit.MILLIS, true, Use.DATA, ""),
    LONGEST_GAP("longest-gap", "longest gap between successful operations", Unit.MILLIS, true, Use.DATA, ""),
    RECOVERS("recovers", "time until the last unanswered request", Unit.MILLIS, true, Use.DATA, ""),
    RECOVERS_MAJORITY("recovers.majority", "failover time", Unit.MILLIS, true, Use.DATA, ""),
    LOST_COUNT("lost-count", "number of lost values", Unit.COUNT, true, Use.KEY, "workload lost-count"),
    STALE_COUNT("stale-count", "number of stale values", Unit.COUNT, true, Use.REPORT, "workload stale-count"),
    DUPLICATED_COUNT(
            "duplicated-count", "number of duplicated values", Unit.COUNT, true, Use.KEY, "workload duplicated-count"),
    OPS_MADE("ops-made", "share of the requested operations", Unit.FRACTION, false, Use.DATA, ""),
    CLOCK_LAG_P99("clock-lag.p99", "lag of timers", Unit.MILLIS, true, Use.DATA, ""),
    BUSY_ELSEWHERE("busy-elsewhere", "load of other programs", Unit.FRACTION, true, Use.DATA, ""),
    DISTURBED("disturbed", "share of disturbed seconds", Unit.FRACTION, true, Use.DATA, ""),
    CPU_PER_OP("cpu-per-op", "CPU time per operation", Unit.MILLIS, true, Use.REPORT, "bench cpu-per-op"),
    THROUGHPUT("throughput", "throughput", Unit.RATIO, false, Use.KEY, ""),
    DOWNTIME("downtime", "time without service", Unit.MILLIS, true, Use.KEY, ""),
    LONGEST_OUTAGE("longest-outage", "longest outage", Unit.MILLIS, true, Use.KEY, ""),
    TIME_TO_RECOVER("time-to-recover", "time to recover", Unit.MILLIS, true, Use.KEY, ""),
    INFO_FRACTION("info-fraction", "share of indeterminate operations", Unit.FRACTION, true, Use.KEY, ""),
    FAULT_TIME("fault-time", "time under faults", Unit.MILLIS, true, Use.DATA, ""),
    FAULT_MESSAGES("fault-messages", "messages that faults hit", Unit.COUNT, true, Use.DATA, ""),
    FAULT_REQUESTS("fault-requests", "requests that met a paused or dead node", Unit.COUNT, true, Use.DATA, ""),
    READ_P50("read-latency.p50", "median latency of reads", Unit.MILLIS, true, Use.DATA, ""),
    WRITE_P50("write-latency.p50", "median latency of writes", Unit.MILLIS, true, Use.DATA, ""),
    READ_P99("read-latency.p99", "99th percentile of the latency of reads", Unit.MILLIS, true, Use.DATA, ""),
    WRITE_P99("write-latency.p99", "99th percentile of the latency of writes", Unit.MILLIS, true, Use.DATA, ""),
    SERVED_FRACTION("served-fraction", "share of requests served", Unit.FRACTION, false, Use.DATA, ""),
    PROPAGATION_P50("propagation-time.p50", "median propagation time", Unit.MILLIS, true, Use.DATA, ""),
    PROPAGATION_P95("propagation-time.p95", "95th percentile of propagation time", Unit.MILLIS, true, Use.DATA, ""),
    PROPAGATION_P99("propagation-time.p99", "99th percentile of propagation time", Unit.MILLIS, true, Use.DATA, ""),
    PROPAGATION_MAX("propagation-time.max", "maximum propagation time", Unit.MILLIS, true, Use.DATA, "");

    public enum Unit {
        COUNT,
        /** Between 0 and 1. */
        FRACTION,
        RATIO,
        MILLIS;

        public String suffix() {
            return this == MILLIS ? "ms" : "";
        }
    }

    /** Where a metric is shown. A metric also appears in the places of all constants below its own. */
    private enum Use {
        /** Comparisons, and tables of groups. */
        KEY,
        /** The table of cells in report.md. */
        REPORT,
        /** cells.csv, SQL, report.html and the pages of cells. */
        DATA
    }

    private final String label;
    private final String words;
    private final Unit unit;
    private final boolean lessIsBetter;
    private final Use use;
    private final String path;

    Metric(String label, String words, Unit unit, boolean lessIsBetter, Use use, String path) {
        this.label = label;
        this.words = words;
        this.unit = unit;
        this.lessIsBetter = lessIsBetter;
        this.use = use;
        this.path = path;
    }

    /** The name in files: {@code stable-latency.p50}. */
    public String label() {
        return label;
    }

    /** The name in charts and sentences, without an article: {@code median stable latency}. */
    public String words() {
        return words;
    }

    /** The name as the subject of a verb in the singular: {@code number of messages per operation}. */
    public String quantity() {
        return isPlural() ? "number of " + words : words;
    }

    /** Whether {@link #words} names things that are counted, of which there are fewer and not less. */
    public boolean isPlural() {
        return this == MSGS_PER_OP
                || this == MSGS_PER_OP_ALL
                || unit == Unit.COUNT && this != STALE_COUNT && !countsViolations();
    }

    /** Whether any value above 0 proves a failure. */
    public boolean countsViolations() {
        return this == LOST_COUNT || this == DUPLICATED_COUNT;
    }

    /** Whether the metric is a latency of requests, which leaves out those without a response. */
    public boolean isResponseTime() {
        return switch (this) {
            case OP_P50, OP_P95, OP_P99, OP_MAX, READ_P50, READ_P99, WRITE_P50, WRITE_P99 -> true;
            default -> false;
        };
    }

    /** Whether the metric comes from following the values through the nodes' messages, which is not always possible. */
    public boolean isPropagationTime() {
        return switch (this) {
            case PROPAGATION_P50, PROPAGATION_P95, PROPAGATION_P99, PROPAGATION_MAX -> true;
            default -> false;
        };
    }

    public Unit unit() {
        return unit;
    }

    public boolean lessIsBetter() {
        return lessIsBetter;
    }

    public boolean needsFaults() {
        return this == RECOVERS || this == RECOVERS_MAJORITY || this == TIME_TO_RECOVER;
    }

    /** Whether the metric is 0 in a healthy test, so that its changes are differences, and never factors. */
    public boolean isUsuallyZero() {
        return this == DOWNTIME || this == LONGEST_OUTAGE || this == TIME_TO_RECOVER || this == INFO_FRACTION;
    }

    /** What readers most often take the metric for, although it is not; may be empty. A table of the metric says so. */
    public String caveat() {
        return switch (this) {
            case OK_FRACTION -> "A cas that finds another value is no success, but served-fraction counts it.";
            case SERVED_FRACTION ->
                "This share leaves out requests that waiting clients never sent. The metric throughput shows them.";
            case THROUGHPUT -> "Throughput is not capacity, since clients keep to the option rate.";
            case DOWNTIME, LONGEST_OUTAGE ->
                "An outage is 1 s or more in which no node serves a request. For failover, see recovers.majority.";
            default -> "";
        };
    }

    /** The keys that lead to the value in results.edn; none if it is calculated. */
    public List<String> path() {
        return path.isEmpty() ? List.of() : List.of(path.split(" ", -1));
    }

    /** What it measures, in Markdown. */
    public String help() {
        return Objects.requireNonNull(
                WordTable.read(Metric.class, "metrics.txt").get(label));
    }

    public static Optional<Metric> of(String label) {
        return Arrays.stream(values())
                .filter(metric -> metric.label.equals(label))
                .findFirst();
    }

    /** The metrics that comparisons and tables of groups show. */
    public static List<Metric> key() {
        return Arrays.stream(values()).filter(metric -> metric.use == Use.KEY).toList();
    }

    /** The metrics that report.html explains. */
    public static List<Metric> reported() {
        return Arrays.stream(values()).filter(metric -> metric.use != Use.DATA).toList();
    }
}
