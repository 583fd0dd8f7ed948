package dev.glomers.runner.archive.results;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.RepeatedReads;
import dev.glomers.wire.ErrorCode;
import java.util.List;
import java.util.Set;

/**
 * A client's op from its invocation to its completion, as its user saw it.
 *
 * @param endNanos {@link Long#MAX_VALUE} if the op never completed
 * @param isServed whether the op succeeded, or was refused because of the data
 */
record Request(long startNanos, long endNanos, boolean isServed, boolean isIndeterminate, boolean isFinal) {
    /** The errors with which a working system refuses a request. The workload's own codes are named unknown. */
    private static final Set<String> REFUSALS = Set.of(
            ErrorCode.KEY_DOES_NOT_EXIST.label(),
            ErrorCode.KEY_ALREADY_EXISTS.label(),
            ErrorCode.PRECONDITION_FAILED.label(),
            ErrorCode.TXN_CONFLICT.label(),
            "unknown");

    /** The requests of a history, in the order of their invocations. */
    static List<Request> of(History history) {
        return history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE && !LocalOps.isLocal(op))
                .map(invocation -> history.completion(invocation)
                        .map(completion -> of(invocation, completion))
                        .orElseGet(() ->
                                new Request(invocation.timeNanos(), Long.MAX_VALUE, false, true, isFinal(invocation))))
                .toList();
    }

    private static boolean isFinal(Op op) {
        return op.isFinal() || RepeatedReads.isSuperseded(op);
    }

    private static Request of(Op invocation, Op completion) {
        return new Request(
                invocation.timeNanos(),
                completion.timeNanos(),
                completion.type() == OpType.OK || completion.type() == OpType.FAIL && isRefusal(completion),
                completion.type() == OpType.INFO,
                isFinal(invocation));
    }

    private static boolean isRefusal(Op failure) {
        Object error = failure.extra().get(Keyword.of("error"));
        Object name = error instanceof List<?> nameAndText && !nameAndText.isEmpty() ? nameAndText.get(0) : error;
        if (name == null) {
            // Jepsen's clients record a compare-and-set that found another value without any error.
            return true;
        }
        // Client programs report their errors in JSON, which has no keywords.
        String code = name instanceof Keyword keyword ? keyword.name() : name.toString();
        // A working system may abort a transaction. For other requests, abort is the code of any definite failure.
        return REFUSALS.contains(code)
                || code.equals(ErrorCode.ABORT.label()) && failure.f().equals("txn");
    }
}
