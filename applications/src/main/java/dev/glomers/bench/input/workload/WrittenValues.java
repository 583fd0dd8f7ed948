package dev.glomers.bench.input.workload;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Shows a checker one value for each write, in both its invocation and its completion. This is the value that the
 * client sent, whatever the response says. Only if the request has a {@code result:} is it that result, such as an id
 * that the service chose.
 */
record WrittenValues(Checker checker, CheckedData data, Map<String, Request> requests) implements CheckerWrapper {
    @Override
    public Verdict check(History history) {
        List<Op> ops = new ArrayList<>(history.size());
        boolean isChanged = false;
        Optional<String> chosenByService = Optional.empty();
        for (Op op : history) {
            Object written = op.isClient() && data.isWrittenBy(op.f())
                    ? source(op, history).value()
                    : op.value();
            if (Objects.equals(written, op.value())) {
                ops.add(op);
            } else {
                ops.add(op.withValue(written));
                isChanged = true;
                chosenByService = hasResult(op.f()) ? Optional.of(op.f()) : chosenByService;
            }
        }
        Verdict verdict = checker.check(isChanged ? History.part(ops).withClientsOf(history) : history);
        if (verdict.validity() == Validity.INVALID
                && chosenByService.isPresent()
                && isEverIndeterminate(chosenByService.get(), history)) {
            return valuesAreUnknown(chosenByService.get());
        }
        return verdict;
    }

    /** The op that has the written value: this one, or the other half of its pair. */
    private Op source(Op op, History history) {
        if (op.type() == OpType.INVOKE && hasResult(op.f())) {
            return history.completion(op).filter(end -> end.type() == OpType.OK).orElse(op);
        }
        return op.type() == OpType.OK && !hasResult(op.f())
                ? history.invocation(op).orElse(op)
                : op;
    }

    private boolean hasResult(String request) {
        return Objects.requireNonNull(requests.get(request)).result().isPresent();
    }

    private static boolean isEverIndeterminate(String request, History history) {
        return history.clientOps().anyMatch(op -> op.isInvocation(request) && history.end(op) == OpType.INFO);
    }

    private static Verdict valuesAreUnknown(String request) {
        return Verdict.unknown(Sentences.onOneLine(new Sentences(
                        "The check failed, but that proves nothing: the value of " + request
                                + " comes from its result:, so an indeterminate " + request
                                + " may have written a value that the history lacks",
                        "let the client choose the value, and remove result: from " + request)
                .text()));
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new WrittenValues(change.apply(checker), data, requests);
    }

    @Override
    public List<String> warnings() {
        return checker.warnings();
    }
}
