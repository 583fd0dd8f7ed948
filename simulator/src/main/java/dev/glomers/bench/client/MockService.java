package dev.glomers.bench.client;

import dev.glomers.bench.sim.Addresses;
import dev.glomers.bench.sim.Connections;
import dev.glomers.bench.sim.EventLoop;

/** A server that a workload provides to the nodes, in place of one outside the system. */
public interface MockService {
    /** Puts the server on the network at this address. */
    void start(EventLoop loop, Connections connections, String address, Addresses nodes);
}
