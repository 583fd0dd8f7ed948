package dev.glomers.bench.input;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.workload.NamedWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the workload or the nodes of a saved plan. Flags have no way to name a role, so changes of nodes apply to
 * the role that serves the clients.
 */
final class PlanChanges {
    private final TestPlan before;
    private final List<Role> roles;
    private NamedWorkload workload;
    private Optional<List<String>> nodeIds;

    PlanChanges(TestPlan before) {
        this.before = before;
        this.roles = new ArrayList<>(before.roles());
        this.workload = before.workload();
        this.nodeIds = Optional.of(before.nodes());
    }

    /**
     * Also replaces what the plan took from the earlier workload: its mocks, and the readiness it expects.
     */
    PlanChanges workload(NamedWorkload other) {
        if (other.equals(workload)) {
            return this;
        }
        Readiness expected = Readiness.of(workload);
        roles.removeIf(Role::isMock);
        roles.replaceAll(role -> role.servesClients() && role.readiness().equals(expected)
                ? role.withReadiness(Readiness.of(other))
                : role);
        workload = other;
        return this;
    }

    void launch(Launch other) {
        int serving = servingRole();
        roles.set(serving, roles.get(serving).withLaunch(other));
    }

    void arguments(List<String> arguments) {
        Launch launch = roles.get(servingRole()).launch();
        if (launch instanceof Launch.AsProcess process) {
            launch(process.withArguments(arguments));
        } else if (launch instanceof Launch.InThisJvm program) {
            launch(BuiltInPrograms.launch(program.command().get(0), arguments));
        }
    }

    /** In a plan with several roles, only the number of these ids counts, and all nodes get new ids. */
    void nodes(List<String> ids) {
        int serving = servingRole();
        roles.set(serving, roles.get(serving).withCount(ids.size()));
        nodeIds = before.nodeRoles().size() == 1 ? Optional.of(ids) : Optional.empty();
        if (before.hasNamedIds()) {
            nodeIds = Optional.of(roles.stream()
                    .filter(role -> !role.isMock())
                    .flatMap(role -> role.namedIds().stream())
                    .toList());
        }
    }

    private int servingRole() {
        List<Role> serving = roles.stream().filter(Role::servesClients).toList();
        if (serving.size() > 1) {
            throw new InvalidTestException("Several services of this test serve clients ("
                    + String.join(", ", serving.stream().map(Role::name).toList())
                    + "), so it is unclear which nodes to replace. Change them in the plan.");
        }
        return roles.indexOf(serving.get(0));
    }

    PlanBuilder apply() {
        PlanBuilder plan = before.toBuilder().workload(workload).roles(roles);
        nodeIds.ifPresent(plan::nodeIds);
        return plan;
    }
}
