package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a session in which no node crashed.
 *
 * @param conditions the load of the machine, which is only measured on the wall clock
 * @param nodeCpu the CPU time of the nodes, which is only measured for processes in virtual time
 * @param aboutNodes the warnings about nodes, which the session's recorder has already been given
 * @param aboutTest the other warnings. They do not affect the verdict
 */
public record SessionResult(
        History history,
        NetworkStats stats,
        Optional<MachineLoad> conditions,
        NodeCpu nodeCpu,
        List<Warning> aboutNodes,
        List<Warning> aboutTest) {
    private static final double MILLIS_PER_SECOND = 1000;

    /** The kinds of warnings that arrive as finished texts, to which no full stop is added. */
    private static final Set<Warning.Kind> WHOLE_TEXTS = EnumSet.of(
            Warning.Kind.ISOLATION,
            Warning.Kind.IDLE_NODES,
            Warning.Kind.UNCHECKED_ANOMALY,
            Warning.Kind.BUSY_MACHINE,
            Warning.Kind.NODE_CPU,
            Warning.Kind.LATE_RESPONSES,
            Warning.Kind.REMARK);

    public SessionResult {
        aboutNodes = List.copyOf(aboutNodes);
        aboutTest = List.copyOf(aboutTest);
    }

    /** The texts of the warnings about nodes. */
    public List<String> nodeWarnings() {
        return aboutNodes.stream().map(SessionResult::textOf).toList();
    }

    /** The texts of the other warnings. */
    public List<String> remarks() {
        return aboutTest.stream().map(SessionResult::textOf).toList();
    }

    /**
     * The text of a warning in results.edn and on the console.
     */
    public static String textOf(Warning warning) {
        Advice advice = warning.advice();
        boolean isWholeText = WHOLE_TEXTS.contains(warning.kind())
                && advice.fix().isEmpty()
                && advice.evidence().isEmpty();
        return isWholeText ? advice.cause() : advice.text();
    }

    /** The texts of all warnings. Those about nodes come first. */
    public List<String> warnings() {
        return Stream.concat(nodeWarnings().stream(), remarks().stream()).toList();
    }

    /** The verdict for results.edn: with Maelstrom's keys, the number of messages, and measurements of the bench. */
    Verdict judge(TestPlan plan, Checker checker) {
        // A client that is a program chooses the node of each op itself.
        Verdict judged = checker.check(
                plan.workload().clientProgram().isPresent() ? history : history.withClients(plan.clients()));
        Map<Keyword, @Nullable Object> fine = Edn.map("valid?", true);
        Map<Keyword, @Nullable Object> results =
                Edn.map("perf", Edn.map("latency-graph", fine, "rate-graph", fine, "valid?", true), "timeline", fine);
        judged.results().forEach((part, ofPart) -> {
            if (part.name().equals("workload")) {
                results.put(Keyword.of("net"), net());
            }
            results.put(part, ofPart);
        });
        results.put(Keyword.of("bench"), bench(plan));
        return judged.with(judged.validity(), results);
    }

    private long invocations() {
        return history.clientOps().filter(op -> op.type() == OpType.INVOKE).count();
    }

    private Map<Keyword, @Nullable Object> net() {
        long ops = invocations();
        return Edn.map(
                "all", counts(stats.all(), ops),
                "clients", counts(stats.clients(), 0),
                "servers", counts(stats.servers(), ops),
                "valid?", true);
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

    private Map<Keyword, @Nullable Object> bench(TestPlan plan) {
        List<Keyword> faults =
                plan.faults().labels().stream().distinct().map(Keyword::of).toList();
        Map<Keyword, @Nullable Object> bench = Edn.map(
                "valid?", true,
                "version", Session.version(),
                "clock", Keyword.of(plan.clock().name().toLowerCase(Locale.ROOT)),
                "seed", plan.seed(),
                "nemesis", EdnList.copyOf(faults));
        conditions.ifPresent(load -> {
            // Compare the ops that the rate and time limit require with those that clients invoked, final ops included.
            long required = Math.round(plan.rate() * plan.timeLimitSeconds());
            bench.put(Keyword.of("ops"), Edn.map("asked", required, "made", invocations()));
            bench.put(Keyword.of("clock-lag"), new LinkedHashMap<>(load.clockLagMillis()));
            Map<Keyword, @Nullable Object> machine = Edn.map(
                    "seconds", load.seconds(),
                    "disturbed-seconds", load.disturbedSeconds(),
                    "busy-elsewhere", load.busyElsewhere(),
                    "cores", load.cores());
            bench.put(Keyword.of("machine"), machine);
        });
        double cpuSeconds = nodeCpu.totalSeconds();
        if (cpuSeconds > 0 && invocations() > 0) {
            bench.put(Keyword.of("cpu-per-op"), cpuSeconds * MILLIS_PER_SECOND / invocations());
        }
        bench.put(Keyword.of("warnings"), EdnList.copyOf(warnings()));
        return bench;
    }
}
