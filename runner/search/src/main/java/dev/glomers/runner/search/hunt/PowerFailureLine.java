package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.runner.experiment.Cell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the line that adds power failures to an experiment that only kills its processes. */
public final class PowerFailureLine {
    private PowerFailureLine() {}

    /** Empty if one of these cells, which all have crashes, can already lose data that was not synced. */
    public static String of(List<Cell> crashing) {
        List<TestPlan> plans =
                crashing.stream().map(cell -> cell.test(1).plan()).toList();
        if (plans.stream().anyMatch(plan -> plan.faults().kinds().contains(Fault.POWER_FAILURE))) {
            return "";
        }
        // The kill of a Java protocol loses such data too.
        return plans.stream()
                .filter(plan -> !processesOf(plan).isEmpty())
                .findFirst()
                .map(PowerFailureLine::of)
                .orElse("");
    }

    private static String of(TestPlan plan) {
        List<Fault> kinds =
                plan.faults().isEmpty() ? List.of(Fault.KILL) : plan.faults().kinds();
        // By itself, the check serial crashes the application, and not the database that has its files.
        String victims = plan.workload().sendsPairs() && plan.roles().size() > 1
                ? processesOf(plan).toString()
                : targetsOf(Fault.KILL, plan);
        return Stream.concat(
                        kinds.stream().map(fault -> fault.label() + ": " + targetsOf(fault, plan)),
                        Stream.of(Fault.POWER_FAILURE.label() + ": " + victims))
                .collect(Collectors.joining(", ", "faults: {", "}"));
    }

    private static String targetsOf(Fault fault, TestPlan plan) {
        List<FaultScopes.Scope> scopes = plan.faults().scopes().scopes().getOrDefault(fault, List.of());
        return scopes.isEmpty() ? "all" : scopes.toString();
    }

    private static List<String> processesOf(TestPlan plan) {
        return plan.roles().stream()
                .filter(role -> role.launch() instanceof Launch.AsProcess)
                .map(Role::name)
                .toList();
    }
}
