package dev.glomers.bench.client;

import dev.glomers.bench.client.http.HttpClient;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;

/** Puts new clients on a test's network. They get the ids {@code c0}, {@code c1} and so on, whatever they speak. */
public final class Clients {
    private final EventLoop loop;
    private final Network network;
    private int nextNumber;

    public Clients(EventLoop loop, Network network) {
        this.loop = loop;
        this.network = network;
    }

    /** A new client for Maelstrom's messages, which the caller must close. */
    public RpcClient open() {
        return new RpcClient(nextId(), loop, network);
    }

    /** A new client for TCP connections and HTTP, which the caller must close. */
    public HttpClient openHttp() {
        return new HttpClient(loop, network.connections(), nextId());
    }

    private String nextId() {
        return "c" + nextNumber++;
    }

    public EventLoop loop() {
        return loop;
    }
}
