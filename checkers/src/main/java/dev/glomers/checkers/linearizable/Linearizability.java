package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.EmptyReads;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.IndependentChecker;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnOrder;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.linearizable.LinearizabilityError.Done;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an object is linearizable (Herlihy and Wing, "Linearizability: A Correctness Condition for Concurrent
 * Objects", 1990): whether its ops have an order, each at some time between its beginning and its end, in which a
 * single copy of the object would have given the same results.
 *
 * <p>{@link #check(Model, List, Effort)} takes calls that you recorded yourself. As a {@link Checker} it takes a Jepsen
 * history: failed ops did nothing; ops that are indeterminate or never ended may have taken place at any time after
 * their invocation.
 *
 * <p>Results have {@code :failures}, the keys of the objects that are not linearizable, and {@code :results}: for each
 * key {@code :valid?} and, if it is invalid, {@code :op}, the op that no order explains, and {@code :states}, the
 * possible states before it; If the key is unknown, there is {@code :cause :configuration-limit} instead. The
 * explanations say which other op contradicts that op, and which faults lay between the two.
 *
 * @param model one of {@link Models}, or your own
 * @param reading converts an op: the completion if it is ok, else the invocation
 * @param key the object to which an op belongs; each object is checked separately
 * @param <S> the states of the model
 * @param <O> the ops of the model
 */
public record Linearizability<S, O>(Model<S, O> model, Function<Op, O> reading, Function<Op, Object> key, Effort effort)
        implements Checker {
    public static final AnomalyKind NONLINEARIZABLE = new AnomalyKind(
                    "nonlinearizable",
                    "No order of the operations of an object respects real time and explains their results, "
                            + "as after a stale read or a lost write.")
            .storedAs("not-linearizable");

    /** Checks one object with your own model. */
    public static <S, O> Linearizability<S, O> of(Model<S, O> model, Function<Op, O> reading) {
        return new Linearizability<>(model, reading, op -> Explained.ALONE, Effort.DEFAULT);
    }

    /** Checks one object with one of the {@link Models}. */
    public static <S> Linearizability<S, Action> of(Model<S, Action> model) {
        return of(model, Action::of);
    }

    /** Checks several objects with different keys. */
    public Linearizability<S, O> byKey(Function<Op, Object> other) {
        return new Linearizability<>(model, reading, other, effort);
    }

    public Linearizability<S, O> with(Effort other) {
        return new Linearizability<>(model, reading, key, other);
    }

    /**
     * Checks several objects whose ops have values of the form {@code [key value]}, as in {@code jepsen.independent}.
     */
    public Linearizability<S, O> independent() {
        return new Linearizability<>(
                model,
                op -> reading.apply(op.withValue(IndependentChecker.pair(op).get(1))),
                op -> IndependentChecker.pair(op).get(0),
                effort);
    }

    /**
     * Searches for an order of the calls of one object.
     *
     * @param calls in any order
     */
    public static <S, O> Outcome<S> check(Model<S, O> model, List<Call<O>> calls, Effort effort) {
        return checkEach(model, Map.of(Explained.ALONE, calls), effort)
                .values()
                .iterator()
                .next();
    }

    public static <S, O> Outcome<S> check(Model<S, O> model, List<Call<O>> calls) {
        return check(model, calls, Effort.DEFAULT);
    }

    /**
     * Searches for an order of the calls of each object.
     *
     * @param objects by key
     * @return by key, in the order of the objects; only the first object that is not linearizable, if the effort stops
     *     there
     */
    public static <K, S, O> Map<K, Outcome<S>> checkEach(
            Model<S, O> model, Map<K, List<Call<O>>> objects, Effort effort) {
        List<K> keys = new ArrayList<>(objects.keySet());
        MultiObjectSearch<S, O> multiObjectSearch =
                new MultiObjectSearch<>(model, List.copyOf(objects.values()), effort);
        Map<K, Outcome<S>> outcomes = new LinkedHashMap<>();
        multiObjectSearch.outcomes().forEach((index, outcome) -> outcomes.put(keys.get(index), outcome));
        return outcomes;
    }

    /** Whether all objects are linearizable, without further information: the fastest check. */
    public static <S, O> Validity validity(Model<S, O> model, Collection<List<Call<O>>> objects, Effort effort) {
        return new MultiObjectSearch<>(model, List.copyOf(objects), effort).validity();
    }

    /** A call of a history. */
    private record Recorded<O>(Op invocation, Op end, Call<O> call) {
        Done done() {
            boolean isOk = call.isDeterminate();
            return new Done(
                    invocation, isOk ? Optional.of(end) : Optional.empty(), LinearizabilityError.shortened(call.op()));
        }

        Op shown() {
            return call.isDeterminate() ? end : invocation;
        }
    }

    private Map<Object, List<Recorded<O>>> recorded(History history) {
        Map<Object, List<Recorded<O>>> objects = new TreeMap<>(EdnOrder.INSTANCE);
        for (Op op : history) {
            Op end = history.completion(op).orElse(op);
            if (op.isClient() && op.type() == OpType.INVOKE && end.type() != OpType.FAIL) {
                boolean isOk = end.type() == OpType.OK;
                Call<O> call = new Call<>(reading.apply(isOk ? end : op), op.index(), isOk ? end.index() : Call.NEVER);
                objects.computeIfAbsent(key.apply(op), added -> new ArrayList<>())
                        .add(new Recorded<>(op, end, call));
            }
        }
        for (List<Recorded<O>> ofObject : objects.values()) {
            Predicate<Call<O>> isUnseen = UnseenAdds.among(model, calls(ofObject));
            ofObject.removeIf(each -> isUnseen.test(each.call));
        }
        return objects;
    }

    private static <O> List<Call<O>> calls(List<Recorded<O>> recorded) {
        return recorded.stream().map(Recorded::call).toList();
    }

    /** Also rejects {@link EmptyReads}. */
    @Override
    public Checker strict() {
        return rejectingEmptyReads(this);
    }

    /** @param checker has this checker's model */
    Checker rejectingEmptyReads(Checker checker) {
        return model.initial() instanceof CasRegister
                ? EmptyReads.rejectedInRegisters(checker)
                : EmptyReads.rejected(checker);
    }

    @Override
    public Verdict check(History history) {
        return check(history, object -> model);
    }

    /** @param models returns the model of the object with a key; objects with equal models are searched together */
    Verdict check(History history, Function<Object, Model<S, O>> models) {
        Map<Object, List<Recorded<O>>> objects = recorded(history);
        Map<Model<S, O>, Map<Object, List<Call<O>>>> groups = new LinkedHashMap<>();
        objects.forEach(
                (object, recorded) -> groups.computeIfAbsent(models.apply(object), same -> new LinkedHashMap<>())
                        .put(object, calls(recorded)));
        Map<Object, Outcome<S>> outcomes = new TreeMap<>(EdnOrder.INSTANCE);
        groups.forEach((same, calls) -> outcomes.putAll(checkEach(same, calls, effort)));
        Map<@Nullable Object, Verdict> verdicts = new LinkedHashMap<>();
        Map<String, String> explanations = new LinkedHashMap<>();
        Map<String, Supplier<Object>> details = new LinkedHashMap<>();
        Supplier<Map<Object, List<Op>>> failed = new Lazy<>(() -> failedWrites(history));
        outcomes.forEach((object, outcome) -> {
            List<Recorded<O>> recorded = objects.getOrDefault(object, List.of());
            if (!(outcome instanceof Outcome.Illegal<S> illegal)) {
                verdicts.put(object, verdict(outcome));
                return;
            }
            Model<S, O> own = models.apply(object);
            CallText text =
                    new CallText(history, recorded.stream().map(Recorded::shown).toList());
            ErrorExplanation error = ErrorExplanation.of(
                    own, calls(recorded), illegal, text, failed.get().getOrDefault(object, List.of()));
            String words = "Not linearizable: " + error.story();
            verdicts.put(object, verdict(illegal, error.ops(), words));
            String name = Edn.write(object);
            explanations.put(name, words);
            List<Done> shown = recorded.stream().map(Recorded::done).toList();
            details.put(
                    name,
                    () -> LinearizabilityError.of(own, calls(recorded), shown, illegal, words, error.witnesses()));
        });
        Verdict all = IndependentChecker.combine(verdicts, explanations);
        return new Verdict(all.validity(), all.results(), explanations, details, all.anomalies());
    }

    /** The completions of the failed writes of each register, with the values that they were to write. */
    private Map<Object, List<Op>> failedWrites(History history) {
        Map<Object, List<Op>> objects = new TreeMap<>(EdnOrder.INSTANCE);
        if (!(model.initial() instanceof CasRegister) || !Models.isBuiltIn(model)) {
            return objects;
        }
        history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE && history.end(op) == OpType.FAIL)
                .forEach(op -> {
                    if (reading.apply(op) instanceof Action action) {
                        objects.computeIfAbsent(key.apply(op), added -> new ArrayList<>())
                                .add(history.completion(op).orElseThrow().withValue(action.value()));
                    }
                });
        return objects;
    }

    /** @param ops the refused op, and then those that contradict it */
    private static Verdict verdict(Outcome.Illegal<?> illegal, List<Op> ops, String words) {
        List<String> states = illegal.reached().stream()
                .map(each -> String.valueOf(each.state()))
                .distinct()
                .toList();
        return Verdict.of(false, Edn.map("op", OpEdn.toMap(ops.get(0)), "states", states, Explained.KEY, words))
                .withAnomalies(List.of(Anomaly.of(NONLINEARIZABLE, words, ops)));
    }

    private static Verdict verdict(Outcome<?> outcome) {
        return outcome instanceof Outcome.Unknown
                ? new Verdict(Validity.UNKNOWN, Edn.map("cause", Keyword.of("configuration-limit")))
                : Verdict.of(Validity.VALID);
    }
}
