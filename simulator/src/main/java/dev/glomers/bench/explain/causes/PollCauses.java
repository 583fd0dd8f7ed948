package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.causes.KafkaCalls.Poll;
import dev.glomers.bench.explain.causes.KafkaCalls.Send;
import dev.glomers.checkers.edn.ClojureOrder;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.text.Sentences;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Explains why a poll lacks an acknowledged message, or has its messages in a wrong order. */
record PollCauses(TestTraffic traffic, KafkaCalls log) {
    /** How many polls that skip are searched for what they have in common. */
    private static final int MAX_COMPARED = 20;

    private static final int MIN_SHUFFLED = 6;

    /** @param unseen messages that no poll has ever returned */
    Optional<Sentences> find(List<MissingValue> unseen) {
        for (Poll poll : log.polls) {
            Optional<Send> skipped =
                    log.sendsTo(poll.key()).stream().filter(poll::skips).min(Comparator.comparingLong(Send::offset));
            if (skipped.isPresent()) {
                return explain(skipped.get(), poll);
            }
        }
        Stream<Send> reported = unseen.stream()
                .flatMap(missing -> missing.value() instanceof Long message
                        ? log.sendOf(String.valueOf(missing.key()), message).stream()
                        : Stream.empty());
        return (unseen.isEmpty() ? neverPolled() : reported)
                .flatMap(send -> lastPollFor(send).flatMap(poll -> explain(send, poll)).stream())
                .findFirst();
    }

    /** Finds a poll whose offsets are in the order that Maelstrom gives the keys of an object. */
    Optional<Sentences> inOrderOfKeys() {
        return log.polls.stream()
                .filter(PollCauses::isInOrderOfKeys)
                .findFirst()
                .map(poll -> Hint.SORT_KEYS.after(
                        "%s with the offsets %s. Maelstrom gives them this order as the keys of a JSON object"
                                .formatted(poll.name(), TestTraffic.shown(poll.offsets())),
                        ClojureOrder.MAX_ARRAY_MAP));
    }

    /** A few offsets can be in that order by chance. */
    private static boolean isInOrderOfKeys(Poll poll) {
        List<String> keys = poll.offsets().stream().map(String::valueOf).toList();
        List<String> sorted =
                poll.offsets().stream().sorted().map(String::valueOf).toList();
        return keys.size() >= MIN_SHUFFLED && !keys.equals(sorted) && keys.equals(ClojureOrder.ofSet(sorted));
    }

    /** For a history that the checker could not judge. A poll right after a send need not have the message. */
    private Stream<Send> neverPolled() {
        Set<String> polled = new TreeSet<>();
        log.polls.forEach(poll -> poll.offsets().forEach(offset -> polled.add(poll.key() + " " + offset)));
        return log.sends.stream()
                .filter(send -> traffic.isComplete() && !polled.contains(send.key() + " " + send.offset()))
                .limit(MAX_COMPARED)
                .filter(send -> lastPollFor(send)
                        .filter(poll ->
                                poll.call().answeredNanos() - send.call().answeredNanos() > Trail.GIVE_UP_NANOS)
                        .isPresent());
    }

    private Optional<Poll> lastPollFor(Send send) {
        return log.polls.stream()
                .filter(poll -> poll.lacks(send) && poll.offsets().isEmpty() && isAfter(poll, send))
                .reduce((earlier, later) -> later);
    }

    private static boolean isAfter(Poll poll, Send send) {
        return poll.call().span().fromNanos() >= send.call().answeredNanos();
    }

