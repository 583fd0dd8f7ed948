package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.episode.Opening;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The swarm for real servers under faults. Their starts and their ops cost most of the CPU time, and their timeouts are
 * seconds long. So the faults come in episodes, which wait for the system, and these kinds of tests take turns:
 *
 * <ul>
 *   <li>A <em>sparse</em> test has few ops and many faults, for bugs of failover and recovery. The first one is as long
 *       as the user's test. Later ones are longer, so that they pay for one start, unless their {@link Opening} is
 *       meant for a young system.
 *   <li>A <em>storm</em> has one crash after another, for bugs of durability that leave only a short window.
 *   <li>A <em>dense</em> test is short and has many ops, for bugs that need concurrent requests.
 *   <li>A <em>calm</em> test has many long transactions and no faults, for bugs of isolation. Locks and deadlocks already
 *       hold up the clients, so that a test with faults completes too few transactions to pay for its start.
 * </ul>
 */
final class ServerSwarm implements Hunt {
    private static final int CYCLE = 8;

    /** The positions of a store's storms within two cycles. */
    private static final List<Integer> STORMS = List.of(7, 8, 11, 12, 15);

    /** With power failures, a hunt also begins with storms. Where faults hit several nodes, episodes come in between. */
    private static final List<Integer> FIRST_STORMS_OF_ONE_NODE = List.of(1, 2, 3);

    private static final List<Integer> FIRST_STORMS_OF_SEVERAL_NODES = List.of(2, 4);

    /**
     * The last two digits of a seed count as its position in the hunt. A test thus depends on nothing but its seed,
     * wherever the hunt has begun, and however it is resumed or sharded.
     */
    private static final int ROUND = 100;

    /** Longer tests would save little more, and cost more to replay and to shrink. */
    private static final int MAX_INTERVALS = 24;

    /** With fewer ops per second, episodes mostly wait for them. */
    private static final double MIN_RATE = 5;

    /** Its ops are cheap, and it needs many in one life to reach rare work, such as a compaction. */
    private static final double MIN_RATE_OF_ONE_NODE = 20;

    /** The highest rate for a system of workers, as a multiple of the user's. */
    private static final int MAX_LOAD_OF_WORKERS = 3;

    /** A calm test is this many times as long as the user's, so that clients can sit out many deadlocks. */
    private static final int CALM_GROWTH = 8;

    /** Enough for databases that take about a second to detect a deadlock. */
    private static final int MAX_CALM_SECONDS = 80;

    /** At higher rates, long transactions mostly abort each other. */
    private static final int MAX_CALM_RATE = 25;

    /** Nodes that retry at once, as those of Kafka do without a leader, use four times the CPU time without this latency. */
    private static final int LATENCY_OF_CLUSTER_MILLIS = 5;

    /** Whether the test has real servers, faults, and clients that report their ops to the nemesis. */
    static boolean suits(TestPlan plan) {
        return hasRealServers(plan)
                && !plan.faults().isEmpty()
                && plan.clock() == TestPlan.Clock.VIRTUAL
                && plan.workload().clientProgram().isEmpty();
    }

    /** A Maelstrom node with a network or a workload of its own is most likely the adapter of a server. */
    static boolean hasRealServers(TestPlan plan) {
        return plan.hasProcesses()
                && (plan.hasServers()
                        || plan.network() == NetworkMode.ISOLATED
                        || !plan.workload().isOfMaelstrom());
    }

