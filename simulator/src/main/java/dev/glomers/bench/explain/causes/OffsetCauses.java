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
            return log.areAssignedAlone(traffic)
                    ? Hint.ONE_SOURCE.after(
                            cause + ". Each node assigns offsets without waiting for another node or a service")
                    : Hint.none(cause);
        }
        String cause = "%s gave %s to both %s".formatted(first.node(), offset, messages);
        if (traffic.hasRestarted(first.node(), one.toNanos(), other.toNanos())) {
            return Hint.STORE_DURABLY.after(cause + ", before and after a restart", "each message");
        }
        if (one.touches(other)) {
            boolean isRace = !traffic.usesServices()
                    && Span.touchIfEqual(
                            traffic.acknowledged("send", first.node()),
                            call -> call.key() + " " + call.answer().path("offset"));
            return Hint.ONE_STEP.afterIf(
                    isRace,
                    cause + ", whose sends it served at the same time",
                    "choose the offset and append the message");
        }
        boolean hasCommit = log.committedBefore(first.key(), second.call()).size()
                > log.committedBefore(first.key(), first.call()).size();
        return Hint.none(hasCommit ? cause + ", with a commit_offsets between them" : cause);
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
            return Hint.NUMBER_IN_WHOLE_LOG.after(cause, poll.offsets().get(0));
        }

        if (filled.stream()
                .anyMatch(each ->
                        each.key().equals(send.key()) && Collections.frequency(each.messages(), send.message()) > 1)) {
            return twice(send, offset).orElse(Hint.none(cause + ", and a poll has it twice"));
        }
        return Hint.none(cause);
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
                return Optional.of(Hint.none("%s out of order: offset %s follows offset %s"
                        .formatted(poll.name(), offsets.get(i), offsets.get(i - 1))));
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
