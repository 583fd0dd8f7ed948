package dev.glomers.bench.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.history.ClientAssignment;
import java.util.List;
import java.util.OptionalInt;

/**
 * The options of a test that a workload may use.
 *
 * @param nodes the nodes that serve clients
 * @param concurrency the number of clients
 * @param latencyMs the mean latency between nodes
 * @param consistencyModels for transactions, by Elle's names
 * @param strict whether checkers also look for errors that Maelstrom's miss
 * @param pollsFromCommitted whether the clients of kafka begin to poll a key at its committed offset
 */
public record WorkloadOptions(
        List<String> nodes,
        int concurrency,
        long latencyMs,
        Topology topology,
        Keys keys,
        List<String> consistencyModels,
        boolean strict,
        boolean pollsFromCommitted,
        Seed seed) {
    public WorkloadOptions {
        nodes = List.copyOf(nodes);
        consistencyModels = List.copyOf(consistencyModels);
    }

    /** Options with which the clients of kafka begin to poll at 0, as Maelstrom's do. */
    public WorkloadOptions(
            List<String> nodes,
            int concurrency,
            long latencyMs,
            Topology topology,
            Keys keys,
            List<String> consistencyModels,
            boolean strict,
            Seed seed) {
        this(nodes, concurrency, latencyMs, topology, keys, consistencyModels, strict, false, seed);
    }

    /** Says which client talks to which node. */
    public ClientAssignment clients() {
        return new ClientAssignment(nodes, concurrency);
    }

    /** The default options with one client for each node and no latency. */
    public static WorkloadOptions defaults(List<String> nodes, Seed seed) {
        return new WorkloadOptions(
                nodes, nodes.size(), 0, Topology.GRID, Keys.DEFAULT, List.of("strict-serializable"), true, seed);
    }

    /** Options for its checker alone. Only generators use the nodes, keys and seed. */
    public static WorkloadOptions forChecker(List<String> consistencyModels, boolean strict) {
        return new WorkloadOptions(
                List.of("n0"), 1, 0, Topology.GRID, Keys.DEFAULT, consistencyModels, strict, new Seed(0));
    }

    /**
     * Options for keys and transactions.
     *
     * @param count how many keys are used at the same time; each workload has its own default
     * @param maxTxnLength the longest transaction, in operations
     * @param maxWritesPerKey after this number of writes, a new key replaces the old one
     */
    public record Keys(OptionalInt count, int maxTxnLength, int maxWritesPerKey) {
        public static final Keys DEFAULT = new Keys(OptionalInt.empty(), 4, 16);
    }
}
