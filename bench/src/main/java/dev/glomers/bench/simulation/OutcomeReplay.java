package dev.glomers.bench.simulation;

import dev.glomers.bench.divergence.ReplayComparison;
import dev.glomers.bench.divergence.RunEnding;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.recording.RecordedRun;
import dev.glomers.bench.recording.Recording;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the test of an {@link Outcome} once more, when somebody first asks whether it reproduces. Thread-safe. */
final class OutcomeReplay {
    private final RunOrigin origin;
    private final RecordedRun first;
    private @Nullable ReplayComparison comparison;
    private @Nullable List<String> race;

    OutcomeReplay(RunOrigin origin, RecordedRun first) {
        this.origin = origin;
        this.first = first;
    }

    /** Whether a replay makes sense, and cannot repeat an effect on a program outside the test. */
    boolean isSafe() {
        return origin.plan().clock() == TestPlan.Clock.VIRTUAL && first.isReplayable();
    }

    boolean isReproduced() {
        return origin.plan().clock() == TestPlan.Clock.VIRTUAL && comparison().isReproduced();
    }

    synchronized ReplayComparison comparison() {
        if (comparison == null) {
            RecordedRun second = Recording.run(origin.plan(), origin.followed());
            comparison = ReplayComparison.of(endingOf(first), first.history(), endingOf(second), second.history());
        }
        return comparison;
    }

    /** The sentences about a race between threads, if the failure needs preemptions. */
    synchronized List<String> race() {
        if (race == null) {
            race = Recording.explainPreemptions(origin.plan(), origin.followed());
        }
        return race;
    }

    private static RunEnding endingOf(RecordedRun run) {
        return run instanceof RecordedRun.Judged judged
                ? RunEnding.of(judged.verdict().validity())
                : RunEnding.CRASHED;
    }
}
