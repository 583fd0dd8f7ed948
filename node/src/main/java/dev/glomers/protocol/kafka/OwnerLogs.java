package dev.glomers.protocol.kafka;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.protocol.kafka.Kafka.Answer;
import dev.glomers.service.Countdown;
import dev.glomers.service.WriteAheadLog;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Every key has one owner, which its hash chooses. The owner keeps the log in memory, and assigns offsets without gaps.
 * Other nodes forward requests to the owner, in batches ({@link RequestForwarding}).
 *
 * <p>If an owner is unreachable, polls return the messages of the other owners, and clients get error 11 for sends that
 * have not left this node, and for lists of committed offsets. A send that has left may have succeeded, so it ends in a
 * timeout. The node keeps committed offsets until the owner has them.
 *
 * <p>Each request or batch that changes something first goes to a {@link WriteAheadLog}. A restarted node executes these
 * again, which also restores its answers to the last batches.
 */
final class OwnerLogs implements LogStrategy {
    private static final List<String> CHANGES = List.of("send", "commit_offsets");

    private final Node node;
    private final WriteAheadLog changes;
    /** The logs of this node's keys. */
    private final Map<String, List<JsonNode>> logs = new LinkedHashMap<>();
    /** The committed offsets of this node's keys, and those that its clients have committed for any key. */
    private final LogStrategy.CommittedOffsets committed = new LogStrategy.CommittedOffsets();

    private final Map<String, RequestForwarding> others = new LinkedHashMap<>();
    /**
     * A sender waits for an answer before it sends the next batch, so an owner remembers only the last answer to each
     * life of a sender.
     */
    private final Map<Sender, LastBatch> lastBatches = new LinkedHashMap<>();

    private record Sender(String peer, long life) {}

    private record Batch(Sender sender, long number, List<Supplier<JsonNode>> requests) {}

    private record LastBatch(long number, ObjectNode answer) {}

    OwnerLogs(Node node, Duration batchDelay, WriteAheadLog.Medium medium) {
        this.node = node;
        this.changes = new WriteAheadLog(node, medium);
        long life = node.newLife();
        node.peers().forEach(peer -> others.put(peer, new RequestForwarding(node, peer, life, batchDelay)));
        node.on(RequestForwarding.TYPE, this::receiveBatch);
        node.on(RequestForwarding.ANSWER_TYPE, answer -> {
            Fields.requirePeer(node, answer);
            Objects.requireNonNull(others.get(answer.src())).receiveAnswer(answer);
        });
        changes.read().forEach(this::redo);
    }

    private void logChange(String src, ObjectNode body) {
        changes.append(Json.object().put("src", src).set("body", body));
    }

    private void redo(JsonNode change) {
        Message message = new Message(change.path("src").stringValue(), node.id(), (ObjectNode) change.path("body"));
        switch (message.type()) {
            case RequestForwarding.TYPE -> execute(readBatch(message));
            case "send" -> append(Fields.text(message, "key"), Fields.any(message, "msg"));
            default -> commit(Kafka.offsets(message, Kafka.OFFSETS));
        }
    }

    @Override
    public void send(String key, JsonNode message, Answer<Long> answer) {
        RequestForwarding owner = others.get(owner(key));
        ObjectNode request = Json.body("send").put("key", key).set("msg", message);
        if (owner == null) {
            logChange(node.id(), request);
            answer.done(append(key, message));
            return;
        }
        owner.send(request, result -> {
            if (result.isPresent()) {
                answer.done(result.get().longValue());
            } else {
                answer.refused(unreachable());
            }
        });
    }

    private long append(String key, JsonNode message) {
        List<JsonNode> log = logs.computeIfAbsent(key, absent -> new ArrayList<>());
        log.add(message);
        return log.size() - 1L;
    }

    @Override
    public void poll(SortedMap<String, Long> offsets, Answer<SortedMap<String, ArrayNode>> answer) {
        Map<String, ObjectNode> requests = new LinkedHashMap<>();
        offsets.forEach((key, from) -> requests.computeIfAbsent(owner(key), absent -> Json.body("poll"))
                .withObject("/offsets")
                .put(key, from));
        readFromOwners(requests, results -> {
            if (results.isEmpty() && !requests.isEmpty()) {
                answer.refused(unreachable());
                return;
            }
            SortedMap<String, ArrayNode> found = new TreeMap<>();
            results.forEach(result ->
                    result.properties().forEach(each -> found.put(each.getKey(), (ArrayNode) each.getValue())));
            answer.done(found);
        });
    }

    private ObjectNode messages(SortedMap<String, Long> offsets) {
        ObjectNode found = Json.object();
        offsets.forEach((key, from) -> {
            List<JsonNode> log = logs.getOrDefault(key, List.of());
            ArrayNode entries = found.putArray(key);
            for (long offset = from; offset < log.size(); offset++) {
                entries.addArray().add(offset).add(log.get((int) offset));
            }
        });
        return found;
    }

