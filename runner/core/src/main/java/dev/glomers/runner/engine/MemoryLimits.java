package dev.glomers.runner.engine;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How much memory a cell may use, in MiB: the heap of the harness, and all nodes together with files in {@code /tmp}.
 * They have separate limits, so that a node with a leak can't use the memory that Jepsen's analysis needs.
 */
public record MemoryLimits(long harness, long nodes, long machine, boolean isDaemons) {
    /** The key of the nodes' limit in the archive. */
    static final String NODES_FACT = "node-memory-mib";

    /**
     * What a JVM needs for classes, code, threads and buffers. Its garbage collector needs a share of the heap, too.
     */
    private static final long BESIDE_HEAP = 384;

    private static final long HEAP_TO_COLLECTOR = 8;

    /** Maelstrom barely starts with less. */
    private static final long MIN_HARNESS_MIB = 768;
    /** Above this, references take twice as much memory. */
    private static final long MAX_HARNESS_MEBIBYTES = 30 * 1024;

    private static final long MIN_NODES_MIB = 512;
    private static final long MAX_NODES = 32 * 1024;

    public MemoryLimits(long harness, long nodes, long machine) {
        this(harness, nodes, machine, false);
    }

    /** The default limits: about two thirds of the machine's memory, and most of it for the harness. */
    public static MemoryLimits shareOf(long machine) {
        return new MemoryLimits(
                Math.min(Math.max(machine * 3 / 8, MIN_HARNESS_MIB), MAX_HARNESS_MEBIBYTES),
                Math.min(Math.max(machine / 4, MIN_NODES_MIB), MAX_NODES),
                machine);
    }

    public static MemoryLimits shareOf(DockerDaemon daemon) {
        MemoryLimits share = shareOf(daemon.memory());
        return new MemoryLimits(share.harness, share.nodes, share.machine, true);
    }

    public MemoryLimits with(long otherHarness, long otherNodes) {
        return new MemoryLimits(otherHarness, otherNodes, machine, isDaemons);
    }

    /** The limit of the whole cell, including what the harness's JVM needs besides its heap. */
    public long whole() {
        return harness + BESIDE_HEAP + harness / HEAP_TO_COLLECTOR + nodes;
    }

    public boolean fits() {
        return whole() <= machine;
    }

    /** Facts for the archive: {@code harness-memory-mib} and so on. */
    SortedMap<String, String> provenance() {
        return new TreeMap<>(
                Map.of("harness-memory-mib", "" + harness, NODES_FACT, "" + nodes, "machine-memory-mib", "" + machine));
    }
}
