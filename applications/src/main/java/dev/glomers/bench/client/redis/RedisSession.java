package dev.glomers.bench.client.redis;

import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.client.database.DatabaseSession;
import dev.glomers.bench.client.database.TextValues;
import dev.glomers.bench.support.Seed;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** A session with Redis. It waits for each reply, since commands after a rejected MULTI would run one by one. */
final class RedisSession implements DatabaseSession<RedisCommands> {
    /** The codes with which a server rejects a command because of its own state. */
    private static final List<String> UNAVAILABLE = List.of(
            "LOADING", "BUSY", "READONLY", "MASTERDOWN", "NOREPLICAS", "OOM", "MISCONF", "CLUSTERDOWN", "TRYAGAIN");
    /** The other codes that come before a command has run. The general code ERR promises nothing. */
    private static final List<String> REJECTED =
            List.of("WRONGTYPE", "NOAUTH", "NOPERM", "MOVED", "ASK", "CROSSSLOT", "EXECABORT");
    /** A script can return any error after it has written. */
    private static final List<String> SCRIPTS = List.of("EVAL", "EVALSHA", "FCALL");

    private final DatabaseConnection connection;

    RedisSession(DatabaseConnection connection) {
        this.connection = connection;
    }

    @Override
    public void logIn(Database database, Seed seed, Runnable next) {
        List<List<JsonNode>> login = new ArrayList<>();
        if (!database.password().isEmpty()) {
            login.add(
                    database.user().isEmpty()
                            ? command("AUTH", database.password())
                            : command("AUTH", database.user(), database.password()));
        }
        if (!database.name().isEmpty()) {
            login.add(command("SELECT", database.name()));
        }
        prepare(login, "OK", next);
    }

    @Override
    public void run(RedisCommands operation, JsonNode values) {
        List<List<JsonNode>> commands =
                values.valueStream().map(words -> words.valueStream().toList()).toList();
        if (operation.isTransaction()) {
            Runnable exec = () -> send(command("EXEC"), reply -> connection.end(outcomeOfExec(commands, reply)));
            prepare(List.of(command("MULTI")), "OK", () -> prepare(commands, "QUEUED", exec));
        } else {
            send(commands.get(0), reply -> connection.end(outcome(name(commands.get(0)), reply, operation.refusals())));
        }
    }

    /** Sends commands that have no effect on the data yet, and that the server acknowledges with this status. */
    private void prepare(List<List<JsonNode>> commands, String status, Runnable next) {
        if (commands.isEmpty()) {
            next.run();
            return;
        }
        send(commands.get(0), reply -> {
            if (reply.kind() == RedisReply.Kind.STATUS && reply.text().equals(status)) {
                prepare(commands.subList(1, commands.size()), status, next);
            } else if (reply.kind() != RedisReply.Kind.ERROR) {
                throw RedisReply.malformed();
            } else if (UNAVAILABLE.contains(code(reply.text()))) {
                connection.abandon(DatabaseConnection.failed(ErrorCode.TEMPORARILY_UNAVAILABLE, reply.text()));
            } else {
                connection.abandonForMistake(reply.text());
            }
        });
    }

    private Reply<JsonNode> outcome(String command, RedisReply reply, List<JsonNode> refusals) {
        Optional<String> error = reply.error();
        if (error.isPresent()) {
            return outcomeOfError(error.get(), reply.kind() == RedisReply.Kind.ARRAY || SCRIPTS.contains(command));
        }
        JsonNode value = RedisValues.json(command, reply);
        String text = Json.text(value);
        return refusals.stream().map(Json::text).anyMatch(text::equals)
                ? DatabaseConnection.failed(ErrorCode.PRECONDITION_FAILED, "the reply was " + text)
                : new Reply.Succeeded<>(value);
    }

    private Reply<JsonNode> outcomeOfExec(List<List<JsonNode>> commands, RedisReply reply) {
        if (reply.kind() == RedisReply.Kind.NIL) {
            return DatabaseConnection.failed(ErrorCode.TXN_CONFLICT, "the server aborted the transaction");
        }
        Optional<String> error = reply.error();
        if (error.isPresent()) {
            // Redis does not roll back the other commands of a transaction.
            return outcomeOfError(error.get(), reply.kind() == RedisReply.Kind.ARRAY);
        }
        if (reply.elements().size() != commands.size()) {
            throw RedisReply.malformed();
        }
        ArrayNode values = Json.array();
        for (int i = 0; i < commands.size(); i++) {
            values.add(RedisValues.json(name(commands.get(i)), reply.elements().get(i)));
        }
        return new Reply.Succeeded<>(values);
    }

    private Reply<JsonNode> outcomeOfError(String error, boolean mayHaveRun) {
        boolean isUnavailable = UNAVAILABLE.contains(code(error));
        if (!isUnavailable) {
            connection.recordMistake(error);
        }
        return !mayHaveRun && (isUnavailable || REJECTED.contains(code(error)))
                ? DatabaseConnection.failed(ErrorCode.ABORT, error)
                : DatabaseConnection.indeterminate(error);
    }

    private static String code(String error) {
        return error.split(" ", 2)[0];
    }

    private static List<JsonNode> command(String... words) {
        return Arrays.stream(words).map(TextValues::ofString).toList();
    }

    private static String name(List<JsonNode> command) {
        return TextValues.text(command.get(0)).toUpperCase(Locale.ROOT);
    }

    private void send(List<JsonNode> words, Consumer<RedisReply> next) {
        ByteArrayOutputStream command = new ByteArrayOutputStream();
        command.writeBytes(line("*" + words.size()));
        for (JsonNode word : words) {
            byte[] bytes = TextValues.bytes(word);
            command.writeBytes(line("$" + bytes.length));
            command.writeBytes(bytes);
            command.writeBytes(line(""));
        }
        connection.send(command.toByteArray());
        RedisReply.read(connection, next);
    }

    private static byte[] line(String text) {
        return (text + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }
}
