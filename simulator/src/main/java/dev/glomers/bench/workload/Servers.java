package dev.glomers.bench.workload;

import dev.glomers.bench.support.yaml.Location;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a workload file says about the servers to which it sends requests. A test plan takes its defaults for the readiness check and the mock roles from here.
 *
 * @param port the port at which the nodes that serve clients listen
 * @param readyRequest a request such as {@code GET /healthz}; empty if a server is ready once it accepts connections
 * @param startTimeout how long a server may take to become ready
 * @param mocks the host names of the servers that the workload mocks
 * @param databases what requests name as their servers
 * @param getPairs whether the workload has the check {@code serial}, so that its clients are {@link RoundClient}s
 */
public record Servers(
        int port,
        Optional<String> readyRequest,
        Duration startTimeout,
        List<String> mocks,
        List<DatabaseName> databases,
        boolean getPairs) {

    /** The name of a service or a node in a request, with its position in the workload's file. */
    public record DatabaseName(String name, Location at, String path) {}

    public Servers {
        mocks = List.copyOf(mocks);
        databases = List.copyOf(databases);
    }
}
