package dev.glomers.bench.client.database;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.support.Seed;
import dev.glomers.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Sends the requests of one client in one protocol, over one connection to each server.
 *
 * @param <O> what a request does
 */
public final class DatabaseClient<O> {
    private final Client client;
    private final Connector sockets;
    private final Mistakes mistakes;
    private final BiFunction<DatabaseConnection, O, DatabaseSession<O>> sessions;

    /** By the node and the database. */
    private final Map<List<Object>, Open<O>> open = new LinkedHashMap<>();

    private Seed seed;

    private record Open<O>(DatabaseConnection connection, DatabaseSession<O> session) {}

    /** @param sessions creates the session of a new connection, given its first request */
    public DatabaseClient(
            Client client,
            Connector sockets,
            Mistakes mistakes,
            BiFunction<DatabaseConnection, O, DatabaseSession<O>> sessions) {
        this.client = client;
        this.sockets = sockets;
        this.mistakes = mistakes;
        this.sessions = sessions;
        this.seed = client.seed();
    }

    /** @param responses turns the value with which a session ends a request into its response */
    public Transport<DatabaseRequest<O>> asTransport(Function<JsonNode, Response> responses) {
        return (node, request, values, done) -> call(node, request, values, reply -> done.accept(reply.map(responses)));
    }

    /** As {@link Transport#send}. */
    public void call(String ownNode, DatabaseRequest<O> request, JsonNode values, Consumer<Reply<JsonNode>> done) {
        Database database = request.database();
        String node = client.services().nodeFor(database.service(), ownNode).orElse(null);
        if (node == null) {
            String error = "there is no service " + database.service() + ", only "
                    + String.join(", ", client.services().nodes().keySet());
            mistakes.recordError(request.name(), error);
            done.accept(DatabaseConnection.failed(ErrorCode.NODE_NOT_FOUND, error));
            return;
        }
        open.values().removeIf(each -> each.connection.isClosed());
        Open<O> chosen = open.computeIfAbsent(List.of(node, database), key -> connect(node, request));
        chosen.connection.begin(request, () -> start(chosen, request, values), done);
    }

    private Open<O> connect(String node, DatabaseRequest<O> request) {
        DatabaseConnection connection = new DatabaseConnection(
                client.loop(), sockets, node, request.database().port(), mistakes);
        client.onClose(connection::close);
        return new Open<>(connection, sessions.apply(connection, request.operation()));
    }

    private void start(Open<O> chosen, DatabaseRequest<O> request, JsonNode values) {
        Runnable run = () -> {
            chosen.connection.beginSending();
            chosen.session.run(request.operation(), values);
        };
        if (chosen.connection.isLoggedIn()) {
            run.run();
        } else {
            seed = seed.next();
            chosen.session.logIn(request.database(), seed, run);
        }
    }
}
