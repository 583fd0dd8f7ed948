package dev.glomers.protocol.txn;

import dev.glomers.node.Node;
import dev.glomers.protocol.epoch.Replication;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Registers that every node has in memory. For each register, the write with the latest {@link Timestamp} wins. */
final class ReplicatedRegisters {
    private final Node node;
    private final Replication replication;
    private final long life;
    private final Map<JsonNode, Version> versions = new LinkedHashMap<>();
    /** The highest clock of all commits that this node knows. */
    private long clock;

    private record Version(Timestamp at, JsonNode value) {}

    ReplicatedRegisters(Node node, Duration maxLatency) {
        this.node = node;
        this.life = node.newLife();
        this.replication = new Replication(node, maxLatency, this::receive);
    }

    /** Returns JSON's null if the register has never been written. */
    JsonNode read(JsonNode key) {
        Version version = versions.get(key);
        return version == null ? NullNode.instance : version.value;
    }

    /** Writes all of these registers, here at once, and later on the other nodes. */
    void write(Map<JsonNode, JsonNode> values) {
        Commit commit = new Commit(new Timestamp(clock + 1, node.id(), life), values);
        apply(commit);
        replication.append(commit.toItem());
    }

    private void receive(String writer, JsonNode item) {
        Commit.of(writer, item)
                .ifPresentOrElse(this::apply, () -> node.log("ignored an item of " + writer + ", which is no commit"));
    }

    private void apply(Commit commit) {
        clock = Math.max(clock, commit.at().clock());
        commit.writes().forEach((key, value) -> {
            Version current = versions.get(key);
            if (current == null || current.at.compareTo(commit.at()) < 0) {
                versions.put(key, new Version(commit.at(), value));
            }
        });
    }

    /**
     * What a transaction last wrote to each key, sent as
     * {@code {"clock": 17, "life": 815, "writes": [[key, value], ...]}}.
     */
    record Commit(Timestamp at, Map<JsonNode, JsonNode> writes) {
        private static final long MAX_CLOCK = 1L << 53;

        ObjectNode toItem() {
            ObjectNode item = Json.object().put("clock", at.clock()).put("life", at.life());
            ArrayNode entries = item.putArray("writes");
            writes.forEach((key, value) -> entries.add(Json.array().add(key).add(value)));
            return item;
        }

        /** Reads {@link #toItem}. Empty if the item is malformed. */
        static Optional<Commit> of(String node, JsonNode item) {
            Map<JsonNode, JsonNode> writes = new LinkedHashMap<>();
            for (JsonNode entry : item.path("writes")) {
                if (entry.size() != 2) {
                    return Optional.empty();
                }
                writes.put(entry.path(0), entry.path(1));
            }
            if (!Json.isNatural(item.path("clock"), MAX_CLOCK) || !Json.isNatural(item.path("life"), MAX_CLOCK)) {
                return Optional.empty();
            }
            Timestamp at = new Timestamp(
                    item.path("clock").longValue(), node, item.path("life").longValue());
            return Optional.of(new Commit(at, writes));
        }
    }

    /**
     * The Lamport timestamp of a transaction: later than that of every transaction that its node knew. Timestamps are
     * unique.
     *
     * @param life tells apart the transactions before and after a restart of the node
     * @see <a href="https://lamport.azurewebsites.net/pubs/time-clocks.pdf">Time, Clocks, and the Ordering of
     *     Events</a>
     */
    record Timestamp(long clock, String node, long life) implements Comparable<Timestamp> {
        private static final Comparator<Timestamp> ORDER = Comparator.comparingLong(Timestamp::clock)
                .thenComparing(Timestamp::node)
                .thenComparingLong(Timestamp::life);

        @Override
        public int compareTo(Timestamp other) {
            return ORDER.compare(this, other);
        }
    }
}
