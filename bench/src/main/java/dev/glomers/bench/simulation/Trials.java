package dev.glomers.bench.simulation;

import dev.glomers.bench.result.FailureKind;
import java.util.function.Function;

/**
 * Decides whether a run fails.
 *
 * @param judge finds the kind of a run's failure
 * @param needed how many repetitions must fail in the same way
 * @param plays the maximal number of repetitions; in virtual time, one is enough
 * @deprecated No method of the API takes this type. Use {@link Outcome#shrink()}.
 */
@Deprecated
public record Trials(Function<Outcome, FailureKind> judge, int needed, int plays) {
    /** Runs once, for virtual time, and uses the checkers' results. */
    public static final Trials ONCE = new Trials(Trials::kindOf, 1, 1);

    public Trials {
        if (needed < 1 || needed > plays) {
            throw new IllegalArgumentException("expected 1 to " + plays + " failing trials, found " + needed);
        }
    }

    private static FailureKind kindOf(Outcome outcome) {
        return outcome instanceof Outcome.Crashed ? FailureKind.missed("crash") : FailureKind.of(outcome.verdict());
    }
}
