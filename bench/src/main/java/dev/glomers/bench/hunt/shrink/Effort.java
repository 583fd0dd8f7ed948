package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.SearchBudget;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Decides when shrinking ends. Without a budget from the user, it may take as long as ten runs of the original test, and
 * twice as long while the result is not {@linkplain ScenarioRun#isReadable readable}.
 */
final class Effort {
    /** The tenth run is left for the last trial, and for confirming the result. */
    private static final int TESTS = 9;

    /** Quick tests get this time, in which they can become minimal. */
    private static final Duration MIN_TIME = Duration.ofSeconds(30);

    private final Optional<IntPredicate> given;
    private final Supplier<Duration> elapsed = SearchBudget.stopwatch();
    private Duration limit = MIN_TIME;
    private boolean isReadable;

    /** Starts the clock. Call this just before the original test. */
    Effort(Optional<SearchBudget> budget) {
        this.given = budget.map(SearchBudget::start);
    }

    void originalHasEnded() {
        limit = Collections.max(List.of(MIN_TIME, elapsed.get().multipliedBy(TESTS)));
    }

    /** The longest time that the search can take. Empty if the user has given a budget. */
    Optional<Duration> defaultLimit() {
        return given.isPresent() ? Optional.empty() : Optional.of(limit.multipliedBy(2));
    }

    void smallestIs(ScenarioRun run) {
        isReadable = run.isReadable();
    }

    boolean continues(int trials) {
        return given.map(budget -> budget.test(trials))
                .orElseGet(() -> elapsed.get().compareTo(limit.multipliedBy(isReadable ? 1 : 2)) < 0);
    }

    /**
     * How many trials run at once. A trial is wasted if an earlier one fails, so the default budget lets processes have
     * one core. Their time is then also their CPU time.
     */
    int trialsAtOnce(TestPlan plan) {
        boolean isFrugal = given.isEmpty() && plan.hasProcesses() && plan.clock() == Clock.VIRTUAL;
        return isFrugal ? 1 : SmallestRun.onAllCores(plan);
    }
}
