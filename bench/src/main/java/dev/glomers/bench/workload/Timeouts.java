package dev.glomers.bench.workload;

import dev.glomers.checkers.edn.Keyword;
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
}
