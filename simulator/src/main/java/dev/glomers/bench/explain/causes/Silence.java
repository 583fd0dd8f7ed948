package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A long time without faults, in which one node sent another one nothing, although it had something to send. This needs only the
 * times of the messages, and so works for any encoding.
 *
 * @param isAfterLoss whether a fault had dropped messages between these nodes before
 * @param trigger the message upon which the sender broke its silence, if there was one
 */
record Silence(String src, String dest, long sinceNanos, long nanos, boolean isAfterLoss, Optional<Message> trigger) {

    /** A message that a node sends so soon after it has received one is taken for a reaction. */
    private static final long REACTION_NANOS = 50_000_000;

    /** A silence that has ended so long before a request does not explain its response. */
    private static final long CATCH_UP_NANOS = 500_000_000;

    /**
     * The first long silence between these times.
     *
     * @param fromNanos since when the sender had something to send
     */
    static Optional<Silence> find(TestTraffic traffic, String src, String dest, long fromNanos, long toNanos) {
        long endNanos = Math.min(toNanos, traffic.recordedNanos());
        if (traffic.hasRestarted(src, fromNanos, endNanos)) {
            return Optional.empty();
        }
        long healedNanos = traffic.healedNanos(endNanos);
        long sinceNanos = Math.max(fromNanos, healedNanos);
        boolean isAfterLoss = false;
        for (Message next : traffic.between(src, dest)
                .filter(message -> message.sentNanos() <= endNanos)
                .toList()) {
            long nanos = next.sentNanos() - sinceNanos;
            if (nanos > Trail.GIVE_UP_NANOS) {
                return Optional.of(new Silence(src, dest, sinceNanos, nanos, isAfterLoss, triggerOf(traffic, next)));
            }
            sinceNanos = Math.max(sinceNanos, next.sentNanos());
            isAfterLoss |= !next.isReceived() && fromNanos <= next.sentNanos() && next.sentNanos() <= healedNanos;
        }
        return Optional.of(new Silence(src, dest, sinceNanos, endNanos - sinceNanos, isAfterLoss, Optional.empty()))
                .filter(silence -> silence.nanos > Trail.GIVE_UP_NANOS);
    }

    /** Finds a node that left lost messages to the reader unrepeated for a long time before this request. */
    static Optional<Silence> before(TestTraffic traffic, Span reader) {
        return traffic.scene().nodes().stream()
                .flatMap(src -> find(traffic, src, reader.node(), 0, Long.MAX_VALUE).stream())
                .filter(silence -> silence.isAfterLoss && reader.fromNanos() - silence.sinceNanos > Trail.GIVE_UP_NANOS)
                .filter(silence -> silence.sinceNanos + silence.nanos > reader.fromNanos() - CATCH_UP_NANOS)
                .filter(silence -> silence.hadPendingMessage(traffic))
                .findFirst();
    }

    /** Whether the last message before the silence was lost, or a lost one was repeated only after it. */
    private boolean hadPendingMessage(TestTraffic traffic) {
        Map<String, Boolean> hasArrived = new LinkedHashMap<>();
        boolean isLastLost = false;
        for (Message message : traffic.between(src, dest).toList()) {
            String content =
                    CounterReplay.Input.of(message, message.sentNanos()).content();
            if (message.sentNanos() <= sinceNanos) {
                hasArrived.merge(content, message.isReceived(), Boolean::logicalOr);
                isLastLost = !message.isReceived();
            } else if (!hasArrived.getOrDefault(content, true)) {
                return true;
            }
        }
        return isLastLost;
    }

    private static Optional<Message> triggerOf(TestTraffic traffic, Message sent) {
        Span before = new Span(sent.src(), sent.sentNanos() - REACTION_NANOS, sent.sentNanos());
        return traffic.journal().messages().stream()
                .filter(message -> message.hasReached(sent.src()) && before.contains(message.receivedNanos()))
                .findFirst();
    }

    String words() {
        return "%s sent nothing to %s for %s".formatted(src, dest, Seconds.shown(nanos))
                + (isAfterLoss ? " after the network had healed" : "")
                + trigger.map(message -> ", until a " + TestTraffic.typeOf(message) + " arrived")
                        .orElse("");
    }

    /** @param effect a sentence about the wrong response, without a full stop */
    Sentences explain(TestTraffic traffic, String effect) {
        NodeHabits habits = traffic.habits();
        return Hint.USE_TIMER.afterIf(
                habits.keepsAnswering(src, sinceNanos) && (trigger.isPresent() || !habits.hasTimer(src)),
                effect + ". " + words());
    }
}
