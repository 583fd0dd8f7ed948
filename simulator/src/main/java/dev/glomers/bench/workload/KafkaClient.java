package dev.glomers.bench.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * A producer and consumer, which remembers its position in each assigned key. A poll reads from these positions,
 * advances them, and commits what it has seen. A new process has no keys.
 *
 * <p>An assign asks for the committed offsets. Maelstrom 0.2.4 looks for them in the wrong part of the reply, so it
 * always begins at 0. So does this client, unless an option makes it follow Maelstrom's documentation.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/workload/kafka.clj">maelstrom.workload.kafka</a>
 */
final class KafkaClient implements WorkloadClient {
    private static final Schema OFFSET = Schema.named("offset", Schema.INT);
    private static final Schema OFFSETS = Schema.mapOf("key", OFFSET);
    private static final Schema ENTRY = Schema.tuple(
            new Schema.Element("offset", OFFSET), new Schema.Element("msg", Schema.named("msg", Schema.ANY)));

    private static final Rpc SEND = Rpc.of("send", "offset", OFFSET);
    private static final Rpc POLL = Rpc.of("poll", "msgs", Schema.mapOf("key", Schema.listOf(ENTRY)));
    private static final Rpc COMMIT = Rpc.of("commit_offsets");
    private static final Rpc LIST_COMMITTED = Rpc.of("list_committed_offsets", "offsets", OFFSETS);

    /** The next offset to poll, by assigned key. */
    private final Map<String, Long> positions = new LinkedHashMap<>();

    private final boolean beginsAtCommitted;

    /** @param beginsAtCommitted whether newly assigned keys are polled from their committed offsets */
    KafkaClient(boolean beginsAtCommitted) {
        this.beginsAtCommitted = beginsAtCommitted;
    }

    @Override
    public void invoke(Op op, Exchange exchange) {
        switch (op.f()) {
            case KafkaOp.SEND -> send(op, exchange);
            case KafkaOp.POLL -> poll(exchange);
            case KafkaOp.ASSIGN -> assign(op, exchange);
            case KafkaOp.CRASH -> exchange.unknown();
            default -> throw new IllegalArgumentException("expected an op of kafka, found " + op);
        }
    }

    private static void send(Op op, Exchange exchange) {
        List<?> step = KafkaOp.step(op);
        ObjectNode request = Json.object().put("key", (String) step.get(1)).put("msg", (Long) step.get(2));
        exchange.call(SEND, request, reply -> exchange.ok(KafkaOp.sent(step, JsonEdn.value(reply.path("offset")))));
    }

    private void poll(Exchange exchange) {
        exchange.call(POLL, offsets(positions), reply -> {
            Map<?, ?> messages = (Map<?, ?>) Objects.requireNonNull(JsonEdn.value(reply.path("msgs")));
            Map<String, Long> seen = moveBehind(messages);
            if (seen.isEmpty()) {
                exchange.ok(KafkaOp.polled(messages));
            } else {
                exchange.call(COMMIT, offsets(seen), committed -> exchange.ok(KafkaOp.polled(messages)));
            }
        });
    }

    /**
     * Advances the positions, also of keys that were not requested. Returns the highest offset of each key with
     * messages.
     */
    private Map<String, Long> moveBehind(Map<?, ?> messages) {
        Map<String, Long> seen = new LinkedHashMap<>();
        messages.forEach((key, value) -> {
            List<?> entries = (List<?>) value;
            long highest = KafkaOp.highest(entries);
            positions.merge((String) key, highest + 1, Math::max);
            if (entries != null && !entries.isEmpty()) {
                seen.put((String) key, Math.max(0, highest));
            }
        });
        return seen;
    }

    /** Keys that were assigned before keep their position; the others begin at 0 or at the committed offset. */
    private void assign(Op op, Exchange exchange) {
        List<String> keys = KafkaOp.keys(op.value());
        if (op.extra().containsKey(LocalOps.SEEK_TO_BEGINNING)) {
            reassign(keys, Map.of());
            exchange.ok(op.value());
            return;
        }
        ObjectNode request = Json.object();
        keys.forEach(request.putArray("keys")::add);
        exchange.call(LIST_COMMITTED, request, reply -> {
            Map<String, Long> known = beginsAtCommitted ? committed(reply) : new LinkedHashMap<>();
            known.putAll(positions);
            reassign(keys, known);
            exchange.ok(op.value());
        });
    }

    private static Map<String, Long> committed(ObjectNode reply) {
        Map<String, Long> committed = new LinkedHashMap<>();
        reply.path("offsets").forEachEntry((key, offset) -> {
            Object number = Objects.requireNonNull(JsonEdn.value(offset));
            committed.put(key, KafkaOp.offset(number));
        });
        return committed;
    }

    private void reassign(List<String> keys, Map<String, Long> from) {
        Map<String, Long> assigned = new LinkedHashMap<>();
        keys.forEach(key -> assigned.put(key, from.getOrDefault(key, 0L)));
        positions.clear();
        positions.putAll(assigned);
    }

    private static ObjectNode offsets(Map<String, Long> byKey) {
        ObjectNode request = Json.object();
        ObjectNode offsets = request.putObject("offsets");
        byKey.forEach(offsets::put);
        return request;
    }
}