    private Optional<Sentences> explain(Send send, Poll poll) {
        if (send.call().span().fromNanos() > poll.call().answeredNanos()) {
            String cause = "%s gave %s the offset %s, after %s's poll had already returned offset %s"
                    .formatted(send.node(), send.name(), send.offset(), poll.node(), Collections.max(poll.offsets()));
            return Optional.of(
                    Hint.ONE_SOURCE.afterIf(!send.node().equals(poll.node()) && log.areAssignedAlone(traffic), cause));
        }
        if (neverReturnRequestedOffset() && poll.from() == send.offset() && poll.skips(send)) {
            return Optional.of(Hint.INCLUDE_OFFSET.after(
                    "%s without the message at that offset. No poll%s returned the offset that it asked for"
                            .formatted(poll.name(), traffic.recordedPart())));
        }
        List<KeyAccess> attempts = attemptsToStore(send);
        if (!attempts.isEmpty()) {
            return inService(send, poll, attempts);
        }
        return send.trail(traffic).flatMap(trail -> betweenNodes(send, poll, trail));
    }

    private boolean neverReturnRequestedOffset() {
        return log.polls.stream().noneMatch(poll -> poll.offsets().contains(poll.from()))
                && log.polls.stream()
                        .anyMatch(poll -> log.sendsTo(poll.key()).stream()
                                .anyMatch(send -> send.offset() == poll.from()
                                        && send.node().equals(poll.node())
                                        && isAfter(poll, send)));
    }

    /** The writes that would put the message into a service: into a list, or under a key with its offset. */
    private List<KeyAccess> attemptsToStore(Send send) {
        List<String> keyAndOffset = List.of(send.key(), String.valueOf(send.offset()));
        return traffic.services().all().stream()
                .filter(access -> !access.isRead()
                        && access.timeNanos() >= send.call().span().fromNanos()
                        && send.isAbout(access))
                .filter(access -> NestedNumbers.inText(access.call.key()).equals(keyAndOffset)
                        ? NestedNumbers.contains(access.value(), send.message())
                                || access.value().asString("").equals(String.valueOf(send.message()))
                        : isInList(send, access))
                .toList();
    }

    private static boolean isInList(Send send, KeyAccess access) {
        JsonNode list = send.partOf(access);
        return list.valueStream()
                .anyMatch(item -> NestedNumbers.contains(item, send.message())
                        && (item.isNumber() || list.isObject() || NestedNumbers.contains(item, send.offset())));
    }

    private Optional<Sentences> inService(Send send, Poll poll, List<KeyAccess> attempts) {
        KeyAccess stored =
                attempts.stream().filter(KeyAccess::isChange).findFirst().orElse(null);
        if (stored == null) {
            return traffic.services().ignoredRefusal(send.name(), attempts);
        }
        Span reader = poll.call().span();
        Optional<KeyAccess> overwrite = traffic.services().all().stream()
                .filter(access ->
                        access.register().equals(stored.register()) && access.isChange() && !attempts.contains(access))
                .filter(access -> access.timeNanos() > stored.timeNanos() && access.timeNanos() < reader.toNanos())
                .findFirst();
        if (overwrite.isPresent()) {
            return KeyValueLog.lostUpdate(overwrite.get())
                    .map(cause -> cause.after("A poll lacks " + send.name() + ": "))
                    .or(() -> leftOut(send, poll));
        }
        if (stored.timeNanos() > reader.fromNanos()) {
            String cause = "%s's poll of key %s skipped offset %s".formatted(poll.node(), poll.key(), send.offset())
                    + ", whose message %s had not yet written to %s when the poll began"
                            .formatted(stored.node(), stored.service());
            return Optional.of(Hint.STOP_AT_GAP.after(cause)).filter(any -> poll.skips(send));
        }
        List<KeyAccess> reads = traffic.services().during(reader).stream()
                .filter(access -> access.isRead() && send.isAbout(access))
                .toList();
        Optional<Sentences> stale = reads.stream()
                .filter(read -> read.register().equals(stored.register()) && read.isStaleRead())
                .findFirst()
                .map(read -> Hint.STOP_AT_GAP.afterIf(
                        poll.skips(send),
                        KeyValueLog.staleRead(read).cause() + ", and its poll lacks offset " + send.offset()));
        return stale.or(() -> traffic.services()
                        .missed(send.name(), stored, reader)
                        .filter(any -> !wasReturnedBefore(send, poll)))
                .or(() -> leftOut(send, poll));
    }

