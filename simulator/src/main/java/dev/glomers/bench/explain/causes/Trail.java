package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.picture.Outage;
import dev.glomers.bench.picture.ValueMessages;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.text.Sentences;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The way of one acknowledged value between the nodes, in any workload.
 *
 * @param value names it: {@code 7}, {@code an addition of 3}, {@code message 4 of key 9}
 * @param origin the request in which a node got it from a client
 * @param carriers the messages that contain it, in the order in which they were sent
 * @param possibleCarriers the messages that may contain it in an unreadable form. They rule out any claim that it was not sent
 */
record Trail(
        TestTraffic traffic,
        String value,
        Span origin,
        List<Message> carriers,
        Supplier<List<Message>> possibleCarriers) {
    /** A node that has not sent a value again for so long has given up. */
    static final long GIVE_UP_NANOS = 5_000_000_000L;

    private static final double MIN_BACKOFF = 1.4;

    static Trail of(TestTraffic traffic, String value, MissingValue written) {
        List<Message> carriers = ValueMessages.of(traffic.scene(), traffic.betweenNodes(), written);
        return new Trail(
                traffic,
                value,
                Span.of(written.added(), traffic.scene()),
                carriers,
                new Lazy<>(() -> traffic.legibility().possibleCarriers(written, carriers)));
    }

    /** The message that first brought the value to a node. */
    Optional<Message> arrival(String node) {
        return carriers.stream()
                .filter(message -> message.hasReached(node))
                .min(Comparator.comparingLong(Message::receivedNanos));
    }

    boolean hasReached(String node) {
        return node.equals(origin.node()) || arrival(node).isPresent();
    }

    boolean wasSentTo(String node) {
        return carriers.stream().anyMatch(message -> message.dest().equals(node));
    }

    /** Whether a node has passed the value on that did not get it from a client. */
    boolean isRelayed() {
        return carriers.stream()
                .anyMatch(message ->
                        !message.src().equals(origin.node()) && !message.dest().equals(origin.node()));
    }

    private Stream<Message> possibleCarriersTo(String node) {
        return possibleCarriers.get().stream().filter(message -> message.dest().equals(node));
    }

    private boolean mayHaveReached(Span reader) {
        return possibleCarriersTo(reader.node())
                .anyMatch(message -> message.isReceived() && message.receivedNanos() <= reader.fromNanos());
    }

    /** Explains why a node answered a request without the value. */
    Optional<Sentences> missedBy(Span reader, String request) {
        String node = reader.node();
        if (!hasReached(node)) {
            return possibleCarriersTo(node).findAny().isPresent()
                    ? Optional.empty()
                    : lastLoss(dest -> true).map(this::neverArrived).or(() -> neverSent(node, request));
        }
        Optional<Message> arrival = arrival(node).filter(any -> !node.equals(origin.node()));
        long sinceNanos = arrival.map(Message::receivedNanos).orElse(origin.toNanos());
        if (sinceNanos > reader.fromNanos()) {
            return arrival.filter(any -> !mayHaveReached(reader)).map(late -> tooLate(late, reader, request));
        }
        String got = arrival.map(message -> node + " received " + value + " in " + TestTraffic.nameOf(message))
                .orElse(node + " acknowledged " + value);
        if (traffic.hasRestarted(node, sinceNanos, reader.toNanos())) {
            return Optional.of(Hint.STORE_DURABLY.after(
                    got + ", but answered a " + request + " without it after a restart", "each value"));
        }
        return Optional.of(Hint.none(got + ", but later answered a " + request + " without it"));
    }

    private Sentences tooLate(Message late, Span reader, String request) {
        String without = "%s answered a %s without %s".formatted(reader.node(), request, value);
        String delay = Seconds.gap(late.receivedNanos() - reader.fromNanos());
        return silenceBefore(late)
                .map(silence -> silence.explain(traffic, without))
                .orElse(Hint.none("%s, which %s brought only %s after that request"
                        .formatted(without, TestTraffic.nameOf(late), delay)));
    }

    /** Follows the value back from this message, to a node that had kept it for a long time. */
    private Optional<Silence> silenceBefore(Message message) {
        boolean isOfOrigin = message.src().equals(origin.node());
        Optional<Message> source =
                arrival(message.src()).filter(earlier -> !isOfOrigin && earlier.number() < message.number());
        long heldNanos =
                source.map(Message::receivedNanos).orElse(isOfOrigin ? origin.fromNanos() : message.sentNanos());
        return Silence.find(traffic, message.src(), message.dest(), heldNanos, message.sentNanos())
                .or(() -> source.flatMap(this::silenceBefore));
    }

    /** The last message with the value to one of these nodes that never got it, if its sender then gave up. */
    Optional<Message> lastLoss(Predicate<String> isWanted) {
        List<String> unreached = traffic.scene().nodes().stream()
                .filter(node -> isWanted.test(node) && !hasReached(node))
                .filter(node -> possibleCarriersTo(node).findAny().isEmpty())
                .toList();
        // TCP retransmits by itself, and a server has its own rules for replication.
        return carriers.stream()
                .filter(message -> !message.packet().isSegment() && unreached.contains(message.dest()))
                .reduce((earlier, later) -> later)
                .filter(last -> traffic.recordedNanos() - last.sentNanos() > GIVE_UP_NANOS)
                .filter(last -> !wasDownAfter(last.src(), last.sentNanos()));
    }

    /** When the value was sent over the link of this message. */
    private long[] attemptsLike(Message last) {
        return carriers.stream()
                .filter(each -> each.src().equals(last.src()) && each.dest().equals(last.dest()))
                .mapToLong(Message::sentNanos)
                .toArray();
    }

    boolean wasSentOnce(Message last) {
        return attemptsLike(last).length == 1;
    }

    /** Whether each pause between the attempts was much longer than the one before, so that the next may outlast the test. */
    boolean backsOff(Message last) {
        long[] times = attemptsLike(last);
        return times.length > 2
                && times[times.length - 1] - times[times.length - 2] > GIVE_UP_NANOS / 2
                && IntStream.range(2, times.length)
                        .allMatch(i -> times[i] - times[i - 1] > MIN_BACKOFF * (times[i - 1] - times[i - 2]));
    }

    Sentences neverArrived(Message last) {
        String src = last.src();
        String dest = last.dest();
        int attempts = attemptsLike(last).length;
        String sent = "%s sent %s to %s %s".formatted(src, value, dest, attempts == 1 ? "once" : attempts + " times");
        String cause = sent + traffic.recordedPart() + ", but it never arrived";
        Optional<Silence> silence = Silence.find(traffic, src, dest, last.sentNanos(), Long.MAX_VALUE)
                .filter(Silence::isAfterLoss);
        if (silence.isPresent() && attempts > 1) {
            cause += ". " + silence.get().words();
        }
        if (!traffic.habits().keepsSendingAfter(last) || !traffic.habits().keepsAnswering(dest, last.sentNanos())) {
            return Hint.none(cause);
        }
        if (backsOff(last)) {
            return Hint.LIMIT_BACKOFF.after(cause);
        }
        Sentences advice = Hint.RESEND.after(cause, silence.isPresent() ? " on a timer," : "", dest);
        return traffic.isComplete() ? new Sentences(cause, advice.fix()) : advice;
    }

    private Optional<Sentences> neverSent(String node, String request) {
        if (Stream.concat(carriers.stream(), possibleCarriers.get().stream())
                        .anyMatch(message -> !hasReached(message.dest()))
                || traffic.scene().nodes().stream()
                        .anyMatch(holder -> hasReached(holder) && wasDownAfter(holder, origin.fromNanos()))) {
            return Optional.empty();
        }
        List<String> receivers = traffic.scene().nodes().stream()
                .filter(other -> !other.equals(origin.node()) && hasReached(other))
                .toList();
        if (receivers.isEmpty()) {
            return Optional.of(Hint.none("%s acknowledged %s, but sent it to no other node%s, and %s's %s lacks it"
                    .formatted(origin.node(), value, traffic.recordedPart(), node, request)));
        }
        return Optional.of(Hint.none("%s acknowledged %s, and it reached %s, but no node passed it on to %s%s"
                .formatted(origin.node(), value, Enumeration.some(receivers, 3), node, traffic.recordedPart())));
    }

    /** A sender may have stopped only because it was killed, or paused until the end of the test. */
    private boolean wasDownAfter(String node, long timeNanos) {
        return Outage.of(traffic.scene()).stream()
                .filter(outage -> outage.hasEndedNode() || outage.toNanos() == Outage.NEVER)
                .anyMatch(outage -> outage.node().equals(node) && outage.toNanos() > timeNanos);
    }

    /** Explains a value that a node has applied twice, if a message with it came to that node more than once. */
    Optional<Sentences> repeatedAt(String node) {
        List<Message> arrived =
                carriers.stream().filter(message -> message.hasReached(node)).toList();
        int times =
                arrived.stream().mapToInt(message -> message.arrivals().size()).sum();
        if (times < (node.equals(origin.node()) ? 1 : 2)) {
            return Optional.empty();
        }
        Message last = arrived.get(arrived.size() - 1);
        String src = last.src();
        String how = "%s sent its %s again, and both copies arrived";
        if (node.equals(origin.node())) {
            how = "%s sent it back in a %s";
        } else if (arrived.size() == 1) {
            how = "the network duplicated %s's %s";
        } else if (!arrived.get(0).src().equals(src)) {
            how = "it came from " + arrived.get(0).src() + ", and again in %s's %s";
        }
        return Optional.of(Hint.IGNORE_REPEATS.after("%s applied %s more than once: %s"
                .formatted(node, value, how.formatted(src, TestTraffic.typeOf(last)))));
    }
}
