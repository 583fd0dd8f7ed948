package dev.glomers.checkers;

import dev.glomers.checkers.ElementTimelines.Outcome;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a set after its nodes have had time to agree. Each of them must show every element that was known before it
 * began. Jepsen asks that only of the very last read, so its verdict depends on which node happens to be asked last.
 */
final class FinalSetReads {
    /** @param invocation of the read */
    private record Read(Op invocation, Set<@Nullable Object> elements) {}

    private final List<Read> reads = new ArrayList<>();

    /** @param mayLackMarks the workload g-set does not mark its final reads. They follow a pause without faults */
    FinalSetReads(History history, boolean mayLackMarks) {
        for (Op invocation : invocations(history, mayLackMarks)) {
            history.completion(invocation)
                    .filter(read -> read.isOk("read"))
                    .filter(read -> read.value() instanceof Collection<?>)
                    .ifPresent(read -> reads.add(new Read(invocation, new LinkedHashSet<>(read.elements("a list")))));
        }
    }

    private static List<Op> invocations(History history, boolean mayLackMarks) {
        List<Op> all =
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).toList();
        if (!mayLackMarks || all.stream().anyMatch(Op::isFinal)) {
            return all.stream().filter(Op::isFinal).toList();
        }
        for (int i = all.size() - 1; i > 0 && all.get(i).f().equals("read"); i--) {
            if (all.get(i).timeNanos() - all.get(i - 1).timeNanos() >= FaultFreePeriods.RECOVERY_NANOS) {
                return FaultFreePeriods.haveEndedBefore(history, all.get(i)) ? all.subList(i, all.size()) : List.of();
            }
        }
        return List.of();
    }

    /** The same timelines, in which an element is lost if one of these reads lacks it. */
    List<ElementTimeline> judge(List<ElementTimeline> timelines) {
        return timelines.stream().map(this::judge).toList();
    }

    private ElementTimeline judge(ElementTimeline timeline) {
        Op known = timeline.known();
        if (known == null || timeline.outcome() == Outcome.LOST) {
            return timeline;
        }
        return reads.stream()
                .filter(read -> known.index() < read.invocation.index() && !read.elements.contains(timeline.element()))
                .findFirst()
                .map(read -> new ElementTimeline(timeline.element(), known, null, read.invocation))
                .orElse(timeline);
    }
}
