package dev.glomers.bench.result;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.sim.NetworkStats;
import java.util.List;
import java.util.Optional;

/**
 * What was measured in a test. Latencies and counts of operations follow from the history.
 *
 * @param messages the messages that clients and nodes sent and received
 * @param nodeCpuSeconds the CPU time of all nodes. It is 0 unless they are processes in virtual time
 * @param machineLoad the load of the machine, which is only measured on the wall clock
 * @param propagation empty unless all values of a broadcast or a grow-only set could be followed to all nodes
 * @param costs on what a valid test spent most of its messages and time; empty unless its pictures were drawn
 */
public record TestMetrics(
        NetworkStats messages,
        double nodeCpuSeconds,
        Optional<MachineLoad> machineLoad,
        Optional<Propagation> propagation,
        List<Cost> costs) {
    public static final TestMetrics NONE =
            new TestMetrics(new NetworkStats(), 0, Optional.empty(), Optional.empty(), List.of());

    public TestMetrics withCosts(List<Cost> sentences) {
        return new TestMetrics(messages, nodeCpuSeconds, machineLoad, propagation, sentences);
    }
}
