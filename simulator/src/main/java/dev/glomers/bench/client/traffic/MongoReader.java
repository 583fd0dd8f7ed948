package dev.glomers.bench.client.traffic;

import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a connection to MongoDB. The first field of a command's document is its name, and has the collection.
 *
 * @see <a href="https://www.mongodb.com/docs/manual/reference/mongodb-wire-protocol/">Wire Protocol</a>
 */
final class MongoReader implements ConnectionReader {
    // The header has four numbers of four bytes, of which the first is the length.
    private static final int REQUEST_ID = 4;
    private static final int RESPONSE_TO = 8;
    private static final int OP_CODE = 12;
    private static final int HEADER = 16;

    /** Since MongoDB 3.6, drivers send only their first hello in this form. */
    private static final long OP_QUERY = 2004;

    private static final long OP_COMPRESSED = 2012;
    private static final long OP_MSG = 2013;
    private static final int CHECKSUM_PRESENT = 1;

    /** The fields that say what a command selects and changes. */
    private static final List<String> SHOWN =
            List.of("filter", "query", "update", "pipeline", "documents", "updates", "deletes");

    private final Frames requests = frames();
    private final Frames replies = frames();
    private final Map<String, Transaction> transactions;

    /** The writes and the commits, by the ids of their messages. */
    private final Map<Long, Request> unanswered = new TreeMap<>();

    /** @param verb the name in lower case, since drivers differ in that */
    private record Request(String verb, String collection, JsonNode body, Optional<Transaction> transaction) {}

    /** @param transactions the current one of each session, which all connections share */
    MongoReader(Map<String, Transaction> transactions) {
        this.transactions = transactions;
    }

    private static Frames frames() {
        return new Frames(HEADER, header -> field(header, 0));
    }

    private static long field(String message, int offset) {
        return Frames.littleEndian(message, offset, Integer.BYTES);
    }

    static boolean isMessage(String payload) {
        return payload.length() >= HEADER && List.of(OP_QUERY, OP_MSG).contains(field(payload, OP_CODE));
    }

    @Override
    public List<Command> sent(String payload) {
        return requests.add(payload).stream().map(this::command).toList();
    }

    private Command command(String message) {
        long code = field(message, OP_CODE);
        if (code != OP_MSG && code != OP_QUERY) {
            throw new Unreadable(code == OP_COMPRESSED ? Traffic.COMPRESSION : Traffic.UNKNOWN);
        }
        ObjectNode body = code == OP_MSG ? body(message) : bodyOfQuery(message);
        String name = body.propertyNames().stream().findFirst().orElse("");
        JsonNode first = body.path(name);
        Request request = new Request(
                name.toLowerCase(Locale.ROOT), first.isString() ? first.stringValue() : "", body, transactionOf(body));
        Access access = access(request);
        if (access == Access.NONE) {
            return Command.HANDSHAKE;
        }
        if (access == Access.WRITE || access == Access.COMMIT) {
            unanswered.put(field(message, REQUEST_ID), request);
        }
        String details = SHOWN.stream()
                .map(body::path)
                .filter(JsonNode::isContainer)
                .map(JsonNode::toString)
                .collect(Collectors.joining(" "));
        return new Command(
                (name + " " + request.collection + " " + details).strip(),
                request.transaction.map(open -> open.sent(access)).orElse(access),
                request.collection);
    }

    private Optional<Transaction> transactionOf(JsonNode body) {
        String session = body.path("lsid").toString();
        if (body.has("startTransaction")) {
            Transaction started = new Transaction();
            started.setOpen(true);
            transactions.put(session, started);
        }
        // Each command of a transaction has autocommit: false.
        return body.has("autocommit") ? Optional.ofNullable(transactions.get(session)) : Optional.empty();
    }

    private static Access access(Request request) {
        return switch (request.verb) {
            case "hello",
                    "ismaster",
                    "saslstart",
                    "saslcontinue",
                    "authenticate",
                    "ping",
                    "buildinfo",
                    "getparameter",
                    "endsessions",
                    "killcursors",
                    "listcollections",
                    "listindexes",
                    "create",
                    "createindexes" -> Access.NONE;
            case "find", "getmore", "count", "distinct" -> Access.READ;
            case "aggregate" ->
                request.body.path("pipeline").valueStream().anyMatch(stage -> stage.has("$out") || stage.has("$merge"))
                        ? Access.WRITE
                        : Access.READ;
            case "committransaction" -> Access.COMMIT;
            case "aborttransaction" -> Access.ROLLBACK;
            default -> Access.WRITE;
        };
    }

    @Override
    public List<Effect> received(String payload) {
        List<Effect> committed = new ArrayList<>();
        for (String message : replies.add(payload)) {
            Request request = unanswered.remove(field(message, RESPONSE_TO));
            if (request != null && field(message, OP_CODE) == OP_MSG) {
                committed.addAll(complete(request, body(message)));
            }
        }
        return committed;
    }

    private static List<Effect> complete(Request request, JsonNode reply) {
        if (reply.path("ok").asInt(0) != 1) {
            return List.of();
        }
        Transaction transaction = request.transaction.orElseGet(Transaction::new);
        effects(request, reply).forEach(transaction::add);
        return request.transaction.isEmpty() || access(request) == Access.COMMIT ? transaction.commit() : List.of();
    }

    private static List<Effect> effects(Request request, JsonNode reply) {
        String target = request.collection;
        return switch (request.verb) {
            case "insert" ->
                List.of(new Effect(Effect.Kind.INSERT, target, reply.path("n").asLong(0)));
            case "delete" ->
                List.of(new Effect(Effect.Kind.DELETE, target, reply.path("n").asLong(0)));
            case "update" ->
                List.of(
                        new Effect(
                                Effect.Kind.INSERT,
                                target,
                                reply.path("upserted").size()),
                        new Effect(
                                Effect.Kind.UPDATE,
                                target,
                                reply.path("nModified").asLong(0)));
            case "findandmodify" -> {
                JsonNode outcome = reply.path("lastErrorObject");
                Effect.Kind ofExisting = request.body.has("update") ? Effect.Kind.UPDATE : Effect.Kind.DELETE;
                yield List.of(new Effect(
                        outcome.has("upserted") ? Effect.Kind.INSERT : ofExisting,
                        target,
                        outcome.path("n").asLong(0)));
            }
            default -> List.of();
        };
    }

    /** The sections of a message are its body, and named sequences of documents that stand for arrays in the body. */
    private static ObjectNode body(String message) {
        Bson input = new Bson(message, HEADER);
        int end = message.length() - ((input.number(4) & CHECKSUM_PRESENT) == 0 ? 0 : Integer.BYTES);
        ObjectNode body = Json.object();
        ObjectNode sequences = Json.object();
        while (input.position() < end) {
            if (input.number(1) == 0) {
                body = input.document();
            } else {
                long endOfSequence = input.position() + input.number(4);
                ArrayNode documents = sequences.putArray(input.name());
                while (input.position() < endOfSequence) {
                    documents.add(input.document());
                }
            }
        }
        return body.setAll(sequences);
    }

    /** Flags, the name of a collection and two numbers precede the document. */
    private static ObjectNode bodyOfQuery(String message) {
        return new Bson(message, message.indexOf('\0', HEADER + Integer.BYTES) + 1 + 2 * Integer.BYTES).document();
    }
}
