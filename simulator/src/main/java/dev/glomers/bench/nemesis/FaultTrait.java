package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.targeting.Grudge;

/** A property of a fault that schedules, scenarios or the setup of a test must take into account. */
public enum FaultTrait {
    /** Its target is a {@link Grudge}. */
    PARTITIONS,
    /** Its targets are down until it ends, so episodes send them no requests. */
    TAKES_NODES_DOWN,
    /** It may start a node again that has exited. */
    RESTARTS_NODES,
    /** The op that ends it has a target too. All such faults share one schedule, as kills and pauses do in Jepsen. */
    ENDS_BY_NODE,
    /** Its targets lose their power, which diagrams and explanations say. */
    CUTS_POWER,
    /** Processes have it only with a simulated disk and clock, which the tracer sets up at their start. */
    NEEDS_MACHINE,
    /** It affects the files in the storage directories of nodes. */
    AFFECTS_STORAGE,
    /** It damages files, so it may only strike the nodes that the option {@code corrupt-nodes} allows. */
    CORRUPTS_FILES,
    /** Its op takes the parameter {@code :spare}. A hunt can avoid any other fault only by leaving it out altogether. */
    CAN_SPARE_NODES,
    /** Whether it has an effect depends on what the nodes do or support, and not only on the seed. */
    DEPENDS_ON_NODES,
    /** It is over when the op that begins it is complete. */
    MOMENTARY,
    /** Maelstrom 0.2.4 has it, by itself or through our patch in {@code docker/maelstrom-patch}. */
    IN_MAELSTROM
}
