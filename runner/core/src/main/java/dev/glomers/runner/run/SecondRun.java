package dev.glomers.runner.run;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.HarnessOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Decides whether a test is worth a second run with the same seed, and compares the two runs on any engine. */
public final class SecondRun {
    private SecondRun() {}

    /** Whether a test on an engine with virtual time has ended by itself, has a store, and has stayed in virtual time. */
    static boolean isPossible(HarnessOutcome first) {
        if (first instanceof HarnessOutcome.Completed completed) {
            return completed.test().plan().clock() == TestPlan.Clock.VIRTUAL
                    && first.store().isPresent();
        }
        return first instanceof HarnessOutcome.Ended && first.store().isPresent();
    }

    /** Whether such a test may run again although the user has not asked for it. */
    public static boolean isAdvisable(HarnessOutcome first) {
        return first instanceof HarnessOutcome.Completed completed
                ? completed.result().isReplayable() && first.store().isPresent()
                : isPossible(first);
    }

    /**
     * Compares two runs, and consumes the store of the second, as {@link ReplayComparison#merge} says. Returns empty if
     * the second run did not end by itself.
     */
    public static Optional<ReplayComparison> compare(Path firstStore, HarnessOutcome second) throws IOException {
        return isPossible(second)
                ? Optional.of(ReplayComparison.merge(firstStore, second.store().orElseThrow()))
                : Optional.empty();
    }

    /** The sentence for a second run that has no result; empty if it has one. */
    public static Optional<String> whyUnfinished(HarnessOutcome second, Attempt attempt) {
        if (second instanceof HarnessOutcome.Completed || second instanceof HarnessOutcome.Ended) {
            return Optional.empty();
        }
        String end = second instanceof HarnessOutcome.TimedOut
                ? "was stopped after " + Timing.show(attempt.limit()) + " of real time (timeout)"
                : "ended without a result";
        return Optional.of("A second run " + end + ", so it is unknown whether the test reproduces.");
    }

    public static ReplayRecord toReplay(ReplayComparison comparison) {
        return new ReplayRecord(comparison.isReproduced(), new ComparisonText(comparison).summary());
    }
}