    @Override
    public void commit(SortedMap<String, Long> offsets, Runnable done) {
        logChange(node.id(), Kafka.body("commit_offsets", offsets));
        commit(offsets);
        done.run();
    }

    private void commit(SortedMap<String, Long> offsets) {
        offsets.forEach((key, offset) -> {
            RequestForwarding owner = others.get(owner(key));
            if (committed.add(key, offset) && owner != null) {
                owner.commit(key, offset);
            }
        });
    }

    @Override
    public void listCommitted(List<String> keys, Answer<SortedMap<String, Long>> answer) {
        Map<String, ObjectNode> requests = new LinkedHashMap<>();
        keys.forEach(key -> requests.computeIfAbsent(owner(key), absent -> Json.body("list_committed_offsets"))
                .withArray("keys")
                .add(key));
        readFromOwners(requests, results -> {
            if (results.size() < requests.size()) {
                // A client that gets no offset for a key starts from the beginning.
                answer.refused(unreachable());
                return;
            }
            SortedMap<String, Long> found = committed.get(keys);
            results.forEach(result -> result.properties()
                    .forEach(each -> found.merge(each.getKey(), each.getValue().longValue(), Math::max)));
            answer.done(found);
        });
    }

    /** Sends each owner its request, and calls back once, with the results of the reachable owners. */
    private void readFromOwners(Map<String, ObjectNode> requests, Consumer<List<JsonNode>> callback) {
        List<JsonNode> results = new ArrayList<>();
        Countdown open = new Countdown(requests.size(), () -> callback.accept(results));
        requests.forEach((owner, request) -> {
            RequestForwarding other = others.get(owner);
            if (other == null) {
                results.add(read(new Message(owner, owner, request)).get());
                open.ended();
            } else {
                other.read(request, result -> {
                    result.ifPresent(results::add);
                    open.ended();
                });
            }
        });
    }

    /** The hash code of a string is specified, so it is the same on all nodes. */
    private String owner(String key) {
        return node.nodeIds().get(Math.floorMod(key.hashCode(), node.nodeIds().size()));
    }

    private static RpcError unreachable() {
        return new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "the owner of this key can't be reached");
    }

    /**
     * Executes each batch of {@link RequestForwarding} once. Repeats the answer if the last one comes again, and
     * ignores older ones.
     */
    private void receiveBatch(Message message) {
        Fields.requirePeer(node, message);
        // Read everything before any change: a malformed batch must have no effect.
        Batch batch = readBatch(message);
        LastBatch last = lastBatches.get(batch.sender);
        if (last == null || batch.number > last.number) {
            if (Fields.array(message, "requests")
                    .valueStream()
                    .anyMatch(each -> CHANGES.contains(each.path("type").asString()))) {
                logChange(message.src(), message.body());
            }
            last = execute(batch);
        }
        if (batch.number == last.number) {
            node.send(message.src(), last.answer);
        }
    }

    private Batch readBatch(Message message) {
        Sender sender = new Sender(message.src(), Fields.integer(message, "life"));
        long number = Fields.integer(message, "number");
        List<Supplier<JsonNode>> requests = new ArrayList<>();
        for (JsonNode each : Fields.array(message, "requests")) {
            if (!(each instanceof ObjectNode body)) {
                throw Fields.malformed(message, "requests", "an array of requests", each);
            }
            requests.add(read(new Message(message.src(), message.dest(), body)));
        }
        return new Batch(sender, number, requests);
    }

    private LastBatch execute(Batch batch) {
        ObjectNode answer = Json.body(RequestForwarding.ANSWER_TYPE);
        ArrayNode results = answer.put("life", batch.sender.life)
                .put("number", batch.number)
                .putArray("results");
        batch.requests.forEach(each -> results.add(each.get()));
        LastBatch last = new LastBatch(batch.number, answer);
        lastBatches.put(batch.sender, last);
        return last;
    }

    /**
     * Reads a request about this node's keys. The supplier executes it, and returns an offset for a send, messages
     * by key for a poll, offsets by key for a list, and null for a commit.
     */
    private Supplier<JsonNode> read(Message request) {
        switch (request.type()) {
            case "send" -> {
                String key = Fields.text(request, "key");
                JsonNode message = Fields.any(request, "msg");
                return () -> LongNode.valueOf(append(key, message));
            }
            case "poll" -> {
                SortedMap<String, Long> offsets = Kafka.offsets(request, Kafka.OFFSETS);
                return () -> messages(offsets);
            }
            case "commit_offsets" -> {
                SortedMap<String, Long> offsets = Kafka.offsets(request, Kafka.OFFSETS);
                return () -> {
                    offsets.forEach(committed::add);
                    return NullNode.getInstance();
                };
            }
            case "list_committed_offsets" -> {
                List<String> keys = Kafka.keys(request);
                return () -> Kafka.json(committed.get(keys));
            }
            default -> {
                JsonNode type = request.body().get("type");
                throw Fields.malformed(request, "type", "a request of kafka", type);
            }
        }
    }
}
