package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.Propagation.Hop;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.wire.Message;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Follows all values of a broadcast or a grow-only set through the messages, to measure their {@link Propagation}. Each engine
 * passes it every message in order, from {@code init} on, and it keeps none of them.
 *
 * <p>Glomers does not know the nodes' protocol, so it finds the {@link ValueFields} by elimination, and holds them against the
 * reads of the clients. If anything does not fit, there is no result.
 */
public final class ValueFollower {
    /** The workloads count their values from 0. Only a scenario can have larger ones. */
    private static final int MAX_VALUE = 1_000_000;

    private final Protocol protocol;
    private final ValueFields fields = new ValueFields();
    /** The values that clients have sent, as the field of their requests. */
    private final ValueField requests = new ValueField();
    /** The values that each node has returned, as the field of its responses. */
    private final ValueField responses = new ValueField();

    private final BitSet asked = new BitSet();
    /** The numbers that have reached each node or service in a field that was not rejected by then. */
    private final Map<String, BitSet> knowable = new LinkedHashMap<>();
    /** The reads that nodes have received and not answered, by their clients and ids. */
    private final Map<String, Hop> openReads = new LinkedHashMap<>();
    /** The messages on their way that matter, by id. */
    private final Map<Long, InFlight> inFlight = new LinkedHashMap<>();

    private boolean hasOddValues;

    /** The type and the field of the request that adds a value, and the field of the response to a read. */
    private record Protocol(String add, String value, String values) {}

    private record InFlight(String src, String dest, long sentNanos, Consumer<Hop> onArrival) {}

    private ValueFollower(Protocol protocol) {
        this.protocol = protocol;
    }

    /** Empty for a workload whose values need not reach every node. */
    public static Optional<ValueFollower> of(String workload) {
        return switch (workload) {
            case "broadcast" -> Optional.of(new ValueFollower(new Protocol("broadcast", "message", "messages")));
            case "g-set" -> Optional.of(new ValueFollower(new Protocol("add", "element", "value")));
            default -> Optional.empty();
        };
    }

    /** @param id the number by which {@link #received} names the message */
    public void sent(Message message, long id, long nanos) {
        if (Packet.isClient(message.dest())) {
            responded(message, nanos);
        } else {
            Optional<Consumer<Hop>> effect = Packet.isClient(message.src()) ? ofRequest(message) : ofGossip(message);
            effect.ifPresent(action -> inFlight.put(id, new InFlight(message.src(), message.dest(), nanos, action)));
        }
    }

    /** Of a duplicated message, only the first copy counts. */
    public void received(long id, long nanos) {
        InFlight message = inFlight.remove(id);
        if (message != null) {
            message.onArrival.accept(new Hop(message.src, message.dest, message.sentNanos, nanos));
        }
    }

    /** Follows the messages of the simulator's network. It parses none, since the senders already have. */
    public NetworkLog asLog(LongSupplier nowNanos) {
        return new NetworkLog() {
            @Override
            public void sent(Packet packet) {
                if (!packet.isSegment()) {
                    packet.parsedMessage()
                            .ifPresent(message -> ValueFollower.this.sent(message, packet.id(), nowNanos.getAsLong()));
                }
            }

            @Override
            public void received(Packet packet) {
                ValueFollower.this.received(packet.id(), nowNanos.getAsLong());
            }
        };
    }

    /** Empty unless the messages show how every acknowledged value has reached every node, of at least two. */
    public Optional<Propagation> propagation(Scene scene) {
        return hasOddValues
                ? Optional.empty()
                : new ValueArrivals(scene, protocol.add, requests, fields).propagation(responses);
    }

    private Optional<Consumer<Hop>> ofRequest(Message request) {
        if (request.type().equals("read")) {
            String key = request.src() + " " + request.msgId();
            return Optional.of(read -> openReads.put(key, read));
        }
        if (!request.type().equals(protocol.add)) {
            return Optional.empty();
        }
        int value = ValueFields.valueOf(request.body().path(protocol.value));
        if (value < 0 || value > MAX_VALUE || asked.get(value)) {
            hasOddValues = true;
            return Optional.empty();
        }
        asked.set(value);
        BitSet values = new BitSet();
        values.set(value);
        return Optional.of(hop -> deliver(requests, values, hop));
    }

    private Optional<Consumer<Hop>> ofGossip(Message message) {
        Map<ValueField, BitSet> news = fields.newsIn(message, knowableAt(message.src()));
        return news.isEmpty()
                ? Optional.empty()
                : Optional.of(hop -> news.forEach((field, values) -> deliver(field, values, hop)));
    }

    private void deliver(ValueField field, BitSet values, Hop hop) {
        if (!field.isRejected()) {
            field.deliver(values, hop);
            knowableAt(hop.dest()).or(values);
        }
    }

    private BitSet knowableAt(String receiver) {
        return knowable.computeIfAbsent(receiver, first -> new BitSet());
    }

    private void responded(Message response, long nanos) {
        Hop read = openReads.remove(response.dest() + " " + response.inReplyTo());
        if (read == null || !response.type().equals("read_ok")) {
            return;
        }
        BitSet returned = new BitSet();
        for (JsonNode element : response.body().path(protocol.values)) {
            int value = ValueFields.valueOf(element);
            if (value >= 0 && asked.get(value)) {
                returned.set(value);
            }
        }
        fields.check(read, returned);
        returned.andNot(responses.deliveredTo(read.dest()));
        responses.deliver(returned, new Hop(read.src(), read.dest(), read.sentNanos(), nanos));
    }
}
