package dev.glomers.bench.scenario;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.sim.Packet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * Delays, duplicates or drops some messages.
 *
 * @param line the number of the line in the scenario's text, from 1; 0 for a rule of a recorded run
 * @param src the senders: ids, or beginnings of ids followed by {@code *}
 * @param dest the receivers, likewise
 * @param type the type of the messages; empty for all types
 * @param number as in {@link MessageKey}; empty for all messages
 * @param delaysNanos the delay of each copy of the message; empty if the message is lost
 * @param fromNanos the start of the rule, measured from the start of the test; a rule for a single message also applies
 *     before the test
 * @param untilNanos the end of the rule
 * @param share the fraction of the messages that the rule applies to, above 0; 1 for all of them
 */
public record MessageRule(
        int line,
        List<String> src,
        List<String> dest,
        Optional<String> type,
        OptionalInt number,
        List<Long> delaysNanos,
        long fromNanos,
        long untilNanos,
        double share) {
    public static final long FOREVER = Long.MAX_VALUE;

    public MessageRule {
        src = List.copyOf(src);
        dest = List.copyOf(dest);
        delaysNanos = List.copyOf(delaysNanos);
    }

    static MessageRule of(MessageKey key, List<Long> delaysNanos) {
        Optional<String> type = Optional.of(key.type());
        OptionalInt number = OptionalInt.of(key.number());
        return new MessageRule(0, List.of(key.src()), List.of(key.dest()), type, number, delaysNanos, 0, FOREVER, 1);
    }

    public static MessageRule forAll(long delayNanos) {
        List<String> all = List.of("*");
        List<Long> delay = List.of(delayNanos);
        return new MessageRule(0, all, all, Optional.empty(), OptionalInt.empty(), delay, 0, FOREVER, 1);
    }

    /** The same rule for the messages between these nodes. */
    public MessageRule among(List<String> nodes) {
        return between(nodes, nodes);
    }

    /** The same rule for the messages from these senders to these receivers. */
    public MessageRule between(List<String> senders, List<String> receivers) {
        return copy(
                this, set(MessageRule::src).to(senders), set(MessageRule::dest).to(receivers));
    }

    /** The same rule for all such messages in a period. */
    public MessageRule during(long from, long until) {
        return copy(
                this,
                set(MessageRule::number).to(OptionalInt.empty()),
                set(MessageRule::fromNanos).to(from),
                set(MessageRule::untilNanos).to(until));
    }

    /** The same rule with one copy of each message, and another delay. */
    public MessageRule taking(long delayNanos) {
        return copy(this, set(MessageRule::delaysNanos).to(List.of(delayNanos)));
    }

    MessageRule renamed(UnaryOperator<String> names) {
        List<String> senders = src.stream().map(names).toList();
        List<String> receivers = dest.stream().map(names).toList();
        return copy(
                this, set(MessageRule::src).to(senders), set(MessageRule::dest).to(receivers));
    }

    /** The message, if the rule is for a single one. */
    Optional<MessageKey> only() {
        boolean isForOne = src.size() == 1 && dest.size() == 1 && !isPattern(src.get(0)) && !isPattern(dest.get(0));
        boolean isForEver = fromNanos == 0 && untilNanos == FOREVER && share == 1;
        return isForOne && isForEver && type.isPresent() && number.isPresent()
                ? Optional.of(new MessageKey(src.get(0), dest.get(0), type.get(), number.getAsInt()))
                : Optional.empty();
    }

    /** @param timeNanos when the message is sent, measured from the start of the test */
    boolean fits(MessageKey message, long timeNanos) {
        return timeNanos >= fromNanos
                && timeNanos < untilNanos
                && (type.isEmpty() || type.get().equals(message.type()))
                && (number.isEmpty() || number.getAsInt() == message.number())
                && isOfWay(message);
    }

    /** Whether the rule applies to this sender and receiver. */
    boolean isOfWay(MessageKey way) {
        return isAmong(src, way.src()) && isAmong(dest, way.dest());
    }

    /** Whether the rule matches one of {@code count} messages with this key, at any time. */
    boolean isOf(MessageKey way, int count) {
        return isOfWay(way)
                && (type.isEmpty() || type.get().equals(way.type()))
                && (number.isEmpty() || number.getAsInt() <= count);
    }

    private static boolean isAmong(List<String> patterns, String id) {
        return patterns.stream()
                .anyMatch(pattern -> isPattern(pattern)
                        ? id.startsWith(pattern.substring(0, pattern.length() - 1))
                        : id.equals(pattern));
    }

    private static boolean isPattern(String id) {
        return id.endsWith("*");
    }

    /**
     * The number counts the messages of this type on this way, from 1. So more or fewer messages of other senders don't
     * change it.
     */
    record MessageKey(String src, String dest, String type, int number) {
        /** The common key of all messages of this type from this sender to this receiver. */
        MessageKey ofAll() {
            return new MessageKey(src, dest, type, 0);
        }

        /** Counts messages to create their keys. */
        static final class MessageNumbers {
            private final Map<MessageKey, Integer> counts = new LinkedHashMap<>();

            /** Counts a message, and returns its key. Must be called in the order in which messages are sent. */
            MessageKey next(Packet packet) {
                MessageKey all = new MessageKey(
                        packet.src(), packet.dest(), packet.message().type(), 0);
                return new MessageKey(all.src, all.dest, all.type, counts.merge(all, 1, Integer::sum));
            }

            /** The number of messages for each {@link MessageKey#ofAll}. */
            Map<MessageKey, Integer> counts() {
                return counts;
            }
        }
    }
}