    @Override
    public TestPlan play(TestPlan usual, long number) {
        TestPlan plan = usual.withSeed(number);
        int position = Math.floorMod(number, ROUND);
        if (HuntTechnique.hasTransactions(plan) && (position % CYCLE == 2 || position % CYCLE == 4)) {
            return calm(plan);
        }
        if (Tuning.STORMS.isOn() && isStorm(plan, position)) {
            return storm(plan);
        }
        return switch (position % (2 * CYCLE)) {
            case 2, 10 -> {
                TestPlan dense = inEpisodes(sparingWorkers(dense(plan), usual));
                // A system that crashes at its first write may not be back within so short a test. Only the first one
                // risks that.
                yield position > 2 && crashesAtOnce(dense) ? withWarmup(dense) : dense;
            }
            case 5 -> withWarmup(plan).with(TestOption.PREEMPT, true);
            case 6, 14 -> inEpisodes(sparingWorkers(forRaces(plan), usual));
            // A single node has no messages of a protocol to aim at.
            case 8 ->
                plan.nodes().size() == 1
                        ? inEpisodes(sparse(plan, position))
                        : withWarmup(atMessages(sparingWorkers(dense(withoutRestarts(plan)), usual)));
            default -> inEpisodes(sparse(plan, position));
        };
    }

    /** Storms are for stores. A system counts as one if it must survive power failures, or kills of its only node. */
    private static boolean isStorm(TestPlan plan, int position) {
        List<Fault> kinds = plan.faults().kinds();
        boolean isDue = STORMS.contains(position % (2 * CYCLE));
        if (!kinds.contains(Fault.POWER_FAILURE)) {
            return isDue && kinds.contains(Fault.KILL) && plan.nodes().size() == 1;
        }
        return isDue
                || (victims(plan).size() == 1 ? FIRST_STORMS_OF_ONE_NODE : FIRST_STORMS_OF_SEVERAL_NODES)
                        .contains(position);
    }

    /** The nodes that any fault may hit. */
    private static List<String> victims(TestPlan plan) {
        return plan.faults().kinds().stream()
                .flatMap(fault -> plan.victims().of(fault).stream())
                .distinct()
                .toList();
    }

    private static TestPlan storm(TestPlan usual) {
        TestPlan plan = usual.withFaults(usual.faults().withTiming(FaultTiming.STORM))
                .with(TestOption.TIME_LIMIT, grownSeconds(usual, Tuning.STORM_LENGTH.intValue()));
        return withLatency(HuntTechnique.someOf(plan, List.of(HuntTechnique.BURSTS)));
    }

    /** A multiple of the time limit, as far as that is worth its cost. */
    private static long grownSeconds(TestPlan usual, long growth) {
        long enough = Math.round(
                usual.faults().warmupSeconds() + MAX_INTERVALS * usual.faults().intervalSeconds());
        return Math.max(usual.timeLimitSeconds(), Math.min(growth * usual.timeLimitSeconds(), enough));
    }

    private static boolean crashesAtOnce(TestPlan plan) {
        return Opening.of(plan.seed()) == Opening.YOUNG
                && plan.faults().kinds().stream().anyMatch(Fault::needsRestart);
    }

    /** Keeps the beginning of a test free of faults, which could otherwise cover all of it and leave no evidence. */
    private static TestPlan withWarmup(TestPlan plan) {
        double seconds = Tuning.WARMUP_SHARE.value() * plan.timeLimitSeconds();
        return seconds > plan.faults().warmupSeconds() ? plan.with(TestOption.NEMESIS_WARMUP, seconds) : plan;
    }

    private static TestPlan forRaces(TestPlan plan) {
        return HuntTechnique.forRaces(dense(withoutRestarts(plan)), new Seed(plan.seed()).fork("races").stream());
    }

    /** If faults hit only nodes behind those that serve, these are likely workers, whose backlog slows no client down. */
    private static TestPlan sparingWorkers(TestPlan dense, TestPlan usual) {
        boolean hitsServingNodes =
                victims(usual).stream().anyMatch(usual.clients().nodes()::contains);
        long maxRate = (long) Math.ceil(MAX_LOAD_OF_WORKERS * usual.rate());
        return hitsServingNodes || dense.rate() <= maxRate ? dense : dense.with(TestOption.RATE, maxRate);
    }

    private static TestPlan inEpisodes(TestPlan plan) {
        return plan.withFaults(plan.faults().withTiming(FaultTiming.EPISODES));
    }

