package dev.glomers.checkers.kafka;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.EdnOrder;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.kafka.LogStep.Txn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for wrong offsets, for polls of messages that were not committed, and for messages that were lost or not
 * polled.
 */
final class MessageErrors {
    private static final int MAX_SHOWN = 32;

    private MessageErrors() {}

    static void findOffsetErrors(Observations observations, FoundErrors errors) {
        for (Log log : observations.ordered()) {
            findDuplicates(log, errors);
            findInconsistent(log, errors);
        }
    }

    private static void findDuplicates(Log log, FoundErrors errors) {
        Map<Message, List<Long>> offsets = new LinkedHashMap<>();
        for (Log.Entry entry : log.order) {
            entry.messages().stream()
                    .filter(message -> message.firstPosition() != message.lastPosition())
                    .forEach(message -> offsets.computeIfAbsent(message, each -> new ArrayList<>())
                            .add(entry.offset()));
        }
        for (Message message : offsets.isEmpty() ? List.<Message>of() : log.placed()) {
            List<Long> found = offsets.getOrDefault(message, List.of());
            if (!found.isEmpty()) {
                errors.add(ErrorType.DUPLICATE, found.size(), message, "count", found.size(), "offsets", found);
            }
        }
    }

    private static void findInconsistent(Log log, FoundErrors errors) {
        for (int i = 0; i < log.order.size(); i++) {
            Log.Entry entry = log.order.get(i);
            int index = i;
            if (entry.messages().size() > 1) {
                errors.add(ErrorType.INCONSISTENT_OFFSETS, entry.messages().size(), () -> {
                    Set<@Nullable Object> values = new TreeSet<>(EdnOrder.INSTANCE);
                    entry.messages().forEach(message -> values.add(message.value));
                    return Edn.map("key", log.key, "offset", entry.offset(), "index", index, "values", values);
                });
            }
        }
    }

    static void findUncommitted(Observations observations, FoundErrors errors) {
        for (Txn txn : observations.completions()) {
            if (txn.isOk()) {
                txn.polls().forEach(batch -> findAborted(txn, batch, errors));
            }
            if (!txn.sends().isEmpty()) {
                findOwn(txn, errors);
            }
        }
    }

    private static void findAborted(Txn reader, MessageBatch batch, FoundErrors errors) {
        for (Message message : batch.messages) {
            if (message.hasFailed()) {
                errors.add(ErrorType.G1A, 0, message, "writer", message.writer(), "reader", reader);
            }
        }
    }

    /** Reports at most one message for each op. */
    private static void findOwn(Txn txn, FoundErrors errors) {
        Set<Message> polled = new LinkedHashSet<>();
        txn.polls().forEach(batch -> polled.addAll(batch.messages));
        for (MessageBatch sent : txn.sends()) {
            Optional<Message> own =
                    sent.messages.stream().filter(polled::contains).min(Comparator.comparing(Message::rank));
            if (own.isPresent()) {
                Object value = own.get().value;
                errors.add(ErrorType.PRECOMMITTED_READ, 0, () -> {
                    return Edn.map("key", sent.log.key, "op", FoundErrors.op(txn), "value", value);
                });
                return;
            }
        }
    }

    /**
     * Looks for messages that were never polled, although they certainly are in the log before a polled one. If a
     * message was reported at several offsets, the servers get the benefit of the doubt: a poll only reaches to the
     * first position of its messages, and a message only has to be polled if that is at or after its last position.
     *
     * @throws IllegalStateException if all polls of a log are empty; Jepsen can't check this either
     */
    static void findLostWrites(Observations observations, FoundErrors errors) {
        // A log whose messages were never polled may show a mistake, so a log without messages must not hide it.
        observations.polled().stream()
                .filter(log ->
                        hasAcknowledgedSend(log) && log.messages().stream().noneMatch(Message::wasPolled))
                .findFirst()
                .ifPresent(log -> {
                    throw new IllegalStateException(whyEmptyPollsCannotBeJudged(log));
                });
        observations.polled().forEach(log -> findLostWrites(log, errors));
    }

    private static boolean hasAcknowledgedSend(Log log) {
        return log.messages().stream().anyMatch(Message::wasSent);
    }

    private static String whyEmptyPollsCannotBeJudged(Log log) {
        if (hasAcknowledgedSend(log)) {
            return "all polls of key " + log.key + " are empty: begin with the offset that was requested,"
                    + " and leave keys without messages out of the reply";
        }
        return "no send to key " + log.key + " succeeded, so its polls are rightly empty, but Maelstrom's checker"
                + " cannot handle a key that is always empty. This is a limit of that checker, and Maelstrom says"
                + " unknown too. To avoid it, leave keys without messages out of the reply";
    }

