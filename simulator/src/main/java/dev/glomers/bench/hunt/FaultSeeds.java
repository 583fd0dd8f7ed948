package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultHits;
import dev.glomers.bench.nemesis.FaultReach;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.UnitFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Decides from the schedule of faults alone whether a seed is worth testing, so that the choice cannot depend on the nodes.
 * A test without ops, which takes a millisecond, shows that schedule. {@code schedules.clj} in our patch does this for Maelstrom.
 */
public final class FaultSeeds {
    /** The options that decide, together with the seed, whether the faults hit a node. */
    public static final List<TestOption> OPTIONS = List.of(
            TestOption.NODE_COUNT,
            TestOption.TIME_LIMIT,
            TestOption.NEMESIS,
            TestOption.NEMESIS_INTERVAL,
            TestOption.NEMESIS_WARMUP,
            TestOption.NEMESIS_TIMING,
            TestOption.PARTITION_SHAPE);

    private static final long LAST_RESTART_PERCENT = 80;

    /** A fault should be in force for this share of the test, or for one interval if that is shorter. */
    private static final double MIN_SHARE = 0.2;

    private FaultSeeds() {}

    /**
     * The first of these seeds with which each fault hits a node. Ignores faults that depend on the nodes, such as
     * {@code membership}, and all of them if messages trigger them. Prefers a seed with which each has a
     * {@linkplain #hasFairChance fair chance}.
     *
     * @param values the value of each option of the test, or its default
     * @param seeds an endless stream
     * @return empty if there is none among the first hundred: the test is too short for its faults, or has too few
     *     nodes
     */
    public static OptionalLong first(int nodes, Function<TestOption, String> values, LongStream seeds) {
        List<String> faults = new ArrayList<>(
                TestOption.names(OptionRules.normal(TestOption.NEMESIS, values.apply(TestOption.NEMESIS))));
        faults.removeIf(fault -> Fault.of(fault)
                .filter(kind -> kind.has(FaultTrait.DEPENDS_ON_NODES))
                .isPresent());
        if (faults.isEmpty() || !values.apply(TestOption.NEMESIS_TIMING).equals(FaultTiming.CLOCK.label())) {
            return seeds.findFirst();
        }
        Map<TestOption, String> idleValues = new EnumMap<>(TestOption.class);
        idleValues.put(TestOption.RATE, "0");
        idleValues.put(TestOption.NEMESIS, String.join(",", faults));
        for (TestOption option : List.of(
                TestOption.TIME_LIMIT,
                TestOption.NEMESIS_INTERVAL,
                TestOption.NEMESIS_WARMUP,
                TestOption.PARTITION_SHAPE)) {
            idleValues.put(option, values.apply(option));
        }
        Launch silent = new Launch.InThisJvm(List.of(), () -> node -> {});
        TestPlan idle = TestPlan.builder(WorkloadFactory.find("echo").orElseThrow())
                .role(Role.serving(Role.DEFAULT_NAME, nodes, silent, new Readiness.MaelstromInit()))
                .concurrency(1)
                .options(idleValues)
                .build();
        OptionalLong firstHit = OptionalLong.empty();
        for (PrimitiveIterator.OfLong each = seeds.limit(100).iterator(); each.hasNext(); ) {
            TestPlan plan = idle.withSeed(each.nextLong());
            History history = Session.run(plan, Optional.empty()).historyOrEmpty();
            if (new TestedFaults(FaultEffects.ofSchedule(history))
                    .missed(faults, nodes)
                    .isEmpty()) {
                if (plan.faults().kinds().stream().allMatch(fault -> hasFairChance(fault, plan, history))) {
                    return OptionalLong.of(plan.seed());
                }
                firstHit = firstHit.isPresent() ? firstHit : OptionalLong.of(plan.seed());
            }
        }
        // A workload with final reads also tests a kill that lasts until the time limit.
        return firstHit;
    }

    /** Whether the schedule gives a fault enough time to meet something. This reads only the ops of the nemesis. */
    public static boolean hasFairChance(Fault fault, TestPlan plan, History history) {
        FaultEffects schedule = FaultEffects.ofSchedule(history);
        if (fault == Fault.KILL && plan.killsNeedWork()) {
            return restartsInTime(history, plan);
        }
        boolean needsTraffic =
                fault == Fault.PAUSE || fault.has(FaultTrait.PARTITIONS) || fault.reach() == FaultReach.MESSAGES;
        if (!needsTraffic) {
            return !schedule.periods(fault).isEmpty();
        }
        long limitNanos = Duration.ofSeconds(plan.timeLimitSeconds()).toNanos();
        long nanos = schedule.periods(fault).stream()
                .mapToLong(period -> Math.min(limitNanos, period.stopNanos(limitNanos)) - period.startNanos())
                .sum();
        return UnitFormat.secondsOf(nanos)
                >= Math.min(plan.faults().intervalSeconds(), MIN_SHARE * plan.timeLimitSeconds());
    }

    /** Whether a killed node comes back while clients still have time to use it. */
    private static boolean restartsInTime(History history, TestPlan plan) {
        long lastNanos = Duration.ofSeconds(plan.timeLimitSeconds()).toNanos() * LAST_RESTART_PERCENT / 100;
        return history.nemesisOps().stream()
                .dropWhile(op -> FaultHits.count(Fault.KILL, op) == 0)
                .anyMatch(op -> op.f().equals(Fault.KILL.ends()) && op.timeNanos() < lastNanos);
    }
}
