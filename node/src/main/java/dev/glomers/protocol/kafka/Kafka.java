package dev.glomers.protocol.kafka;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.program.Arguments;
import dev.glomers.program.Parameter;
import dev.glomers.program.Program;
import dev.glomers.service.ClientReply;
import dev.glomers.service.WriteAheadLog;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Append-only logs of messages, one for each key, and for each key the offset up to which clients have processed it.
 *
 * <ul>
 *   <li>{@code send {key: string, msg: any}} is answered with {@code send_ok {offset}}.
 *   <li>{@code poll {offsets: {key: from}}} is answered with {@code poll_ok {msgs: {key: [[offset, msg], ...]}}}: for
 *       each key some of the messages from this offset on, without gaps.
 *   <li>{@code commit_offsets {offsets: {key: offset}}} is answered with {@code commit_offsets_ok {}}.
 *   <li>{@code list_committed_offsets {keys: [key]}} is answered with {@code list_committed_offsets_ok {offsets: {key:
 *       offset}}}. An offset may be older than the last one that was committed.
 * </ul>
 *
 * <p>Replies omit keys without messages or offsets. Offsets are 64-bit integers from 0.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md#workload-kafka">workload kafka</a>
 */
public record Kafka(Arguments arguments) implements Protocol {
    private static final Parameter<Strategy> STRATEGY =
            Parameter.choice("strategy", Strategy.LAMPORT, "who assigns offsets, and where the logs are");
    private static final Parameter<Duration> MAX_LATENCY = Parameter.duration(
            "max-latency", Duration.ofMillis(100), "lamport: how long it may take until every node has a message");
    private static final Parameter<Duration> BATCH_DELAY = Parameter.duration(
            "batch-delay", Duration.ofMillis(2), "owner: how long a request waits for other requests to the same node");
    private static final Parameter<WriteAheadLog.Medium> KEEP_IN = Parameter.choice(
            "keep-in", WriteAheadLog.Medium.MEMORY, "owner: where a node keeps its logs and committed offsets");

    public static final Program PROGRAM = new Program(
            "kafka",
            "Keeps append-only logs, one for each key.",
            List.of(STRATEGY, MAX_LATENCY, BATCH_DELAY, KEEP_IN),
            Kafka::new);

    static final String OFFSETS = "offsets";
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    enum Strategy {
        LAMPORT,
        OWNER,
        LIN_KV
    }

    @Override
    public void start(Node node) {
        LogStrategy logs = switch (arguments.get(STRATEGY)) {
            case LAMPORT -> new LamportLogs(node, arguments.get(MAX_LATENCY));
            case OWNER -> new OwnerLogs(node, arguments.get(BATCH_DELAY), arguments.get(KEEP_IN));
            case LIN_KV -> new LinKvLogs(node);
        };
        node.on("send", request -> {
            String key = Fields.text(request, "key");
            JsonNode message = Fields.any(request, "msg");
            logs.send(
                    key,
                    message,
                    answer(node, request, offset -> Json.body("send_ok").put("offset", offset)));
        });
        node.on("poll", request -> logs.poll(offsets(request, OFFSETS), answer(node, request, Kafka::pollOk)));
        node.on("commit_offsets", request -> {
            SortedMap<String, Long> offsets = offsets(request, OFFSETS);
            ClientReply reply = new ClientReply(node, request, TIMEOUT);
            logs.commit(offsets, () -> reply.send(Json.body("commit_offsets_ok")));
        });
        node.on("list_committed_offsets", request -> {
            List<String> keys = keys(request);
            logs.listCommitted(keys, answer(node, request, offsets -> body("list_committed_offsets_ok", offsets)));
        });
    }

    private static <T> Answer<T> answer(Node node, Message request, Function<T, ObjectNode> body) {
        return new Answer<>(new ClientReply(node, request, TIMEOUT), body);
    }

    /** Omits keys without messages, since Maelstrom's checker doesn't accept empty logs. */
    private static ObjectNode pollOk(SortedMap<String, ArrayNode> messages) {
        ObjectNode reply = Json.body("poll_ok");
        ObjectNode byKey = reply.putObject("msgs");
        messages.forEach((key, entries) -> {
            if (!entries.isEmpty()) {
                byKey.set(key, entries);
            }
        });
        return reply;
    }

    /** Reads {@code {"key": offset, ...}}. */
    static SortedMap<String, Long> offsets(Message message, String field) {
        SortedMap<String, Long> offsets = new TreeMap<>();
        Fields.object(message, field).properties().forEach(entry -> {
            JsonNode offset = entry.getValue();
            if (!Json.isNatural(offset, Long.MAX_VALUE)) {
                throw Fields.malformed(message, field, "keys with 64-bit integers from 0 on", offset);
            }
            offsets.put(entry.getKey(), offset.longValue());
        });
        return offsets;
    }

    static ObjectNode body(String type, SortedMap<String, Long> offsets) {
        return Json.body(type).set(OFFSETS, json(offsets));
    }

    static ObjectNode json(SortedMap<String, Long> offsets) {
        ObjectNode json = Json.object();
        offsets.forEach(json::put);
        return json;
    }

    /** Reads the {@code keys} of a {@code list_committed_offsets}. */
    static List<String> keys(Message request) {
        List<String> keys = new ArrayList<>();
        for (JsonNode key : Fields.array(request, "keys")) {
            if (!key.isString()) {
                throw Fields.malformed(request, "keys", "an array of strings", key);
            }
            keys.add(key.stringValue());
        }
        return keys;
    }

    /** Gets the outcome of a request. If a strategy calls neither method in time, the client gets error 0, timeout. */
    record Answer<T>(ClientReply reply, Function<T, ObjectNode> body) {
        /** The request was executed. */
        void done(T value) {
            reply.send(body.apply(value));
        }

        /** The request was not executed, and will not be. */
        void refused(RpcError error) {
            reply.send(error.toBody());
        }
    }
}
