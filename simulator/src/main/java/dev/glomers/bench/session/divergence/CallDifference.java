package dev.glomers.bench.session.divergence;

import dev.glomers.bench.support.store.SyscallRecords.Life;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The calls that two records of a node have in the same line. A call is missing if its record has already ended.
 *
 * @param line the number of the line in both files, from 1
 */
public record CallDifference(Life life, long line, Optional<RecordedCall> first, Optional<RecordedCall> second) {
    static final Comparator<CallDifference> BY_TIME = Comparator.comparingLong(CallDifference::timeNanos);

    /** Whether the node did the same in both runs, and only got another result. */
    public boolean isOnlyInResult() {
        return first.isPresent() && second.isPresent() && first.get().isSameCall(second.get());
    }

    /** The earlier of the two calls. */
    public RecordedCall earlier() {
        return Stream.concat(first.stream(), second.stream())
                .min(Comparator.comparingLong(RecordedCall::timeNanos))
                .orElseThrow();
    }

    public long timeNanos() {
        return earlier().timeNanos();
    }
}
