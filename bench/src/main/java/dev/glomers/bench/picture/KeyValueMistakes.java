package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Explains a wrong result by the way in which nodes used one of Maelstrom's key-value services: a node acted on a stale
 * read, or its write replaced that of another node. Each instance makes one pass over the journal.
 */
final class KeyValueMistakes {
    private static final int MAX_CAUSE_LENGTH = 200;

    private final Scene scene;
    /** The node that returned the wrong result. */
    private final String blamedNode;

    private final Map<ServiceKey, Write> lastWrites = new LinkedHashMap<>();
    private final Map<Reader, Long> lastReadNanos = new LinkedHashMap<>();
    /** The keys for which the blamed node's latest read was stale. */
    private final Map<ServiceKey, Sentences> staleReads = new LinkedHashMap<>();

    private record ServiceKey(String service, String key) {}

    private record Reader(String node, ServiceKey key) {}

    private record Write(JsonNode value, String node, long timeNanos) {}

    private KeyValueMistakes(Scene scene, String blamedNode) {
        this.scene = scene;
        this.blamedNode = blamedNode;
    }

    /** Looks for a mistake in the messages that were sent before the wrong operation completed. */
    static Optional<Sentences> before(Op wrong, Scene scene, MessageJournal journal) {
        KeyValueMistakes mistakes =
                new KeyValueMistakes(scene, scene.node(wrong.process()).orElse(""));
        Map<String, JsonNode> requests = new LinkedHashMap<>();
        for (Message message : journal.messages()) {
            Packet packet = message.packet();
            if (packet.involvesClient() || message.sentNanos() > wrong.timeNanos()) {
                continue;
            }
            JsonNode body = EventText.body(packet);
            requests.put(packet.src() + " " + body.path("msg_id"), body);
            JsonNode request = requests.get(packet.dest() + " " + body.path("in_reply_to"));
            boolean isFromService = !scene.nodes().contains(packet.src());
            if (request != null && isFromService) {
                Optional<Sentences> lostUpdate = mistakes.onResponse(request, message, body);
                if (lostUpdate.isPresent()) {
                    return lostUpdate;
                }
            }
        }
        // If the journal is incomplete, a later read may have returned the current value.
        return journal.unseen() > 0
                ? Optional.empty()
                : mistakes.staleReads.values().stream().findFirst();
    }

    /** Records a service's response, and returns advice if it acknowledges a write that loses another node's update. */
    private Optional<Sentences> onResponse(JsonNode request, Message response, JsonNode responseBody) {
        Packet packet = response.packet();
        String type = request.path("type").asString("");
        Reader reader = new Reader(
                packet.dest(), new ServiceKey(packet.src(), request.path("key").asString("")));
        if (type.equals("read")) {
            onRead(reader, responseBody, response.sentNanos());
            return Optional.empty();
        }
        if (!packet.type().equals(type + "_ok")) {
            return Optional.empty();
        }
        Write write = new Write(request.path(type.equals("cas") ? "to" : "value"), reader.node, response.sentNanos());
        Write replaced = lastWrites.get(reader.key);
        if (type.equals("write") && replaced != null && lastReadWasBefore(reader, replaced) && loses(write, replaced)) {
            String cause = "%s's write to key %s of %s replaced what %s had written there since %1$s read it"
                    .formatted(reader.node, reader.key.key, reader.key.service, replaced.node);
            return Optional.of(Sentences.withHint(
                    cause,
                    "if the new value depends on that read, use cas instead of write, and read again if it fails"));
        }
        // A cas that changes nothing also succeeds where the value is stale.
        if (!write.value.equals(request.path("from"))) {
            lastWrites.put(reader.key, write);
        }
        return Optional.empty();
    }

    private void onRead(Reader reader, JsonNode responseBody, long timeNanos) {
        lastReadNanos.put(reader, timeNanos);
        if (!reader.node.equals(blamedNode)) {
            return;
        }
        staleReads.remove(reader.key);
        Write newest = lastWrites.get(reader.key);
        if (newest != null && !newest.value.equals(responseBody.path("value"))) {
            String cause = "%s gave %s an old value of key %s, %s instead of %s, which its consistency model allows"
                    .formatted(reader.key.service, blamedNode, reader.key.key, responseBody.get("value"), newest.value);
            staleReads.put(
                    reader.key,
                    Sentences.withHint(
                            Cut.at(cause, MAX_CAUSE_LENGTH),
                            "if this read must be current, write a new value to any key before it"));
        }
    }

    private boolean lastReadWasBefore(Reader reader, Write write) {
        Long readNanos = lastReadNanos.get(reader);
        return readNanos != null && readNanos < write.timeNanos;
    }

    /** Whether a list lacks elements of the list that it replaces, or two nodes changed the sum of a counter. */
    private boolean loses(Write write, Write replaced) {
        if (replaced.value.isArray()) {
            Set<JsonNode> kept = new LinkedHashSet<>();
            write.value.forEach(kept::add);
            return !replaced.value.valueStream().allMatch(kept::contains);
        }
        return write.value.isNumber()
                && !replaced.node.equals(write.node)
                && scene.history().has("add");
    }
}
