package dev.glomers.checkers.kafka;

import dev.glomers.checkers.edn.ClojureOrder;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads ops, whose values are lists of micro-ops: {@code [:send key message]}, completed {@code [:send key [offset
 * message]]}; and {@code [:poll]}, completed {@code [:poll {key [[offset message] ...]}]}. Offsets may be nil.
 */
final class KafkaOpReader {
    private static final Keyword SEND = Keyword.of("send");
    private static final Keyword POLL = Keyword.of("poll");

    private final Map<Object, Log> logs = new LinkedHashMap<>();

    /** The logs of all ops read so far, in the order in which the ops mention them. */
    Collection<Log> logs() {
        return logs.values();
    }

    /** What the op does with logs; empty if nothing. Throws an exception if its value has the wrong format. */
    Optional<LogStep> read(Op op) {
        return switch (op.f()) {
            case "send", "poll", "txn" -> Optional.of(readTxn(op));
            case "assign", "subscribe" -> {
                List<Log> assigned =
                        list(op.value(), op).stream().map(this::log).toList();
                yield Optional.of(new LogStep.Assignment(op, assigned));
            }
            default -> Optional.empty();
        };
    }

    private LogStep readTxn(Op op) {
        Map<Log, MessageBatch> sends = new LinkedHashMap<>();
        Map<Log, MessageBatch> polls = new LinkedHashMap<>();
        Map<Log, Long> sentOffsets = new LinkedHashMap<>();
        for (Object value : list(op.value(), op)) {
            List<?> microOp = list(value, op);
            Object kind = microOp.isEmpty() ? null : microOp.get(0);
            if (SEND.equals(kind) && microOp.size() == 3) {
                Log log = log(microOp.get(1));
                List<?> sent = microOp.get(2) instanceof List<?> entry ? entry : Arrays.asList(null, microOp.get(2));
                long offset = add(sent, sends.computeIfAbsent(log, MessageBatch::new));
                if (offset == MessageBatch.UNKNOWN) {
                    sentOffsets.clear();
                } else {
                    sentOffsets.merge(log, Math.max(0, offset), Math::max);
                }
            } else if (POLL.equals(kind) && microOp.size() <= 2) {
                readPoll(microOp, polls, op);
            } else {
                throw malformed(op);
            }
        }
        return new LogStep.Txn(op, inOrder(sends), inOrder(polls), compact(sentOffsets));
    }

    /** Nearly all ops send to one log or none, and a history has millions of them. */
    private static Map<Log, Long> compact(Map<Log, Long> offsets) {
        if (offsets.size() != 1) {
            return offsets.isEmpty() ? Map.of() : offsets;
        }
        Map.Entry<Log, Long> only = offsets.entrySet().iterator().next();
        return Collections.singletonMap(only.getKey(), only.getValue());
    }

    private void readPoll(List<?> microOp, Map<Log, MessageBatch> polls, Op op) {
        if (microOp.size() < 2 || microOp.get(1) == null) {
            return;
        }
        if (!(microOp.get(1) instanceof Map<?, ?> shown)) {
            throw malformed(op);
        }
        for (Object key : ClojureOrder.ofMap(shown.keySet())) {
            MessageBatch batch = polls.computeIfAbsent(log(key), MessageBatch::new);
            Object entries = shown.get(key);
            for (Object entry : entries == null ? List.of() : list(entries, op)) {
                add(list(entry, op), batch);
            }
        }
    }

    /** Adds a message, and returns its offset. */
    private static long add(List<?> entry, MessageBatch batch) {
        Object shown = entry.size() == 2 ? entry.get(0) : entry;
        if (!(shown == null || shown instanceof Long)) {
            throw new IllegalArgumentException("expected a pair of an offset and a message, found " + entry);
        }
        long offset = shown == null ? MessageBatch.UNKNOWN : (Long) shown;
        batch.add(offset, entry.get(1));
        return offset;
    }

    /** The batches in Jepsen's order, which decides the order of errors. */
    private static List<MessageBatch> inOrder(Map<Log, MessageBatch> batches) {
        return List.copyOf(Log.inMapOrder(batches.values(), batch -> batch.log.rank()));
    }

    private Log log(@Nullable Object key) {
        if (key == null) {
            throw new IllegalArgumentException("expected a key, found nil");
        }
        return logs.computeIfAbsent(key, Log::new);
    }

    private static List<?> list(@Nullable Object value, Op op) {
        if (value instanceof List<?> list) {
            return list;
        }
        throw malformed(op);
    }

    private static IllegalArgumentException malformed(Op op) {
        return op.unexpected("a list of sends and polls, or of keys");
    }
}
