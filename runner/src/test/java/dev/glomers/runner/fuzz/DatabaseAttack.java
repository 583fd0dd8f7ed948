package dev.glomers.runner.fuzz;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.ServiceNodes;
import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseClient;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.client.database.DatabaseRequest;
import dev.glomers.bench.client.database.DatabaseSession;
import dev.glomers.bench.client.redis.RedisCommands;
import dev.glomers.bench.client.redis.RedisProtocol;
import dev.glomers.bench.client.sql.SqlDialect;
import dev.glomers.bench.client.sql.SqlProtocol;
import dev.glomers.bench.client.sql.SqlTransaction;
import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.sim.ClientSockets;
import dev.glomers.bench.sim.Connector;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.wire.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Answers a request to a database with the input, byte by byte, and then closes the connection. The first byte chooses
 * the request: {@code p}, {@code m} and {@code r} are a single statement or command for PostgreSQL, MySQL and Redis, and
 * the capitals are transactions. The rest is all that the server sends, including its part of the login.
 */
final class DatabaseAttack implements Connector, ClientSockets.Socket {
    /** Only the statements and commands that have an effect contain this word. */
    private static final String WRITE = "INSERT";

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final List<Reply<JsonNode>> replies = new ArrayList<>();
    private ClientSockets.@Nullable Listener listener;
    private boolean hasWritten;

    private DatabaseAttack() {}

    static void run(byte[] input) throws InterruptedException {
        if (input.length > 0) {
            new DatabaseAttack()
                    .answer((char) input[0], new String(input, 1, input.length - 1, StandardCharsets.ISO_8859_1));
        }
    }

    private void answer(char kind, String bytes) throws InterruptedException {
        send(kind);
        int sent = 0;
        for (runDueTasks(); replies.isEmpty() && sent < bytes.length(); runDueTasks()) {
            Objects.requireNonNull(listener).received(new byte[] {(byte) bytes.charAt(sent++)});
        }
        boolean isTruncated = replies.isEmpty();
        if (isTruncated) {
            Objects.requireNonNull(listener).lost("the connection was closed");
        }
        if (replies.size() != 1) {
            throw new AssertionError("the request did not end once: " + replies);
        }
        Reply<JsonNode> reply = replies.get(0);
        if (reply instanceof Reply.Succeeded<JsonNode> succeeded) {
            Edn.read(Edn.write(JsonEdn.exactValue(succeeded.response())));
        }
        boolean isJustified = hasWritten
                ? reply instanceof Reply.Indeterminate || !isTruncated && endsWithAReply(kind, bytes.substring(0, sent))
                : !(reply instanceof Reply.Succeeded);
        if (!isJustified) {
            throw new AssertionError(reply + " after " + sent + " bytes");
        }
    }

    /** Judges by the frames of the protocol alone. */
    private static boolean endsWithAReply(char kind, String bytes) {
        return switch (Character.toLowerCase(kind)) {
            case 'p' -> bytes.substring(bytes.length() - 6).matches("Z\0\0\0\5[ITE]");
            case 'm' -> {
                int last = 0;
                int end = 0;
                while (end + 4 < bytes.length()) {
                    last = end;
                    end += 4 + (bytes.charAt(end) | bytes.charAt(end + 1) << 8 | bytes.charAt(end + 2) << 16);
                }
                // An OK, an EOF or an error.
                yield end == bytes.length() && "\0\u00fe\u00ff".indexOf(bytes.charAt(last + 4)) >= 0;
            }
            default -> bytes.endsWith("\r\n");
        };
    }

    private void send(char kind) {
        boolean isTransaction = Character.isUpperCase(kind);
        switch (Character.toLowerCase(kind)) {
            case 'p' -> send(SqlProtocol::session, sql(SqlDialect.POSTGRES, isTransaction), "[[1]]");
            case 'm' -> send(SqlProtocol::session, sql(SqlDialect.MYSQL, isTransaction), "[[1]]");
            default ->
                send(
                        RedisProtocol::session,
                        new RedisCommands(isTransaction, List.of()),
                        "[[\"LINSERT\", \"k\"], [\"ZSCORE\", \"k\", \"m\"]]");
        }
    }

    private <O> void send(BiFunction<DatabaseConnection, O, DatabaseSession<O>> sessions, O operation, String values) {
        Network unused = new Network(
                loop,
                new Latency(Latency.Distribution.CONSTANT, 0),
                HopDelay.NONE,
                DeliveryPolicy.drawn(new Seed(1).stream()),
                NetworkLog.NONE);
        ServiceNodes services = new ServiceNodes(Map.of("db", List.of("db")), List.of("db"));
        Client client = new Clients(loop, unused, services, new Seed(1), StartDate.USUAL, line -> {}).open();
        Database database = new Database("db", 1, "app", "secret", "");
        var request = new DatabaseRequest<>(
                "request", database, Optional.empty(), Duration.ofSeconds(1), operation, names -> null);
        new DatabaseClient<>(client, this, new Mistakes(), sessions)
                .call("db", request, Json.parse(values), replies::add);
    }

    /** The second statement of a transaction sends back a column, beside a list. */
    private static SqlTransaction sql(SqlDialect dialect, boolean isTransaction) {
        var first = new SqlTransaction.Statement(WRITE, WRITE, List.of());
        var second = new SqlTransaction.Statement(
                WRITE + " " + dialect.placeholder(1) + " " + dialect.placeholder(2),
                WRITE,
                List.of(new SqlTransaction.OfRow("v"), new SqlTransaction.OfRequest(0)));
        return new SqlTransaction(
                dialect,
                isTransaction ? List.of(first, second) : List.of(first),
                Optional.empty(),
                Duration.ZERO,
                false);
    }

    private void runDueTasks() throws InterruptedException {
        long next = loop.nowNanos() + 1;
        loop.schedule(1, () -> {});
        loop.runUntil(() -> loop.nowNanos() == next);
    }

    @Override
    public ClientSockets.Socket connect(String node, int port, ClientSockets.Listener newListener) {
        listener = newListener;
        loop.schedule(0, newListener::connected);
        return this;
    }

    @Override
    public void send(byte[] bytes) {
        hasWritten |= new String(bytes, StandardCharsets.ISO_8859_1).contains(WRITE);
    }

    @Override
    public void reset() {
        close();
    }

    @Override
    public void close() {}
}
