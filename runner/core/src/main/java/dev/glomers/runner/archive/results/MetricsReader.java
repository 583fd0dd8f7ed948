package dev.glomers.runner.archive.results;

import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.nemesis.FaultEffect;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.RepeatedElements;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Ratio;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.statistics.descriptive.Quantile;
import org.jspecify.annotations.Nullable;

/**
 * Computes the metrics of a test from its checkers' results and its history. It skips those that it has no data for.
 */
final class MetricsReader {
    private static final Map<Double, Metric> STABLE_QUANTILES =
            Map.of(0.5, Metric.STABLE_P50, 0.95, Metric.STABLE_P95, 0.99, Metric.STABLE_P99, 1.0, Metric.STABLE_MAX);
    private static final Map<Double, Metric> PROPAGATION_QUANTILES = Map.of(
            0.5, Metric.PROPAGATION_P50,
            0.95, Metric.PROPAGATION_P95,
            0.99, Metric.PROPAGATION_P99,
            1.0, Metric.PROPAGATION_MAX);

    private static final List<String> READS_OF_MAELSTROM = List.of("read", "poll");
    private static final List<String> SETS_OF_MAELSTROM = List.of("broadcast", "g-set");
    private static final Quantile NEAREST_RANK = Quantile.withDefaults().with(Quantile.EstimationMethod.HF1);

    private final Map<Metric, Double> metrics = new EnumMap<>(Metric.class);

    /** The metrics by name. */
    static SortedMap<String, Double> of(TestResult test) {
        MetricsReader reader = new MetricsReader();
        test.verdict().ifPresent(verdict -> reader.addResults(verdict.results()));
        if (test.scene().isEmpty() && reader.metrics.containsKey(Metric.STALE_COUNT)) {
            // Only the history shows the duplicates in a set.
            reader.metrics.remove(Metric.DUPLICATED_COUNT);
        }
        test.scene().ifPresent(scene -> {
            reader.addHistory(scene);
            reader.addFaults(test.faultEffects());
            if (scene.history().clientOps().anyMatch(op -> op.timeNanos() == Op.NO_TIME)) {
                reader.metrics.keySet().removeIf(MetricsReader::needsTimes);
            }
            if (test.earlyEnd().isPresent()) {
                // An outage that began with a crash has no end, and the rest of the test has no throughput.
                reader.metrics.keySet().removeIf(metric -> !metric.isResponseTime());
            }
        });
        return reader.byName();
    }

    /** Checkers report 0 for these if the ops have no times, as those in a log. */
    private static boolean needsTimes(Metric metric) {
        return metric.unit() == Metric.Unit.MILLIS
                || metric == Metric.THROUGHPUT
                || metric == Metric.STALE_COUNT
                || metric == Metric.FAULT_REQUESTS;
    }

    private void addFaults(FaultEffects effects) {
        List<FaultEffect> all = effects.all();
        if (!all.isEmpty()) {
            put(Metric.FAULT_TIME, Duration.ofMillis(effects.durationMs()));
        }
        for (FaultEffect effect : all) {
            addCount(Metric.FAULT_MESSAGES, effect.messages());
            addCount(Metric.FAULT_REQUESTS, effect.requests());
        }
    }

    private void addCount(Metric metric, @Nullable Long count) {
        if (count != null) {
            metrics.merge(metric, count.doubleValue(), Double::sum);
        }
    }

    private void addResults(Map<?, ?> results) {
        for (Metric metric : Metric.values()) {
            put(metric, number(Edn.at(results, metric.path().toArray())));
        }
        // Clients of kafka crash by themselves, which is no request.
        number(Edn.at(results, "stats", "by-f", "crash", "count")).ifPresent(crashes -> {
            double requests =
                    Math.max(1, number(Edn.at(results, "stats", "count")).orElse(0) - crashes);
            metrics.put(
                    Metric.OK_FRACTION,
                    number(Edn.at(results, "stats", "ok-count")).orElse(0) / requests);
        });

        OptionalDouble lagSeconds = number(Edn.at(results, "workload", "worst-realtime-lag", "lag"));
        lagSeconds.ifPresent(seconds -> metrics.put(Metric.REALTIME_LAG, seconds * 1000));
        addQuantiles(Edn.at(results, "bench", "clock-lag"), Map.of(0.99, Metric.CLOCK_LAG_P99));
        addQuantiles(Edn.at(results, "workload", "stable-latencies"), STABLE_QUANTILES);
        addQuantiles(Edn.at(results, "net", Propagation.KEY), PROPAGATION_QUANTILES);
    }

    private void addQuantiles(@Nullable Object measurements, Map<Double, Metric> wanted) {
        ResultMap.fields(measurements).forEach((quantile, measurement) -> {
            Metric metric = wanted.get(number(quantile).orElse(Double.NaN));
            if (metric != null) {
                put(metric, number(measurement));
            }
        });
    }

