package dev.glomers.bench.application;

import dev.glomers.bench.client.ServerProbe;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.Applications;
import dev.glomers.bench.workload.Workload;
import java.util.Optional;

/** The clients that a session creates itself, beside those of its workload. The module {@code applications} implements it. */
public interface ApplicationClients {
    static ApplicationClients installed() {
        return Applications.implementationOf(ApplicationClients.class);
    }

    /** @param request such as {@code GET /healthz}; empty if a server is ready once it accepts connections */
    ServerProbe probe(int port, Optional<String> request, ServerProbe.Fixes fixes);

    /** @throws dev.glomers.bench.scenario.ScenarioException if the scenario's events are no pairs of the workload */
    PairRun pairs(TestPlan plan, Workload workload, Optional<Scenario> scenario);
}
