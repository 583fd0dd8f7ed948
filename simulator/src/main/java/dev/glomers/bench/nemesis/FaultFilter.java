package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.DiskEvent;
import java.util.List;
import java.util.function.Consumer;

/** Sees each fault of a node at its moment, and may amend it. By default, it lets all faults pass. */
public interface FaultFilter {
    FaultFilter NONE = new FaultFilter() {};

    /** Whether this fault must not hit the node now. */
    default boolean spares(Fault fault, String node, FaultParameters parameters) {
        return false;
    }

    /** The parameters with which a fault can begin now on these nodes. */
    default FaultParameters amend(Fault fault, List<String> targets, FaultParameters drawn) {
        return drawn;
    }

    /** Notes a fault that is about to hit a node. The result takes what the fault has then done to the node's files. */
    default Consumer<List<DiskEvent>> begins(Fault fault, String node, FaultParameters parameters) {
        return events -> {};
    }

    default void ends(Fault fault, String node) {}
}
