package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.Legibility;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.Outage;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Cut;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The messages of a test, by who exchanged them. Of a long test, the journal has only the beginning. */
final class TestTraffic {
    private static final List<String> SERVICES = List.of("lin-kv", "seq-kv", "lww-kv");
    private static final int MAX_SHOWN = 40;

    private final Scene scene;
    private final MessageJournal journal;
    private final Legibility legibility;
    private final List<Message> betweenNodes;
    private final Supplier<List<AnsweredRequest>> ofClients;
    private final Supplier<KeyValueLog> services;

    TestTraffic(Scene scene, MessageJournal journal) {
        this.scene = scene;
        this.journal = journal;
        this.legibility = new Legibility(scene, journal);
        this.betweenNodes = journal.messages().stream()
                .filter(message -> scene.nodes().contains(message.src()))
                .filter(message -> scene.nodes().contains(message.dest()))
                .toList();
        this.ofClients = new Lazy<>(() -> withReplies(journal.messages(), (caller, node) -> Packet.isClient(caller)));
        this.services = new Lazy<>(() ->
                new KeyValueLog(withReplies(journal.messages(), (caller, node) -> SERVICES.contains(node)), habits()));
    }

    /** The answered requests between such callers and receivers, in the order of their responses. */
    static List<AnsweredRequest> withReplies(List<Message> messages, BiPredicate<String, String> isWanted) {
        record Pending(Message request, JsonNode body) {}
        Map<String, Pending> pending = new LinkedHashMap<>();
        List<AnsweredRequest> all = new ArrayList<>();
        for (Message message : messages) {
            String src = message.src();
            String dest = message.dest();
            if (isWanted.test(src, dest) && message.isReceived()) {
                JsonNode body = message.body();
                pending.put(src + " " + dest + " " + body.path("msg_id").asLong(-1), new Pending(message, body));
            } else if (isWanted.test(dest, src)) {
                JsonNode body = message.body();
                Pending known = pending.remove(
                        dest + " " + src + " " + body.path("in_reply_to").asLong(-1));
                if (known != null) {
                    all.add(new AnsweredRequest(known.request, known.body, message, body));
                }
            }
        }
        return all;
    }

    Scene scene() {
        return scene;
    }

    MessageJournal journal() {
        return journal;
    }

    NodeHabits habits() {
        return new NodeHabits(this);
    }

    Legibility legibility() {
        return legibility;
    }

    List<Message> betweenNodes() {
        return betweenNodes;
    }

    Stream<Message> between(String src, String dest) {
        return betweenNodes.stream()
                .filter(message -> message.src().equals(src) && message.dest().equals(dest));
    }

    KeyValueLog services() {
        return services.get();
    }

    boolean usesServices() {
        return !services().all().isEmpty();
    }

    Stream<Op> clientOps() {
        return scene.history().clientOps();
    }

    List<AnsweredRequest> ofClients() {
        return ofClients.get();
    }

    /** The successful requests of clients with this type. */
    List<AnsweredRequest> acknowledged(String type) {
        return ofClients().stream()
                .filter(call -> call.type().equals(type) && call.isOk())
                .toList();
    }

    List<AnsweredRequest> acknowledged(String type, String node) {
        return acknowledged(type).stream()
                .filter(call -> call.node().equals(node))
                .toList();
    }

    /** Whether the node neither heard from another node nor asked a service in this time. */
    boolean wasAlone(Span span) {
        return span.fromNanos() == span.toNanos() || (services().during(span).isEmpty() && !hasHeard(span));
    }

    boolean hasHeard(Span span) {
        return arrivals(span).findAny().isPresent();
    }

    /** What the node received from other nodes in this time. */
    Stream<Message> arrivals(Span span) {
        return betweenNodes.stream()
                .filter(message -> message.hasReached(span.node()) && span.contains(message.receivedNanos()));
    }

    boolean isComplete() {
        return journal.isComplete();
    }

    /** Until when all messages are known. */
    long recordedNanos() {
        if (isComplete()) {
            return scene.endNanos();
        }
        return journal.events().isEmpty()
                ? 0
                : journal.events().get(journal.events().size() - 1).timeNanos();
    }

    /** The words that limit a statement about all messages to those that are known. */
    String recordedPart() {
        return isComplete() ? "" : " in the first " + Seconds.shown(recordedNanos());
    }

    /** When the last fault before this time ended. It is the time itself during a fault, and 0 without any. */
    long healedNanos(long timeNanos) {
        return scene.effectiveFaults().stream()
                .filter(fault -> fault.startNanos() < timeNanos)
                .mapToLong(fault -> Math.min(timeNanos, fault.stopNanos(timeNanos)))
                .max()
                .orElse(0);
    }

    /** Whether the node has lost its memory between these times. */
    boolean hasRestarted(String node, long fromNanos, long toNanos) {
        return Outage.of(scene).stream()
                .filter(outage -> outage.hasEndedNode() && outage.node().equals(node))
                .anyMatch(outage -> outage.toNanos() > fromNanos && outage.fromNanos() < toNanos);
    }

    /** The beginning of something that a node has chosen, such as a key or the type of a message. */
    static String shown(Object text) {
        return Cut.at(text.toString().replaceAll("\\p{Cntrl}", " "), MAX_SHOWN, "...");
    }

    /** {@code n1's "gossip"}. */
    static String nameOf(Message message) {
        return message.src() + "'s " + typeOf(message);
    }

    static String typeOf(Message message) {
        return '"' + shown(message.type()) + '"';
    }
}
