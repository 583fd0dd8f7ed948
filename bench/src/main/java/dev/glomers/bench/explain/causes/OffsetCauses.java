package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.causes.KafkaCalls.Poll;
import dev.glomers.bench.explain.causes.KafkaCalls.Send;
import dev.glomers.checkers.text.Sentences;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Explains offsets of a log that contradict each other. They also make messages seem lost, so they are looked for first. */
record OffsetCauses(TestTraffic traffic, KafkaCalls log) {
    static final String ONE_SOURCE = "let one node assign all offsets of a key, or claim each with a cas in lin-kv";

    private static final String SAME_OFFSET = "send must return the same offset under which poll returns the message";
    private static final int MAX_SAMPLED = 200;
    /** Some messages arrive during a send by chance. */
    private static final double MIN_SHARE = 0.8;

    Optional<Sentences> find() {
        Map<String, Send> byOffset = new TreeMap<>();
        for (Send send : log.sends) {
            Send earlier = byOffset.putIfAbsent(send.key() + " " + send.offset(), send);
            if (earlier != null) {
                return Optional.of(sharedOffset(earlier, send));
            }
        }
        Stream<Sentences> moved = log.polls.stream().flatMap(poll -> movedMessage(poll).stream());
        Stream<Sentences> unordered = log.polls.stream().flatMap(poll -> wrongOrder(poll).stream());
        return moved.findFirst().or(unordered::findFirst);
    }

    private Sentences sharedOffset(Send first, Send second) {
        String offset = "offset %s of key %s".formatted(first.offset(), first.key());
        Span one = first.call().span();
        Span other = second.call().span();
        Optional<Sentences> inService =
                traffic.services().sharedNumber(offset, one, other, access -> claims(first, access));
        if (inService.isPresent()) {
            return inService.get();
        }
        String messages = "messages %s and %s".formatted(first.message(), second.message());
        if (!first.node().equals(second.node())) {
            String cause =
                    "%s and %s both gave out %s, for %s".formatted(first.node(), second.node(), offset, messages);
            List<Send> sample = log.sends.stream().limit(MAX_SAMPLED).toList();
            long alone = sample.stream()
                    .filter(send -> traffic.wasAlone(send.call().span()))
                    .count();
            if (alone >= MIN_SHARE * sample.size()) {
                return Sentences.withHint(
                        cause + ". Each node assigns offsets without waiting for another node or a service",
                        ONE_SOURCE);
            }
            String sameNode = "let one node assign the offsets of a key, and check that all nodes choose the same one";
            return Sentences.withHint(cause, traffic.usesServices() ? ONE_SOURCE : sameNode);
        }
        String cause = "%s gave %s to both %s".formatted(first.node(), offset, messages);
        if (traffic.hasRestarted(first.node(), one.toNanos(), other.toNanos())) {
            return Sentences.withHint(
                    cause + ", before and after a restart", "store a message durably before acknowledging it");
        }
        if (one.overlaps(other)) {
            return Sentences.withHint(
                    cause + ", whose sends it served at the same time",
                    "choose the offset and append the message in one step, under a lock");
        }
        return log.committedBefore(first.key(), second.call()).size()
                        > log.committedBefore(first.key(), first.call()).size()
                ? Sentences.withHint(
                        cause + ", with a commit_offsets between them",
                        "check that a commit neither shortens the log nor changes its next offset")
                : Sentences.withHint(cause, "check that each send advances the next offset of its key");
    }

    /** Whether an access makes a counter or a list reach the offset of a send. Offsets may begin at 0 or at 1. */
    private static boolean claims(Send send, KeyAccess access) {
        JsonNode value = send.isAbout(access) ? send.partOf(access) : access.value();
        int numbersInKey = NestedNumbers.inText(access.call.key()).size();
        if (numbersInKey > (send.isAbout(access) ? 1 : 0)) {
            return false;
        }
        long next = value.isNumber() ? value.asLong(0) : value.size();
        return value.isNumber() || value.isArray()
                ? next == send.offset() || next == send.offset() + 1
                : send.isAbout(access);
    }

    private Optional<Sentences> movedMessage(Poll poll) {
        for (int i = 0; i < poll.offsets().size(); i++) {
            long offset = poll.offsets().get(i);
            Optional<Send> send =
                    log.sendOf(poll.key(), poll.messages().get(i)).filter(known -> known.offset() != offset);
            if (send.isPresent()) {
                return Optional.of(moved(send.get(), poll, offset));
            }
        }
        return Optional.empty();
    }

    private Sentences moved(Send send, Poll poll, long offset) {
        String cause = "%s acknowledged %s at offset %s, but %s's poll from offset %s has it at offset %s"
                .formatted(send.node(), send.name(), send.offset(), poll.node(), poll.from(), offset);
        List<Poll> filled =
                log.polls.stream().filter(each -> !each.offsets().isEmpty()).toList();
        if (poll.from() > offset
                && filled.stream().map(each -> each.offsets().get(0)).distinct().count() == 1) {
            return Sentences.withHint(
                    cause,
                    "every poll numbers its messages from " + poll.offsets().get(0)
                            + ". Return their offsets in the whole log");
        }

        if (filled.stream()
                .anyMatch(each ->
                        each.key().equals(send.key()) && Collections.frequency(each.messages(), send.message()) > 1)) {
            return twice(send, offset)
                    .orElse(Sentences.withHint(
                            cause + ", and a poll has it twice",
                            "check that each send is appended once, and only to the log of its key"));
        }
        if (filled.stream()
                .allMatch(each -> log.sendOf(each.key(), each.messages().get(0))
                        .filter(first -> first.offset() == each.offsets().get(0))
                        .isEmpty())) {
            return Sentences.withHint(cause, SAME_OFFSET);
        }
        if (send.node().equals(poll.node()) || traffic.betweenNodes().isEmpty()) {
            boolean wasRight = filled.stream()
                    .anyMatch(each -> each.has(send)
                            && each.from() == poll.from()
                            && each.offsets().indexOf(send.offset())
                                    == each.messages().indexOf(send.message()));
            String keepOffset = "a message must keep its offset, so do not remove or insert entries before it";
            return Sentences.withHint(cause, wasRight ? keepOffset : SAME_OFFSET);
        }
        return Sentences.withHint(
                cause, "store a copy at the offset that its send got, in whichever order the copies arrive");
    }

    private Optional<Sentences> twice(Send send, long otherOffset) {
        if (log.sendsTo(send.key()).stream().anyMatch(other -> other.offset() == otherOffset)) {
            return Optional.empty();
        }
        return send.trail(traffic)
                .flatMap(trail ->
                        trail.carriers().stream().findFirst().flatMap(first -> trail.repeatedAt(first.dest())));
    }

    private static Optional<Sentences> wrongOrder(Poll poll) {
        List<Long> offsets = poll.offsets();
        for (int i = 1; i < offsets.size(); i++) {
            if (offsets.get(i) <= offsets.get(i - 1)) {
                return Optional.of(Sentences.withHint(
                        "%s out of order: offset %s follows offset %s"
                                .formatted(poll.name(), offsets.get(i), offsets.get(i - 1)),
                        "return each offset once, sorted as numbers, and not as strings or in order of arrival"));
            }
        }
        return offsets.stream()
                .findFirst()
                .filter(first -> first < poll.from())
                .map(first -> new Sentences(
                        poll.name() + " with earlier messages, from offset " + first + " on",
                        "return only the messages at and after the requested offset"));
    }
}
