package dev.glomers.bench.plan;

import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;

/** Selects the transport over which the workload's clients send their requests. */
public sealed interface ClientProtocol {
    /** Maelstrom's JSON messages, which a process reads from STDIN. */
    record Messages() implements ClientProtocol {}

    /**
     * HTTP/1.1 over simulated TCP connections.
     *
     * @param keepAlive whether clients and mocks keep a connection open for later requests
     */
    record Http(int port, boolean keepAlive) implements ClientProtocol {}

    /** The protocol in which a workload's requests are written, with the settings of the workload's file. */
    static ClientProtocol of(NamedWorkload workload) {
        if (workload.servers().isEmpty()) {
            return new Messages();
        }
        Servers servers = workload.servers().get();
        return new Http(servers.port(), true);
    }
}
