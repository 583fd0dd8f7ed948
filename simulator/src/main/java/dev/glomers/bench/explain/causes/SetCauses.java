package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.text.Sentences;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Explains the lost elements of a broadcast or a set. */
record SetCauses(TestTraffic traffic, List<MissingValue> lost) {
    /** How many other values are followed for comparison. Each search reads the whole journal. */
    private static final int MAX_SAMPLED_VALUES = 12;

    /** Needs the reads of Maelstrom's workloads. A node that drops a value also stops sending it, so that comes first. */
    Optional<Diagnosis> find() {
        if (traffic.usesServices()) {
            return first(this::inService).or(this::abandoned);
        }
        return first(this::forgotten)
                .or(() -> first(missing -> missed(missing, true)).filter(any -> areValuesVisible()))
                .or(this::abandoned)
                .or(() -> first(missing -> missed(missing, false)).filter(any -> areValuesVisible()))
                .or(() -> first(missing -> lastReadsWithout(missing)
                        .flatMap(reader -> Silence.before(traffic, reader).stream())
                        .findFirst()
                        .map(silence -> silence.explain(
                                traffic, silence.dest() + " answered a read without " + missing.value()))));
    }

    private Optional<Diagnosis> first(Function<MissingValue, Optional<Sentences>> explain) {
        return lost.stream()
                .flatMap(missing -> explain.apply(missing).map(cause -> Diagnosis.about(missing, cause)).stream())
                .findFirst();
    }

    private Trail trail(MissingValue missing) {
        return Trail.of(traffic, String.valueOf(missing.value()), missing);
    }

    private Span span(Op op) {
        return Span.of(op, traffic.scene());
    }

    private List<Op> reads() {
        return traffic.clientOps().filter(op -> op.isOk("read")).toList();
    }

    private static boolean shows(Op read, MissingValue element) {
        return read.value() instanceof Collection<?> all && all.contains(element.value());
    }

    /** The last read of each node, if it began after the value was acknowledged. */
    private Stream<Op> lastReads(MissingValue element) {
        Map<String, Op> last = new TreeMap<>();
        reads().forEach(read -> last.put(span(read).node(), read));
        return last.values().stream()
                .filter(read -> span(read).fromNanos() > element.added().timeNanos());
    }

    private Stream<Span> lastReadsWithout(MissingValue missing) {
        return lastReads(missing).filter(read -> !shows(read, missing)).map(this::span);
    }

    private Optional<Sentences> inService(MissingValue missing) {
        if (!(missing.value() instanceof Long number) || !traffic.isComplete()) {
            return Optional.empty();
        }
        List<KeyAccess> attempts = traffic.services().during(span(missing.added())).stream()
                .filter(access -> !access.isRead() && NestedNumbers.contains(access.value(), number))
                .toList();
        Optional<KeyAccess> stored =
                attempts.stream().filter(KeyAccess::isChange).findFirst();
        if (stored.isEmpty()) {
            return traffic.services().ignoredRefusal(number.toString(), attempts);
        }
        return traffic.services().all().stream()
                .filter(access -> access.dropsItems()
                        && NestedNumbers.contains(access.current(), number)
                        && !NestedNumbers.contains(access.value(), number))
                .findFirst()
                .flatMap(KeyValueLog::lostUpdate)
                .or(() -> lastReadsWithout(missing)
                        .findFirst()
                        .flatMap(reader -> traffic.services().missed(number.toString(), stored.get(), reader)));
    }

