package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The items of a checklist for the shapes that episodes can give the partitions of a cluster of servers. */
public final class OwedShapes {
    private OwedShapes() {}

    /** What a hunt owes if some of its tests of this plan have episodes. */
    public static List<Obligation> of(TestPlan plan) {
        return clusters(plan)
                .flatMap(cluster -> cluster.splitsOfEpisodes().stream().map(split -> item(cluster.fault(), split)))
                .distinct()
                .toList();
    }

    /**
     * What an observation about a kind of partition says about its shapes. A pass counts only for those that the test has
     * made. A known failure, or a reason why the fault is not tested, holds for all.
     */
    public static List<Observation> following(Observation seen, TestPlan plan, History history) {
        if (seen.obligation().kind() != Obligation.Kind.FAULT || seen.outcome() == Observation.Outcome.FAILED) {
            return List.of();
        }
        boolean hasPassed = seen.outcome() == Observation.Outcome.PASSED;
        return clusters(plan)
                .filter(cluster ->
                        cluster.fault().label().equals(seen.obligation().subject()))
                .flatMap(cluster -> (hasPassed ? made(cluster, plan, history) : cluster.splitsOfEpisodes())
                        .stream().map(split -> item(cluster.fault(), split)))
                .distinct()
                .map(item -> new Observation(item, seen.outcome(), seen.reason(), seen.advice()))
                .toList();
    }

    static Stream<VictimGroup> clusters(TestPlan plan) {
        boolean hasShapes = ServerSwarm.suits(plan)
                && plan.faults().script().isEmpty()
                && !plan.workload().sendsPairs();
        return hasShapes
                ? VictimGroup.partitionedClusters(plan.victims(), plan.faults().kinds()).stream()
                : Stream.empty();
    }

    private static List<Split> made(VictimGroup cluster, TestPlan plan, History history) {
        if (!plan.faults().timing().followsTest() && !plan.victims().isLimited(cluster.fault())) {
            // Such shapes divide all nodes, so one half may have nearly the whole cluster.
            return List.of();
        }
        List<Split> made = new ArrayList<>();
        List<Op> ops = history.nemesisOps();
        // The nemesis runs one op at a time, so every second op is a completion.
        for (int i = 1; i < ops.size(); i += 2) {
            if (ops.get(i).f().equals(cluster.fault().begins())
                    && FaultTarget.of(ops.get(i)).orElse(null) instanceof Grudge grudge
                    && !grudge.within(cluster.nodes()).drops().isEmpty()) {
                Split.of(ops.get(i - 1))
                        .filter(cluster.splitsOfEpisodes()::contains)
                        .ifPresent(made::add);
            }
        }
        return made;
    }

    private static Obligation item(Fault fault, Split split) {
        return new Obligation(Obligation.Kind.FAULT, fault.label() + " " + split.words());
    }
}
