package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides whether a run fails in a certain way. On the wall clock, runs of one scenario differ, so it takes several.
 *
 * @param judge finds the kind of a run's failure
 * @param needed how many of the runs must fail in the same way
 * @param runs the maximal number of runs of each scenario; in virtual time, one is enough
 */
public record FailureCriterion(Function<TestResult, FailureKind> judge, int needed, int runs) {
    /** Runs each scenario once. */
    public static final FailureCriterion ONCE = new FailureCriterion(FailureKind::of, 1, 1);

    public FailureCriterion {
        if (needed < 1 || needed > runs) {
            throw new IllegalArgumentException("expected 1 to " + runs + " failing runs, found " + needed);
        }
    }

    /** One failing run in virtual time, and two of three on the wall clock. */
    public static FailureCriterion defaultFor(Clock clock) {
        return clock == Clock.REAL ? new FailureCriterion(FailureKind::of, 2, 3) : ONCE;
    }

    public FailureCriterion withJudge(Function<TestResult, FailureKind> other) {
        return new FailureCriterion(other, needed, runs);
    }

    /** A run fails only if it has this failure, which then counts as its clearest. */
    FailureCriterion onlyFor(Signature failure) {
        return withJudge(judge.andThen(
                kind -> kind.signatures().contains(failure) ? kind.about(failure.toString()) : FailureKind.NONE));
    }

    /** The same judge for a single run. */
    FailureCriterion once() {
        return new FailureCriterion(judge, 1, 1);
    }

    /** Runs a test until it is clear whether enough of its runs fail in this way. If so, the last one has failed. */
    boolean isMetBy(FailureKind kind, Supplier<TestResult> test) {
        int failed = 0;
        for (int left = runs; failed < needed && failed + left >= needed; left--) {
            failed += failsOnce(kind, test) ? 1 : 0;
        }
        return failed >= needed;
    }

    private boolean failsOnce(FailureKind kind, Supplier<TestResult> test) {
        try {
            return kind.isShownBy(judge.apply(test.get()));
        } catch (TracerFailure e) {
            // A failure of the tracer says nothing about the nodes.
            return false;
        }
    }
}
