package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.edn.EdnOrder;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one register in a history, in the order of their invocations, and their ops without the key. Skips
 * failed ops, which did nothing, and indeterminate reads, which prove nothing.
 */
final class RegisterCalls {
    final List<Call<RegisterOp>> calls = new ArrayList<>();
    private final List<Op> invocations = new ArrayList<>();
    private final List<Op> shown = new ArrayList<>();
    /** The completions of failed ops, with the values of their invocations. */
    private final List<Op> failed = new ArrayList<>();

    private RegisterCalls() {}

    /**
     * The registers of a history, by key.
     *
     * @param history its clients read {@code [key value]}, write {@code [key value]}, and cas {@code [key [expected
     *     replacement]]}
     * @throws IllegalArgumentException if a client did something else
     * @throws ClassCastException if keys can't be compared
     */
    static Map<@Nullable Object, RegisterCalls> byKey(History history) {
        Map<@Nullable Object, RegisterCalls> registers = new TreeMap<>(EdnOrder.INSTANCE);
        for (Op op : history) {
            if (op.isClient() && op.type() == OpType.INVOKE) {
                registers
                        .computeIfAbsent(IndependentChecker.pair(op).get(0), key -> new RegisterCalls())
                        .add(op, history.completion(op));
            }
        }
        return registers;
    }

    private void add(Op invocation, Optional<Op> completion) {
        boolean isOk = completion.isPresent() && completion.get().type() == OpType.OK;
        boolean isUnknown = completion.isEmpty() || completion.get().type() == OpType.INFO;
        if (isOk || isUnknown && !invocation.f().equals("read")) {
            Op known = isOk ? completion.get() : invocation;
            Object value = IndependentChecker.pair(known).get(1);
            RegisterOp op = RegisterOp.of(known.f(), value);
            calls.add(new Call<>(op, invocation.index(), isOk ? known.index() : Call.NEVER));
            invocations.add(invocation.withValue(value));
            shown.add(known.withValue(value));
        } else if (!isUnknown) {
            // The completion may leave the value out.
            failed.add(completion
                    .get()
                    .withValue(IndependentChecker.pair(invocation).get(1)));
        }
    }

    List<Op> failed() {
        return failed;
    }

    /** For each call, the op of {@link #shown(int)}. */
    List<Op> shown() {
        return shown;
    }

    /** The invocation of a call, with the value of its completion. */
    Op invocation(int call) {
        return invocations.get(call);
    }

    /** The op to show for a call: the ok completion, or else the invocation. */
    Op shown(int call) {
        return shown.get(call);
    }

    /** The last ok op before this call returned. */
    @Nullable
    Op okBefore(int call) {
        return shown.stream()
                .filter(op ->
                        op.type() == OpType.OK && op.index() < calls.get(call).returned())
                .max(Comparator.comparing(Op::index))
                .orElse(null);
    }
}
