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
    private final List<Pair> sent;
    private final List<Pair> polled;

    /** A message with its offset, as a response has it. */
    private record Pair(
            Op op, Log log, long offset, @Nullable Object value) {
        boolean isReverseOf(Pair other) {
            return log.equals(other.log) && Objects.equals(value, other.offset) && Objects.equals(other.value, offset);
        }
    }

    UnsentMessage(Message message, Observations observations) {
        this.message = message;
        this.sent = pairs(observations, Txn::sends).stream()
                .filter(pair -> pair.offset != MessageBatch.UNKNOWN)
                .toList();
        this.polled = pairs(observations, Txn::polls);
    }

    private static List<Pair> pairs(Observations observations, Function<Txn, List<MessageBatch>> batches) {
        List<Pair> pairs = new ArrayList<>();
        for (Txn txn : observations.completions()) {
            for (MessageBatch batch : batches.apply(txn)) {
                for (int i = 0; i < batch.messages.size(); i++) {
                    pairs.add(new Pair(txn.op(), batch.log, batch.offset(i), batch.messages.get(i).value));
                }
            }
        }
        return pairs;
    }

    Sentences advice() {
        Pair poll = polled.stream()
                .filter(pair -> pair.log.equals(message.log) && Objects.equals(pair.value, message.value))
                .findFirst()
                .orElseThrow();
        String value = OpText.value(poll.value);
        String cause = "A node returned a message that no client had sent to key " + OpText.value(poll.log.key) + ": "
                + response("poll_ok", poll) + " has [" + poll.offset + " " + value + "], which is message " + value
                + " at offset " + poll.offset + ".";
        Optional<Pair> send = send(poll::isReverseOf)
                .or(() -> send(pair -> pair.log.equals(poll.log) && pair.offset == poll.offset))
                .or(() -> send(pair -> Objects.equals(pair.value, poll.value)));
        String contradicted = send.map(pair -> " But " + response("send_ok", pair) + " put message "
                        + OpText.value(pair.value) + " at offset " + pair.offset
                        + (pair.log.equals(poll.log) ? "." : " of key " + OpText.value(pair.log.key) + "."))
                .orElse("");
        String fix = send.filter(poll::isReverseOf).isPresent() && areAllPairsReversed()
                ? "return pairs [offset, message]. All polls fit the sends if their pairs are reversed"
                : "";
        return new Sentences(cause + contradicted, fix);
    }

    private Optional<Pair> send(Predicate<Pair> which) {
        return sent.stream().filter(which).findFirst();
    }

    private boolean areAllPairsReversed() {
        Map<List<@Nullable Object>, Long> offsets = new LinkedHashMap<>();
        sent.forEach(pair -> offsets.put(Arrays.asList(pair.log.key, pair.value), pair.offset));
        return polled.stream().allMatch(pair -> {
            Long offset = offsets.get(Arrays.<@Nullable Object>asList(pair.log.key, pair.offset));
            // A send that timed out has no offset.
            return offset == null
                    ? pair.log.messages().stream()
                            .anyMatch(other -> other.writer() != null && Objects.equals(other.value, pair.offset))
                    : offset.equals(pair.value);
        });
    }

    private static String response(String type, Pair pair) {
        return "the " + type + " to process " + pair.op.shownProcess() + " at index " + pair.op.shownIndex();
    }
}
