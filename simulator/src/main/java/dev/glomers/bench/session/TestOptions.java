package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.Availability;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The options of a test, under the names of earlier releases. It keeps programs working that call
 * {@code Outcome.options()}.
 *
 * @deprecated Use {@link TestPlan}.
 */
@Deprecated
public record TestOptions(TestPlan plan) {
    public NamedWorkload workload() {
        return plan.workload();
    }

    public List<String> nodes() {
        return plan.nodes();
    }

    public int concurrency() {
        return plan.concurrency();
    }

    public long seed() {
        return plan.seed();
    }

    public double rate() {
        return plan.rate();
    }

    public long timeLimitSeconds() {
        return plan.timeLimitSeconds();
    }

    public Latency latency() {
        return plan.latency();
    }

    public Machine machine() {
        return plan.machine();
    }

    public Set<String> nemesis() {
        return new LinkedHashSet<>(plan.faults().labels());
    }

    public double nemesisIntervalSeconds() {
        return plan.faults().intervalSeconds();
    }

    public int nemesisBacklog() {
        return plan.faults().backlog();
    }

    public FaultTiming nemesisTiming() {
        return plan.faults().timing();
    }

    public List<String> consistencyModels() {
        return plan.consistencyModels();
    }

    public boolean strict() {
        return plan.strict();
    }

    public Availability availability() {
        return plan.availability();
    }
}
