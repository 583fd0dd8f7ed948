package dev.glomers.bench.client.database;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.TestClients;
import dev.glomers.bench.client.redis.RedisCommands;
import dev.glomers.bench.client.redis.RedisProtocol;
import dev.glomers.bench.client.sql.SqlProtocol;
import dev.glomers.bench.client.sql.SqlTransaction;
import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.Networks;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/** A client of SQL and Redis whose calls return their replies. */
final class TestClient implements AutoCloseable {
    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Mistakes mistakes = new Mistakes();
    private final Database database;
    private final Network network;
    private final Client client =
            TestClients.on(loop, Networks.withLatency(1, loop)).open();
    private final DatabaseClient<SqlTransaction> sql;
    private final DatabaseClient<RedisCommands> redis;

    interface Network extends Connector {
        /** Passes the next event to a {@link ClientSockets.Listener}. False if there will be none. */
        boolean deliver();
    }

    TestClient(Network network, String user, String password, String name) {
        this.network = network;
        this.database = new Database("db", 1, user, password, name);
        this.sql = new DatabaseClient<>(client, network, mistakes, SqlProtocol::session);
        this.redis = new DatabaseClient<>(client, network, mistakes, RedisProtocol::session);
    }

    /** Virtual time stands still as long as the network has events, so only a silent server causes a timeout. */
    Reply<JsonNode> call(Requests.Request request) {
        List<Reply<JsonNode>> replies = new ArrayList<>();
        if (request.operation() instanceof SqlTransaction transaction) {
            sql.call("db", toDatabase(transaction), request.values(), replies::add);
        } else {
            redis.call("db", toDatabase((RedisCommands) request.operation()), request.values(), replies::add);
        }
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

    private <O> DatabaseRequest<O> toDatabase(O operation) {
        return new DatabaseRequest<>(
                "request", database, Optional.empty(), Duration.ofSeconds(1), operation, values -> null);
    }

    Mistakes mistakes() {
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
        client.close();
    }
}
