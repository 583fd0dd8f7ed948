package dev.glomers.bench.check;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Guesses which of Maelstrom's workloads a history belongs to, for a history that comes without its test's options. */
final class WorkloadGuess {
    private static final int MAX_EXCERPT_LENGTH = 60;

    private WorkloadGuess() {}

    /** Returns the workload that the operations belong to, or nothing if several workloads have such operations. */
    static Optional<String> of(StoredHistory stored) {
        for (Op op : stored.history()) {
            String workload = op.isClient() ? workloadOf(op.f(), op.value()) : null;
            if (workload != null) {
                return Optional.of(workload);
            }
        }
        return workloadOfAdds(stored.values());
    }

    /** Returns the only workload that has such an operation, or such a step of a transaction, or else null. */
    private static @Nullable String workloadOf(String function, @Nullable Object value) {
        return switch (function) {
            case "echo" -> "echo";
            case "generate" -> "unique-ids";
            case "broadcast" -> "broadcast";
            case "write", "cas" -> "lin-kv";
            case "send", "poll", "assign", "subscribe", ":send", ":poll" -> "kafka";
            case ":append" -> "txn-list-append";
            case ":w" -> "txn-rw-register";
            case "txn" -> value instanceof List<?> steps ? workloadOfSteps(steps) : null;
            default -> null;
        };
    }

    private static @Nullable String workloadOfSteps(List<?> steps) {
        for (Object step : steps) {
            String workload = workloadOf(String.valueOf(Edn.at(step, 0)), null);
            if (workload != null) {
                return workload;
            }
        }
        return null;
    }

    /** Tells sets from counters by their reads, since both have adds. */
    private static Optional<String> workloadOfAdds(History history) {
        List<Op> adds = history.clientOps().filter(op -> op.f().equals("add")).toList();
        if (adds.isEmpty()) {
            return Optional.empty();
        }
        for (Op op : history) {
            if (!op.isClient() || !op.isOk("read")) {
                continue;
            }
            if (op.value() instanceof Collection<?>) {
                return Optional.of("g-set");
            }
            if (op.value() instanceof Long) {
                boolean hasDecrements = adds.stream().anyMatch(add -> add.value() instanceof Long delta && delta < 0);
                return Optional.of(hasDecrements ? "pn-counter" : "g-counter");
            }
        }
        return Optional.empty();
    }

    /**
     * Looks for evidence that these reads and writes are not those of registers, and says what the user can do.
     *
     * @param values the operations without their keys
     */
    static Optional<String> evidenceAgainstRegisters(History values) {
        return readWithBareKey(values).or(() -> readOfAllRows(values));
    }

    /** Finds a read whose invocation has the value {@code key}, and whose result is {@code [key value]}. */
    private static Optional<String> readWithBareKey(History values) {
        Map<Integer, @Nullable Object> requestedByProcess = new TreeMap<>();
        for (Op op : values) {
            if (op.isInvocation("read")) {
                requestedByProcess.put(op.process(), op.value());
            } else if (op.isOk("read")
                    && op.value() instanceof List<?> pair
                    && pair.size() == 2
                    && pair.get(0) != null
                    && pair.get(0).equals(requestedByProcess.get(op.process()))) {
                String key = excerpt(pair.get(0));
                return Optional.of("found a read that requests " + key + " and gets " + excerpt(pair) + "; if " + key
                        + " is a key, let it request [" + key + " nil]");
            }
        }
        return Optional.empty();
    }

    /** Finds a read of a collection that was never written as a whole, although each of its elements was. */
    private static Optional<String> readOfAllRows(History values) {
        Set<@Nullable Object> read = new LinkedHashSet<>();
        Set<@Nullable Object> written = new LinkedHashSet<>();
        written.add(null); // the initial value
        for (Op op : values) {
            if (op.f().equals("cas") && op.value() instanceof List<?> fromAndTo && fromAndTo.size() == 2) {
                written.add(fromAndTo.get(1));
                if (op.type() == OpType.OK) {
                    read.add(fromAndTo.get(0));
                }
            } else if (op.isClient() && op.isOk("read")) {
                read.add(op.value());
            } else if (op.isClient()) {
                written.add(op.value());
            }
        }
        read.removeAll(written);
        for (Object value : read) {
            if (value instanceof Collection<?> rows && !rows.isEmpty() && written.containsAll(rows)) {
                return Optional.of("found a read of " + excerpt(value)
                        + ", a list of writes; if reads return all rows, add --checker causal-reverse");
            }
        }
        return Optional.empty();
    }

    private static String excerpt(@Nullable Object value) {
        return Edn.excerpt(value, MAX_EXCERPT_LENGTH);
    }
}
