package dev.glomers.bench.checker.linearizable;

import java.util.List;

/**
 * Whether there is an order that explains all calls.
 *
 * @param <S> the states of the model
 * @deprecated Use {@link dev.glomers.checkers.linearizable.Outcome}.
 */
@Deprecated
public sealed interface Outcome<S> {
    /** There is one: these calls, by their positions in the list that was given, lead to this state. */
    record Ok<S>(S state, List<Integer> order) implements Outcome<S> {}

    /** There is none: the refused call, by its position in the list, fits nowhere. */
    record Illegal<S>(int refused) implements Outcome<S> {}

    /** The search reached its limit. */
    record Unknown<S>(long configurations) implements Outcome<S> {}
}
