package dev.glomers.runner.search.hunt;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.FailureKind;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.run.Grading;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The test that a hunt runs for a cell and a seed.
 *
 * @param conditions the options that the hunt has changed; empty if it runs the cell as it is
 * @param expected the cell whose expectations apply. It has no limits if the conditions differ
 * @param mayTimeOut whether the changed conditions can keep a correct node from responding in time
 */
record HuntTest(PreparedTest test, SortedMap<String, String> conditions, Cell expected, boolean mayTimeOut) {

    /** @param method how to choose the conditions; {@code seeds} to use those of the cell */
    static HuntTest of(Cell cell, long seed, String method) {
        PreparedTest usual = cell.test(seed);
        TestPlan drawn = mayVary(cell, seed)
                ? Objects.requireNonNull(Hunt.byName().get(method), method).play(usual.plan(), seed)
                : usual.plan();
        if (drawn.equals(usual.plan())) {
            return new HuntTest(usual, Collections.emptySortedMap(), cell, false);
        }
        boolean mayTimeOut = !drawn.equals(usual.plan().with(TestOption.PREEMPT, true));
        return new HuntTest(usual.withPlan(drawn), PlanFlags.hunted(drawn), cell.withoutLimits(), mayTimeOut);
    }

    /** Limits apply only to unchanged cells. If there are any, every second test leaves the cell unchanged. */
    private static boolean mayVary(Cell cell, long seed) {
        boolean isScenario = cell.parameters().containsKey("scenario");
        boolean mustFail = cell.expectations().stream()
                .anyMatch(
                        each -> each instanceof Expectation.Verdict verdict && verdict.expected() != CellStatus.VALID);
        boolean hasLimits = !cell.withoutLimits().equals(cell);
        return !isScenario && !mustFail && !(hasLimits && seed % 2 == 1);
    }

    /** A hunt reports only what it can blame on the nodes, and not on the machine or on its own conditions. */
    boolean isFailure(Grading grading) {
        return !grading.hasPassed() && !grading.isInconclusive() && !excuses(grading.failure());
    }

    boolean isVaried() {
        return !conditions.isEmpty();
    }

    /** @param other a test of the same workload and node, with the same seed */
    boolean isSameTest(HuntTest other) {
        TestPlan ours = test.plan();
        TestPlan theirs = other.test.plan();
        return ours.values().equals(theirs.values())
                && ours.nodes().equals(theirs.nodes())
                && ours.concurrency() == theirs.concurrency()
                && expected.expectations().equals(other.expected.expectations());
    }

    /** Whether the changed conditions explain this failure. */
    boolean excuses(FailureKind failure) {
        return mayTimeOut && failure.isOnlyMissingReplies();
    }
}
