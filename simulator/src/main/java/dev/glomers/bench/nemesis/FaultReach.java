package dev.glomers.bench.nemesis;

/** What a fault strikes. */
public enum FaultReach {
    /** Single messages between nodes. Such a fault needs time to have an effect, and cannot be kept to some roles. */
    MESSAGES,
    /** The links between nodes, or between nodes and clients. */
    LINKS,
    /** Nodes or their machines. Such a fault can keep a node from handling its next message in time. */
    NODES,
    /** The list of the cluster's members. */
    MEMBERS
}
