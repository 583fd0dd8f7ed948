package dev.glomers.bench.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes.Scope;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SimulatedServiceTest {
    private static final SimulatedService DB = SimulatedService.named("db").command("sh");
    private static final SimulatedService APP =
            SimulatedService.named("app").command("sh").after("db").servesClients();

    @Test
    void eachMistakeNamesTheLineOfItsCall() {
        SimulatedService wrong = APP.count(0).after("bd");
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> Simulation.of("g-set", DB, wrong))
                        .getMessage());
        assertTrue(message.matches("(?s)SimulatedServiceTest.java:\\d+: app.count: found 0.*"), message);
        assertTrue(message.contains("app.after: found the unknown service bd"), message);
    }

    @Test
    void faultsOfServicesAndLinksAddUp() {
        NamedWorkload workload = WorkloadLoader.find("g-set", Path.of(""));
        TestPlan plan = TestPlan.builder(workload)
                .roles(ServiceTree.roles(List.of(APP, DB), workload))
                .build();
        Scope link = new Scope("app", Optional.of("db"));
        TestPlan killing = ScopedFaults.add(plan, Fault.KILL, new Scope("app", Optional.empty()));
        TestPlan both = ScopedFaults.add(killing, Fault.RESET, link);

        assertEquals(List.of(Fault.KILL, Fault.RESET), both.faults().kinds());
        assertEquals("reset: app -> db; kill: app", both.faults().scopes().toString());
        assertThrows(IllegalArgumentException.class, () -> ScopedFaults.add(plan, Fault.KILL, link));
    }
}
