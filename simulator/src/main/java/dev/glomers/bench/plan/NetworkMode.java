package dev.glomers.bench.plan;

/** The values of the option {@code network}: whether nodes can reach programs outside their test. */
public enum NetworkMode {
    /** The test is isolated, unless this machine has no tracer. */
    AUTO,
    /** The test is isolated, or it does not run. */
    ISOLATED,
    /** The nodes use this machine's network. */
    HOST
}
