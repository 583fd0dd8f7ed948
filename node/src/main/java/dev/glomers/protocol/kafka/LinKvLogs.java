package dev.glomers.protocol.kafka;

import dev.glomers.node.Node;
import dev.glomers.protocol.kafka.Kafka.Answer;
import dev.glomers.service.Countdown;
import dev.glomers.service.KeyValue;
import dev.glomers.service.KeyValueOutcome;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.RpcError;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.StringNode;

/**
 * Keeps logs and offsets in Maelstrom's lin-kv. Nodes never talk to each other, so partitions have no effect, and kills
 * lose nothing.
 */
final class LinKvLogs implements LogStrategy {
    private final Node node;
    private final KeyValue store;
    private final Map<String, ChunkedLog> logs = new LinkedHashMap<>();
    private final Map<String, StoredOffset> committed = new LinkedHashMap<>();
    private final String idPrefix;
    private long sends;

    LinKvLogs(Node node) {
        this.node = node;
        this.store = KeyValue.linearizable(node);
        this.idPrefix = node.id() + "/" + node.newLife() + "/";
    }

    @Override
    public void send(String key, JsonNode message, Answer<Long> answer) {
        ChunkedLog log = logs.computeIfAbsent(key, absent -> new ChunkedLog(node, store, key));
        log.append(message, StringNode.valueOf(idPrefix + sends++), answer::done);
    }

    @Override
    public void poll(SortedMap<String, Long> offsets, Answer<SortedMap<String, ArrayNode>> answer) {
        SortedMap<String, ArrayNode> found = new TreeMap<>();
        Countdown unread = new Countdown(offsets.size(), () -> {
            if (found.isEmpty() && !offsets.isEmpty()) {
                answer.refused(noReply());
            } else {
                answer.done(found);
            }
        });
        offsets.forEach((key, from) -> read(key, from, entries -> {
            entries.ifPresent(some -> found.put(key, some));
            unread.ended();
        }));
    }

    /**
     * Reads {@code [offset, message]} from an offset to the end of its chunk. Calls back with nothing if the service
     * does not reply.
     */
    private void read(String key, long from, Consumer<Optional<ArrayNode>> callback) {
        long chunk = from / ChunkedLog.CHUNK;
        ChunkedLog.register(store, key, chunk).read(outcome -> {
            ArrayNode entries = Json.array();
            if (outcome instanceof KeyValueOutcome.Found found) {
                for (int i = (int) (from % ChunkedLog.CHUNK); i < found.value().size(); i++) {
                    JsonNode message = found.value().get(i).path(0);
                    entries.addArray().add(chunk * ChunkedLog.CHUNK + i).add(message);
                }
            }
            boolean isKnown = outcome instanceof KeyValueOutcome.Found || outcome instanceof KeyValueOutcome.Absent;
            callback.accept(isKnown ? Optional.of(entries) : Optional.empty());
        });
    }

    @Override
    public void commit(SortedMap<String, Long> offsets, Runnable done) {
        Countdown unwritten = new Countdown(offsets.size(), done);
        offsets.forEach((key, offset) -> {
            StoredOffset register =
                    committed.computeIfAbsent(key, absent -> new StoredOffset(node, committedRegister(key)));
            register.raise(offset, unwritten::ended);
        });
    }

    @Override
    public void listCommitted(List<String> keys, Answer<SortedMap<String, Long>> answer) {
        Set<String> unknown = new LinkedHashSet<>(keys);
        SortedMap<String, Long> found = new TreeMap<>();
        Countdown unread = new Countdown(unknown.size(), () -> {
            if (unknown.isEmpty()) {
                answer.done(found);
            } else {
                answer.refused(noReply());
            }
        });
        unknown.forEach(key -> {
            KeyValue.Register register = committedRegister(key);
            register.read(outcome -> {
                if (outcome instanceof KeyValueOutcome.Found offset) {
                    found.put(key, offset.value().longValue());
                    unknown.remove(key);
                } else if (outcome instanceof KeyValueOutcome.Absent) {
                    unknown.remove(key);
                }
                unread.ended();
            });
        });
    }

    private KeyValue.Register committedRegister(String key) {
        return store.register(Json.array().add("committed").add(key));
    }

    private static RpcError noReply() {
        return new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "no reply from lin-kv");
    }
}
