package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Enumeration;
import java.util.List;
import java.util.stream.Stream;

/** A kill or a power failure of some nodes. */
record Crash(Fault fault, List<String> nodes) {
    /** The kinds of crashes that a test has. */
    static List<Fault> faultsOf(TestPlan plan) {
        return plan.faults().isEmpty() ? List.of(Fault.KILL) : plan.faults().kinds();
    }

    /** Hits the role that serves the clients, and those that send these messages. */
    static Crash ofSenders(Fault fault, Stream<Points.Passage> passages, TestPlan plan) {
        String serving = plan.roleOf(plan.clients().nodeOfClient(0)).name();
        return ofRoles(
                fault,
                Stream.concat(
                                Stream.of(serving),
                                passages.map(each -> each.point().role()))
                        .toList(),
                plan);
    }

    static Crash ofRoles(Fault fault, List<String> roles, TestPlan plan) {
        return new Crash(
                fault,
                plan.nodes().stream()
                        .filter(node -> roles.contains(plan.roleOf(node).name()))
                        .toList());
    }

    /** Such as {@code kill of app and worker}. */
    @Override
    public String toString() {
        return fault.noun() + " of " + Enumeration.and(nodes);
    }
}