    private static void findLostWrites(Log log, FoundErrors errors) {
        // The last position up to which the log was certainly polled.
        int bound = log.messages().stream()
                .filter(Message::wasPolled)
                .mapToInt(Message::firstPosition)
                .max()
                .orElse(Message.NOWHERE);
        if (bound == Message.NOWHERE) {
            throw new IllegalStateException(whyEmptyPollsCannotBeJudged(log));
        }
        Map<Integer, List<Message>> byLastPosition = byLastPosition(log);
        List<Message> atBound = byLastPosition.getOrDefault(bound, List.of());
        Txn maxRead = atBound.isEmpty() ? null : atBound.get(0).firstReader();
        for (int position = 0; position <= bound; position++) {
            for (Message message : byLastPosition.getOrDefault(position, List.of())) {
                Txn writer = Objects.requireNonNull(message.writer());
                if (!message.wasPolled() && writer.mustHaveCommitted()) {
                    Object[] positions = {
                        "index", message.firstPosition(), "max-read-index", bound, "writer", writer, "max-read", maxRead
                    };
                    errors.add(ErrorType.LOST_WRITE, 0, message, positions);
                }
            }
        }
    }

    /**
     * For each position of a log, the messages that have no later position.
     *
     * <p>If there are several, they have Jepsen's order, which comes from filling a vector from a map of messages. A
     * position that was skipped at first, because a later one was filled before it, holds a list with the latest
     * message first. All others hold a set.
     */
    private static Map<Integer, List<Message>> byLastPosition(Log log) {
        Map<Integer, List<Message>> positions = new LinkedHashMap<>();
        Set<Integer> sets = new LinkedHashSet<>();
        int length = 0;
        for (Message message : log.placed()) {
            int position = message.lastPosition();
            if (position >= length) {
                sets.add(position);
                length = position + 1;
            }
            positions.computeIfAbsent(position, each -> new ArrayList<>(1)).add(message);
        }
        positions.forEach((position, messages) -> {
            Collections.reverse(messages);
            if (sets.contains(position)) {
                messages.sort(Comparator.comparing(Message::rank));
            }
        });
        return positions;
    }

    /**
     * Looks for messages that were acknowledged but not polled by the end of the test. Returns {@code :time}, that of
     * the last op in nanoseconds, {@code :unseen}, the number of messages for each key, and {@code :messages}, the
     * lowest of them; empty if all were seen.
     */
    static Optional<Map<Keyword, @Nullable Object>> findUnseen(Observations observations) {
        List<Txn> oks = observations.completions().stream().filter(Txn::isOk).toList();
        if (oks.isEmpty()) {
            return Optional.empty();
        }
        Txn last = oks.get(oks.size() - 1);
        Map<Object, Object> counts = new TreeMap<>(EdnOrder.INSTANCE);
        Map<Object, Object> messages = new TreeMap<>(EdnOrder.INSTANCE);
        unseen(oks, last).forEach((log, unseen) -> {
            if (!unseen.isEmpty()) {
                counts.put(log.key, (long) unseen.size());
                List<?> values = unseen.stream()
                        .map(message -> message.value)
                        .sorted(EdnOrder.INSTANCE)
                        .toList();
                messages.put(log.key, EdnList.copyOf(values.subList(0, Math.min(MAX_SHOWN, values.size()))));
            }
        });
        return counts.isEmpty()
                ? Optional.empty()
                : Optional.of(Edn.map("time", last.op().timeNanos(), "unseen", counts, "messages", messages));
    }

    /** Whether a client that had the log polled after an unseen message was sent. */
    static boolean wereSought(Observations observations) {
        Map<Integer, List<Log>> assigned = new LinkedHashMap<>();
        Set<Log> waiting = new LinkedHashSet<>();
        for (LogStep step : observations.steps()) {
            List<Log> own = assigned.getOrDefault(step.op().process(), List.of());
            if (step instanceof LogStep.Assignment assignment) {
                assigned.put(step.op().process(), assignment.logs());
            } else if (step.op().f().equals("poll") && own.stream().anyMatch(waiting::contains)) {
                return true;
            } else if (step instanceof Txn txn && txn.isOk()) {
                txn.sends().stream()
                        .filter(batch -> !batch.messages.stream().allMatch(Message::wasPolled))
                        .forEach(batch -> waiting.add(batch.log));
            }
        }
        return false;
    }

    private static Map<Log, List<Message>> unseen(List<Txn> oks, Txn last) {
        Set<Log> sent = new LinkedHashSet<>();
        Set<Log> polledBefore = new LinkedHashSet<>();
        for (Txn txn : oks) {
            txn.sends().forEach(batch -> sent.add(batch.log));
            if (txn.op().index() != last.op().index()) {
                txn.polls().forEach(batch -> polledBefore.add(batch.log));
            }
        }
        Map<Log, List<Message>> unseen = new LinkedHashMap<>();
        for (Log log : sent) {
            Stream<Message> own = log.messages().stream();
            unseen.put(log, own.filter(it -> it.wasSent() && !it.wasPolled()).toList());
        }
        // Imitates a bug in Jepsen: it subtracts polled from sent messages with a merge of maps, which adds the keys
        // that only the second map has. So a log that only the last op polled, and without an ok send, counts as
        // unseen.
        for (MessageBatch batch : last.polls()) {
            if (!sent.contains(batch.log) && !polledBefore.contains(batch.log)) {
                unseen.put(batch.log, batch.messages.stream().distinct().toList());
            }
        }
        return unseen;
    }
}
