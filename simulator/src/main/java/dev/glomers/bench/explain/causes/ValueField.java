package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.Propagation.Hop;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A place in the messages of one type whose numbers may be values, and the message in which each node first got each of them. */
final class ValueField {
    /** The threads of a node can handle two messages in either order, if these arrive within this time. */
    private static final long RACE_NANOS = 10_000_000;

    private final Map<String, BitSet> delivered = new LinkedHashMap<>();
    /** By receiver, and then by value. */
    private final Map<String, List<@Nullable Hop>> arrivals = new LinkedHashMap<>();

    private final List<Hop> contradictions = new ArrayList<>();
    private boolean isRejected;

    /** Notes that the field has something else than values, such as a counter. */
    void reject() {
        isRejected = true;
        delivered.clear();
        arrivals.clear();
    }

    boolean isRejected() {
        return isRejected;
    }

    boolean hasDelivered() {
        return !arrivals.isEmpty();
    }

    /** The values that have reached a node or a service in this field. */
    BitSet deliveredTo(String receiver) {
        return delivered.computeIfAbsent(receiver, first -> new BitSet());
    }

    void deliver(BitSet values, Hop message) {
        BitSet known = deliveredTo(message.dest());
        List<@Nullable Hop> byValue = arrivals.computeIfAbsent(message.dest(), first -> new ArrayList<>());
        while (byValue.size() < values.length()) {
            byValue.add(null);
        }
        values.stream().filter(value -> !known.get(value)).forEach(value -> byValue.set(value, message));
        known.or(values);
    }

    Optional<Hop> arrival(String receiver, int value) {
        List<@Nullable Hop> byValue = arrivals.getOrDefault(receiver, List.of());
        return value < byValue.size() ? Optional.ofNullable(byValue.get(value)) : Optional.empty();
    }

    /** Holds the field against what a client's read has returned. */
    void check(Hop read, BitSet returned) {
        BitSet missing = (BitSet) deliveredTo(read.dest()).clone();
        missing.andNot(returned);
        boolean isContradicted = missing.stream()
                .anyMatch(value ->
                        arrival(read.dest(), value).orElseThrow().receivedNanos() < read.receivedNanos() - RACE_NANOS);
        if (isContradicted) {
            contradictions.add(read);
        }
    }

    /** The reads that have missed a number which their node had got here. So the field may only announce values. */
    List<Hop> contradictions() {
        return contradictions;
    }
}
