package dev.glomers.protocol.epoch;

import dev.glomers.node.Node;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What the parts of {@link Replication} share: the logs, the peers, and this node's position in the tree. */
final class ReplicationState {
    final Node node;
    final EpochTiming timing;
    final TreePosition position;
    /** All other nodes, in the order of {@code init}. */
    final List<Peer> peers;
    /** This node's index in the list of nodes. */
    final int rank;

    private final Replication.Receiver receiver;
    private final Map<String, Peer> peersById = new LinkedHashMap<>();
    /** The logs of all nodes. Each is complete up to its last item here. */
    private final Map<String, List<Item>> logs = new LinkedHashMap<>();

    private final VersionVector version = new VersionVector();
    private final long life;
    private final String ownLog;
    /** Creates the item of {@link #appendLater}; null if there is none. */
    private @Nullable Supplier<JsonNode> unappended;

    /** @param createdNanos when it was appended, by this node's clock; an estimate for items of other nodes */
    private record Item(JsonNode value, long createdNanos) {}

    ReplicationState(Node node, Duration maxLatency, Replication.Receiver receiver) {
        this.node = node;
        this.receiver = receiver;
        this.timing = new EpochTiming(maxLatency);
        this.life = node.newLife();
        // Each life has its own log, since a restarted node doesn't know where its old log ends.
        this.ownLog = node.id() + "." + Long.toString(life, Character.MAX_RADIX);
        List<String> ids = node.nodeIds();
        node.peers().forEach(id -> peersById.put(id, new Peer(id, ids.indexOf(id))));
        this.peers = List.copyOf(peersById.values());
        this.rank = ids.indexOf(node.id());
        this.position = new TreePosition(rank, ids.size(), rank == 0 ? null : peers.get(0));
    }

    private static String writer(String log) {
        return log.substring(0, Math.max(0, log.lastIndexOf('.')));
    }

    boolean isLog(String name) {
        String writer = writer(name);
        return writer.equals(node.id()) || peersById.containsKey(writer);
    }

    long now() {
        return node.nowNanos();
    }

    @Nullable
    Peer peer(String id) {
        return peersById.get(id);
    }

    /** The items that this node has. */
    VersionVector version() {
        return version;
    }

    void append(JsonNode item) {
        append(ownLog, item, now());
    }

    private void append(String log, JsonNode value, long createdNanos) {
        List<Item> items = logs.computeIfAbsent(log, key -> new ArrayList<>());
        items.add(new Item(value, createdNanos));
        version.set(log, items.size());
    }

    /** Returns false if such an item waits already. */
    boolean appendLater(Supplier<JsonNode> item) {
        boolean isFirst = unappended == null;
        unappended = item;
        return isFirst;
    }

    /** Appends the item of {@link #appendLater}. */
    void appendPending() {
        Supplier<JsonNode> due = unappended;
        if (due != null) {
            unappended = null;
            append(due.get());
        }
    }

    boolean hasNewItemsFor(Peer peer) {
        return unappended != null || !peer.sent().covers(version);
    }

    /**
     * Adds the new items of these slices to the logs, and gives them to the protocol. Returns whether there were any.
     */
    boolean add(List<EpochMessage.Slice> slices, long createdNanos) {
        boolean hasNewItems = false;
        for (EpochMessage.Slice slice : slices) {
            int known = version.count(slice.log()) - slice.first();
            // After a gap, the other node sends the items again.
            if (known < 0 || known >= slice.values().size() || slice.log().equals(ownLog)) {
                continue;
            }
            hasNewItems = true;
            List<JsonNode> news = slice.values().subList(known, slice.values().size());
            news.forEach(value -> append(slice.log(), value, createdNanos));
            news.forEach(value -> receive(writer(slice.log()), value));
        }
        return hasNewItems;
    }

    private void receive(String writer, JsonNode value) {
        try {
            receiver.receive(writer, value);
        } catch (RuntimeException e) {
            // Other nodes may be able to read the item, so it must still be passed on.
            node.log("ignored an item of " + writer + ": " + e);
        }
    }

    /** A message with all items that the peer will lack after the previous messages. */
    ObjectNode messageWithItems(EpochMessage.Kind kind, Peer peer) {
        appendPending();
        ObjectNode message = message(kind);
        ObjectNode missing = Json.object();
        long oldestNanos = now();
        for (Map.Entry<String, List<Item>> log : logs.entrySet()) {
            List<Item> items = log.getValue();
            int first = peer.sent().count(log.getKey());
            if (first < items.size()) {
                ArrayNode slice = missing.putArray(log.getKey()).add(first);
                for (Item item : items.subList(first, items.size())) {
                    slice.add(item.value);
                    oldestNanos = Math.min(oldestNanos, item.createdNanos);
                }
            }
        }
        peer.sentUpTo(version, now());
        return missing.isEmpty()
                ? message
                : message.put("age", EpochMessage.micros(now() - oldestNanos)).set("logs", missing);
    }

    ObjectNode message(EpochMessage.Kind kind) {
        EpochMessage.Route route = position.route();
        ObjectNode body = Json.body(EpochMessage.TYPE).put("kind", kind.text()).put("life", life);
        body.put("hub", route.hub()).put("beat", route.beat()).put("depth", route.depth());
        if (route.isSearching()) {
            body.put("searching", true);
        }
        return body.set("have", version.toJson());
    }

    void send(Peer peer, ObjectNode message) {
        node.send(peer.id, message);
    }
}
