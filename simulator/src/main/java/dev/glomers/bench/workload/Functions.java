package dev.glomers.bench.workload;

import java.util.List;
import java.util.Optional;

/**
 * What a workload whose requests call functions says about the test's nodes.
 *
 * @param client the service that runs the functions and is no part of the system under test; empty if they run on the
 *     system's own nodes
 * @param mocks the host names of the servers that the workload mocks
 */
public record Functions(Optional<String> client, List<String> mocks) {
    public Functions {
        mocks = List.copyOf(mocks);
    }
}
