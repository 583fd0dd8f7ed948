package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;

/**
 * A swarm in which six of eight tests inject their faults in episodes. One keeps the options of the test, and one has
 * Jepsen's faults at random messages, since episodes never draw some of those. Without faults, it is the same as a swarm.
 */
final class AimedHunt implements Hunt {
    private static final int CYCLE = 8;

    /** A shorter test ends before a slow system has recovered from a few faults. */
    private static final int MIN_INTERVALS = 8;

    @Override
    public TestPlan play(TestPlan usual, long number) {
        TestPlan varied = SWARM.play(usual, number);
        if (usual.faults().isEmpty() || number % CYCLE == 1) {
            return varied;
        }
        TestPlan paced = longEnough(varied, usual);
        return number % CYCLE == 0
                ? warmedUp(paced, number)
                : paced.withFaults(paced.faults().withTiming(FaultTiming.EPISODES));
    }

    /** Lengthens a test that the swarm has shortened too much. A lower rate keeps the number of its ops. */
    private static TestPlan longEnough(TestPlan varied, TestPlan usual) {
        double needed = varied.faults().warmupSeconds()
                + MIN_INTERVALS * varied.faults().intervalSeconds();
        long seconds = Math.min(usual.timeLimitSeconds(), Math.round(needed));
        if (seconds <= varied.timeLimitSeconds()) {
            return varied;
        }
        long rate = Math.round(varied.rate() * varied.timeLimitSeconds() / seconds);
        return varied.with(TestOption.TIME_LIMIT, seconds).with(TestOption.RATE, Math.max(1, rate));
    }

    /** Draws a warm-up of up to a quarter of the test, unless the user has chosen one. */
    private static TestPlan warmedUp(TestPlan plan, long number) {
        if (plan.faults().warmupSeconds() > 0) {
            return plan;
        }
        long seconds = new Seed(number).fork("warm-up").below(plan.timeLimitSeconds() / 4 + 1);
        return plan.with(TestOption.NEMESIS_WARMUP, seconds);
    }
}
