package dev.glomers.bench.client;

import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.support.Seed;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Clients for tests without a plan. The only service that their requests can name is {@code db}. */
public final class TestClients {
    private TestClients() {}

    public static Clients on(EventLoop loop, Network network) {
        return on(loop, network, line -> {});
    }

    public static Clients on(EventLoop loop, Network network, Consumer<String> log) {
        return new Clients(
                loop,
                network,
                new ServiceNodes(Map.of("db", List.of("db")), List.of("db")),
                new Seed(1),
                StartDate.USUAL,
                log);
    }
}