    /** Finds a node that had the value, and then answered without it. */
    private Optional<Sentences> forgotten(MissingValue missing) {
        Map<String, Op> lastSigns = new TreeMap<>();
        lastSigns.put(span(missing.added()).node(), missing.added());
        for (Op read : reads()) {
            Span reader = span(read);
            Op sign = lastSigns.get(reader.node());
            if (shows(read, missing)) {
                lastSigns.put(reader.node(), read);
            } else if (sign != null && sign.timeNanos() < reader.fromNanos()) {
                Optional<Sentences> cause = dropped(missing, sign, read);
                if (cause.isPresent()) {
                    return cause;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Sentences> dropped(MissingValue missing, Op sign, Op read) {
        String node = span(read).node();
        Span between = new Span(node, span(sign).fromNanos(), read.timeNanos());
        if (traffic.hasRestarted(node, between.fromNanos(), between.toNanos())
                || lastReadsWithout(missing).noneMatch(last -> last.node().equals(node))) {
            return Optional.empty();
        }
        String had = node + (sign.isOk("read") ? " had " : " acknowledged ") + missing.value();
        Set<String> shown = new TreeSet<>(NestedNumbers.inText(String.valueOf(read.value())));
        Optional<Message> copied = traffic.arrivals(between)
                .filter(message -> message.body()
                        .valueStream()
                        .anyMatch(field ->
                                field.isArray() && shown.equals(new TreeSet<>(NestedNumbers.inText(field.toString())))))
                .findFirst();
        if (copied.isPresent() && !shown.isEmpty()) {
            return Optional.of(Hint.MERGE_SETS.after(
                    "%s, and lost it: after %s, its read returned exactly the values of that message"
                            .formatted(had, TestTraffic.nameOf(copied.get()))));
        }
        String cause = "%s in its read at %s, but no longer in that at %s"
                .formatted(had, Seconds.hundredths(sign.timeNanos()), Seconds.hundredths(read.timeNanos()));
        return sign.isOk("read") ? Optional.of(Hint.none(cause)) : Optional.empty();
    }

    private Optional<Sentences> missed(MissingValue missing, boolean hasArrived) {
        if (!traffic.isComplete() && traffic.recordedNanos() - missing.added().timeNanos() < Trail.GIVE_UP_NANOS) {
            return Optional.empty();
        }
        Trail trail = trail(missing);
        return lastReadsWithout(missing)
                .filter(reader -> trail.hasReached(reader.node()) == hasArrived)
                .filter(reader -> trail.arrival(reader.node()).stream()
                        .allMatch(message -> missing.value() instanceof Long value
                                && traffic.legibility().showsPlainly(message, value)))
                .findFirst()
                .flatMap(reader -> trail.missedBy(reader, "read")
                        .map(cause -> trail.wasSentTo(reader.node()) || hasArrived
                                ? cause
                                : unsent(cause, missing, trail, reader)));
    }

    /** Says what the other values show about one that no node has sent to the reader. */
    private Sentences unsent(Sentences cause, MissingValue missing, Trail trail, Span reader) {
        if (trail.lastLoss(node -> true).isPresent()) {
            return cause;
        }
        for (String holder : traffic.scene().nodes()) {
            OptionalInt size =
                    trail.hasReached(holder) ? traffic.habits().batchSize(holder, reader.node()) : OptionalInt.empty();
            long sinceNanos = trail.arrival(holder)
                    .map(Message::receivedNanos)
                    .orElse(trail.origin().toNanos());
            if (size.isPresent()
                    && traffic.habits().keepsAnswering(holder, sinceNanos)
                    && traffic.between(holder, reader.node())
                            .noneMatch(batch -> batch.sentNanos() > sinceNanos
                                    && batch.body().valueStream().anyMatch(JsonNode::isArray))) {
                return Hint.FLUSH_BATCHES.after(cause.cause(), holder, reader.node(), size.getAsInt());
            }
        }
        if (hasRoute(missing, reader)) {
            return Hint.none(
                    cause.cause() + ". Other values from " + trail.origin().node() + " got there");
        }
        boolean isNeverRelayed =
                !trail.carriers().isEmpty() && near(missing).map(this::trail).noneMatch(Trail::isRelayed);
        return Hint.RELAY.afterIf(isNeverRelayed, cause.cause());
    }

    /** Whether the reader has got any value that was added through the same node. */
    private boolean hasRoute(MissingValue missing, Span reader) {
        Set<@Nullable Object> shown = new LinkedHashSet<>();
        lastReads(missing)
                .filter(read -> span(read).equals(reader))
                .forEach(read -> shown.addAll(ResultMap.items(read.value())));
        String origin = span(missing.added()).node();
        return traffic.clientOps()
                .anyMatch(op -> op.isOk(missing.added().f())
                        && shown.contains(op.value())
                        && span(op).node().equals(origin));
    }

    /** Whether values that got to other nodes can be seen on their way, unlike those in files or unseen sockets. */
    private boolean areValuesVisible() {
        return near(lost.get(0)).allMatch(element -> {
            Trail trail = trail(element);
            return reads().stream()
                    .filter(read -> read.timeNanos() <= traffic.recordedNanos() && shows(read, element))
                    .map(read -> span(read).node())
                    .distinct()
                    .allMatch(trail::hasReached);
        });
    }

    private Stream<MissingValue> near(MissingValue missing) {
        Op added = missing.added();
        return traffic.clientOps()
                .filter(op -> op.isOk(added.f()) && op.value() != null)
                .sorted(Comparator.comparingLong(op -> Math.abs(op.timeNanos() - added.timeNanos())))
                .limit(MAX_SAMPLED_VALUES)
                .map(op -> new MissingValue(null, Objects.requireNonNull(op.value()), op, Optional.empty()));
    }

    /**
     * Finds a value whose last messages were lost, in any workload. A response is blamed for the end of the retries only if
     * no value was given up without one.
     */
    Optional<Diagnosis> abandoned() {
        Optional<Diagnosis> afterResponse = Optional.empty();
        for (MissingValue missing : lost) {
            Trail trail = trail(missing);
            Set<String> unsure = new TreeSet<>();
            lastReads(missing)
                    .filter(read -> shows(read, missing))
                    .forEach(read -> unsure.add(span(read).node()));
            Message last = trail.lastLoss(node -> !unsure.contains(node)).orElse(null);
            if (last == null) {
                continue;
            }
            Sentences loss = trail.neverArrived(last);
            Optional<Message> response = responseBeforeNextRetry(last, missing);
            if (response.isEmpty() || trail.backsOff(last) || !traffic.habits().keepsSendingAfter(last)) {
                // A node that repeats other values already knows how to resend.
                boolean isException = trail.wasSentOnce(last) && retryIntervalNanos(last, missing) > 0;
                return Optional.of(Diagnosis.about(missing, isException ? Hint.none(loss.cause()) : loss));
            }
            String type = TestTraffic.shown(response.get().type());
            String end = "%s did not send it again after a %s from %s".formatted(last.src(), type, last.dest());
            Sentences cause = Hint.ACKNOWLEDGE_OWN_VALUES.after(
                    Sentences.firstSentence(Sentences.sentence(loss.cause())) + " " + end);
            afterResponse = afterResponse.or(() -> Optional.of(Diagnosis.about(missing, cause)));
        }
        return afterResponse;
    }

    /** Any other type of message counts as a response. It explains nothing if it came after the next retry was due. */
    private Optional<Message> responseBeforeNextRetry(Message last, MissingValue missing) {
        return traffic.between(last.dest(), last.src())
                .filter(message -> message.isReceived() && message.receivedNanos() > last.sentNanos())
                .filter(message -> !message.type().equals(last.type()))
                .findFirst()
                .filter(message -> message.receivedNanos() <= last.sentNanos() + 2 * retryIntervalNanos(last, missing));
    }

    /** The longest time after which the sender repeated a value in such a message. Zero if it was not seen to do so. */
    private long retryIntervalNanos(Message like, MissingValue missing) {
        long longestNanos = 0;
        for (MissingValue element : near(missing).toList()) {
            Map<String, Message> previous = new TreeMap<>();
            for (Message message : trail(element).carriers()) {
                if (message.src().equals(like.src()) && message.type().equals(like.type())) {
                    Message before = previous.put(message.dest(), message);
                    if (before != null) {
                        longestNanos = Math.max(longestNanos, message.sentNanos() - before.sentNanos());
                    }
                }
            }
        }
        return longestNanos;
    }
}
