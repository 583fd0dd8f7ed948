package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Timeouts;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.sim.Latency;
import java.util.List;
import java.util.Optional;

/**
 * The latency that a hunt has added to a test, as a suspect for its timeouts. Unlike faults, it never ends. So a request
 * that needs many round trips can time out for good, although the system is correct.
 *
 * @param usual the plan of the cell, with the user's own latency
 */
record AddedLatency(HuntTest test, TestPlan usual) {
    /** Empty unless the hunt has raised the latency, and the test has failed only for lack of responses. */
    static Optional<AddedLatency> suspectedIn(HuntTest test, TestResult result) {
        TestPlan plan = test.test().plan();
        if (!test.isVaried() || plan.workload().sendsPairs() || !lacksOnlyResponses(result)) {
            return Optional.empty();
        }
        TestPlan usual = test.expected().test(plan.seed()).plan();
        return plan.latency().meanMillis() > usual.latency().meanMillis()
                ? Optional.of(new AddedLatency(test, usual))
                : Optional.empty();
    }

    /** Whether final reads have timed out until the end of the test, and no response was wrong. */
    static boolean lacksOnlyResponses(TestResult result) {
        FailureKind failure = FailureKind.of(result);
        return (failure.isUnanswered() || failure.isOnlyMissingReplies())
                && result.lastingGap().isPresent()
                && result.historyOrEmpty().clientOps().anyMatch(op -> op.isFinal() && Timeouts.timedOut(op));
    }

    /** The test without the other usual causes of an outage: faults, concurrent requests and reordered messages. */
    HuntTest alone() {
        TestPlan plan = test.test().plan();
        return test.withConditions(plan.withFaults(plan.faults().withKinds(List.of()))
                .withConcurrency(1)
                .with(TestOption.LATENCY_DIST, Latency.Distribution.CONSTANT.label())
                .with(TestOption.OVERTAKING, false));
    }

    /** The test with the user's own latency, and all of its other conditions. */
    HuntTest removed() {
        return test.withConditions(test.test()
                .plan()
                .with(TestOption.LATENCY, usual.value(TestOption.LATENCY))
                .with(TestOption.LATENCY_DIST, usual.value(TestOption.LATENCY_DIST)));
    }

    String warning() {
        return "seed " + usual.seed() + ": With the hunt's latency of "
                + test.test().plan().latency().meanMillis()
                + " ms, final reads timed out even for one client without faults, so the test ran again with your latency."
                + "\nHint: if a read needs many round trips, raise its timeout.";
    }
}
