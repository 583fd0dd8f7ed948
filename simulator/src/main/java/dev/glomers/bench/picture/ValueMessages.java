package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.wire.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the messages of nodes and services that carry a value: as a number, as a text, or as the key of an object.
 *
 * <p>Small numbers also occur in counters and offsets. So a field does not count if it ever has a number that no client
 * had sent by then, or if a node sends the value there before it can know it. The value of a key only counts below or
 * beside the key, and in replies to requests with it.
 */
public final class ValueMessages {
    private static final String ITEM = "[]";
    private static final byte[] REPLY = "in_reply_to".getBytes(StandardCharsets.UTF_8);
    /** How many messages to look at for other numbers in the same fields. */
    private static final int SAMPLE = 2_000;
    /** A number of the usual form that fits into 64 bits. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    /** A list with the key, and what was done to it, is not longer. */
    private static final int MAX_STEP_LENGTH = 4;
    /** The fields in which Maelstrom's clients send values. Nodes use the same ones. */
    private static final List<String> OF_CLIENTS = List.of(".message", ".element", ".value", ".msg");

    private final Scene scene;
    private final MissingValue missing;
    private final @Nullable Object value;
    private int timesAsked;
    /** What clients sent to the key in steps such as {@code [:send "9" 3]}. Any other number beside the key is no value. */
    private final Set<@Nullable Object> valuesOfKey = new LinkedHashSet<>();
    /** When a client first sent each number, or began a request with it. */
    private final Map<Object, Long> asked = new LinkedHashMap<>();
    /** The senders, receivers and ids of requests with the key, once a reply was compared with them. */
    private @Nullable Set<String> requests;

    private ValueMessages(Scene scene, MissingValue missing) {
        this.scene = scene;
        this.missing = missing;
        this.value = plain(missing.value());
        scene.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .forEach(op -> ask(op.value(), op.timeNanos()));
    }

    /** The messages in the order in which they were sent, from the request for the value on. */
    static List<Message> of(Scene scene, MessageJournal journal, MissingValue missing) {
        return of(scene, journal.messages(), missing);
    }

    /** The same among some of the messages. */
    public static List<Message> of(Scene scene, List<Message> messages, MissingValue missing) {
        ValueMessages search = new ValueMessages(scene, missing);
        return search.value == null ? List.of() : search.among(messages);
    }

    /**
     * The message by which each node or service first got the value. The carriers are in the order in which they were
     * sent. The origin had the value first, at {@code originNanos}. Messages after {@code endNanos} don't count.
     */
    public static Map<String, Message> arrivals(
            List<Message> carriers, String origin, long originNanos, long endNanos) {
        Map<String, Message> arrivals = new LinkedHashMap<>();
        for (Message message : carriers) {
            String dest = message.dest();
            Message before = arrivals.get(dest);
            long known = before != null ? before.receivedNanos() : dest.equals(origin) ? originNanos : Long.MAX_VALUE;
            if (message.isReceived() && message.receivedNanos() <= endNanos && message.receivedNanos() < known) {
                arrivals.put(dest, message);
            }
        }
        return arrivals;
    }

    private void ask(@Nullable Object sent, long timeNanos) {
        if (sent instanceof List<?> step
                && step.size() == 3
                && step.get(0) instanceof Keyword
                && Objects.equals(step.get(1), missing.key())) {
            valuesOfKey.add(step.get(2));
        }
        if (sent instanceof Collection<?> all) {
            all.forEach(each -> ask(each, timeNanos));
        } else if (sent instanceof Map<?, ?> map) {
            map.forEach((name, each) -> {
                ask(name, timeNanos);
                ask(each, timeNanos);
            });
        } else {
            Object plain = plain(sent);
            if (plain != null) {
                asked.merge(plain, timeNanos, Math::min);
                timesAsked += plain.equals(value) ? 1 : 0;
            }
        }
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return value instanceof String text ? plain(text) : value instanceof Long ? value : null;
    }

    /** A number if the text is one, as in the keys of an object. */
    private static Object plain(String text) {
        boolean isNumber = !text.isEmpty()
                && Character.isDigit(text.charAt(0))
                && NUMBER.matcher(text).matches();
        return isNumber ? (Object) Long.valueOf(text) : text;
    }

    private static @Nullable Object plain(JsonNode scalar) {
        if (scalar.isIntegralNumber()) {
            return scalar.canConvertToLong() ? (Object) scalar.longValue() : null;
        }
        return scalar.isString() ? plain(scalar.stringValue()) : null;
    }