    /** Frequent faults that wait for nothing. They would mostly pay for starts if they could restart nodes. */
    private static TestPlan atMessages(TestPlan plan) {
        boolean restarts = plan.faults().kinds().stream().anyMatch(Fault::needsRestart);
        TestPlan paced = restarts ? plan : HuntTechnique.INTERVALS.play(plan, plan.seed());
        return HuntTechnique.MOMENTS.play(paced, plan.seed());
    }

    /** Leaves out the faults that restart nodes, unless there are no others. */
    private static TestPlan withoutRestarts(TestPlan plan) {
        List<Fault> cheap = plan.faults().kinds().stream()
                .filter(fault -> !fault.needsRestart())
                .toList();
        return cheap.isEmpty() ? plan : plan.withFaults(plan.faults().withKinds(cheap));
    }

    private static TestPlan calm(TestPlan usual) {
        TestPlan plan = usual.withFaults(usual.faults().withKinds(List.of()))
                .with(TestOption.TIME_LIMIT, Math.min(CALM_GROWTH * usual.timeLimitSeconds(), MAX_CALM_SECONDS));
        plan = usual.rate() > MAX_CALM_RATE ? plan.with(TestOption.RATE, MAX_CALM_RATE) : plan;
        return HuntTechnique.BURSTS.play(HuntTechnique.TRANSACTIONS.play(plan, plan.seed()), plan.seed());
    }

    private static TestPlan dense(TestPlan usual) {
        TestPlan plan = HuntTechnique.PACE.play(usual, usual.seed());
        plan = plan.rate() < 2 * usual.rate() ? plan.with(TestOption.RATE, Math.round(2 * usual.rate())) : plan;
        plan = HuntTechnique.TRANSACTIONS.play(plan.with(TestOption.OVERTAKING, true), plan.seed());
        return HuntTechnique.someOf(
                hasCluster(plan) ? withLatency(plan) : plan,
                List.of(
                        HuntTechnique.FAULTS,
                        HuntTechnique.LATENCIES,
                        HuntTechnique.LATECOMERS,
                        HuntTechnique.PIECES,
                        HuntTechnique.BURSTS,
                        HuntTechnique.FRESH_KEYS));
    }

    private static boolean hasTwoNodes(TestPlan plan) {
        return plan.nodes().size() == 2 && plan.victims().roles().containsValue(plan.nodes());
    }

    private static TestPlan sparse(TestPlan usual, int position) {
        long usualSeconds = usual.timeLimitSeconds();
        // Two nodes can often fail over only once, so they gain more from further openings than from longer tests.
        boolean isShort = position < 3 || Opening.of(usual.seed()) == Opening.YOUNG || hasTwoNodes(usual);
        long growth = isShort ? 1 : position < CYCLE ? 2 : 4;
        long seconds = grownSeconds(usual, growth);
        double minRate = usual.nodes().size() == 1 ? MIN_RATE_OF_ONE_NODE : MIN_RATE;
        long spreadRate = Math.round(Math.max(minRate, usual.rate() * usualSeconds / seconds));
        TestPlan plan = usual.with(TestOption.TIME_LIMIT, seconds);
        plan = spreadRate < usual.rate() ? plan.with(TestOption.RATE, spreadRate) : plan;
        plan = position == 1
                ? plan
                : HuntTechnique.someOf(plan, List.of(HuntTechnique.TRANSACTIONS, HuntTechnique.BURSTS));
        return withLatency(plan);
    }

    static TestPlan withLatency(TestPlan plan) {
        if (plan.latency().meanMillis() > 0) {
            return plan;
        }
        // Without latency, an exchange of messages takes no time, and no fault can fall into it.
        RandomGenerator random = new Seed(plan.seed()).fork("latency").stream();
        int millis = 1 << random.nextInt(4);
        return plan.with(TestOption.LATENCY, hasCluster(plan) ? Math.max(millis, LATENCY_OF_CLUSTER_MILLIS) : millis);
    }

    private static boolean hasCluster(TestPlan plan) {
        return plan.roles().stream().anyMatch(role -> role.count() > 2);
    }
}
