package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Decides whether a message may carry a value in a form that {@link ValueMessages} cannot follow, such as base64, a bitmap or a
 * range. An explanation may say that a value was not sent only where no message may hide it.
 *
 * <p>A field is <i>plain</i> if nodes put only numbers into it that they have got from a client or in a message. A type of
 * message with a plain field is readable, and its other numbers are taken for ids and counters. Any other message is readable
 * only if it repeats such numbers, as an acknowledgement does. Text is readable if it looks like a word or an id.
 */
public final class Legibility {
    /** A word, an id that begins with that of a node or a client, a UUID, or a timestamp. */
    private static final Pattern LABEL = Pattern.compile("[A-Z]?[a-z_-]*|[nc]\\d+(?:[-_:.]\\w+){0,3}"
            + "|\\p{XDigit}{8}(?:-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}|\\d{4}-\\d\\d-\\d\\dT\\S+");

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");

    /** Each position of a nested list that is no longer has its own meaning. */
    private static final int MAX_TUPLE = 4;

    private final Scene scene;
    private final MessageJournal journal;
    private final Map<String, Boolean> isPlain = new TreeMap<>();

    /** Whether the lists or objects at a path have always had two or three numbers, as the ends of ranges would. */
    private final Map<String, Boolean> mayBeRange = new TreeMap<>();

    private final Map<String, Set<String>> scalarsByType = new TreeMap<>();
    private final Set<String> encodedTypes = new TreeSet<>();
    private final Set<String> scalarsOfPlainTypes = new LinkedHashSet<>();
    private boolean hasReadJournal;

    /** A number or a string of a message. Its field begins with the type of the message. */
    private record Scalar(String field, String text, boolean isInteger) {}

    /** The scalars directly inside one list or object. */
    private record Group(String path, List<Scalar> scalars) {}

    public Legibility(Scene scene, MessageJournal journal) {
        this.scene = scene;
        this.journal = journal;
    }

    /** Whether messages of this type have text that can encode anything. */
    public boolean isEncoded(Message message) {
        readJournal();
        return encodedTypes.contains(message.type());
    }

    /** Whether a plain field has this number, and not only a counter that happens to equal it. */
    public boolean showsPlainly(Message message, long value) {
        readJournal();
        return groups(message).stream()
                .flatMap(group -> group.scalars.stream())
                .anyMatch(scalar ->
                        scalar.text.equals(String.valueOf(value)) && isPlain.getOrDefault(scalar.field, false));
    }

    /** @param isSeenElsewhere whether other messages show the value, so that its usual form is known */
    private boolean mayHide(Message message, MissingValue missing, boolean isSeenElsewhere) {
        if (message.packet().isSegment()) {
            return message.packet().isOpaque();
        }
        if (!isBetweenNodes(message)) {
            // Services also keep counters, offsets and locks, which nodes change with cas.
            JsonNode stored = message.body().path(message.body().has("to") ? "to" : "value");
            return stored.isContainer()
                    || stored.isString() && !LABEL.matcher(stored.stringValue()).matches()
                    || !message.body().has("to") && stored.toString().equals(String.valueOf(missing.value()));
        }
        if (isEncoded(message)) {
            return true;
        }
        List<Group> groups = groups(message);
        List<String> texts = groups.stream()
                .flatMap(group -> group.scalars.stream())
                .map(Scalar::text)
                .toList();
        if (!scalarsOfPlainTypes.containsAll(texts)) {
            return true;
        }
        if (missing.key() != null) {
            return !isSeenElsewhere
                    && texts.containsAll(List.of(String.valueOf(missing.key()), String.valueOf(missing.value())));
        }
        return !(missing.value() instanceof Long value)
                || groups.stream().anyMatch(group -> covers(group, BigInteger.valueOf(value)));
    }

    private boolean covers(Group group, BigInteger value) {
        List<BigInteger> plain = group.scalars.stream()
                .filter(scalar -> scalar.isInteger && isPlain.getOrDefault(scalar.field, false))
                .map(scalar -> new BigInteger(scalar.text))
                .sorted()
                .toList();
        if (!mayBeRange.getOrDefault(group.path, false) || plain.isEmpty()) {
            return plain.contains(value);
        }
        // The other number of a tuple may be the length of a range, or the first value behind it.
        boolean isOpen = plain.size() == 1 && group.path.endsWith("[]");
        return plain.get(0).compareTo(value) <= 0 && (isOpen || value.compareTo(plain.get(plain.size() - 1)) <= 0);
    }

    private boolean isBetweenNodes(Message message) {
        return scene.nodes().contains(message.src()) && scene.nodes().contains(message.dest());
    }

