package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.plan.TestPlan;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The CPU time of a node's start, by which episodes ration their restarts. The plan names it, or an observer accepts a
 * measurement while the test runs. As with a {@link WindDown}, a plan with the accepted value gives the same history.
 */
record StartCost(Cluster cluster, SessionRecorder recorder) {
    /** In whole seconds, so that the tests of systems that start quickly never depend on the machine. Call it once they serve. */
    int seconds() {
        TestPlan plan = cluster.plan();
        if (plan.settings().limits().startCostSeconds().isPresent()) {
            int named = plan.settings().limits().startCostSeconds().getAsInt();
            recorder.startCosts(Duration.ofSeconds(named));
            return named;
        }
        if (!hasCheaperFaults(plan)) {
            return 0;
        }
        recorder.startCosts(meanCpuTime(replicasHitBy(plan, fault -> true)));
        int measured =
                (int) meanCpuTime(replicasHitBy(plan, Fault::needsRestart)).toSeconds();
        return measured > 0 && recorder.acceptsStartCost(measured) ? measured : 0;
    }

    private Duration meanCpuTime(List<String> nodes) {
        double millis = nodes.stream()
                .flatMap(id -> cluster.node(id).running().stream())
                .mapToLong(node -> node.cpuTime().toMillis())
                .average()
                .orElse(0);
        return Duration.ofMillis((long) millis);
    }

    /** Without another way to stop nodes, a test with fewer crashes would only test less. */
    private static boolean hasCheaperFaults(TestPlan plan) {
        return plan.faults().kinds().stream()
                .anyMatch(fault -> fault == Fault.PAUSE || fault.has(FaultTrait.PARTITIONS));
    }

    private static List<String> replicasHitBy(TestPlan plan, Predicate<Fault> matches) {
        return plan.faults().kinds().stream()
                .filter(matches)
                .flatMap(fault -> VictimGroup.allOf(plan.victims(), fault).stream())
                .filter(VictimGroup::isCluster)
                .flatMap(group -> group.nodes().stream())
                .distinct()
                .toList();
    }
}
