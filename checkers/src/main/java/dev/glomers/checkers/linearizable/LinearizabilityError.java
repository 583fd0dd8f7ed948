package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.linearizable.Linearizations.Step;
import dev.glomers.checkers.linearizable.Outcome.Reached;
import dev.glomers.checkers.text.Cut;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes an object that is not linearizable, with its calls, for pictures and texts.
 *
 * @param initial the initial state
 * @param calls in the order of their invocations, without failed ops and reads that never ended
 * @param refused the position of the call that no order explains
 * @param orders possible orders of the others; empty if the search takes too long
 * @param words what is wrong, in a sentence
 * @param witnesses the positions of the calls that the sentence mentions
 */
public record LinearizabilityError(
        String initial,
        List<Done> calls,
        int refused,
        List<List<Step<String>>> orders,
        String words,
        List<Integer> witnesses) {
    private static final int MAX_VALUE_LENGTH = 24;

    /**
     * A call without the register's key, with a label such as {@code cas 4→5}. The completion is empty if it is
     * indeterminate.
     */
    public record Done(Op invocation, Optional<Op> completion, String label) {}

    /** Describes the error of your own object. Assigns the calls that were checked to as few processes as possible. */
    public static <S, O> LinearizabilityError of(Model<S, O> model, List<Call<O>> calls, Outcome.Illegal<S> outcome) {
        return of(model, calls, CallsAsOps.of(calls), outcome, outcome.explain(calls), List.of());
    }

    static <S, O> LinearizabilityError of(
            Model<S, O> model,
            List<Call<O>> calls,
            List<Done> shown,
            Outcome.Illegal<S> outcome,
            String words,
            List<Integer> witnesses) {
        return new LinearizabilityError(
                shortened(model.initial()),
                shown,
                outcome.refused(),
                orders(model, calls, outcome.refused(), outcome.reached(), LinearizabilityError::shortened),
                words,
                witnesses);
    }

    private static <S, O> List<List<Step<String>>> orders(
            Model<S, O> model, List<Call<O>> calls, int refused, List<Reached<S>> reached, Function<S, String> shown) {
        return Linearizations.upTo(model, calls, refused, reached).stream()
                .map(order -> order.stream()
                        .map(step -> new Step<>(step.call(), shown.apply(step.state())))
                        .toList())
                .toList();
    }

    static String shortened(Object value) {
        return Cut.within(String.valueOf(value), MAX_VALUE_LENGTH);
    }

    /** Finds errors in the registers of a history. */
    public static final class Finder {
        private final Map<@Nullable Object, RegisterCalls> registers;
        private final History history;

        /** @param history as for {@link LinearizableRegisterChecker} */
        public Finder(History history) {
            this.registers = RegisterCalls.byKey(history);
            this.history = history;
        }

        /**
         * The error of the register with this key.
         *
         * @param linearizable its results under {@code :linearizable}, with {@code :op} and {@code :configs}
         * @return empty if these don't belong to the history
         */
        public Optional<LinearizabilityError> find(@Nullable Object key, @Nullable Object linearizable) {
            return explain(key, linearizable)
                    .map(error ->
                            of(error, Objects.requireNonNull(registers.get(key)), Edn.at(linearizable, "configs")));
        }

        /** Like {@link #find}, but only explains the error, which needs no search. */
        Optional<ErrorExplanation> explain(@Nullable Object key, @Nullable Object linearizable) {
            RegisterCalls register = registers.get(key);
            Integer refused = register == null ? null : indexes(register).get(Edn.at(linearizable, "op", "index"));
            return register == null || refused == null
                    ? Optional.empty()
                    : Optional.of(ErrorExplanation.ofRegister(history, register, refused));
        }
    }

    /** The positions of the calls by the indices of their ops in results. */
    private static Map<Object, Integer> indexes(RegisterCalls register) {
        Map<Object, Integer> indexes = new LinkedHashMap<>();
        for (int call = 0; call < register.calls.size(); call++) {
            indexes.put(register.invocation(call).shownIndex(), call);
            indexes.put(register.shown(call).shownIndex(), call);
        }
        return indexes;
    }

    private static LinearizabilityError of(ErrorExplanation error, RegisterCalls register, @Nullable Object configs) {
        List<Done> calls = new ArrayList<>();
        for (int call = 0; call < register.calls.size(); call++) {
            boolean isOk = register.calls.get(call).isDeterminate();
            calls.add(new Done(
                    register.invocation(call),
                    isOk ? Optional.of(register.shown(call)) : Optional.empty(),
                    label(register.calls.get(call).op())));
        }
        List<Reached<CasRegister>> reached = reached(configs, indexes(register));
        List<List<Step<String>>> orders =
                orders(CasRegister.model(), register.calls, error.index(), reached, state -> text(state.value()));
        return new LinearizabilityError(text(null), calls, error.index(), orders, error.words(), error.witnesses());
    }

    private static List<Reached<CasRegister>> reached(@Nullable Object configs, Map<Object, Integer> indexes) {
        List<Reached<CasRegister>> reached = new ArrayList<>();
        for (Object config : configs instanceof List<?> list ? list : List.of()) {
            List<Integer> pending = new ArrayList<>();
            if (Edn.at(config, "pending") instanceof List<?> ops) {
                ops.forEach(op ->
                        Optional.ofNullable(indexes.get(Edn.at(op, "index"))).ifPresent(pending::add));
            }
            CasRegister state = new CasRegister(Edn.at(config, "model", "value"));
            reached.add(new Reached<>(state, OptionalInt.empty(), pending));
        }
        return reached;
    }

    private static String label(RegisterOp op) {
        if (op instanceof RegisterOp.Cas cas) {
            return "cas " + text(cas.expected()) + "→" + text(cas.replacement());
        }
        return op instanceof RegisterOp.Write write
                ? "write " + text(write.value())
                : "read " + text(((RegisterOp.Read) op).value());
    }

    static String text(@Nullable Object value) {
        return value == null ? "nil" : Edn.excerpt(value, MAX_VALUE_LENGTH);
    }
}
