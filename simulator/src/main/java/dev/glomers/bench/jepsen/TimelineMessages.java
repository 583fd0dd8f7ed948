package dev.glomers.bench.jepsen;

import dev.glomers.bench.jepsen.TimelineEntry.Kind;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.sim.Packet;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Describes messages for a timeline. Each has an entry at its sender, and one at its receiver if it arrives. */
final class TimelineMessages {
    private static final String SENT = ":send ";
    private static final String RECEIVED = ":recv ";
    private static final String BODY = "\"body\":";

    private TimelineMessages() {}

    /** The message of an entry that the options {@code log-net-send} and {@code log-net-recv} cause on the bench. */
    static Optional<TimelineEntry> of(LogEntry entry, long micros) {
        boolean isSend = entry.message().startsWith(SENT);
        return entry.thread().equals("net") && (isSend || entry.message().startsWith(RECEIVED))
                ? of(entry.message().substring(SENT.length()), isSend, micros)
                : Optional.empty();
    }

    static Optional<TimelineEntry> of(MessageJournal.Event event) {
        return of(event.message().packet().logLine(), event.isSend(), event.timeNanos() / 1_000);
    }

    private static Optional<TimelineEntry> of(String json, boolean isSend, long micros) {
        // The end of a long message is cut off, so the keys before the body are parsed without it.
        int bodyKey = json.indexOf(BODY);
        if (bodyKey < 0) {
            return Optional.empty();
        }
        int bodyStart = bodyKey + BODY.length();
        JsonNode envelope = parsed(json.substring(0, bodyStart) + "null}");
        JsonNode node = envelope.path(isSend ? "src" : "dest");
        JsonNode peer = envelope.path(isSend ? "dest" : "src");
        if (!node.isString() || !peer.isString()) {
            return Optional.empty();
        }
        String body = json.substring(bodyStart, json.length() - (json.endsWith("}") ? 1 : 0));
        String text =
                (isSend ? "to " : "from ") + peer.stringValue() + ": " + summary(body, envelope.has(Packet.SEGMENT));
        return Optional.of(
                new TimelineEntry(micros, Kind.MESSAGE, node.stringValue(), List.of(peer.stringValue()), text));
    }

    /** The first line of a segment in an unknown protocol, the type of a body that has nothing else, or the whole body. */
    private static String summary(String body, boolean isSegment) {
        JsonNode fields = parsed(body);
        if (isSegment && fields.has(Packet.FIRST_LINE)) {
            return fields.path(Packet.FIRST_LINE).stringValue(body);
        }
        return fields.size() == 1 ? fields.path("type").stringValue(body) : body;
    }

    /** An empty object if the text is not JSON. */
    private static JsonNode parsed(String json) {
        try {
            return Json.parse(json);
        } catch (IllegalArgumentException e) {
            return Json.object();
        }
    }
}
