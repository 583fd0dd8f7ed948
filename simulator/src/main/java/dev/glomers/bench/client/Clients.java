package dev.glomers.bench.client;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;

/** Creates the clients of a test. They get the ids {@code c0}, {@code c1} and so on, whatever they speak. */
public final class Clients {
    /** Outlasts an hourly rate limit, even if the client has to guess its end by doubling its pauses. */
    private static final Duration VIRTUAL_PATIENCE = Duration.ofHours(2);

    /** On the real clock, a user waits with the client. */
    public static final Duration REAL_PATIENCE = Duration.ofSeconds(15);

    final EventLoop loop;
    final Network network;
    final ServiceNodes services;
    final Seed seed;
    final Instant date;
    final Consumer<String> log;
    Duration patience = VIRTUAL_PATIENCE;
    Map<String, TestNode> watched = Map.of();
    private int nextNumber;

    /**
     * @param seed that of the test
     * @param date what the wall clocks of nodes show when the test begins
     * @param log takes the lines for the log of the test
     */
    public Clients(
            EventLoop loop, Network network, ServiceNodes services, Seed seed, Instant date, Consumer<String> log) {
        this.loop = loop;
        this.network = network;
        this.services = services;
        this.seed = seed.fork("database clients");
        this.date = date;
        this.log = log;
    }

    /** Sets the {@link Client#patience} of all clients. */
    public void limitPatience(Duration limit) {
        patience = limit;
    }

    /** Lets clients see when these nodes crash, so that they can aim a retry at a restart. */
    public void watch(Map<String, TestNode> nodes) {
        watched = nodes;
    }

    public Client open() {
        return openIn("c" + nextNumber);
    }

    /** Opens a client in the {@linkplain Client#session session} of another one. */
    public Client openIn(String session) {
        return new Client("c" + nextNumber++, session, this);
    }
}
