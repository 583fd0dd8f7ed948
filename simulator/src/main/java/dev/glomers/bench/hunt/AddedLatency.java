package dev.glomers.bench.hunt;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.workload.Timeouts;
import java.util.List;

/**
 * The latency that a hunt has added to a test, as a suspect for its timeouts. Unlike faults, it never ends. So a request
 * that needs many round trips can time out for good, although the system is correct.
 *
 * @param hunted the plan with the hunt's conditions
 * @param usual the user's own plan
 */
public record AddedLatency(TestPlan hunted, TestPlan usual) {
    /** Whether the hunt has raised the latency, and the test has failed only for lack of responses. */
    public boolean mayExplain(TestResult result) {
        return hunted.latency().meanMillis() > usual.latency().meanMillis()
                && !hunted.workload().sendsPairs()
                && lacksOnlyResponses(result);
    }

    /** Whether final reads have timed out until the end of the test, and no response was wrong. */
    public static boolean lacksOnlyResponses(TestResult result) {
        FailureKind failure = FailureKind.of(result);
        return (failure.isUnanswered() || failure.isOnlyMissingReplies())
                && result.lastingGap().isPresent()
                && result.historyOrEmpty().clientOps().anyMatch(op -> op.isFinal() && Timeouts.timedOut(op));
    }

    /** The test without the other usual causes of an outage: faults, concurrent requests and reordered messages. */
    public TestPlan alone() {
        return hunted.withFaults(hunted.faults().withKinds(List.of()))
                .withConcurrency(1)
                .with(TestOption.LATENCY_DIST, Latency.Distribution.CONSTANT.label())
                .with(TestOption.OVERTAKING, false);
    }

    /** The test with the user's own latency, and all of its other conditions. */
    public TestPlan removed() {
        return hunted.with(TestOption.LATENCY, usual.value(TestOption.LATENCY))
                .with(TestOption.LATENCY_DIST, usual.value(TestOption.LATENCY_DIST));
    }

    public String warning() {
        return "seed " + hunted.seed() + ": With the hunt's latency of "
                + hunted.latency().meanMillis()
                + " ms, final reads timed out even for one client without faults, so the test ran again with your latency."
                + "\nHint: if a read needs many round trips, raise its timeout.";
    }
}
