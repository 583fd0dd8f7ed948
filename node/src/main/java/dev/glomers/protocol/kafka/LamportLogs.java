package dev.glomers.protocol.kafka;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.protocol.epoch.Replication;
import dev.glomers.protocol.kafka.Kafka.Answer;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Every node assigns offsets without asking the others: the tick of its logical clock × the number of nodes + the
 * node's index in the list. So no two nodes assign the same offset. The node answers at once, and sends the message to
 * the others later ({@link Replication}).
 *
 * <p>A poll must not skip a message that arrives late with a lower offset. So nodes also send each other the time of
 * their clocks. The lowest clock of all nodes is the watermark. All messages before it have arrived, and polls return
 * only these. So while a node is unreachable, polls return no new messages.
 *
 * <p>A node without messages of its own would hold back the watermark. So when it receives a message that is not older
 * than the last time that it sent, it sends its time again.
 *
 * @see <a href="https://lamport.azurewebsites.net/pubs/time-clocks.pdf">Lamport, Time, Clocks, and the Ordering of
 *     Events in a Distributed System</a>
 */
final class LamportLogs implements LogStrategy {
    private final Node node;
    private final int nodeCount;
    private final int index;
    private final Replication replication;
    /** The messages of each key by offset. They may arrive in any order, and most offsets have no message. */
    private final Map<String, TreeMap<Long, JsonNode>> logs = new LinkedHashMap<>();

    private final LogStrategy.CommittedOffsets committed = new LogStrategy.CommittedOffsets();

    /** The time of this node's clock: the tick of its next message. */
    private long tick;
    /** The last known time of the other nodes' clocks. */
    private final Map<String, Long> peerTicks = new LinkedHashMap<>();

    private long lastSentTick;
    private List<LamportItem.Sent> unsentMessages = new ArrayList<>();
    private SortedMap<String, Long> unsentCommits = new TreeMap<>();

    LamportLogs(Node node, Duration maxLatency) {
        this.node = node;
        this.nodeCount = node.nodeIds().size();
        this.index = node.nodeIds().indexOf(node.id());
        node.peers().forEach(peer -> peerTicks.put(peer, 0L));
        this.replication = new Replication(node, maxLatency, this::receive);
    }

    @Override
    public void send(String key, JsonNode message, Answer<Long> answer) {
        long offset = tick * nodeCount + index;
        tick++;
        log(key).put(offset, message);
        unsentMessages.add(new LamportItem.Sent(key, offset, message));
        replication.appendLater(this::nextItem);
        answer.done(offset);
    }

    @Override
    public void poll(SortedMap<String, Long> offsets, Answer<SortedMap<String, ArrayNode>> answer) {
        long end = watermark() * nodeCount;
        SortedMap<String, ArrayNode> found = new TreeMap<>();
        offsets.forEach((key, from) -> {
            TreeMap<Long, JsonNode> log = logs.getOrDefault(key, new TreeMap<>());
            ArrayNode entries = Json.array();
            log.subMap(from, Math.max(from, end))
                    .forEach((offset, message) -> entries.addArray().add(offset).add(message));
            found.put(key, entries);
        });
        answer.done(found);
    }

    @Override
    public void commit(SortedMap<String, Long> offsets, Runnable done) {
        offsets.forEach((key, offset) -> {
            if (committed.add(key, offset)) {
                unsentCommits.put(key, offset);
                replication.appendLater(this::nextItem);
            }
        });
        done.run();
    }

    @Override
    public void listCommitted(List<String> keys, Answer<SortedMap<String, Long>> answer) {
        answer.done(committed.get(keys));
    }

    private long watermark() {
        return peerTicks.values().stream().reduce(tick, Math::min);
    }

    private ObjectNode nextItem() {
        ObjectNode item = new LamportItem(tick, unsentMessages, unsentCommits).json();
        unsentMessages = new ArrayList<>();
        unsentCommits = new TreeMap<>();
        lastSentTick = tick;
        return item;
    }

    private void receive(String writer, JsonNode json) {
        LamportItem item = LamportItem.of(writer, node.id(), json);
        tick = Math.max(tick, item.tick());
        peerTicks.computeIfPresent(writer, (peer, before) -> Math.max(before, item.tick()));
        item.committed().forEach(committed::add);
        for (LamportItem.Sent sent : item.sends()) {
            log(sent.key()).put(sent.offset(), sent.message());
            if (sent.offset() / nodeCount >= lastSentTick) {
                replication.appendLater(this::nextItem);
            }
        }
    }

    private TreeMap<Long, JsonNode> log(String key) {
        return logs.computeIfAbsent(key, absent -> new TreeMap<>());
    }

    /**
     * What a node sends to all others: {@code {"tick": 9, "sends": [["key", offset, message], ...], "committed":
     * {"key": offset}}}. Empty parts are omitted.
     *
     * @param tick the time of the writer's clock. The writer will send no more messages from before this tick
     * @param sends new messages, ordered by offset
     * @param committed new committed offsets
     */
    record LamportItem(long tick, List<Sent> sends, SortedMap<String, Long> committed) {
        private static final long MAX_TICK = 1L << 53;

        record Sent(String key, long offset, JsonNode message) {}

        /** @throws RpcError with code 12 if the item is malformed */
        static LamportItem of(String writer, String reader, JsonNode json) {
            if (!(json instanceof ObjectNode body)) {
                throw new RpcError(ErrorCode.MALFORMED_REQUEST, "expected an item to be an object, found " + json);
            }
            Message item = new Message(writer, reader, body);
            long tick = Fields.integer(item, "tick", 0, MAX_TICK);
            List<Sent> sends = new ArrayList<>();
            if (body.has("sends")) {
                Fields.array(item, "sends").forEach(each -> sends.add(sent(item, each)));
            }
            return new LamportItem(
                    tick, sends, body.has("committed") ? Kafka.offsets(item, "committed") : new TreeMap<>());
        }

        private static Sent sent(Message item, JsonNode sent) {
            if (!(sent instanceof ArrayNode parts)
                    || parts.size() != 3
                    || !parts.get(0).isString()
                    || !Json.isNatural(parts.get(1), Long.MAX_VALUE)) {
                throw Fields.malformed(item, "sends", "arrays of [key, offset, message]", sent);
            }
            return new Sent(parts.get(0).stringValue(), parts.get(1).longValue(), parts.get(2));
        }

        ObjectNode json() {
            ObjectNode item = Json.object().put("tick", tick);
            if (!sends.isEmpty()) {
                ArrayNode array = item.putArray("sends");
                sends.forEach(each ->
                        array.addArray().add(each.key()).add(each.offset()).add(each.message()));
            }
            if (!committed.isEmpty()) {
                item.set("committed", Kafka.json(committed));
            }
            return item;
        }
    }
}
