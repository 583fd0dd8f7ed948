package dev.glomers.bench.picture;

import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.text.Cut;
import dev.glomers.wire.Json;
import dev.glomers.wire.MalformedLineException;
import dev.glomers.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Short texts for the ops, messages and faults of a diagram. */
final class EventText {
    static final List<String> ENVELOPE = List.of("type", "msg_id", "in_reply_to");
    private static final int MAX_FAULT_LENGTH = 200;
    private static final int MAX_SUMMARY_LENGTH = 48;
    private static final int MAX_LINE_LENGTH = 300;

    private EventText() {}

    /** The function and the argument, such as {@code write [0 4]}. For a transaction only its steps. */
    static String asked(Operation operation, int length) {
        Op op = operation.invocation();
        String value = op.value() == null ? "" : value(op, length);
        return op.f().equals("txn") && !value.isEmpty() ? value : (op.f() + " " + value).strip();
    }

    /** The result; empty if it is the same as the argument. */
    static String got(Operation operation, int length) {
        Object asked = operation.invocation().value();
        Object value = operation.last().value();
        // A read that finds nothing returns its argument. Show it all the same, since it is the result.
        boolean isNothing = operation.type() == OpType.OK && value instanceof Collection<?> all && hasNil(all);
        return isNothing || !Objects.equals(asked, value) ? value(operation.last(), length) : "";
    }

    private static boolean hasNil(Collection<?> all) {
        return all.stream().anyMatch(each -> each == null || each instanceof Collection<?> part && hasNil(part));
    }

    /** Formats an op's value: the steps of a transaction without brackets, and only the text of an echo. */
    private static String value(Op op, int length) {
        if (op.value() instanceof List<?> steps
                && !steps.isEmpty()
                && steps.stream().allMatch(EventText::isStep)) {
            String words = steps.stream()
                    .map(step -> step((List<?>) step, op.f(), length))
                    .collect(Collectors.joining(", "));
            return Cut.within(words, length);
        }
        Object value = op.value() instanceof Map<?, ?> body && body.containsKey(Keyword.of("echo"))
                ? body.get(Keyword.of("echo"))
                : op.value();
        return Edn.excerpt(value, length);
    }

    private static boolean isStep(@Nullable Object step) {
        return step instanceof List<?> parts && !parts.isEmpty() && parts.get(0) instanceof Keyword;
    }

    private static String step(List<?> parts, String f, int length) {
        boolean isNamed = parts.get(0) instanceof Keyword name && name.name().equals(f);
        return parts.stream()
                .skip(isNamed ? 1 : 0)
                .map(part -> part instanceof Keyword name ? name.name() : Edn.excerpt(part, length))
                .collect(Collectors.joining(" "));
    }

    /**
     * Describes a fault in the notation of scenarios. Empty for killed and paused nodes, since their lanes show that.
     */
    static String fault(@Nullable Object said) {
        if (said instanceof Map<?, ?> nodes) {
            return nodes.containsValue(Keyword.of("left")) || nodes.containsValue(Keyword.of("reset"))
                    ? Edn.excerpt(said, MAX_FAULT_LENGTH)
                    : "";
        }
        // [:isolated {receiver #{senders}}]
        return Edn.at(said, 1) instanceof Map<?, ?> drops
                        && !drops.isEmpty()
                        && drops.values().stream().allMatch(Collection.class::isInstance)
                ? cut(drops)
                : Edn.excerpt(said, MAX_FAULT_LENGTH);
    }

    /**
     * Writes a partition into groups as {@code n0 | n1,n2}, and others as {@code n0 -> n1} for each blocked connection.
     */
    private static String cut(Map<?, ?> drops) {
        Map<Set<?>, List<Object>> parts = new LinkedHashMap<>();
        drops.forEach((receiver, senders) -> parts.computeIfAbsent(
                        new LinkedHashSet<>((Collection<?>) senders), each -> new ArrayList<>())
                .add(receiver));
        boolean isSplit = parts.entrySet().stream().allMatch(part -> {
            Set<Object> others = new LinkedHashSet<>(drops.keySet());
            others.removeAll(part.getValue());
            return others.equals(part.getKey());
        });
        return isSplit
                ? parts.values().stream().map(EventText::names).collect(Collectors.joining(" | "))
                : parts.entrySet().stream()
                        .map(part -> names(part.getKey()) + " -> " + names(part.getValue()))
                        .collect(Collectors.joining(" and "));
    }

    private static String names(Collection<?> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Decodes a packet. Empty if it is not a Maelstrom message. */
    static Optional<Message> decoded(Packet packet) {
        try {
            return Optional.of(Json.decode(packet.json()));
        } catch (MalformedLineException e) {
            return Optional.empty();
        }
    }

    /** The beginning of the message as JSON. */
    static String line(Packet packet) {
        int length = packet.json().length;
        String line = new String(packet.json(), 0, Math.min(length, MAX_LINE_LENGTH), StandardCharsets.UTF_8);
        return length <= MAX_LINE_LENGTH ? line : line + "…";
    }

    /**
     * The type and the fields. For a client's message only the type, since the op shows the rest; but all of an error.
     * For a text protocol over TCP or UDP, the first line.
     */
    static String message(Packet packet) {
        if (packet.isUnreadable()) {
            return body(packet).path(Packet.FIRST_LINE).asString(packet.type());
        }
        return decoded(packet)
                .map(message ->
                        packet.involvesClient() && !message.type().equals("error") ? message.type() : fieldsOf(message))
                .orElseGet(() -> line(packet));
    }

    private static String fieldsOf(Message message) {
        StringBuilder summary = new StringBuilder(message.type());
        for (Map.Entry<String, JsonNode> field : fields(message)) {
            if (summary.length() <= MAX_SUMMARY_LENGTH) {
                summary.append(' ').append(field.getKey()).append('=').append(Json.text(field.getValue()));
            }
        }
        return summary.toString();
    }

    static List<Map.Entry<String, JsonNode>> fields(Message message) {
        return message.body().properties().stream()
                .filter(field -> !ENVELOPE.contains(field.getKey()))
                .toList();
    }

    /** The body of the packet's message, or an empty object if the packet is not a Maelstrom message. */
    static JsonNode body(Packet packet) {
        return decoded(packet).map(Message::body).orElseGet(Json::object);
    }

    /** The list or object that a string holds as JSON. Any other value stays as it is. */
    static JsonNode unquoted(JsonNode value) {
        if (!value.isString()
                || !(value.stringValue().startsWith("[") || value.stringValue().startsWith("{"))) {
            return value;
        }
        try {
            return Json.parse(value.stringValue());
        } catch (IllegalArgumentException e) {
            return value;
        }
    }
}
