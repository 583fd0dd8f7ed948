package dev.glomers.bench.simulation;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Nearest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Adds faults that strike only some services or links to a plan. */
final class ScopedFaults {
    private ScopedFaults() {}

    /** Throws an IllegalArgumentException if the fault cannot have this scope, or the plan has no such service. */
    static TestPlan add(TestPlan plan, Fault fault, FaultScopes.Scope scope) {
        if (!FaultScopes.isOfRoles(fault)) {
            throw new IllegalArgumentException(
                    "The fault " + fault.label() + " cannot be kept to some services. Pass it to nemesis.");
        }
        if (scope.peer().isPresent() && !FaultScopes.isOfLinks(fault)) {
            throw new IllegalArgumentException(
                    "The fault " + fault.label() + " affects nodes, and not links. Pass it to nemesisOn.");
        }
        List<String> known = plan.nodeRoles().stream().map(Role::name).toList();
        for (String name : scope.roles()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(("There is no service \"" + name + "\", only "
                                + String.join(", ", known) + ". " + Nearest.hint(name, known))
                        .strip());
            }
        }
        Map<Fault, List<FaultScopes.Scope>> scopes = new EnumMap<>(Fault.class);
        scopes.putAll(plan.faults().scopes().scopes());
        List<FaultScopes.Scope> ofFault = new ArrayList<>(scopes.getOrDefault(fault, List.of()));
        ofFault.add(scope);
        scopes.put(fault, ofFault.stream().distinct().toList());
        List<Fault> kinds = Stream.concat(plan.faults().kinds().stream(), Stream.of(fault))
                .distinct()
                .toList();
        return plan.withFaults(plan.faults().withKinds(kinds))
                .with(TestOption.NEMESIS_TARGETS, new FaultScopes(scopes));
    }
}
