package dev.glomers.checkers.kafka;

import dev.glomers.checkers.OpText;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.kafka.LogStep.Txn;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Explains a message that a poll returned and no client had sent, with the acknowledged send that it contradicts. */
final class UnsentMessage {
    private final Message message;
    private final List<Tuple> sent;
    private final List<Tuple> polled;

    /** A message with its offset, as a response has it. */
    private record Tuple(
            Op op, Log log, long offset, @Nullable Object value) {
        boolean isReverseOf(Tuple other) {
            return log.equals(other.log) && Objects.equals(value, other.offset) && Objects.equals(other.value, offset);
        }
    }

    UnsentMessage(Message message, Observations observations) {
        this.message = message;
        this.sent = tuples(observations, Txn::sends).stream()
                .filter(tuple -> tuple.offset != MessageBatch.UNKNOWN)
                .toList();
        this.polled = tuples(observations, Txn::polls);
    }

    private static List<Tuple> tuples(Observations observations, Function<Txn, List<MessageBatch>> batches) {
        List<Tuple> tuples = new ArrayList<>();
        for (Txn txn : observations.completions()) {
            for (MessageBatch batch : batches.apply(txn)) {
                for (int i = 0; i < batch.messages.size(); i++) {
                    tuples.add(new Tuple(txn.op(), batch.log, batch.offset(i), batch.messages.get(i).value));
                }
            }
        }
        return tuples;
    }

    Sentences advice() {
        Tuple poll = polled.stream()
                .filter(tuple -> tuple.log.equals(message.log) && Objects.equals(tuple.value, message.value))
                .findFirst()
                .orElseThrow();
        String value = OpText.value(poll.value);
        String cause = "A node returned a message that no client had sent to key " + OpText.value(poll.log.key) + ": "
                + response("poll_ok", poll) + " has [" + poll.offset + " " + value + "], which is message " + value
                + " at offset " + poll.offset + ".";
        Optional<Tuple> send = send(poll::isReverseOf)
                .or(() -> send(tuple -> tuple.log.equals(poll.log) && tuple.offset == poll.offset))
                .or(() -> send(tuple -> Objects.equals(tuple.value, poll.value)));
        String contradicted = send.map(tuple -> " But " + response("send_ok", tuple) + " put message "
                        + OpText.value(tuple.value) + " at offset " + tuple.offset
                        + (tuple.log.equals(poll.log) ? "." : " of key " + OpText.value(tuple.log.key) + "."))
                .orElse("");
        String fix = send.filter(poll::isReverseOf).isPresent() && areAllTuplesReversed()
                ? "return pairs [offset, message]. All polls fit the sends if their pairs are reversed"
                : "";
        return new Sentences(cause + contradicted, fix);
    }

    private Optional<Tuple> send(Predicate<Tuple> which) {
        return sent.stream().filter(which).findFirst();
    }

    private boolean areAllTuplesReversed() {
        Map<List<@Nullable Object>, Long> offsets = new LinkedHashMap<>();
        sent.forEach(tuple -> offsets.put(Arrays.asList(tuple.log.key, tuple.value), tuple.offset));
        return polled.stream().allMatch(tuple -> {
            Long offset = offsets.get(Arrays.<@Nullable Object>asList(tuple.log.key, tuple.offset));
            // A send that timed out has no offset.
            return offset == null
                    ? tuple.log.messages().stream()
                            .anyMatch(other -> other.writer() != null && Objects.equals(other.value, tuple.offset))
                    : offset.equals(tuple.value);
        });
    }

    private static String response(String type, Tuple tuple) {
        return "the " + type + " to process " + tuple.op.shownProcess() + " at index " + tuple.op.shownIndex();
    }
}
