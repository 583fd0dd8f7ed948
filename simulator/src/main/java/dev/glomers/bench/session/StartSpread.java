package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import java.util.random.RandomGenerator;

/**
 * Keeps nodes that speak Maelstrom's protocol from starting at the same instant. Otherwise their periodic timers would
 * tick together for the whole test, and a latency that is a multiple of the period would cost a whole period more.
 *
 * <p>In our image, Maelstrom's nodes answer {@code init} one after the other, roughly in the order of their ids. The
 * example nodes are 1.2 ms apart: by {@code jepsen.log}, the start of 5, 15 and 25 nodes takes 6, 18 and 30 ms.
 */
final class StartSpread {
    private static final long MIN_GAP_NANOS = 750_000;
    private static final long MAX_GAP_NANOS = 1_750_000;

    /** A larger cluster has shorter gaps, so that its last node does not use up its time for {@code init}. */
    private static final int MAX_FULL_GAPS = 100;

    private final TestPlan plan;
    private final RandomGenerator random;
    private long nextStartNanos;

    StartSpread(TestPlan plan) {
        this.plan = plan;
        this.random = new Seed(plan.seed()).fork("starts").stream();
    }

    /** Draws how much later than now a node starts. That is 0 unless another node has just started, or is about to. */
    long drawDelayNanos(String id, long nowNanos) {
        if (plan.clock() != TestPlan.Clock.VIRTUAL || !plan.roleOf(id).speaksMaelstrom()) {
            return 0;
        }
        long startNanos = Math.max(nowNanos, nextStartNanos);
        long gapNanos = random.nextLong(MIN_GAP_NANOS, MAX_GAP_NANOS);
        nextStartNanos = startNanos
                + gapNanos
                        * MAX_FULL_GAPS
                        / Math.max(MAX_FULL_GAPS, plan.nodes().size());
        return startNanos - nowNanos;
    }
}
