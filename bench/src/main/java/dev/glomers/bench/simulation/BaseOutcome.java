package dev.glomers.bench.simulation;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.bench.session.recording.RaceExplanation;
import dev.glomers.checkers.Validity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What both kinds of {@link Outcome} do in the same way. Thread-safe. */
abstract class BaseOutcome {
    final RunOrigin origin;
    final TestResult result;
    final List<String> lastEvents;
    private @Nullable ReplayComparison comparison;
    private @Nullable List<String> race;

    BaseOutcome(RunOrigin origin, TestResult result, List<String> lastEvents) {
        this.origin = origin;
        this.result = result;
        this.lastEvents = lastEvents;
    }

    public TestPlan plan() {
        return origin.plan();
    }

    public Scenario scenario() {
        return origin.scenario();
    }

    public Outcome shrink(Duration budget) {
        return origin.shrink(result, budget);
    }

    public Optional<String> replay() {
        return origin.command();
    }

    public boolean isReproducible() {
        return plan().clock() == TestPlan.Clock.VIRTUAL && comparison().isReproduced();
    }

    public void assertValid() {
        OutcomeText.expect(Validity.VALID, this);
    }

    public void assertInvalid() {
        OutcomeText.expect(Validity.INVALID, this);
    }

    @Override
    public String toString() {
        return OutcomeText.describe(this);
    }

    /** Runs the test once more, at the first call. */
    synchronized ReplayComparison comparison() {
        if (comparison == null) {
            comparison = ReplayComparison.of(result, Session.run(plan(), origin.followed()));
        }
        return comparison;
    }

    /** The sentences about a race between threads, if the failure needs preemptions. */
    synchronized List<String> race() {
        if (race == null) {
            race = RaceExplanation.of(plan(), origin.followed());
        }
        return race;
    }
}
