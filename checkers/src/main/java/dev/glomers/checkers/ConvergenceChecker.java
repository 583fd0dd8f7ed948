package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks an eventually consistent store. All final reads, marked {@code :final? true}, must return the same value. They
 * must come after all other ops, when the nodes have had the time to tell each other everything.
 *
 * <p>If clients {@code write} values, the final value must be that of a write that could be the last one. A store may
 * order the writes of different processes as it likes, since logical clocks do not follow real time. But an
 * acknowledged write cannot win against a later acknowledged write of the same process. If reads return maps and writes
 * have the value {@code [key value]}, this holds for each key. If reads return other collections than those that were
 * written, their relation to the writes is unknown, and only agreement is checked.
 *
 * <p>Results have {@code :disputed}, a read with each of the values if they differ; {@code :unexpected}, a final read
 * of a value that nobody wrote; {@code :stale}, a final read of a value that was overwritten; and {@code :too-stale},
 * the reads beyond the limit.
 *
 * @param isInOrder whether the order of lists matters
 * @param maxStaleness if present, writes are ordered by real time, and no read may return a value that had been
 *     overwritten longer than this before the read began
 */
public record ConvergenceChecker(boolean isInOrder, Optional<Duration> maxStaleness) implements Checker {
    public static final AnomalyKind DIVERGENCE = new AnomalyKind(
                    "divergence", "The final reads differ, so the replicas did not converge.")
            .storedAs("disputed")
            .in(AnomalyKind.Category.CONVERGENCE);
    public static final AnomalyKind STALE_READ = new AnomalyKind(
                    "stale-read", "A final read returned a value that had been overwritten.")
            .storedAs("stale")
            .in(AnomalyKind.Category.CONVERGENCE);
    public static final AnomalyKind STALENESS_EXCEEDED = new AnomalyKind(
                    "staleness-exceeded",
                    "A read returned a value that had been overwritten for longer than the limit.")
            .storedAs("too-stale");

    /** The key of a value without one. */
    private static final String ALONE = "";

    /** A checker that allows reads before the final ones to be of any age. */
    public ConvergenceChecker(boolean isInOrder) {
        this(isInOrder, Optional.empty());
    }

    @Override
    public Verdict check(History history) {
        List<Op> reads = history.clientOps().filter(op -> op.isOk("read")).toList();
        Map<@Nullable Object, Op> finalValues = new LinkedHashMap<>();
        reads.stream().filter(Op::isFinal).forEach(op -> finalValues.putIfAbsent(comparable(op.value()), op));
        Errors errors = new Errors(DIVERGENCE, SetChecker.UNEXPECTED_VALUE, STALE_READ, STALENESS_EXCEEDED);
        List<Op> distinct = List.copyOf(finalValues.values());
        distinct.stream().skip(1).forEach(other -> disputed(distinct.get(0), other, errors));
        List<Op> writes = history.clientOps()
                .filter(op -> op.isInvocation("write") && history.end(op) != OpType.FAIL)
                .toList();
        boolean isMap = reads.stream().anyMatch(read -> read.value() instanceof Map)
                && writes.stream().allMatch(write -> write.value() instanceof List<?> pair && pair.size() == 2);
        Map<String, RegisterWrites> registers = registers(history, writes, isMap);
        if (isMap ? showWrittenKeys(reads, history) : returnWrittenValues(reads, registers.get(ALONE))) {
            registers.forEach((key, register) -> {
                distinct.stream().limit(1).forEach(read -> judgeFinal(read, key, register, errors));
                maxStaleness.ifPresent(limit -> reads.forEach(read -> judgeAge(read, key, register, limit, errors)));
            });
        }
        Verdict verdict = errors.verdict(Edn.map("answer-count", finalValues.size()));
        return finalValues.isEmpty() && verdict.validity() == Validity.VALID ? Explained.noFinalRead() : verdict;
    }

    private static void disputed(Op first, Op other, Errors errors) {
        errors.addWithTwoOps(
                DIVERGENCE,
                "The final reads differ: process %s read %s at %s, and process %s read %s at %s."
                        .formatted(
                                first.shownProcess(),
                                OpText.value(first.value()),
                                OpText.time(first),
                                other.shownProcess(),
                                OpText.value(other.value()),
                                OpText.time(other)),
                first,
                other);
    }

    private Map<String, RegisterWrites> registers(History history, List<Op> writes, boolean isMap) {
        Map<String, RegisterWrites> registers = new LinkedHashMap<>();
        for (Op write : writes) {
            String key = isMap ? keyName(Edn.at(write.value(), 0)) : ALONE;
            Object value = isMap ? Edn.at(write.value(), 1) : write.value();
            registers
                    .computeIfAbsent(key, added -> new RegisterWrites(history, isMap))
                    .add(write, value, comparable(value));
        }
        return registers;
    }

