package dev.glomers.bench.client.database;

import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Sends the requests of one client to PostgreSQL, MySQL and Redis, over one connection to each server. */
public final class DatabaseTransport implements Transport<DatabaseRequest, JsonNode> {
    private final String clientId;
    private final EventLoop loop;
    private final Connector sockets;
    private final Services services;
    private final Map<List<Object>, Client> clients = new LinkedHashMap<>();
    private Seed seed;

    /** @param session empty for Redis */
    private record Client(DatabaseConnection connection, Optional<SqlSession> session) {}

    /**
     * What requests can name.
     *
     * @param nodes the nodes of each service
     * @param serving the nodes to which clients are assigned
     */
    public record Services(Map<String, List<String>> nodes, List<String> serving) {
        /** The node that a client asks, given its own node. */
        Optional<String> nodeFor(String name, String own) {
            List<String> ofService = nodes.getOrDefault(name, List.of());
            if (ofService.isEmpty()) {
                return Optional.of(name).filter(node -> nodes.values().stream().anyMatch(each -> each.contains(node)));
            }
            return Optional.of(
                    ofService.contains(own)
                            ? own
                            : ofService.get(Math.floorMod(serving.indexOf(own), ofService.size())));
        }
    }

    public DatabaseTransport(String clientId, EventLoop loop, Connector sockets, Services services, Seed seed) {
        this.clientId = clientId;
        this.loop = loop;
        this.sockets = sockets;
        this.services = services;
        this.seed = seed;
    }

    @Override
    public String clientId() {
        return clientId;
    }

    @Override
    public void call(String ownNode, DatabaseRequest request, Consumer<Reply<JsonNode>> done) {
        Database database = request.database();
        String node = services.nodeFor(database.service(), ownNode).orElse(null);
        if (node == null) {
            String error = "there is no service " + database.service() + ", only "
                    + String.join(", ", services.nodes.keySet());
            request.mistakes().record(request.name(), error);
            done.accept(DatabaseConnection.failed(ErrorCode.NODE_NOT_FOUND, error));
            return;
        }
        clients.values().removeIf(client -> client.connection.isClosed());
        Client client = clients.computeIfAbsent(
                List.of(node, database, request.operation().getClass()), key -> open(node, request));
        client.connection.begin(request, () -> start(client, request), reply -> {
            if (reply instanceof Reply.Succeeded) {
                request.mistakes().recordWorking(request.name());
            }
            done.accept(reply);
        });
    }

    private Client open(String node, DatabaseRequest request) {
        DatabaseConnection connection =
                new DatabaseConnection(loop, sockets, node, request.database().port());
        if (!(request.operation() instanceof SqlTransaction transaction)) {
            return new Client(connection, Optional.empty());
        }
        SqlSession session = switch (transaction.dialect()) {
            case POSTGRES -> new PostgresSession(connection);
            case MYSQL -> new MysqlSession(connection);
        };
        return new Client(connection, Optional.of(session));
    }

    private void start(Client client, DatabaseRequest request) {
        if (request.operation() instanceof SqlTransaction transaction) {
            SqlSession session = client.session.orElseThrow();
            SqlCall call = new SqlCall(client.connection, session, request, transaction);
            if (client.connection.isLoggedIn()) {
                call.start();
            } else {
                seed = seed.next();
                session.logIn(request.database(), seed, call::start);
            }
        } else {
            new RedisCall(client.connection, request, (RedisCommands) request.operation()).start();
        }
    }

    @Override
    public void close() {
        clients.values().forEach(client -> client.connection.close());
    }
}
