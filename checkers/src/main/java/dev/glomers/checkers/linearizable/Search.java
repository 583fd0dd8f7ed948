package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.linearizable.DepthFirst.Ending;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether some calls have an order. Several algorithms take turns, each with a budget that grows from round to
 * round, because a history that takes one of them very long is often easy for another. All are exact.
 *
 * <ul>
 *   <li>{@link DepthFirst} from the beginning: finds an order in n log n steps for n calls with a bounded number of
 *     concurrent ones, if that is not hard;
 *   <li>the same from the end with {@link BackwardModel}, if the model can be reversed: good at proving that there is
 *     no order;
 *   <li>the same from the beginning with {@link StateRequirements} and a {@linkplain MoveOrder#directed better order},
 *     for many clients;
 *   <li>{@link LevelByLevel}, if the model can't be reversed.
 * </ul>
 */
final class Search<S, O> {
    /** The number of configurations for each call in the first round. One or two are usually enough. */
    private static final int FIRST_ROUND = 4;

    private static final int GROWTH = 8;
    /**
     * The number of configurations to try for a complete list of possible states, and the additional number for each
     * call.
     */
    private static final int SURVEY = 50_000;

    private static final int SURVEY_PER_CALL = 20;

    private final Model<S, O> model;
    private final @Nullable ReversibleModel<S, O> reversible;
    private final List<Call<O>> calls;
    private final Budget budget;
    private final CallTable<O> table;
    private final Transitions<S, O> transitions;
    private long round;
    private Optional<Outcome.Ok<S>> found = Optional.empty();
    private boolean isImpossible;

    Search(Model<S, O> model, List<Call<O>> calls, Budget budget) {
        this.model = model;
        this.reversible = model instanceof ReversibleModel<S, O> known ? known : null;
        this.calls = calls;
        this.budget = budget;
        table = new CallTable<>(calls);
        transitions = new Transitions<>(model, table.ops());
        round = 1000L + (long) FIRST_ROUND * calls.size();
    }

    Optional<Outcome.Ok<S>> order() {
        return found;
    }

    /** Whether there is no order. */
    boolean isImpossible() {
        return isImpossible;
    }

    /** Whether another round may decide. */
    boolean isOpen() {
        return found.isEmpty() && !isImpossible && !budget.isSpent();
    }

    /** Searches until it is decided, or the budget is spent. */
    void run() {
        while (isOpen()) {
            round();
        }
    }

    /** Searches to the end. If there is no order, also finds the call that none explains. */
    Outcome<S> outcome() {
        run();
        if (isImpossible) {
            return findViolation();
        }
        return found.isPresent() ? found.get() : new Outcome.Unknown<>(budget.spent());
    }

    void round() {
        forward(new DepthFirst<>(table, transitions, null, MoveOrder.plain(table, transitions)));
        if (isOpen()) {
            if (reversible == null) {
                levels();
            } else {
                backward(reversible);
            }
        }
        if (isOpen()) {
            StateRequirements requirements = reversible == null
                    ? null
                    : StateRequirements.of(reversible, table, transitions).orElse(null);
            forward(new DepthFirst<>(table, transitions, requirements, MoveOrder.directed(table, transitions)));
        }
        round *= GROWTH;
    }

    private void forward(DepthFirst<S> search) {
        if (finds(search, state -> true)) {
            int[] path = search.path();
            found = Optional.of(new Outcome.Ok<>(search.stateBefore(path.length), table.order(path)));
        }
    }

    private void backward(ReversibleModel<S, O> known) {
        CallTable<BackwardModel.Undone<O>> mirrored = new CallTable<>(BackwardModel.mirrored(calls));
        Transitions<States<S>, BackwardModel.Undone<O>> undoing =
                new Transitions<>(new BackwardModel<>(known), mirrored.ops());
        DepthFirst<States<S>> search = new DepthFirst<>(mirrored, undoing, null, MoveOrder.plain(mirrored, undoing));
        if (finds(search, states -> states.contains(model.initial()))) {
            found = Optional.of(replay(search, mirrored.order(search.path())));
        }
    }

    private <T> boolean finds(DepthFirst<T> search, Predicate<T> isEnd) {
        Budget part = budget.part(round);
        Ending ending = search.run(part, isEnd);
        budget.spend(part.spent());
        isImpossible = ending == Ending.EXHAUSTED;
        return ending == Ending.FOUND;
    }

    private void levels() {
        Budget part = budget.part(round);
        Outcome<S> outcome = new LevelByLevel<>(table, transitions).run(part);
        budget.spend(part.spent());
        isImpossible = outcome instanceof Outcome.Illegal;
        found = outcome instanceof Outcome.Ok<S> ok ? Optional.of(ok) : Optional.empty();
    }

    /** Converts an order that was found from the end. */
    private Outcome.Ok<S> replay(DepthFirst<States<S>> backwards, List<Integer> reversed) {
        S state = model.initial();
        List<Integer> order = new ArrayList<>();
        for (int i = reversed.size() - 1; i >= 0; i--) {
            Call<O> call = calls.get(reversed.get(i));
            // Skip an indeterminate call if the rest is possible without it.
            if (call.isDeterminate() || !backwards.stateBefore(i).contains(state)) {
                state = model.step(state, call.op()).orElseThrow();
                order.add(reversed.get(i));
            }
        }
        return new Outcome.Ok<>(state, order);
    }

    /** Finds the call and the states before it: all of them if that is fast, else one. */
    private Outcome<S> findViolation() {
        Budget survey = budget.part(SURVEY + (long) SURVEY_PER_CALL * calls.size());
        Outcome<S> outcome = new LevelByLevel<>(table, transitions).run(survey);
        budget.spend(survey.spent());
        return outcome instanceof Outcome.Illegal ? outcome : findByPrefixes();
    }

    /** Searches for the first return that makes the history wrong. All later returns keep it wrong. */
    Outcome<S> findByPrefixes() {
        S state = model.initial();
        List<Integer> order = List.of();
        int low = 0;
        int high = table.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            List<Integer> indexes = begunBefore(calls.get(table.indexes[middle]).returned());
            Search<S, O> search = new Search<>(model, cut(indexes, middle), budget.part(Long.MAX_VALUE));
            search.run();
            if (search.isImpossible()) {
                high = middle;
            } else {
                low = middle + 1;
            }
            if (search.order().isPresent()) {
                Outcome.Ok<S> prefix = search.order().get();
                state = prefix.state();
                order = prefix.order().stream().map(indexes::get).toList();
            }
        }
        int refused = table.indexes[high];
        List<Integer> begun = begunBefore(calls.get(refused).returned());
        return new Outcome.Illegal<>(refused, List.of(Outcome.Reached.of(state, order, begun)));
    }

    private List<Integer> begunBefore(long moment) {
        return IntStream.range(0, calls.size())
                .filter(call -> calls.get(call).invoked() <= moment)
                .boxed()
                .toList();
    }

    /** The calls at these positions, as they were known when the nth call returned. */
    private List<Call<O>> cut(List<Integer> indexes, int last) {
        Set<Integer> returned = new LinkedHashSet<>();
        IntStream.rangeClosed(0, last).map(call -> table.indexes[call]).forEach(returned::add);
        return indexes.stream()
                .map(index -> {
                    Call<O> call = calls.get(index);
                    return returned.contains(index) ? call : Call.indeterminate(call.op(), call.invoked());
                })
                .toList();
    }

    /**
     * A model that runs backwards in time. Its state is the set of all states from which the later calls were possible.
     * Mirroring an order of the mirrored calls gives an order of the original calls, if the initial state is in the
     * final set.
     */
    record BackwardModel<S, O>(ReversibleModel<S, O> model) implements Model<States<S>, BackwardModel.Undone<O>> {
        /** An op to undo. If it did not certainly take place, the object may also have had the same state before. */
        record Undone<O>(O op, boolean isCertain) {}

        /** The calls with mirrored intervals, at the same positions. */
        static <O> List<Call<Undone<O>>> mirrored(List<Call<O>> calls) {
            List<Call<Undone<O>>> mirrored = new ArrayList<>(calls.size());
            for (Call<O> call : calls) {
                mirrored.add(
                        new Call<>(new Undone<>(call.op(), call.isDeterminate()), -call.returned(), -call.invoked()));
            }
            return mirrored;
        }

        @Override
        public States<S> initial() {
            return States.all();
        }

        @Override
        public Optional<States<S>> step(States<S> after, Undone<O> undone) {
            States<S> before = model.before(undone.op(), after);
            States<S> possible = undone.isCertain() ? before : before.or(after);
            return possible.isEmpty() ? Optional.empty() : Optional.of(possible);
        }

        @Override
        public boolean isReadOnly(Undone<O> undone) {
            return model.isReadOnly(undone.op());
        }
    }
}