    private List<Message> among(List<Message> all) {
        byte[] text = String.valueOf(value).getBytes(StandardCharsets.UTF_8);
        byte[] key = String.valueOf(missing.key()).getBytes(StandardCharsets.UTF_8);
        List<Message> others = all.stream()
                .filter(message -> !message.packet().involvesClient())
                .toList();
        Map<Message, Set<String>> fields = new LinkedHashMap<>();
        Set<String> types = new TreeSet<>();
        Set<String> candidates = new TreeSet<>();
        for (Message message : others) {
            byte[] json = message.packet().json();
            boolean mayBeOfKey =
                    missing.key() == null || key.length == 0 || contains(json, key) || contains(json, REPLY);
            Set<String> found = mayBeOfKey && contains(json, text) ? fields(message.packet(), others) : Set.of();
            if (!found.isEmpty()) {
                fields.put(message, found);
                types.add(message.packet().kind());
                candidates.addAll(found);
            }
        }
        List<Message> similar = others.stream()
                .filter(message -> types.contains(message.packet().kind()))
                .toList();
        removeCounters(candidates, similar);
        fields.values().forEach(each -> each.retainAll(candidates));
        while (removeUnknowable(fields)) {
            // Without that field, fewer nodes know the value, so look at the others again.
        }
        Op added = scene.history().invocation(missing.added()).orElse(missing.added());
        return fields.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty() && each.getKey().sentNanos() >= added.timeNanos())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the text occurs, but not as a part of a longer number. */
    private static boolean contains(byte[] json, byte[] text) {
        for (int at = 0; at <= json.length - text.length; at++) {
            if (json[at] == text[0]
                    && Arrays.equals(json, at, at + text.length, text, 0, text.length)
                    && !(isDigit(text[0]) && at > 0 && isDigit(json[at - 1]))
                    && !(isDigit(text[0]) && at + text.length < json.length && isDigit(json[at + text.length]))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isDigit(byte letter) {
        return letter >= '0' && letter <= '9';
    }

    /** The fields of a message that have the value, for the right key. */
    private Set<String> fields(Packet packet, List<Message> others) {
        Set<String> found = new TreeSet<>();
        Set<String> unsure = new TreeSet<>();
        walk(packet, (field, each, isOfKey) -> {
            if (each.equals(value)) {
                (isOfKey ? found : unsure).add(field);
            }
        });
        return found.isEmpty() && !unsure.isEmpty() && isReplyAboutKey(packet, others) ? unsure : found;
    }

    private boolean isReplyAboutKey(Packet reply, List<Message> others) {
        JsonNode request = EventText.decoded(reply)
                .map(message -> message.body().path("in_reply_to"))
                .orElse(Json.object());
        if (!request.isIntegralNumber()) {
            return false;
        }
        if (requests == null) {
            byte[] text = String.valueOf(missing.key()).getBytes(StandardCharsets.UTF_8);
            requests = others.stream()
                    .map(Message::packet)
                    .filter(packet -> contains(packet.json(), text))
                    .flatMap(packet -> request(packet).stream())
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }
        return requests.contains(reply.dest() + " " + reply.src() + " " + request.longValue());
    }

    /** Names a request for this key only, such as a read. A transaction names the key again in its reply. */
    private Optional<String> request(Packet packet) {
        return EventText.decoded(packet)
                .filter(message -> EventText.fields(message).stream().anyMatch(each -> isKey(each.getValue())))
                .map(message -> packet.src() + " " + packet.dest() + " "
                        + message.body().path("msg_id"));
    }

    private interface Visitor {
        /** @param isOfKey whether the key is above or beside it; always true for a set */
        void accept(String field, Object each, boolean isOfKey);
    }

    private void walk(Packet packet, Visitor visitor) {
        EventText.decoded(packet).ifPresent(message -> walkObject(message.body(), "", missing.key() == null, visitor));
        // What goes over TCP only has a type: SADD numbers 5.
        List<String> words = List.of(packet.type().split(" ", -1));
        boolean isOfKey = missing.key() == null || words.contains(String.valueOf(missing.key()));
        for (int i = 1; i < words.size(); i++) {
            visitor.accept(packet.kind() + " " + i, plain(words.get(i)), isOfKey);
        }
    }

    /** Passes all numbers and texts with their fields. Keys that are numbers or nodes have the same field. */
    private void walk(JsonNode sent, String field, boolean isOfKey, Visitor visitor) {
        JsonNode node = EventText.unquoted(sent);
        if (node.isObject()) {
            walkObject(node, field, isOfKey, visitor);
        } else if (node.isArray()) {
            // In a list of tuples, such as offsets and messages, each index has its own meaning.
            boolean isTuple = node.size() == 2 && field.endsWith(ITEM);
            String items = field + ITEM;
            int index = !isOfKey && node.size() <= MAX_STEP_LENGTH ? indexOfKey(node) : -1;
            for (int i = 0; i < node.size(); i++) {
                if (i != index) {
                    walk(
                            node.get(i),
                            isTuple || (index == 0 && node.size() > 2) ? field + i : items,
                            isOfKey || index >= 0,
                            visitor);
                }
            }
        } else {
            Object plain = plain(node);
            if (plain != null) {
                visitor.accept(field, plain, isOfKey);
            }
        }
    }

    private void walkObject(JsonNode node, String field, boolean isOfKey, Visitor visitor) {
        String nameOfKey = "";
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            boolean isKey = !isOfKey && nameOfKey.isEmpty() && isKey(each.getValue());
            nameOfKey = isKey && !EventText.ENVELOPE.contains(each.getKey()) ? each.getKey() : nameOfKey;
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            String name = each.getKey();
            if (name.equals(nameOfKey)
                    || EventText.ENVELOPE.contains(name)
                    || name.contains("offset")
                    || name.equals("from")) {
                continue;
            }
            boolean isBelow = isOfKey || !nameOfKey.isEmpty() || name.equals(String.valueOf(missing.key()));
            if (plain(name) instanceof Long number) {
                visitor.accept(field + "{}", number, isOfKey);
                walk(each.getValue(), field + "{}:", isBelow, visitor);
            } else {
                walk(each.getValue(), field + "." + (scene.nodes().contains(name) ? "@" : name), isBelow, visitor);
            }
        }
    }

    /** The index of the key in a step such as {@code ["append", 9, 3]}; -1 if it has none. */
    private int indexOfKey(JsonNode step) {
        return step.size() > 0 && isKey(step.get(0)) ? 0 : step.size() > 2 && isKey(step.get(1)) ? 1 : -1;
    }

    /** Compares with the type: kafka's keys are texts, and its offsets are numbers. */
    private boolean isKey(JsonNode scalar) {
        return missing.key() instanceof Long number
                ? scalar.isIntegralNumber() && scalar.canConvertToLong() && scalar.longValue() == number
                : scalar.isString() && scalar.stringValue().equals(missing.key());
    }

    /** Removes fields with numbers that no client had sent by then, and those with one number for each node. */
    private void removeCounters(Set<String> candidates, List<Message> all) {
        candidates.removeIf(field -> field.endsWith(".@"));
        int step = Math.max(1, all.size() / SAMPLE);
        for (int i = 0; i < all.size() && !candidates.isEmpty(); i += step) {
            Message message = all.get(i);
            walk(message.packet(), (field, each, isOfKey) -> {
                // Only a key that is a text cannot be mistaken for another number.
                boolean isForeign = isOfKey
                        && missing.key() instanceof String
                        && !valuesOfKey.isEmpty()
                        && !valuesOfKey.contains(each);
                if (each instanceof Long
                        && (isForeign || asked.getOrDefault(each, Long.MAX_VALUE) > message.sentNanos())) {
                    candidates.remove(field);
                }
            });
        }
    }

    /**
     * Removes the first field in which a node sends the value before it knows it, and returns whether there was one. A
     * value that clients sent more than once can come from any of them.
     */
    private boolean removeUnknowable(Map<Message, Set<String>> fields) {
        Map<String, Long> known = new LinkedHashMap<>();
        scene.node(missing.added().process()).ifPresent(node -> known.put(node, 0L));
        if (timesAsked > 1 || known.isEmpty()) {
            return false;
        }
        List<Message> carriers = fields.keySet().stream()
                .filter(message -> !fields.getOrDefault(message, Set.of()).isEmpty())
                .toList();
        for (Message message : carriers) {
            Packet packet = message.packet();
            if (known.getOrDefault(packet.src(), Long.MAX_VALUE) > message.sentNanos()) {
                Set<String> unsure = new TreeSet<>(fields.get(message));
                unsure.removeIf(field -> field.endsWith(ITEM) || OF_CLIENTS.contains(field));
                if (!unsure.isEmpty()) {
                    fields.values().forEach(all -> all.removeAll(unsure));
                    return true;
                }
            }
            if (message.isReceived()) {
                known.merge(packet.dest(), message.receivedNanos(), Math::min);
            }
        }
        return false;
    }
}
