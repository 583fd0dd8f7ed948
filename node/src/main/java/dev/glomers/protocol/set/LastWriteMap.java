package dev.glomers.protocol.set;

import dev.glomers.node.Backoff;
import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.node.RpcOutcome;
import dev.glomers.program.Program;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A map in which the last write wins: {@code write {key: text, value: any}} is answered with {@code write_ok {}}, and
 * {@code read {}} with {@code read_ok {values: {key: value}}}. Nodes answer at once, and converge eventually.
 *
 * <p>Each value has a logical time, greater than all times that its node knew, and the node's name. The greatest tuple
 * wins. A node stores a value before it replies, and retransmits it to every other node until that node has stored it,
 * too.
 */
public final class LastWriteMap implements Protocol {
    public static final Program PROGRAM = new Program(
            "lww-map", "Keeps a map in which the last write wins.", List.of(), arguments -> new LastWriteMap());

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));
    /** The highest logical time. No node writes this often, and doubles are exact up to this value. */
    private static final long LAST_TIME = (1L << 53) - 1;

    private static final String STORED = "map";
    private static final String ENTRIES = "entries";

    /** For each key {@code [time, node, value]}. */
    private final ObjectNode entries = Json.object();

    private LastWriteMap() {}

    @Override
    public void start(Node node) {
        node.storage().read(STORED).ifPresent(stored -> merge((ObjectNode) stored));
        if (!entries.isEmpty()) {
            // Retransmissions do not survive a restart, and a peer may still lack these entries.
            node.peers().forEach(peer -> tell(node, peer, entries.deepCopy()));
        }
        node.on("write", request -> {
            long latest = entries.valueStream()
                    .mapToLong(entry -> entry.path(0).asLong())
                    .max()
                    .orElse(0);
            ObjectNode written = Json.object();
            written.putArray(Json.asKey(Fields.text(request, "key")))
                    .add(latest + 1)
                    .add(node.id())
                    .add(Fields.any(request, "value"));
            merge(written);
            store(node);
            node.peers().forEach(peer -> tell(node, peer, written));
            node.reply(request, Json.body("write_ok"));
        });
        node.on("read", request -> {
            ObjectNode reply = Json.body("read_ok");
            ObjectNode values = reply.putObject("values");
            entries.forEachEntry((key, entry) -> values.set(key, entry.path(2)));
            node.reply(request, reply);
        });
        node.on("merge", request -> {
            Fields.requirePeer(node, request);
            merge(valid(request));
            store(node);
            node.reply(request, Json.body("merge_ok"));
        });
    }

    private static ObjectNode valid(Message message) {
        ObjectNode all = Fields.object(message, ENTRIES);
        for (JsonNode entry : all) {
            if (entry.size() != 3
                    || !Json.isNatural(entry.path(0), LAST_TIME)
                    || !entry.path(1).isString()) {
                throw Fields.malformed(message, ENTRIES, "[time, node, value] for each key", entry);
            }
        }
        return all;
    }

    private void merge(ObjectNode others) {
        others.forEachEntry((key, entry) -> {
            JsonNode known = entries.path(key);
            int later = Long.compare(entry.path(0).asLong(), known.path(0).asLong(0));
            if (later > 0
                    || later == 0
                            && entry.path(1)
                                            .asString("")
                                            .compareTo(known.path(1).asString(""))
                                    > 0) {
                entries.set(key, entry);
            }
        });
    }

    private void store(Node node) {
        node.storage().write(STORED, entries.deepCopy());
        node.storage().sync();
    }

    private static void tell(Node node, String peer, ObjectNode entries) {
        node.rpcUntilAnswered(peer, Json.body("merge").set(ENTRIES, entries), BACKOFF, outcome -> {
            if (outcome instanceof RpcOutcome.Failed) {
                // The peer has just restarted, and has not received init yet.
                node.after(BACKOFF.max(), () -> tell(node, peer, entries));
            }
        });
    }
}
