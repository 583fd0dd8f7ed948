package dev.glomers.bench.result;

import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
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
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds a request that a node repeats until the end of the test, although its receiver refuses it each time. Only errors
 * count. So gossip is no such loop, and neither is resending what a partition has dropped.
 */
final class RetryLoops {
    /** A client waits this long. */
    private static final long MIN_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MIN_REFUSALS = 50;

    /** So many count in any time, since a short test gives a fast loop less than that. */
    private static final int MANY_REFUSALS = 20_000;

    /** A loop that was refused this shortly before the last message of the test has not ended. */
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A node that tries more often does not wait for a timer. */
    private static final int MAX_PER_SECOND_OF_TIMER = 250;

    /** Limits the memory. The entries of a loop are always among the latest. */
    private static final int MAX_ENTRIES = 1000;

    private final Map<RequestId, Message> pending = new LinkedHashMap<>();

    /** By the request without its {@code msg_id}. */
    private final Map<Message, Refusals> refused = new LinkedHashMap<>();

    private record RequestId(String src, String dest, long msgId) {}

    /** The refusals of a request since its last success. */
    private record Refusals(long count, long firstNanos, long lastNanos, long code) {
        long nanos() {
            return lastNanos - firstNanos;
        }

        boolean hasNoPause() {
            return count > MAX_PER_SECOND_OF_TIMER * UnitFormat.secondsOf(nanos());
        }
    }

    /** Takes a message between nodes, or between a node and an auxiliary node. */
    void sent(Message message, long nanos) {
        OptionalLong inReplyTo = message.inReplyTo();
        Message request = inReplyTo.isEmpty()
                ? null
                : pending.remove(new RequestId(message.dest(), message.src(), inReplyTo.getAsLong()));
        if (request == null) {
            message.msgId().ifPresent(id -> put(pending, new RequestId(message.src(), message.dest(), id), message));
        } else if (isRefusal(request, message)) {
            Message repeated = withoutId(request);
            Refusals before = Objects.requireNonNullElse(refused.remove(repeated), new Refusals(0, nanos, nanos, 0));
            long code = RpcError.of(message.body()).code();
            put(refused, repeated, new Refusals(before.count + 1, before.firstNanos, nanos, code));
        } else if (!refused.isEmpty()) {
            refused.remove(withoutId(request));
        }
    }

    /** Correct nodes poll keys that nobody has written, and take the error for an empty value. */
    private static boolean isRefusal(Message request, Message response) {
        return response.type().equals("error")
                && !(request.type().equals("read")
                        && RpcError.of(response.body()).is(ErrorCode.KEY_DOES_NOT_EXIST));
    }

    private static Message withoutId(Message request) {
        ObjectNode body = Json.object().setAll(request.body());
        body.remove("msg_id");
        return new Message(request.src(), request.dest(), body);
    }

    private static <K, V> void put(Map<K, V> entries, K key, V value) {
        entries.put(key, value);
        if (entries.size() > MAX_ENTRIES) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    /**
     * The loops that have no pause, or whose node has left a client waiting. A correct node may try to get a lease on a timer.
     *
     * @param excused the receivers that faults may have kept from accepting a request
     */
    List<NodeProblem> find(long endNanos, ClientRequests clients, List<String> excused) {
        List<NodeProblem> loops = new ArrayList<>();
        refused.forEach((request, refusals) -> {
            boolean isEndless = refusals.count >= MIN_REFUSALS
                    && (refusals.nanos() >= MIN_NANOS || refusals.count >= MANY_REFUSALS)
                    && endNanos - refusals.lastNanos <= MAX_PAUSE_NANOS
                    && !excused.contains(request.dest());
            if (isEndless && (refusals.hasNoPause() || clients.unansweredBy(request.src()) > 0)) {
                loops.add(new NodeProblem(NodeProblem.Type.ENDLESS_RETRY, request.src(), describe(request, refusals)));
            }
        });
        return loops;
    }

    private static Sentences describe(Message request, Refusals refusals) {
        return Sentences.withHint(
                "kept retrying the same %s, which %s refused %s times in %s, the last time with error %s"
                        .formatted(
                                request.type(),
                                request.dest(),
                                UnitFormat.count(refusals.count),
                                Seconds.shown(refusals.nanos()),
                                refusals.code),
                "give up after some tries, or change the request, such as a cas after reading the value again",
                "On the real clock, such a loop can overload the test. It sent: "
                        + QuotedOutput.of(Json.encode(request)));
    }
}
