package dev.glomers.bench.input.workload;

import dev.glomers.bench.application.ApplicationClients;
import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.client.ServerProbe;
import dev.glomers.bench.client.http.ReadinessProbe;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.serial.SerialRun;
import dev.glomers.bench.workload.Workload;
import java.util.Optional;

/** Gives a session the probes of HTTP servers, and the rounds of the check {@code serial}. */
public final class SessionClients implements ApplicationClients {
    @Override
    public ServerProbe probe(int port, Optional<String> request, ServerProbe.Fixes fixes) {
        return new ReadinessProbe(port, request, fixes);
    }

    @Override
    public PairRun pairs(TestPlan plan, Workload workload, Optional<Scenario> scenario) {
        return new SerialRun(plan, workload, scenario);
    }
}
