package dev.glomers.bench.session;

import dev.glomers.bench.explain.FailedOps;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Warns of requests that timed out or lost their connection in a test without faults. The checkers accept such ops, so a node
 * that drops some of its requests is valid.
 */
final class LostResponses {
    /** Fewer can be lost while the system starts. */
    private static final int MIN_COUNT = 3;

    private static final double MIN_SHARE = 0.05;

    /** The warnings that already tell of such requests. */
    private static final Set<Warning.Kind> EXPLAINING = EnumSet.of(
            Warning.Kind.SUSPECTED_HANG,
            Warning.Kind.MUTED,
            Warning.Kind.MISTAKE,
            Warning.Kind.UNANSWERED,
            Warning.Kind.IDLE_NODES,
            Warning.Kind.LATE_RESPONSES);

    private LostResponses() {}

    static Optional<Warning> warning(History history, List<Warning> known) {
        if (history.hasEffectiveFaults() || known.stream().anyMatch(warning -> EXPLAINING.contains(warning.kind()))) {
            return Optional.empty();
        }
        List<Op> lost = history.clientOps().filter(LostResponses::isLost).toList();
        long requests =
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).count();
        if (lost.size() < Math.max(MIN_COUNT, MIN_SHARE * requests)) {
            return Optional.empty();
        }
        Op first = lost.get(0);
        String text = lost.size() + " of " + Plural.of(requests, "request")
                + " got no usable response, although the nemesis did nothing. The first one, " + first.f()
                + " at index " + first.shownIndex() + ", ended " + FailedOps.outcome(first) + ".";
        return Optional.of(new Warning(Warning.Kind.FAILED_REQUESTS, "", text));
    }

    /** Clients record a broken connection as a crash. The workload decides what a 5xx status means. */
    private static boolean isLost(Op op) {
        return Timeouts.timedOut(op)
                || (Keyword.of("crash").equals(Edn.at(op.extra(), "error", 0)) && !ServerErrors.isIn(op));
    }
}
