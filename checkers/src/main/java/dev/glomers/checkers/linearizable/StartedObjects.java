package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.EmptyReads;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks the linearizability of objects that do not start empty.
 *
 * @param checker has one of the {@link Models}
 * @param initialValues returns the initial value of the object with a key, or null if that object starts empty
 */
public record StartedObjects<S, O>(Linearizability<S, O> checker, Function<Object, @Nullable Object> initialValues)
        implements Checker {
    @Override
    public Verdict check(History history) {
        return checker.check(history, key -> InitialStates.startingAt(checker.model(), initialValues.apply(key)));
    }

    /** Also rejects {@link EmptyReads}. */
    @Override
    public Checker strict() {
        return checker.rejectingEmptyReads(this);
    }
}
