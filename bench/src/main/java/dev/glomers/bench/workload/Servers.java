package dev.glomers.bench.workload;

import dev.glomers.bench.yaml.Location;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the file of an HTTP workload says about the system under test. A test plan takes its defaults for the transport,
 * the readiness check and the mock roles from here.
 *
 * @param port the port to which clients send their requests
 * @param keepAlive whether clients and mocks keep a connection open for later requests
 * @param readyRequest a request such as {@code GET /healthz}; empty if a server is ready once it accepts connections
 * @param startTimeout how long a server may take to become ready
 * @param mocks the host names of the servers that the workload mocks
 * @param databases what the SQL and Redis requests name as their servers
 */
public record Servers(
        int port,
        boolean keepAlive,
        Optional<String> readyRequest,
        Duration startTimeout,
        List<String> mocks,
        List<DatabaseName> databases) {
    /** The name of a service or a node in a request, with its place in the workload's file. */
    public record DatabaseName(String name, Location at, String path) {}

    public Servers(
            int port, boolean keepAlive, Optional<String> readyRequest, Duration startTimeout, List<String> mocks) {
        this(port, keepAlive, readyRequest, startTimeout, mocks, List.of());
    }

    public Servers {
        mocks = List.copyOf(mocks);
        databases = List.copyOf(databases);
    }

    public Servers withDatabases(List<DatabaseName> others) {
        return new Servers(port, keepAlive, readyRequest, startTimeout, mocks, others);
    }
}