    /**
     * Whether the maps that were read use the keys of the writes. If they only have other keys, the two cannot be
     * compared.
     */
    private static boolean showWrittenKeys(List<Op> reads, History history) {
        Set<String> written = new LinkedHashSet<>();
        history.clientOps()
                .filter(op -> op.isInvocation("write"))
                .forEach(write -> written.add(keyName(Edn.at(write.value(), 0))));
        List<String> shown = reads.stream()
                .flatMap(read -> read.value() instanceof Map<?, ?> map ? map.keySet().stream() : Stream.empty())
                .map(ConvergenceChecker::keyName)
                .distinct()
                .toList();
        return shown.isEmpty() || shown.stream().anyMatch(written::contains);
    }

    /**
     * Whether reads return single writes. A list or a map may instead combine many writes, as a replicated set does.
     */
    private boolean returnWrittenValues(List<Op> reads, @Nullable RegisterWrites register) {
        List<Op> collections = reads.stream()
                .filter(read -> read.value() instanceof Collection || read.value() instanceof Map)
                .toList();
        if (register == null || collections.isEmpty()) {
            return true;
        }
        Predicate<Op> isWritten = read -> register.wasWritten(comparable(read.value()));
        Predicate<Op> isEmpty =
                read -> Map.of().equals(read.value()) || List.of().equals(read.value());
        return collections.stream().anyMatch(isWritten) && collections.stream().allMatch(isWritten.or(isEmpty));
    }

    private void judgeFinal(Op read, String key, RegisterWrites register, Errors errors) {
        Object value = valueOf(read, key, register);
        String got = describe(read, key, register) + " in a final read, but ";
        if (register.wasWritten(comparable(value))) {
            register.overwriteInSameProcess(comparable(value), read)
                    .ifPresent(overwrite -> errors.addWithTwoOps(
                            STALE_READ,
                            got + overwrite(overwrite) + ", after it had written " + OpText.value(value) + " itself.",
                            read,
                            overwrite.end()));
        } else {
            register.firstAcknowledged(read)
                    .ifPresent(write -> errors.addOp(
                            SetChecker.UNEXPECTED_VALUE,
                            got + (value == null ? overwrite(write) + "." : "nobody had written that."),
                            read));
        }
    }

    private void judgeAge(Op read, String key, RegisterWrites register, Duration limit, Errors errors) {
        register.overwriteInRealTime(comparable(valueOf(read, key, register)), read)
                .ifPresent(overwrite -> {
                    long ageNanos =
                            register.began(read).timeNanos() - overwrite.end().timeNanos();
                    if (ageNanos > limit.toNanos()) {
                        errors.addWithTwoOps(
                                STALENESS_EXCEEDED,
                                "%s, but %s, %s ms before the read began. The limit is %s ms."
                                        .formatted(
                                                describe(read, key, register),
                                                overwrite(overwrite),
                                                Duration.ofNanos(ageNanos).toMillis(),
                                                limit.toMillis()),
                                read,
                                overwrite.end());
                    }
                });
    }

    private static @Nullable Object valueOf(Op read, String key, RegisterWrites register) {
        if (!register.isOfMap() || !(read.value() instanceof Map<?, ?> map)) {
            return read.value();
        }
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (keyName(entry.getKey()).equals(key)) {
                return entry.getValue();
            }
        }
        return null;
    }

    /** A key that was written as a keyword comes back from JSON as a string, with or without its colon. */
    private static String keyName(@Nullable Object key) {
        return Edn.display(key).replaceFirst("^:", "");
    }

    private static String describe(Op read, String key, RegisterWrites register) {
        Object value = valueOf(read, key, register);
        return "Process %s read %s%s at %s"
                .formatted(
                        read.shownProcess(),
                        value == null ? "no value" : OpText.value(value),
                        register.isOfMap() ? " for key " + key : "",
                        OpText.time(read));
    }

    private static String overwrite(RegisterWrites.Write write) {
        return "process " + write.end().shownProcess() + " had written " + OpText.value(write.value()) + " at "
                + OpText.time(write.end());
    }

    /** A form of a value that is equal for responses that count as equal. */
    private @Nullable Object comparable(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> all = new LinkedHashMap<>();
            map.forEach((key, each) -> all.put(comparable(key), comparable(each)));
            return all;
        }
        if (value instanceof Collection<?> elements && !(isInOrder && value instanceof List)) {
            Map<@Nullable Object, Integer> counts = new LinkedHashMap<>();
            elements.forEach(element -> counts.merge(comparable(element), 1, Integer::sum));
            return counts;
        }
        return Edn.canonical(value);
    }
}
