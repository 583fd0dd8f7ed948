package dev.glomers.bench.explain;

import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Finds nodes that did not answer, though no log says why. Skips tests with faults, which have the same effect. */
public final class SilentNodes {
    /** Fewer unanswered requests can be a coincidence. */
    private static final int MIN_UNANSWERED = 3;
    /** The same for requests of one kind, if none of them was answered. */
    private static final int MIN_UNANSWERED_OF_KIND = 2;

    /** Maelstrom drops some malformed output without a trace, so its store has no evidence for any hint. */
    private static final String NO_REASON =
            "The logs do not say why. The simulator also reports output that Maelstrom silently ignores.";

    private SilentNodes() {}

    /**
     * Warnings about the nodes whose problem is not in the logs. Our bench itself warns of slow and silent nodes.
     *
     * @param areServers whether the nodes are servers or adapters, whose users did not write the handlers of requests
     */
    public static List<Warning> of(Scene scene, Set<String> known, boolean isOfBench, boolean areServers) {
        History history = scene.history();
        if (history.hasEffectiveFaults() || history.clientOps().noneMatch(Timeouts::timedOut)) {
            return List.of();
        }
        Map<String, List<Op>> byNode = new TreeMap<>();
        history.clientOps()
                .filter(op -> op.type() != OpType.INVOKE
                        && !LocalOps.isLocal(history.invocation(op).orElse(op)))
                .forEach(op -> scene.node(op.process())
                        .ifPresent(node -> byNode.computeIfAbsent(node, first -> new ArrayList<>())
                                .add(op)));
        byNode.keySet().removeAll(known);
        List<NodeProblem> problems = new ArrayList<>();
        Map<Op, String> kinds = kinds(history);
        byNode.forEach((node, ops) -> {
            long unanswered = ops.stream().filter(Timeouts::timedOut).count();
            Optional<String> kind = unansweredKind(ops, kinds);
            if (unanswered < (kind.isPresent() ? MIN_UNANSWERED_OF_KIND : MIN_UNANSWERED)) {
                return;
            }
            Consumer<Sentences> report =
                    advice -> problems.add(new NodeProblem(NodeProblem.Type.UNANSWERED, node, advice));
            if (kind.isPresent()) {
                // The fix needs a node that answered all other requests, and none of those with nothing to report.
                boolean hasNothingToReport = kinds.containsValue(kind.get());
                report.accept(new Sentences(
                        "never answered %s: %s requests timed out".formatted(kind.get(), unanswered),
                        hasNothingToReport && !areServers
                                ? "answer each request, also if there is nothing to report"
                                : ""));
            } else if (!isOfBench) {
                problems.add(describe(node, ops, unanswered));
            } else if (ops.stream().skip(ops.size() - unanswered).allMatch(Timeouts::timedOut)
                    && unanswered < ops.size()) {
                report.accept(new Sentences(since(ops, ops.size() - (int) unanswered), ""));
            }
        });
        return NodeProblem.groups(problems).stream().map(NodeProblem::warning).toList();
    }

    /** Names the requests that are special, because a node has nothing to report. */
    private static Map<Op, String> kinds(History history) {
        Map<Op, String> kinds = new TreeMap<>(Comparator.comparingInt(Op::index));
        Set<Object> known = new LinkedHashSet<>();
        history.clientOps().forEach(op -> {
            Object key = op.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(0) : null;
            if (op.isOk("assign") && op.value() instanceof Collection<?> keys && !keys.isEmpty()) {
                known.add(op.process());
            } else if (op.isInvocation("write") && key != null) {
                known.add(key);
            } else if (op.isInvocation("poll") && !known.contains(op.process())) {
                kinds.put(history.completion(op).orElse(op), "a poll without offsets");
            } else if (op.isInvocation("read") && key != null && !known.contains(key)) {
                kinds.put(history.completion(op).orElse(op), "a read of a key that nobody has written");
            }
        });
        return kinds;
    }

    /** The kind of all requests without an answer, if no request of this kind got one. */
    private static Optional<String> unansweredKind(List<Op> ops, Map<Op, String> kinds) {
        Set<String> silent = new TreeSet<>();
        Set<String> answered = new TreeSet<>();
        ops.forEach(op -> (Timeouts.timedOut(op) ? silent : answered).add(kinds.getOrDefault(op, op.f())));
        return silent.stream()
                .filter(kind -> silent.size() == 1 && !answered.isEmpty() && !answered.contains(kind))
                .findFirst();
    }

    /** @param ops the completions of all requests to the node */
    private static NodeProblem describe(String node, List<Op> ops, long unanswered) {
        int heard = ops.size();
        while (heard > 0 && Timeouts.timedOut(ops.get(heard - 1))) {
            heard--;
        }
        int last = ops.size() - heard;
        if (last < unanswered) {
            String cause = "did not answer %s of %s requests in time, but answered others in between"
                    .formatted(unanswered, ops.size());
            return new NodeProblem(NodeProblem.Type.TIMEOUTS, node, new Sentences(cause, "", NO_REASON));
        }
        return new NodeProblem(NodeProblem.Type.UNANSWERED, node, new Sentences(since(ops, heard), "", NO_REASON));
    }

    /** @param heard the number of requests before the node fell silent */
    private static String since(List<Op> ops, int heard) {
        int last = ops.size() - heard;
        return heard == 0
                ? "answered none of %s requests in time".formatted(last)
                : String.format(
                        Locale.ROOT,
                        "stopped answering after %.1f s: the last %s requests got no response in time",
                        ops.get(heard - 1).timeNanos() / 1e9,
                        last);
    }
}
