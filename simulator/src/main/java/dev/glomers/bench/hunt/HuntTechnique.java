package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.Latency.Distribution;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.WorkloadOptions.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** The techniques of a {@link Swarm}. Each is also a separate hunt, so that a benchmark can measure it alone. */
enum HuntTechnique implements Hunt {
    /** Uses only some of the faults, at least one, since one fault can hide what another would reveal. */
    FAULTS((usual, random) -> {
        List<Fault> kinds = usual.faults().kinds().stream().distinct().toList();
        List<Fault> some = new ArrayList<>();
        while (some.isEmpty() && !kinds.isEmpty()) {
            kinds.stream().filter(fault -> random.nextBoolean()).forEach(some::add);
        }
        return usual.withFaults(usual.faults().withKinds(some));
    }),
    /** Changes the interval between faults: from as short as an election to much longer. */
    INTERVALS((usual, random) ->
            usual.withFaults(usual.faults().withIntervalSeconds(Math.round(100 * between(random, 0.1, 2)) / 100.0))),
    /**
     * Shortens the test from a minute to seconds. It still takes longer than clients wait for a reply, and has enough
     * ops.
     */
    PACE((usual, random) -> usual.with(
                    TestOption.TIME_LIMIT,
                    Math.min(
                            usual.timeLimitSeconds(),
                            Math.round(usual.faults().warmupSeconds()) + random.nextLong(5, 13)))
            .with(TestOption.RATE, Math.round(between(random, 20, 200)))),
    /** Draws latencies of each distribution, from those within a rack to those across a continent. */
    LATENCIES((usual, random) -> {
        Distribution[] all = Distribution.values();
        return usual.with(TestOption.LATENCY_DIST, all[random.nextInt(all.length)].label())
                .with(TestOption.LATENCY, Math.round(between(random, 1, 50)));
    }),
    OVERTAKING((usual, random) -> usual.with(TestOption.OVERTAKING, true)),
    /**
     * Delays rare types of messages as often as common ones. With a mean of 5 ms, latecomers take up to 200 ms, which
     * is longer than most programs wait for a reply.
     */
    LATECOMERS((usual, random) -> usual.with(TestOption.LATENCY_DIST, Distribution.LATECOMERS.label())
            .with(TestOption.LATENCY, Math.max(5, usual.latency().meanMillis()))
            .with(TestOption.OVERTAKING, true)),
    /** Begins and ends faults when certain messages pass. */
    MOMENTS((usual, random) -> usual.withFaults(usual.faults().withTiming(FaultTiming.MESSAGES))),
    /** Delivers TCP data in other pieces than it was sent in. Only processes have sockets. */
    PIECES((usual, random) -> usual.hasProcesses() ? usual.with(TestOption.SPLIT_TCP, true) : usual),
    /** Preempts the threads of processes. Tests of servers are expensive, so fewer of them do: see {@link Swarm}. */
    PREEMPTIONS((usual, random) -> usual.hasProcesses() && !usual.hasServers() ? forRaces(usual, random) : usual),
    /** Lengthens transactions, since a cycle of dependencies needs some that span several others. */
    TRANSACTIONS(HuntTechnique::withLongerTransactions),
    /** Starts several ops at the same moment, so that they overlap even in a server that needs no virtual time. */
    BURSTS((usual, random) ->
            ServerSwarm.hasRealServers(usual) && usual.concurrency() > 1 ? usual.with(TestOption.BURSTS, true) : usual),
    /** Replaces the only key after a few writes, so that first uses of a key collide all through a test. */
    FRESH_KEYS(HuntTechnique::withFreshKeys);

    private final BiFunction<TestPlan, RandomGenerator, TestPlan> variation;

    HuntTechnique(BiFunction<TestPlan, RandomGenerator, TestPlan> variation) {
        this.variation = variation;
    }

    /** Applies each of these techniques with a chance of one half. */
    static TestPlan someOf(TestPlan plan, List<HuntTechnique> techniques) {
        RandomGenerator random = new Seed(plan.seed()).fork("techniques").stream();
        TestPlan varied = plan;
        for (HuntTechnique technique : values()) {
            if (random.nextBoolean() && techniques.contains(technique)) {
                varied = technique.play(varied, plan.seed());
            }
        }
        return varied;
    }

    /** A short test with preemptions. A race needs two requests in one node at nearly the same time. */
    static TestPlan forRaces(TestPlan usual, RandomGenerator random) {
        return PACE.variation
                .apply(usual, random)
                .with(TestOption.RATE, random.nextLong(100, 201))
                .with(TestOption.PREEMPT, true);
    }

    static boolean hasTransactions(TestPlan plan) {
        return plan.workload().isOfMaelstrom() && plan.workload().name().startsWith("txn-");
    }

    /** Keeps what the user has chosen. */
    private static TestPlan withLongerTransactions(TestPlan usual, RandomGenerator random) {
        if (!hasTransactions(usual) || !usual.settings().load().keys().equals(Keys.DEFAULT)) {
            return usual;
        }
        return usual.with(TestOption.MAX_TXN_LENGTH, random.nextInt(6, 11));
    }

    /** Keeps what the user has chosen. */
    private static TestPlan withFreshKeys(TestPlan usual, RandomGenerator random) {
        boolean fits = ServerSwarm.hasRealServers(usual)
                && usual.concurrency() > 1
                && usual.settings().load().keys().equals(Keys.DEFAULT)
                && usual.workload()
                        .create(usual.forWorkload(new Seed(usual.seed())))
                        .rule()
                        .isKeyed();
        return fits
                ? usual.with(TestOption.KEY_COUNT, 1)
                        .with(TestOption.MAX_WRITES_PER_KEY, random.nextInt(2, 6))
                        .with(TestOption.BURSTS, true)
                : usual;
    }

    /** Draws a number that is equally likely to be below and above the geometric mean. */
    private static double between(RandomGenerator random, double min, double max) {
        return min * StrictMath.pow(max / min, random.nextDouble());
    }

    @Override
    public TestPlan play(TestPlan usual, long number) {
        RandomGenerator random = new Seed(number).fork(name()).stream();
        return variation.apply(usual, random).withSeed(number);
    }
}
