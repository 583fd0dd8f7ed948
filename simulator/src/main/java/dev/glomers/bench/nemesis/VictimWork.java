package dev.glomers.bench.nemesis;

import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells from a history whether a killed node worked before its kill and after a restart. Only then could it have lost
 * something, and have shown that.
 *
 * <p>A node has worked if an op of one of its clients succeeded, final reads included. A database behind an application
 * has no clients, and a replica may refuse the requests of its own. For such a node, the success of any client counts.
 */
final class VictimWork {
    /** Where ops with one outcome lie in the history: the first completion, and the last invocation. */
    private record Span(int firstEnd, int lastBeginning) {
        static final Span NONE = new Span(Integer.MAX_VALUE, -1);

        Span plus(Span other) {
            return new Span(Math.min(firstEnd, other.firstEnd), Math.max(lastBeginning, other.lastBeginning));
        }

        /** The span that has an op before or after a place only if both of these do. */
        Span and(Span other) {
            return new Span(Math.max(firstEnd, other.firstEnd), Math.min(lastBeginning, other.lastBeginning));
        }
    }

    private final History history;
    private final ClientAssignment clients;
    private final boolean areNodesKnown;
    private final Map<String, Span> successes = new TreeMap<>();
    private final Map<String, Span> refusals = new TreeMap<>();
    private Span anySuccess = Span.NONE;

    VictimWork(History history, ClientAssignment clients) {
        this.history = history;
        this.clients = clients;
        // A client that is a program chooses the node of each op itself.
        this.areNodesKnown = !clients.nodes().isEmpty() && history.clientOps().noneMatch(ProgramOps::isReported);
        history.clientOps()
                .filter(op -> op.type() == OpType.OK || op.type() == OpType.FAIL)
                .forEach(this::add);
    }

    private void add(Op completion) {
        Span span = new Span(completion.index(), history.began(completion));
        boolean isOk = completion.type() == OpType.OK;
        if (isOk) {
            anySuccess = anySuccess.plus(span);
        }
        if (areNodesKnown) {
            (isOk ? successes : refusals).merge(clients.nodeOfProcess(completion.process()), span, Span::plus);
        }
    }

    private Span workOf(String node) {
        if (!areNodesKnown || clients.clientsOf(node).isEmpty()) {
            return anySuccess;
        }
        return successes
                .getOrDefault(node, Span.NONE)
                .plus(refusals.getOrDefault(node, Span.NONE).and(anySuccess));
    }

    /** @param kill the completion of the op */
    boolean precedes(Op kill, String node) {
        return workOf(node).firstEnd < kill.index();
    }

    /** How many requests to the node began after the kill, and timed out or never ended. */
    long unansweredAfter(Op kill, String node) {
        return history.clientOps()
                .filter(op -> areNodesKnown && op.type() == OpType.INVOKE && op.index() > kill.index())
                .filter(op -> clients.nodeOfProcess(op.process()).equals(node))
                .filter(op -> history.completion(op).map(Timeouts::timedOut).orElse(true))
                .count();
    }

    /** Work in any later life counts, since a node can be killed again before it has recovered. */
    boolean followsRestart(Op kill, String node, List<Op> nemesisOps) {
        int lastWork = workOf(node).lastBeginning;
        return nemesisOps.stream()
                .anyMatch(op -> op.index() > kill.index() && NodeResults.isUpAfter(op, node) && op.index() < lastWork);
    }
}
