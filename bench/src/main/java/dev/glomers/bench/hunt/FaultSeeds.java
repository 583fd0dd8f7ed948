package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.workload.Workloads;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Finds a seed with which each fault of a test hits a node. The nemesis draws its targets from the seed alone, so a test
 * without ops, which takes a millisecond, shows what each fault hits.
 */
public final class FaultSeeds {
    /** The options that decide, together with the seed, whether the faults hit a node. */
    public static final List<TestOption> OPTIONS = List.of(
            TestOption.NODE_COUNT,
            TestOption.TIME_LIMIT,
            TestOption.NEMESIS,
            TestOption.NEMESIS_INTERVAL,
            TestOption.NEMESIS_WARMUP,
            TestOption.NEMESIS_TIMING);

    private FaultSeeds() {}

    /**
     * The first of these seeds with which each fault hits a node. Ignores faults that depend on the nodes, such as
     * {@code membership}, and all of them if messages trigger them.
     *
     * @param values the value of each option of the test, or its default
     * @param seeds an endless stream
     * @return empty if there is none among the first hundred: the test is too short for its faults, or has too few
     *     nodes
     */
    public static OptionalLong first(int nodes, Function<TestOption, String> values, LongStream seeds) {
        List<String> faults =
                new ArrayList<>(TestOption.names(TestOption.NEMESIS.normal(values.apply(TestOption.NEMESIS))));
        faults.removeIf(fault -> Fault.of(fault)
                .filter(kind -> kind.has(FaultTrait.DEPENDS_ON_NODES))
                .isPresent());
        if (faults.isEmpty() || !values.apply(TestOption.NEMESIS_TIMING).equals(FaultTiming.CLOCK.label())) {
            return seeds.findFirst();
        }
        Map<TestOption, String> idleValues = new EnumMap<>(TestOption.class);
        idleValues.put(TestOption.RATE, "0");
        idleValues.put(TestOption.TIME_LIMIT, values.apply(TestOption.TIME_LIMIT));
        idleValues.put(TestOption.NEMESIS_INTERVAL, values.apply(TestOption.NEMESIS_INTERVAL));
        idleValues.put(TestOption.NEMESIS_WARMUP, values.apply(TestOption.NEMESIS_WARMUP));
        idleValues.put(TestOption.NEMESIS, String.join(",", faults));
        Launch silent = new Launch.InThisJvm(List.of(), () -> node -> {});
        TestPlan idle = TestPlan.builder(Workloads.find("echo").orElseThrow())
                .role(Role.serving(Role.DEFAULT_NAME, nodes, silent, new Readiness.MaelstromInit()))
                .concurrency(1)
                .options(idleValues)
                .build();
        return seeds.limit(100)
                .filter(seed -> new FaultEffects(Session.run(idle.withSeed(seed), Optional.empty())
                                .historyOrEmpty())
                        .missed(faults, nodes)
                        .isEmpty())
                .findFirst();
    }
}
