package dev.glomers.bench.plan;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.bench.nemesis.coverage.InjectionCounts;
import dev.glomers.bench.scenario.FaultScript;
import dev.glomers.bench.sim.DiskOptions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The faults of a test. The plan's seed decides when they strike, and which nodes they hit.
 *
 * @param kinds the kinds of faults, in the order in which the user named them
 * @param intervalSeconds the mean time between the beginning and the end of a fault, and until it begins again
 * @param partitionShape empty if the nemesis chooses it
 * @param backlog how many messages wait for a killed node, and are delivered after its restart
 * @param disk describes the disks that the faults affect
 * @param scopes keeps faults to some roles or links
 * @param warmup the seconds at the beginning of the test in which no fault begins; empty if the user has not chosen
 * @param leaderLog a text that a node logs when it becomes the leader; empty if the traffic must tell
 * @param script decides the times and targets in place of the seed, unless it is empty
 * @param ledger what the earlier tests of a hunt have struck
 * @param avoided the likely causes of the failures that a hunt has already seen
 * @param firstWrites those that a test with the check {@code serial} holds and kills before the pairs of its seed
 */
public record FaultPlan(
        List<Fault> kinds,
        double intervalSeconds,
        FaultTiming timing,
        Optional<Split> partitionShape,
        int backlog,
        DiskOptions disk,
        FaultScopes scopes,
        OptionalDouble warmup,
        String leaderLog,
        FaultScript script,
        InjectionCounts ledger,
        List<FaultPattern> avoided,
        List<String> firstWrites) {
    public static final FaultPlan NONE = OptionValues.DEFAULTS.faults();

    public FaultPlan {
        kinds = List.copyOf(kinds);
        avoided = List.copyOf(avoided);
        firstWrites = List.copyOf(firstWrites);
    }

    /** These faults with the default interval, timing and backlog. */
    public static FaultPlan of(Fault... kinds) {
        return NONE.withKinds(List.of(kinds));
    }

    public double warmupSeconds() {
        return warmup.orElse(0);
    }

    /** Whether it has kills or power failures. */
    public boolean hasCrashes() {
        return kinds.stream().anyMatch(fault -> fault.has(FaultTrait.TAKES_NODES_DOWN));
    }

    public boolean isEmpty() {
        return kinds.isEmpty();
    }

    /** The names of the faults, as in {@code --nemesis}. */
    public List<String> labels() {
        return kinds.stream().map(Fault::label).toList();
    }

    public FaultPlan withKinds(List<Fault> others) {
        return copy(this, set(FaultPlan::kinds).to(others));
    }

    public FaultPlan withIntervalSeconds(double seconds) {
        return copy(this, set(FaultPlan::intervalSeconds).to(seconds));
    }

    public FaultPlan withTiming(FaultTiming other) {
        return copy(this, set(FaultPlan::timing).to(other));
    }
}
