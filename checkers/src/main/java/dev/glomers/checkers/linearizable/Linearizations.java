package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.linearizable.Outcome.Reached;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds orders of the calls before an error, to show users what is wrong. The search itself only remembers where it got
 * stuck. Finding an order up to there again is easy, since there must be one.
 */
public final class Linearizations {
    /** The maximal number of orders, since readers won't compare more. */
    private static final int MAX_ORDERS = 6;

    private static final int MAX_CONFIGURATIONS = 500_000;

    private Linearizations() {}

    /** A call in a possible order, by its position in the given list, and the state after it. */
    public record Step<S>(int call, S state) {}

    /** An order that may continue. */
    private record Path<S>(List<Step<S>> steps, S state, List<Integer> pending) {}

    /**
     * Orders of all calls that returned before the refused one: one for each state in which the refused call may have
     * found the object, at most six. Skips orders that take too long to find.
     *
     * @param calls of one object, as for {@link Linearizability#check}
     * @param refused the call that no order explains
     * @param reached where the search got stuck
     */
    public static <S, O> List<List<Step<S>>> upTo(
            Model<S, O> model, List<Call<O>> calls, int refused, List<Reached<S>> reached) {
        Set<S> ends = new LinkedHashSet<>();
        List<Path<S>> paths = new ArrayList<>();
        for (Reached<S> each : reached) {
            if (paths.size() < MAX_ORDERS && ends.add(each.state())) {
                way(model, calls, refused, each)
                        .ifPresent(
                                steps -> paths.add(new Path<>(steps, each.state(), without(refused, each.pending()))));
            }
        }
        // Pending calls may also have taken place, and may lead to further states.
        for (int i = 0; i < paths.size() && paths.size() < MAX_ORDERS; i++) {
            Path<S> path = paths.get(i);
            for (int call : path.pending()) {
                Optional<S> state = model.step(path.state(), calls.get(call).op());
                if (state.isPresent() && paths.size() < MAX_ORDERS && ends.add(state.get())) {
                    List<Step<S>> steps = new ArrayList<>(path.steps());
                    steps.add(new Step<>(call, state.get()));
                    paths.add(new Path<>(steps, state.get(), without(call, path.pending())));
                }
            }
        }
        return paths.stream().map(Path::steps).toList();
    }

    static List<Integer> without(int call, List<Integer> calls) {
        return calls.stream().filter(each -> each != call).toList();
    }

    /** An order of all calls that were not pending where the search got stuck. */
    private static <S, O> Optional<List<Step<S>>> way(
            Model<S, O> model, List<Call<O>> calls, int refused, Reached<S> reached) {
        long end = calls.get(refused).returned();
        Set<Integer> pending = new LinkedHashSet<>(reached.pending());
        List<Integer> placed = IntStream.range(0, calls.size())
                .filter(call -> calls.get(call).invoked() < end && !pending.contains(call))
                .boxed()
                .sorted(Comparator.comparing(call -> calls.get(call).returned()))
                .toList();
        List<Call<Optional<O>>> known = new ArrayList<>();
        long next = end;
        for (int call : placed) {
            Call<O> each = calls.get(call);
            // All of them took place by then, including those that returned later or never.
            known.add(new Call<>(
                    Optional.of(each.op()), each.invoked(), each.returned() < end ? each.returned() : next++));
        }
        known.add(new Call<>(Optional.empty(), next, next + 1));
        Outcome<S> outcome = Linearizability.check(
                endingIn(reached.state(), model), known, Effort.DEFAULT.configurations(MAX_CONFIGURATIONS));
        if (!(outcome instanceof Outcome.Ok<S> ok)) {
            return Optional.empty();
        }
        List<Step<S>> steps = new ArrayList<>();
        S state = model.initial();
        for (int index : ok.order().subList(0, placed.size())) {
            state = model.step(state, calls.get(placed.get(index)).op()).orElseThrow();
            steps.add(new Step<>(placed.get(index), state));
        }
        return Optional.of(steps);
    }

    /** Adds an empty op that is only possible in this state. */
    private static <S, O> Model<S, Optional<O>> endingIn(S end, Model<S, O> model) {
        return new Model<>() {
            @Override
            public S initial() {
                return model.initial();
            }

            @Override
            public Optional<S> step(S state, Optional<O> op) {
                return op.isPresent()
                        ? model.step(state, op.get())
                        : Optional.of(state).filter(end::equals);
            }

            @Override
            public boolean isReadOnly(Optional<O> op) {
                return op.isEmpty() || model.isReadOnly(op.get());
            }
        };
    }
}
