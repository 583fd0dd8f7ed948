package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.bench.workload.ScopedChecker;
import java.time.Duration;
import java.util.List;

/**
 * The long tests with nothing but partitions, which replace some of a swarm's tests once its coverage is complete. They
 * are for clusters of servers whose starts would otherwise use most of the budget.
 */
public final class Sweeps {
    /** After so many tests, a small cluster has had each partition many times. */
    private static final int FIRST_TESTS = 24;

    /** Sweeps are long, so this gives them up to half of the CPU time. Crashes need the rest. */
    private static final int FIRST_TESTS_PER_SWEEP = 3;

    /** Neither period shares a factor with the cycles of the swarm's tests and openings, so none of those is always replaced. */
    private static final int LATER_TESTS_PER_SWEEP = 7;

    private Sweeps() {}

    /** Whether the test's partitions can divide a cluster of servers, and its checks can judge a long history. */
    public static boolean suit(TestPlan plan) {
        return Tuning.SWEEP_INTERVALS.isOn() && !partitionsOf(plan).isEmpty() && !needsShortHistory(plan);
    }

    private static boolean needsShortHistory(TestPlan plan) {
        return plan.workload().definition().isPresent()
                && plan.workload()
                                .create(plan.forWorkload(new Seed(plan.seed())))
                                .checker()
                        instanceof ScopedChecker checker
                && checker.scopes().stream().anyMatch(CheckScope::needsShortHistory);
    }

    /** @param startCost the CPU time of one node's start */
    public static boolean payOff(Duration startCost) {
        return startCost.toMillis() >= Tuning.SWEEP_START_COST_MILLIS.intValue();
    }

    /** @param test its position in the hunt, from 0 */
    public static boolean isDue(int test) {
        return test % (test < FIRST_TESTS ? FIRST_TESTS_PER_SWEEP : LATER_TESTS_PER_SWEEP) == 0;
    }

    /** Chooses the options of a sweep, as a {@link Hunt} does. */
    public static TestPlan play(TestPlan usual, long seed) {
        double intervalSeconds = usual.faults().intervalSeconds();
        long seconds = Math.round(usual.faults().warmupSeconds() + Tuning.SWEEP_INTERVALS.value() * intervalSeconds);
        TestPlan plan = usual.withSeed(seed)
                .withFaults(usual.faults().withKinds(partitionsOf(usual)).withTiming(FaultTiming.SWEEP))
                .with(TestOption.TIME_LIMIT, Math.max(usual.timeLimitSeconds(), seconds));
        double maxRate = Math.ceil(
                Tuning.SWEEP_OPS_PER_NODE.value() * usual.clients().nodes().size() / intervalSeconds);
        return ServerSwarm.withLatency(usual.rate() > maxRate ? plan.with(TestOption.RATE, (long) maxRate) : plan);
    }

    private static List<Fault> partitionsOf(TestPlan plan) {
        return OwedShapes.clusters(plan).map(VictimGroup::fault).distinct().toList();
    }
}
