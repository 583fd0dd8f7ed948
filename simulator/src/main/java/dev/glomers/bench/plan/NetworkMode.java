package dev.glomers.bench.plan;

/** The values of the option {@code network}: whether nodes can reach programs outside their test. */
public enum NetworkMode {
    /** The test is isolated, unless its nodes are only clients of outside programs. */
    AUTO,
    ISOLATED,
    /** The nodes use this machine's network. */
    HOST
}