    /** A measurement of a checker. Empty for other values, and for NaN. */
    static OptionalDouble number(@Nullable Object value) {
        double number = Double.NaN;
        if (value instanceof Float single) {
            // This is the number that results.edn shows: 2.1, and not 2.0999999046325684.
            number = Double.parseDouble(single.toString());
        } else if (value instanceof Number plain) {
            number = plain.doubleValue();
        } else if (value instanceof Ratio ratio) {
            number = ratio.doubleValue();
        }
        return Double.isFinite(number) ? OptionalDouble.of(number) : OptionalDouble.empty();
    }

    private void put(Metric metric, OptionalDouble measurement) {
        measurement.ifPresent(value -> metrics.put(metric, value));
    }

    private void put(Metric metric, Duration time) {
        metrics.put(metric, UnitFormat.millisOf(time.toNanos()));
    }

    /** Adds the metrics that need only the history. Quantiles of latencies use the nearest rank. */
    void addHistory(Scene scene) {
        History history = scene.history();
        put(Metric.LONGEST_CUT, LongestPartition.of(history, scene.clients().nodes()));
        LongestGap.of(history).ifPresent(gap -> put(Metric.LONGEST_GAP, gap));
        RecoveryTime recovery = RecoveryTime.of(scene);
        recovery.all().ifPresent(time -> put(Metric.RECOVERS, time));
        recovery.majority().ifPresent(time -> put(Metric.RECOVERS_MAJORITY, time));
        addService(scene);
        if (Workloads.names().contains(scene.name())) {
            addReadsAndWrites(scene);
        }
        boolean isUnnamedSet = scene.name().isEmpty() && metrics.containsKey(Metric.STALE_COUNT);
        if (isUnnamedSet || SETS_OF_MAELSTROM.contains(scene.name())) {
            // The results of these workloads always say 0, as Maelstrom's do.
            metrics.computeIfPresent(Metric.DUPLICATED_COUNT, (metric, stated) ->
                    (double) RepeatedElements.of(history).times().size());
        }
        double[] latencies = history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .flatMap(ok -> history.invocation(ok).map(asked -> ok.timeNanos() - asked.timeNanos()).stream())
                .mapToDouble(UnitFormat::millisOf)
                .toArray();
        if (latencies.length > 0) {
            double[] measurements = NEAREST_RANK.evaluate(latencies, 0.5, 0.95, 0.99, 1);
            metrics.put(Metric.OP_P50, measurements[0]);
            metrics.put(Metric.OP_P95, measurements[1]);
            metrics.put(Metric.OP_P99, measurements[2]);
            metrics.put(Metric.OP_MAX, measurements[3]);
        }
    }

    private void addReadsAndWrites(Scene scene) {
        Map<Metric, List<Operation>> byKind = CellGroup.by(
                scene.requests().stream()
                        .filter(request -> request.type() == OpType.OK)
                        // An assign neither reads nor writes the log.
                        .filter(request -> !request.last().isOk("assign"))
                        .toList(),
                request -> READS_OF_MAELSTROM.contains(request.invocation().f()) ? Metric.READ_P50 : Metric.WRITE_P50);
        if (byKind.containsKey(Metric.READ_P50)) {
            byKind.forEach((metric, requests) -> {
                double[] latencies = requests.stream()
                        .mapToDouble(request -> UnitFormat.millisOf(request.latencyNanos()))
                        .toArray();
                metrics.put(metric, NEAREST_RANK.evaluate(latencies, 0.5));
                metrics.put(
                        metric == Metric.READ_P50 ? Metric.READ_P99 : Metric.WRITE_P99,
                        NEAREST_RANK.evaluate(latencies, 0.99));
            });
        }
    }

    private void addService(Scene scene) {
        List<Request> requests = Request.of(scene.history());
        if (!requests.isEmpty()) {
            double indeterminate =
                    requests.stream().filter(Request::isIndeterminate).count();
            metrics.put(Metric.INFO_FRACTION, indeterminate / requests.size());
            double served = requests.stream().filter(Request::isServed).count();
            metrics.put(Metric.SERVED_FRACTION, served / requests.size());
        }
        ServiceLevel.of(requests, scene.concurrency()).ifPresent(service -> {
            metrics.put(Metric.THROUGHPUT, service.throughput());
            put(Metric.DOWNTIME, service.downtime());
            put(Metric.LONGEST_OUTAGE, service.longestOutage());
            service.timeToRecover(RecoveryTime.afterFaults(scene)).ifPresent(time -> put(Metric.TIME_TO_RECOVER, time));
        });
    }

    /** All metrics by name, including those that are calculated from others. */
    SortedMap<String, Double> byName() {
        SortedMap<String, Double> byName = new TreeMap<>();
        metrics.forEach((metric, measurement) -> byName.put(metric.label(), measurement));
        Double worst = metrics.get(Metric.STABLE_MAX);
        Double cut = metrics.get(Metric.LONGEST_CUT);
        if (worst != null && cut != null) {
            byName.put(Metric.STABLE_OVER_CUT.label(), worst - cut);
        }
        return byName;
    }
}
