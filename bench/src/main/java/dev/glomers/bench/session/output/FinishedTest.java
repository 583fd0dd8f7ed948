package dev.glomers.bench.session.output;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.bench.support.store.Store;
import java.util.Optional;

/**
 * A test that a {@link TestRunner} has run to its end.
 *
 * @param request the test as it ran. Its clock is the real one if the test did not end in virtual time
 * @param store empty for a test that has passed with {@link StoreDetail#ONLY_FAILURES}
 * @param replay present if this is a second run, as for a failure with {@link StoreDetail#ONLY_FAILURES}
 */
public record FinishedTest(
        PreparedTest request, TestResult result, Optional<Store> store, Optional<ReplayComparison> replay) {
    public TestPlan plan() {
        return request.plan();
    }
}
