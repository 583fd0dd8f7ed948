package dev.glomers.bench.jepsen;

import dev.glomers.bench.jepsen.TimelineEntry.Kind;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.sim.Packet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes messages for a timeline. Each has an entry at its sender, and one at its receiver if it arrives. */
final class TimelineMessages {
    private static final String SENT = ":send ";
    private static final String RECEIVED = ":recv ";

    /** The JSON is not parsed, since the end of a long message is cut off. */
    private static final Pattern MESSAGE =
            Pattern.compile("\\{.*?\"src\":\"([^\"]*)\",\"dest\":\"([^\"]*)\".*?\"body\":(.*?)}?", Pattern.DOTALL);

    /** A segment of TCP or UDP has only a label, such as {@code PUT /items/7}, or its size and its first line. */
    private static final Pattern LABEL =
            Pattern.compile("\\{\"type\":\"(?:(?:tcp|udp) \\d+ bytes\",\"" + Packet.FIRST_LINE + "\":\")?([^\"]*)\"}");

    private TimelineMessages() {}

    /** The message of an entry that the options {@code log-net-send} and {@code log-net-recv} cause on the bench. */
    static Optional<TimelineEntry> of(LogEntry entry, long micros) {
        boolean isSend = entry.message().startsWith(SENT);
        return entry.thread().equals("net") && (isSend || entry.message().startsWith(RECEIVED))
                ? of(entry.message().substring(SENT.length()), isSend, micros)
                : Optional.empty();
    }

    static Optional<TimelineEntry> of(MessageJournal.Event event) {
        String json = new String(event.message().packet().json(), StandardCharsets.UTF_8);
        return of(json, event.isSend(), event.timeNanos() / 1_000);
    }

    private static Optional<TimelineEntry> of(String json, boolean isSend, long micros) {
        Matcher message = MESSAGE.matcher(json);
        if (!message.matches()) {
            return Optional.empty();
        }
        Matcher label = LABEL.matcher(message.group(3));
        String body = label.matches() ? label.group(1) : message.group(3);
        String peer = message.group(isSend ? 2 : 1);
        String text = (isSend ? "to " : "from ") + peer + ": " + body;
        return Optional.of(new TimelineEntry(micros, Kind.MESSAGE, message.group(isSend ? 1 : 2), List.of(peer), text));
    }
}
