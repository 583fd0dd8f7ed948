package dev.glomers.runner.archive.results;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The longest time in which no operation succeeded, from the first to the last invocation before the final reads. */
final class LongestGap {
    /** Maelstrom's and the bench's time for recovery, before the final ops. */
    private static final long REST_NANOS = Duration.ofSeconds(10).toNanos();

    private LongestGap() {}

    static Optional<Duration> of(History history) {
        List<Op> ops = beforeRest(history.clientOps().toList());
        long[] asked = ops.stream()
                .filter(op -> op.type() == OpType.INVOKE)
                .mapToLong(Op::timeNanos)
                .toArray();
        if (asked.length == 0) {
            return Optional.empty();
        }
        long end = Arrays.stream(asked).max().orElseThrow();
        long since = asked[0];
        long longest = 0;
        for (Op op : ops) {
            if (op.type() == OpType.OK) {
                longest = Math.max(longest, Math.min(op.timeNanos(), end) - since);
                since = op.timeNanos();
            }
        }
        return Optional.of(Duration.ofNanos(Math.max(longest, end - since)));
    }

    private static List<Op> beforeRest(List<Op> ops) {
        int underWay = 0;
        for (int i = 0; i < ops.size(); i++) {
            if (i > 0
                    && underWay == 0
                    && ops.get(i).timeNanos() - ops.get(i - 1).timeNanos() >= REST_NANOS) {
                return ops.subList(0, i);
            }
            underWay += ops.get(i).type() == OpType.INVOKE ? 1 : -1;
        }
        return ops;
    }
}
