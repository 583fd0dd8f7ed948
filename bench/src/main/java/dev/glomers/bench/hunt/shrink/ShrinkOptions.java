package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.SearchBudget;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How to shrink a test.
 *
 * @param criterion decides whether a smaller test still fails; if empty, the default for the test's clock applies
 * @param file always contains the smallest scenario so far, so that stopping the search loses nothing
 */
public record ShrinkOptions(SearchBudget budget, Optional<FailureCriterion> criterion, Optional<Path> file) {
    public static ShrinkOptions within(SearchBudget budget) {
        return new ShrinkOptions(budget, Optional.empty(), Optional.empty());
    }

    /**
     * The budget if the user has not chosen its time. Then trials count, since a minute allows thousands of trials of
     * one test and only a few of another. On the wall clock, 100 trials could take an hour.
     */
    public static SearchBudget budgetWithDefaultTime(SearchBudget usual, Clock clock) {
        if (usual.maxTrials() < Integer.MAX_VALUE) {
            return SearchBudget.ofTrials(usual.maxTrials());
        }
        return clock == Clock.REAL ? usual : SearchBudget.forShrinking(usual.time());
    }

    public ShrinkOptions withCriterion(FailureCriterion other) {
        return new ShrinkOptions(budget, Optional.of(other), file);
    }

    public ShrinkOptions savingTo(Path scenarioFile) {
        return new ShrinkOptions(budget, criterion, Optional.of(scenarioFile));
    }
}
