package dev.glomers.bench.workload.generator;

/** How often clients send each request for the moment. Only workloads from YAML files follow it. */
@FunctionalInterface
public interface Mix {
    /** What a request does to the data of the system. */
    enum Effect {
        READ,
        /** It is not read-only, but has no value, like a checkpoint or a compaction. */
        MAINTENANCE,
        WRITE
    }

    /** Replaces the weight that the workload gives to a request. If all weights are 0, the clients wait. */
    int weight(String request, Effect effect);
}
