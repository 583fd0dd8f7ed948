package dev.glomers.bench.client.database;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/** A {@link DatabaseTransport} whose calls return their replies. */
final class TestClient implements AutoCloseable {
    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final DatabaseMistakes mistakes = new DatabaseMistakes();
    private final Database database;
    private final Network network;
    private final DatabaseTransport transport;

    interface Network extends Connector {
        /** Passes the next event to a {@link ClientSockets.Listener}. False if there will be none. */
        boolean deliver();
    }

    TestClient(Network network, String user, String password, String name) {
        this.network = network;
        this.database = new Database("db", 1, user, password, name);
        var services = new DatabaseTransport.Services(Map.of("db", List.of("db")), List.of("db"));
        this.transport = new DatabaseTransport("c1", loop, network, services, new Seed(1));
    }

    /** Virtual time stands still as long as the network has events, so only a silent server causes a timeout. */
    Reply<JsonNode> call(Requests.Request request) {
        List<Reply<JsonNode>> replies = new ArrayList<>();
        transport.call("db", request.to(database, mistakes), replies::add);
        while (replies.isEmpty()) {
            if (network.deliver()) {
                List<Boolean> isIdle = new ArrayList<>();
                loop.schedule(1, () -> isIdle.add(true));
                runUntil(() -> !isIdle.isEmpty());
            } else {
                runUntil(() -> !replies.isEmpty());
            }
        }
        if (replies.size() > 1) {
            throw new AssertionError("a request ended twice: " + replies);
        }
        return replies.get(0);
    }

    DatabaseMistakes mistakes() {
        return mistakes;
    }

    /** {@code succeeded}, {@code failed} or {@code indeterminate}. */
    static String outcome(Reply<?> reply) {
        if (reply instanceof Reply.Succeeded) {
            return "succeeded";
        }
        return reply instanceof Reply.Failed ? "failed" : "indeterminate";
    }

    /** The name under which the history records the error of a request that failed. */
    static String errorName(Reply<JsonNode> reply) {
        if (reply instanceof Reply.Failed<JsonNode> failed && failed.cause() instanceof Cause.Described cause) {
            return cause.name().label();
        }
        throw new AssertionError("expected a failure, found " + reply);
    }

    static JsonNode value(Reply<JsonNode> reply) {
        if (reply instanceof Reply.Succeeded<JsonNode> succeeded) {
            return succeeded.response();
        }
        throw new AssertionError("expected a success, found " + reply);
    }

    private void runUntil(BooleanSupplier condition) {
        try {
            loop.runUntil(condition);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        transport.close();
    }
}
