package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.ReplicaRestart;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads from the ops of the nemesis what a fault has hit. It needs only a history, so the archive can use it too. */
public final class FaultHits {
    static final Keyword ISOLATED = Keyword.of("isolated");
    static final Keyword SHAPED = Keyword.of("shaped");

    private FaultHits() {}

    /** How many effects of the fault this op of the nemesis shows. It may be an op of another fault. */
    public static long count(Fault fault, Op op) {
        if (fault == Fault.DISK_ERROR) {
            // Only a write or a sync that fails counts. The next op that lists the events of that disk shows it.
            return DiskEvent.of(op).stream()
                    .filter(event -> event.kind().isError())
                    .count();
        }
        return op.f().equals(fault.begins()) && isHit(fault, op) ? 1 : 0;
    }

    /** False if the completion shows that the fault has hit nothing. Other Jepsen tests record results in other forms. */
    static boolean isInForce(Fault fault, Op completion) {
        Object tag = Edn.at(completion.value(), 0);
        if (ISOLATED.equals(tag) || SHAPED.equals(tag)) {
            return isHit(fault, completion);
        }
        return !(completion.value() instanceof Map<?, ?> byNode
                && byNode.values().stream().allMatch(NodeResults::isUntouched));
    }

    /** The nodes that a completed op of the nemesis has affected. Empty for a partition, whose targets are links. */
    public static List<String> nodesHit(Fault fault, Op completion) {
        if (!(completion.value() instanceof Map<?, ?> results)) {
            return FaultTarget.of(completion).orElse(null) instanceof FaultTarget.Nodes nodes ? nodes.ids() : List.of();
        }
        // A target may have been spared, for example because it was already down.
        return results.keySet().stream()
                .filter(node -> isHit(fault, completion.withValue(Collections.singletonMap(node, results.get(node)))))
                .map(String::valueOf)
                .toList();
    }

    /** The result of a node that the fault has hit. */
    static Keyword resultOf(Fault fault) {
        return switch (fault) {
            case KILL -> NodeResults.KILLED;
            case PAUSE -> NodeResults.PAUSED;
            case BIT_FLIP, TRUNCATION -> NodeResults.CORRUPTED;
            case RESET -> NodeResults.RESET;
            case MEMBERSHIP -> NodeResults.LEFT;
            default -> NodeResults.BEGUN;
        };
    }

    private static boolean isHit(Fault fault, Op completion) {
        Object value = completion.value();
        if (fault.has(FaultTrait.PARTITIONS)) {
            return ISOLATED.equals(Edn.at(value, 0))
                    && Edn.at(value, 1) instanceof Map<?, ?> drops
                    && drops.values().stream().anyMatch(FaultHits::hasNodes);
        }
        if (fault.reach() == FaultReach.MESSAGES) {
            return SHAPED.equals(Edn.at(value, 0)) && hasNodes(Edn.at(value, 1));
        }
        Collection<?> results = NodeResults.of(completion);
        return switch (fault) {
            // At the time 0, nodes have nothing to lose yet.
            case POWER_FAILURE ->
                completion.timeNanos() != 0
                        && (results.contains(NodeResults.KILLED) || results.contains(NodeResults.POWERED_OFF));
            case ROLLING_RESTART -> !ReplicaRestart.of(completion).isEmpty();
            default -> results.contains(resultOf(fault));
        };
    }

    private static boolean hasNodes(@Nullable Object value) {
        return value instanceof Collection<?> nodes && !nodes.isEmpty();
    }
}
