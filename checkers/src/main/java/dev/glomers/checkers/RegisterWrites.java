package dev.glomers.checkers;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writes to one register that may have taken effect, and which of them overwrote a value for certain. */
final class RegisterWrites {
    /** @param end the acknowledgement, or the invocation again if the write is indeterminate */
    record Write(Op invocation, Op end, @Nullable Object value) {
        boolean isAcknowledged() {
            return end.type() == OpType.OK;
        }
    }

    private final History history;
    private final boolean isOfMap;
    private final Map<@Nullable Object, List<Write>> byValue = new LinkedHashMap<>();
    /** By the index of the acknowledgement. */
    private final TreeMap<Integer, Write> acknowledged = new TreeMap<>();

    /** @param isOfMap whether the register is one key of a map, all of which a read returns */
    RegisterWrites(History history, boolean isOfMap) {
        this.history = history;
        this.isOfMap = isOfMap;
    }

    /** @param comparable the value in the form in which the other methods take it */
    void add(Op invocation, @Nullable Object value, @Nullable Object comparable) {
        Op end = history.completion(invocation)
                .filter(op -> op.type() == OpType.OK)
                .orElse(invocation);
        Write write = new Write(invocation, end, value);
        byValue.computeIfAbsent(comparable, added -> new ArrayList<>()).add(write);
        if (write.isAcknowledged()) {
            acknowledged.put(end.index(), write);
        }
    }

    boolean isOfMap() {
        return isOfMap;
    }

    boolean wasWritten(@Nullable Object value) {
        return byValue.containsKey(value);
    }

    /** Whether a write of this value had begun when the read ended. */
    boolean wasWrittenBefore(@Nullable Object value, Op read) {
        return byValue.getOrDefault(value, List.of()).stream()
                .anyMatch(write -> write.invocation.index() < read.index());
    }

    Op began(Op read) {
        return history.invocation(read).orElse(read);
    }

    /** The first write that was acknowledged before this read began. */
    Optional<Write> firstAcknowledged(Op read) {
        return acknowledgedBetween(-1, read).findFirst();
    }

    /**
     * If each write of this value was followed by another write of the same process before the read began, one of
     * those.
     */
    Optional<Write> overwriteInSameProcess(@Nullable Object value, Op read) {
        Optional<Write> overwrite = Optional.empty();
        for (Write write : byValue.getOrDefault(value, List.of())) {
            overwrite = acknowledgedBetween(write.end.index(), read)
                    .filter(later -> write.isAcknowledged() && later.end.process() == write.end.process())
                    .findFirst();
            if (overwrite.isEmpty()) {
                break;
            }
        }
        return overwrite;
    }

    /**
     * The first write that began after all writes of this value had ended, and was acknowledged before the read began.
     * A value that nobody had written is the initial one. Empty if an indeterminate write, which can take effect at any
     * time, may explain the read.
     */
    Optional<Write> overwriteInRealTime(@Nullable Object value, Op read) {
        List<Write> sources = byValue.getOrDefault(value, List.of()).stream()
                .filter(write -> write.invocation.index() < read.index())
                .toList();
        if (!sources.stream().allMatch(Write::isAcknowledged)) {
            return Optional.empty();
        }
        int lastEnd =
                sources.stream().mapToInt(write -> write.end.index()).max().orElse(-1);
        return acknowledgedBetween(lastEnd, read).findFirst();
    }

    /**
     * The writes that began after this index and were acknowledged before the read began, in the order of the
     * acknowledgements.
     */
    private Stream<Write> acknowledgedBetween(int index, Op read) {
        int end = Math.max(index, history.began(read));
        return acknowledged.subMap(index, end).values().stream().filter(write -> write.invocation.index() > index);
    }
}
