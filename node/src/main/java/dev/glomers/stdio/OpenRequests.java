package dev.glomers.stdio;

import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Suppresses responses to client requests that have expired. A client times out after 5 s and may then close. If a node
 * responds to a closed client, Maelstrom ignores all further output of that node. Maelstrom queues messages for a
 * paused node, and since 0.2.5 also for a killed one, so a node that runs again must not respond to the queued
 * requests.
 */
final class OpenRequests {
    /** The longest time that the event loop sleeps, so that a much longer gap shows that the process was paused. */
    static final long BEAT_NANOS = 1_000_000_000L;

    /** A little less than the timeout of clients. */
    private static final long CLIENT_TIMEOUT_NANOS = 4_800_000_000L;

    /** How long it takes to read the messages that have waited. */
    private static final long BACKLOG_NANOS = 100_000_000L;

    private static final int MAX_REQUESTS = 10_000;

    /**
     * The deadline for the response to each request, by client and message id. A record as the key would slow the start
     * down, since Java generates its {@code equals} and {@code hashCode} at their first call.
     */
    private final Map<Map.Entry<String, Long>, Long> ends = new LinkedHashMap<>();

    private long lastBeatNanos;
    private long backlogEndsNanos = Long.MIN_VALUE;
    private long startedNanos;
    private long startId = Long.MIN_VALUE;

    /** Detects a pause of the process. Call this before handling any message or timer. */
    void beat(long nowNanos) {
        if (nowNanos - lastBeatNanos >= CLIENT_TIMEOUT_NANOS) {
            backlogEndsNanos = nowNanos + BACKLOG_NANOS;
        }
        lastBeatNanos = nowNanos;
    }

    /** @param line the message as Maelstrom wrote it, with a number that grows from message to message */
    void received(Message message, byte[] line, long nowNanos) {
        OptionalLong msgId = message.msgId();
        if (message.type().equals("init")) {
            startedNanos = nowNanos;
            startId = number(line);
        } else if (msgId.isPresent() && message.src().startsWith("c")) {
            boolean isOlderThanNode = nowNanos - startedNanos < BACKLOG_NANOS && number(line) < startId;
            boolean hasWaited = isOlderThanNode || nowNanos < backlogEndsNanos;
            if (ends.size() >= MAX_REQUESTS) {
                ends.remove(ends.keySet().iterator().next());
            }
            ends.put(
                    Map.entry(message.src(), msgId.getAsLong()),
                    hasWaited ? Long.MIN_VALUE : nowNanos + CLIENT_TIMEOUT_NANOS);
        }
    }

    private static long number(byte[] line) {
        return Json.read(line).path("id").asLong(Long.MAX_VALUE);
    }

    /** Whether a message may be sent: either it is not a response to a client, or the client is still waiting. */
    boolean maySend(Message message, long nowNanos) {
        OptionalLong request = message.inReplyTo();
        Long end = request.isEmpty() ? null : ends.remove(Map.entry(message.dest(), request.getAsLong()));
        return end == null || nowNanos < end;
    }
}
