package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.FaultText;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells why an object in a history is not linearizable: which call found an impossible state, which other call
 * contradicts it, and which faults lay between the two.
 *
 * @param index the position of the call that no order explains
 * @param story the explanation, beginning in lower case
 * @param witnesses the positions of the calls that prove it
 * @param ops the op of the refused call, and then those of the witnesses
 */
record ErrorExplanation(int index, String story, List<Integer> witnesses, List<Op> ops) {
    private static final int MAX_STATES = 3;
    private static final int MAX_STATE_LENGTH = 80;

    /** The explanation as a sentence of its own. */
    String words() {
        return Character.toUpperCase(story.charAt(0)) + story.substring(1);
    }

    /** Explains an error of a register of {@link LinearizableRegisterChecker}. */
    static ErrorExplanation ofRegister(History history, RegisterCalls register, int index) {
        CallText text = new CallText(history, register.shown());
        RegisterContradiction search = new RegisterContradiction(register.calls, index, null, text);
        return of(text, index, search.action(), search.find(register.failed()), "");
    }

    /**
     * Explains an error of any model. Only those of {@link Models} have short proofs.
     *
     * @param failed the object's failed ops, as {@link RegisterContradiction#find} takes them
     */
    static <S, O> ErrorExplanation of(
            Model<S, O> model, List<Call<O>> calls, Outcome.Illegal<S> outcome, CallText text, List<Op> failed) {
        int index = outcome.refused();
        Function<Object, String> form = Models.isBuiltIn(model) ? ErrorExplanation::builtInState : String::valueOf;
        String states = " Just before it, the state could have been " + states(outcome, form) + ".";
        List<Call<Action>> actions = actions(calls);
        if (actions.isEmpty() || !Models.isBuiltIn(model)) {
            return of(text, index, "completed " + calls.get(index).op(), Optional.empty(), states);
        }
        if (model.initial() instanceof CasRegister register) {
            List<Call<RegisterOp>> ofRegister = converted(actions, op -> Models.registerOp(model, op));
            RegisterContradiction search = new RegisterContradiction(ofRegister, index, register.value(), text);
            return of(text, index, search.action(), search.find(failed), states);
        }
        ActionContradiction search =
                new ActionContradiction(actions, index, Objects.requireNonNull(model.initial()), text);
        Action refused = actions.get(index).op();
        if (model.initial() instanceof Map<?, ?> first && refused.f().equals("get")) {
            Object key = Edn.at(refused.value(), 0);
            RegisterContradiction ofKey = new RegisterContradiction(
                    converted(actions, op -> Models.registerOpOfMap(key, op)),
                    index,
                    Objects.requireNonNullElse(first.get(key), Models.NIL),
                    text);
            return of(text, index, search.action(), ofKey.find(List.of()), states);
        }
        if (model.initial() instanceof Map<?, ?> first && refused.f().equals("txn")) {
            return ofOneKey(actions, index, first, text)
                    .orElseGet(() -> of(text, index, search.action(), Optional.empty(), states));
        }
        return of(text, index, search.action(), search.find(), states);
    }

    /** Explains a transaction on several registers by the first of its reads that one register alone contradicts. */
    private static Optional<ErrorExplanation> ofOneKey(
            List<Call<Action>> calls, int index, Map<?, ?> initial, CallText text) {
        Action refused = calls.get(index).op();
        for (RegisterAccess access : RegisterAccess.allOf(refused)) {
            boolean isKnownRead = access.registerOpOf(refused) instanceof RegisterOp.Read read && read.value() != null;
            // As one register's op, a transaction has only its last write, and we would deny the others.
            if (!isKnownRead
                    || calls.stream()
                            .anyMatch(call -> access.writesIn(call.op()).size() > 1)) {
                continue;
            }
            RegisterContradiction search = new RegisterContradiction(
                    converted(calls, access::registerOpOf), index, initial.get(access.key()), text);
            Optional<Contradiction> proof = search.find(List.of());
            if (proof.isPresent()) {
                return Optional.of(
                        of(text, index, search.action() + " from key " + Edn.write(access.key()), proof, ""));
            }
        }
        return Optional.empty();
    }

    /** Texts and collections are written as the history writes them. */
    private static String builtInState(Object state) {
        return state instanceof CasRegister ? state.toString() : Edn.write(state);
    }

    private static List<Call<RegisterOp>> converted(List<Call<Action>> calls, Function<Action, RegisterOp> convert) {
        return calls.stream()
                .map(call -> new Call<>(convert.apply(call.op()), call.invoked(), call.returned()))
                .toList();
    }

    private static List<Call<Action>> actions(List<? extends Call<?>> calls) {
        return calls.stream()
                .flatMap(call -> call.op() instanceof Action action
                        ? Stream.of(new Call<>(action, call.invoked(), call.returned()))
                        : Stream.<Call<Action>>empty())
                .toList();
    }

    /** The search keeps only some of the possible states, so these are examples. */
    private static String states(Outcome.Illegal<?> outcome, Function<Object, String> form) {
        return outcome.reached().stream()
                .map(each -> Cut.within(form.apply(each.state()), MAX_STATE_LENGTH))
                .distinct()
                .limit(MAX_STATES)
                .collect(Collectors.joining(" or "));
    }

    /** @param states a sentence about the possible states, for an error without a short proof; may be empty */
    private static ErrorExplanation of(
            CallText text, int index, String action, Optional<Contradiction> proof, String states) {
        List<Integer> witnesses = proof.map(Contradiction::witnesses).orElse(List.of());
        String story = text.did(index, action)
                + proof.map(found -> ", though " + found.clause() + ".")
                        .orElse(", though no order of the ops until then allows that." + states);
        Op refused = text.ops().get(index);
        History history = text.history();
        String faults;
        if (witnesses.isEmpty()) {
            faults = FaultText.during(history, history.began(refused), refused.index(), "Faults during that op");
        } else {
            Op witness = text.ops().get(witnesses.get(witnesses.size() - 1));
            int from = Math.min(history.began(witness), history.began(refused));
            faults = FaultText.during(history, from, Math.max(witness.index(), refused.index()), "Faults in between");
        }
        List<Op> ops = new ArrayList<>(List.of(refused));
        witnesses.forEach(call -> ops.add(text.ops().get(call)));
        return new ErrorExplanation(index, faults.isEmpty() ? story : story + " " + faults, witnesses, ops);
    }
}