    /** This parses all messages, so it waits until somebody asks. */
    private void readJournal() {
        if (hasReadJournal) {
            return;
        }
        hasReadJournal = true;
        Map<String, Set<String>> known = new TreeMap<>();
        Function<String, Set<String>> knownTo = node -> known.computeIfAbsent(node, first -> new LinkedHashSet<>());
        scene.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .forEach(op -> INTEGER.matcher(Edn.write(op.value()))
                        .results()
                        .forEach(
                                number -> knownTo.apply(scene.node(op.process()).orElse(""))
                                        .add(number.group())));
        for (Message message : journal.messages()) {
            if (isBetweenNodes(message) && !message.packet().isSegment()) {
                read(message, knownTo.apply(message.src()), knownTo.apply(message.dest()));
            }
        }
        scalarsOfPlainTypes.addAll(scene.nodes());
        scalarsByType.forEach((type, scalars) -> {
            if (isPlain.entrySet().stream()
                    .anyMatch(field -> field.getValue() && field.getKey().startsWith(type + " "))) {
                scalarsOfPlainTypes.addAll(scalars);
            }
        });
    }

    private void read(Message message, Set<String> knownToSender, Set<String> knownToReceiver) {
        String type = message.type();
        Set<String> ofType = scalarsByType.computeIfAbsent(type, first -> new LinkedHashSet<>());
        for (Group group : groups(message)) {
            long numbers = group.scalars.stream().filter(Scalar::isInteger).count();
            mayBeRange.merge(group.path, numbers == 2 || numbers == 3, Boolean::logicalAnd);
            for (Scalar scalar : group.scalars) {
                ofType.add(scalar.text);
                if (scalar.isInteger) {
                    if (isPlain.merge(scalar.field, knownToSender.contains(scalar.text), Boolean::logicalAnd)) {
                        knownToReceiver.add(scalar.text);
                    }
                } else if (!LABEL.matcher(scalar.text).matches()) {
                    encodedTypes.add(type);
                }
            }
        }
    }

    private static List<Group> groups(Message message) {
        List<Group> groups = new ArrayList<>();
        collect(message.body(), message.type() + " ", groups);
        return groups;
    }

    private static void collect(JsonNode container, String path, List<Group> groups) {
        List<Scalar> scalars = new ArrayList<>();
        BiConsumer<String, JsonNode> add = (field, child) -> {
            JsonNode value = EventText.unquoted(child);
            if (value.isContainer()) {
                collect(value, field, groups);
            } else if (value.isString() || value.isIntegralNumber()) {
                String text = value.asString();
                scalars.add(new Scalar(
                        field, text, value.isNumber() || INTEGER.matcher(text).matches()));
            } else if (value.isNumber()) {
                scalars.add(new Scalar(field, String.valueOf(value.numberValue().longValue()), true));
            }
        };
        boolean isTuple = path.endsWith("[]") && container.size() <= MAX_TUPLE;
        String items = path + "[]";
        for (int i = 0; container.isArray() && i < container.size(); i++) {
            add.accept(isTuple ? path + i : items, container.get(i));
        }
        container.forEachEntry((name, child) -> {
            if (name.chars().anyMatch(Character::isDigit)) {
                scalars.add(new Scalar(path + "{}", name, INTEGER.matcher(name).matches()));
                add.accept(path + ".*", child);
            } else if (!EventText.ENVELOPE.contains(name.toLowerCase(Locale.ROOT))) {
                add.accept(path + "." + name, child);
            }
        });
        if (!scalars.isEmpty()) {
            groups.add(new Group(path, scalars));
        }
    }

    /**
     * The messages that do not show a value, but may hide it, since their senders may have had it.
     *
     * @param carriers the messages that are known to contain the value
     */
    public List<Message> possibleCarriers(MissingValue missing, List<Message> carriers) {
        Op request = scene.history().invocation(missing.added()).orElse(missing.added());
        long endNanos = missing.missed().map(Op::timeNanos).orElse(Long.MAX_VALUE);
        Set<Message> known = new LinkedHashSet<>(carriers);
        Map<String, Long> heldSince = new TreeMap<>();
        scene.node(request.process()).ifPresent(origin -> heldSince.put(origin, request.timeNanos()));
        List<Message> possible = new ArrayList<>();
        for (Message message : journal.messages()) {
            if (message.packet().involvesClient()
                    || (message.isReceived() ? message.receivedNanos() : message.sentNanos()) > endNanos) {
                continue;
            }
            boolean mayCarry = !known.contains(message)
                    && heldSince.getOrDefault(message.src(), Long.MAX_VALUE) <= message.sentNanos()
                    && mayHide(message, missing, !carriers.isEmpty());
            if (mayCarry) {
                possible.add(message);
            }
            if (message.isReceived() && (mayCarry || known.contains(message))) {
                heldSince.merge(message.dest(), message.receivedNanos(), Math::min);
            }
        }
        return possible;
    }
}
