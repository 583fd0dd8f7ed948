package dev.glomers.bench.session;

import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.nemesis.FaultTraffic;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestMetrics;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.bench.support.Version;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Warning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the checkers' verdict what results.edn has beside it: Maelstrom's keys, and the measurements of the bench.
 *
 * @param hasMaelstromsVerdict whether only what Maelstrom looks at decides the test
 */
record ResultsMap(
        TestPlan plan, History history, TestMetrics metrics, List<Warning> warnings, boolean hasMaelstromsVerdict) {
    private static final double MILLIS_PER_SECOND = 1000;

    Verdict addTo(Verdict judged) {
        Map<Keyword, @Nullable Object> fine = Edn.map("valid?", true);
        Map<Keyword, @Nullable Object> results =
                Edn.map("perf", Edn.map("latency-graph", fine, "rate-graph", fine, "valid?", true), "timeline", fine);
        judged.results().forEach((part, ofPart) -> {
            if (part.name().equals("workload")) {
                results.put(Keyword.of("net"), net());
            }
            results.put(part, ofPart);
        });
        results.put(Keyword.of("bench"), bench());
        return judged.with(judged.validity(), results);
    }

    private long invocations() {
        return history.clientOps().filter(op -> op.type() == OpType.INVOKE).count();
    }

    private Map<Keyword, @Nullable Object> net() {
        long ops = invocations();
        NetworkStats stats = metrics.messages();
        Map<Keyword, @Nullable Object> net = Edn.map(
                "all", counts(stats.all(), ops),
                "clients", counts(stats.clients(), 0),
                "servers", counts(stats.servers(), ops),
                "valid?", true);
        FaultTraffic traffic = FaultTraffic.of(stats);
        if (traffic.hasHits() || !history.nemesisOps().isEmpty()) {
            net.put(Keyword.of("faults"), traffic.toEdn());
        }
        if (!stats.services().toEdn().isEmpty()) {
            net.put(Keyword.of("services"), stats.services().toEdn());
        }
        metrics.propagation().ifPresent(times -> net.put(Keyword.of(Propagation.KEY), times.quantiles()));
        return net;
    }

    /** The number of messages, and the number per op if there are ops. */
    private static Map<Keyword, @Nullable Object> counts(NetworkStats.Count count, long ops) {
        Map<Keyword, @Nullable Object> counts =
                Edn.map("send-count", count.sent(), "recv-count", count.received(), "msg-count", count.sent());
        if (ops > 0) {
            counts.put(Keyword.of("msgs-per-op"), (float) ((double) count.sent() / ops));
        }
        return counts;
    }

    private Map<Keyword, @Nullable Object> bench() {
        List<Keyword> faults =
                plan.faults().labels().stream().distinct().map(Keyword::of).toList();
        Map<Keyword, @Nullable Object> bench = Edn.map(
                "valid?", true,
                "version", Version.number(),
                "clock", Keyword.of(plan.clock().name().toLowerCase(Locale.ROOT)),
                "seed", plan.seed(),
                "nemesis", EdnList.copyOf(faults));
        if (plan.strict()) {
            // Readers of the store must draw the same consequences from its warnings.
            bench.put(Keyword.of("strict"), true);
        }
        if (hasMaelstromsVerdict) {
            // Earlier releases asked for evidence without the strict checks too, and their stores keep that verdict.
            bench.put(Keyword.of("like-maelstrom"), true);
        }
        if (plan.killsNeedWork()) {
            // Readers of the store must count its kills by the same rule, which earlier releases did not have.
            bench.put(Keyword.of("kills-need-work"), true);
        }
        metrics.machineLoad().ifPresent(load -> {
            // Compare the ops that the rate and time limit require with those that clients invoked, final ops included.
            long required = Math.round(plan.rate() * plan.timeLimitSeconds());
            bench.put(Keyword.of("ops"), Edn.map("asked", required, "made", invocations()));
            bench.put(Keyword.of("clock-lag"), new LinkedHashMap<>(load.clockLagMillis()));
            Map<Keyword, @Nullable Object> machine = new LinkedHashMap<>(Edn.map(
                    "seconds", load.seconds(),
                    "disturbed-seconds", load.disturbedSeconds(),
                    "busy-elsewhere", load.busyElsewhere(),
                    "cores", load.cores()));
            // The warnings below are only texts, and readers need to know which of them is about the load.
            int busy = warnings.stream().map(Warning::kind).toList().indexOf(Warning.Kind.BUSY_MACHINE);
            if (busy >= 0) {
                machine.put(Keyword.of("warning-index"), busy);
            }
            bench.put(Keyword.of("machine"), machine);
        });
        double cpuSeconds = metrics.nodeCpuSeconds();
        if (cpuSeconds > 0 && invocations() > 0) {
            bench.put(Keyword.of("cpu-per-op"), cpuSeconds * MILLIS_PER_SECOND / invocations());
        }
        bench.put(
                Keyword.of("warnings"),
                EdnList.copyOf(warnings.stream().map(Warning::text).toList()));
        return bench;
    }
}