    private boolean wasReturnedBefore(Send send, Poll poll) {
        return log.polls.stream()
                .filter(other -> other.node().equals(poll.node())
                        && other.call().answeredNanos() < poll.call().answeredNanos())
                .anyMatch(other -> other.has(send));
    }

    private Optional<Sentences> betweenNodes(Send send, Poll poll, Trail trail) {
        Span reader = poll.call().span();
        boolean hasRestarted = traffic.hasRestarted(poll.node(), send.call().answeredNanos(), reader.toNanos());
        if (!hasRestarted && (send.node().equals(poll.node()) || wasReturnedBefore(send, poll))) {
            return leftOut(send, poll);
        }
        // If the nodes share other messages, they may do so in a form that cannot be followed.
        if (!trail.hasReached(poll.node())
                && trail.carriers().isEmpty()
                && (!trail.possibleCarriers().get().isEmpty()
                        || log.polls.stream().anyMatch(this::hasMessageOfOtherNode))) {
            return Optional.of(new Sentences(poll.without(send) + ", which " + send.node() + " acknowledged", ""));
        }
        boolean isLate = poll.skips(send)
                && trail.arrival(poll.node())
                        .filter(message -> message.receivedNanos() > reader.fromNanos())
                        .isPresent();
        return trail.missedBy(reader, "poll").map(cause -> isLate ? Hint.STOP_AT_GAP.after(cause.cause()) : cause);
    }

    private boolean hasMessageOfOtherNode(Poll poll) {
        return log.sendsTo(poll.key()).stream().anyMatch(send -> !send.node().equals(poll.node()) && poll.has(send));
    }

    /** Describes a poll of a node that has had the message. */
    private Optional<Sentences> leftOut(Send send, Poll poll) {
        if (!isAfter(poll, send)) {
            return Optional.of(Hint.STOP_AT_GAP.afterIf(
                    poll.skips(send), poll.without(send) + ", whose send " + send.node() + " had not yet finished"));
        }
        String without = poll.without(send) + ", which " + send.node() + " had acknowledged";
        if (poll.offsets().isEmpty() || poll.offsets().get(0) < send.offset()) {
            return Optional.of(Hint.none(without));
        }
        String cause = "%s with the messages from offset %s on, skipping offset %s"
                .formatted(poll.name(), poll.offsets().get(0), send.offset());
        List<Poll> late = log.polls.stream()
                .filter(each -> log.sendsTo(each.key()).stream().anyMatch(each::skips))
                .limit(MAX_COMPARED)
                .toList();
        int size = poll.offsets().size();
        if (late.size() > 2
                && size > 1
                && late.stream().allMatch(each -> each.offsets().size() == size)) {
            return Optional.of(Hint.OLDEST_FIRST.after(cause, size));
        }
        if (late.stream().allMatch(this::beginsAtCommit)) {
            return Optional.of(Hint.KEEP_COMMITTED.after(cause + ". The skipped ones had been polled and committed"));
        }
        long first = poll.offsets().get(0);
        long position = log.sendsTo(send.key()).stream()
                .filter(other -> other.offset() < first)
                .count();
        boolean hasGaps = log.sendsTo(send.key()).stream()
                .anyMatch(other -> other.offset() > log.sendsTo(send.key()).size() + 1);
        return Optional.of(Hint.SEARCH_OFFSET.afterIf(hasGaps && position == poll.from(), cause));
    }

    private boolean beginsAtCommit(Poll poll) {
        long first = poll.offsets().get(0);
        List<Long> committed = log.committedBefore(poll.key(), poll.call());
        return committed.contains(first) || committed.contains(first - 1);
    }
}
