package dev.glomers.bench.workload;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;

/** Recognizes the ops of a history that got no response in time. */
public final class Timeouts {
    private Timeouts() {}

    /** Whether the op has the error {@code :net-timeout}, or the exception of Maelstrom's client for a timeout. */
    public static boolean timedOut(Op op) {
        Object error = op.extra().get(Keyword.of("error"));
        return (op.type() == OpType.INFO || op.type() == OpType.FAIL)
                && (Keyword.of("net-timeout").equals(error) || "indeterminate: Client read timeout".equals(error));
    }

    /** The total duration of those that had begun by the first timeout. Later ones can be its consequence. */
    public static long firstWaitsNanos(History history) {
        long firstNanos = history.clientOps()
                .filter(Timeouts::timedOut)
                .mapToLong(Op::timeNanos)
                .min()
                .orElse(0);
        return history.clientOps()
                .filter(Timeouts::timedOut)
                .flatMap(op -> history
                        .invocation(op)
                        .filter(asked -> asked.timeNanos() < firstNanos)
                        .map(asked -> op.timeNanos() - asked.timeNanos())
                        .stream())
                .reduce(0L, Long::sum);
    }
}
