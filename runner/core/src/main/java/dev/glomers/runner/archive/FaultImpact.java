package dev.glomers.runner.archive;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One fault of a test, and what happened to the service. All times are in seconds.
 *
 * @param shape null unless the fault is a partition
 * @param nodes those that the fault hit. A partition into two sides hits the smaller one, and any other partition all
 *     nodes that lose a link. Empty in the archives of versions that did not record them
 * @param hasMajority whether this fault left some running node that could exchange messages with a majority of the
 *     nodes, itself included; null if the fault neither cuts links nor stops nodes, or if the nodes are unknown
 * @param downtime the time without service during the fault and the recovery from it
 * @param isShared whether another fault overlapped with this one and with that time
 */
public record FaultImpact(
        String fault,
        double from,
        double to,
        @Nullable PartitionShape shape,
        List<String> nodes,
        @Nullable Boolean hasMajority,
        double downtime,
        boolean isShared) {
    public FaultImpact {
        nodes = List.copyOf(nodes);
    }

    /** Whether a connected majority remained, for a table; a dash where the question does not arise. */
    public String majorityInWords() {
        return hasMajority == null ? "–" : hasMajority ? "yes" : "no";
    }

    /** {@code kill}, or {@code partition: ring}. */
    public String kind() {
        return shape == null ? fault : "partition: " + shape.words();
    }
}
