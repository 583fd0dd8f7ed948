package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultKind;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.ReplicaRestart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists the faults that were active in a part of a history. It states facts, and does not say that they caused anything. */
public final class FaultText {
    private static final int MAX_FAULTS = 3;
    private static final int MAX_NODES = 5;
    private static final Keyword ISOLATED = Keyword.of("isolated");
    private static final Keyword ALL = Keyword.of("all");

    private final List<Operation> nemesis;
    /** Many tests of Jepsen have a single fault, which :start begins and :stop ends. For us, :start ends a kill. */
    private final boolean hasUnnamedFault;

    private FaultText(History history) {
        nemesis = Operation.ofNemesis(history).stream()
                .filter(each -> !history.isOfHarmlessFault(each.invocation()))
                .toList();
        hasUnnamedFault = history.nemesisOps().stream().noneMatch(FaultText::belongsToKill);
    }

    /** A test that may kill nodes starts all of them at its end, even if it has killed none. */
    private static boolean belongsToKill(Op op) {
        return op.f().equals("kill") || op.f().equals("start") && ALL.equals(op.value());
    }

    /**
     * A sentence such as {@code Faults in between: kill of n1 at 1.20 s.} Empty if no fault was active.
     *
     * @param from the position of the first op of the part
     * @param to the position of its last op
     */
    public static String during(History history, int from, int to, String heading) {
        List<String> faults = new FaultText(history).active(from, to);
        if (faults.isEmpty()) {
            return "";
        }
        int more = faults.size() - MAX_FAULTS;
        return heading + ": " + faults.stream().limit(MAX_FAULTS).collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more." : ".");
    }

    private List<String> active(int from, int to) {
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < nemesis.size() && nemesis.get(i).invocation().index() < to; i++) {
            Operation start = nemesis.get(i);
            String f = start.invocation().f();
            FaultKind kind = kindOf(f);
            if (kind.ends().equals(f) || hasMissed(start.last()) || strikesAfter(start, to)) {
                continue;
            }
            // A function that is not known to begin a fault, such as Jepsen's :bump, is over when its op ends.
            Op end = kind.begins().equals(f) ? end(kind, i).orElse(null) : start.last();
            if (end == null || end.index() > from) {
                faults.add(describe(kind, start, Optional.ofNullable(end).filter(op -> op.index() < to)));
            }
        }
        return faults;
    }

    /** Whether the fault was still waiting for a system call at this position. A rolling restart acts all along. */
    private static boolean strikesAfter(Operation start, int position) {
        Op struck = start.last();
        return struck.index() > position && ReplicaRestart.of(struck).isEmpty();
    }

    /** Whether the fault affected no node, or the partition cut no connection. */
    private static boolean hasMissed(Op completion) {
        if (ISOLATED.equals(Edn.at(completion.value(), 0))
                && Edn.at(completion.value(), 1) instanceof Map<?, ?> drops) {
            return drops.values().stream().allMatch(senders -> senders instanceof Collection<?> all && all.isEmpty());
        }
        return completion.value() instanceof Map<?, ?> byNode && byNode.isEmpty();
    }

    private FaultKind kindOf(String f) {
        boolean isUnnamed = f.equals("stop") || f.equals("start") && hasUnnamedFault;
        return isUnnamed ? new FaultKind("fault", "start", "stop") : FaultKind.of(f);
    }

    /** The completion of the op after which no node has the fault that began at this position. */
    private Optional<Op> end(FaultKind kind, int position) {
        Set<String> affected = new TreeSet<>(nodes(nemesis.get(position).last()));
        for (Operation later : nemesis.subList(position + 1, nemesis.size())) {
            if (later.invocation().f().equals(kind.ends())) {
                List<String> restored = nodes(later.last());
                affected.removeAll(restored);
                // A scenario can end a fault at some nodes only.
                if (affected.isEmpty() || restored.isEmpty() && !FaultKind.endsForOneNode(later.invocation())) {
                    return Optional.of(later.last());
                }
            }
        }
        return Optional.empty();
    }

    private static String describe(FaultKind kind, Operation start, Optional<Op> end) {
        // A fault can wait for a system call after its invocation, and strikes when its op completes.
        Op struck = start.last();
        List<String> nodes = nodes(struck);
        String target = nodes.isEmpty() ? sides(struck) : " of " + names(nodes);
        // A rolling restart is over when its op completes.
        List<ReplicaRestart> restarts = ReplicaRestart.of(struck);
        if (!restarts.isEmpty()) {
            return kind.name().replace('-', ' ') + " from " + OpText.time(start.invocation()) + " to "
                    + OpText.time(struck)
                    + restarts.stream()
                            .limit(MAX_NODES)
                            .map(ReplicaRestart::describe)
                            .collect(Collectors.joining(", ", " (", restarts.size() > MAX_NODES ? ", …)" : ")"));
        }
        String begin = OpText.time(struck);
        String time = end.map(OpText::time)
                .map(until -> until.equals(begin) ? " at " + begin : " from " + begin + " to " + until)
                .orElse(" since " + begin);
        return kind.name().replace('-', ' ') + target + time;
    }

    /** The nodes in the result of a fault that has an entry for each node. */
    private static List<String> nodes(Op completion) {
        return completion.value() instanceof Map<?, ?> byNode
                ? byNode.keySet().stream()
                        .filter(String.class::isInstance)
                        .map(String::valueOf)
                        .toList()
                : List.of();
    }

    /** For a complete partition into two sides, {@code " n0 | n1, n2"}. Otherwise it is empty. */
    private static String sides(Op completion) {
        if (!ISOLATED.equals(Edn.at(completion.value(), 0))
                || !(Edn.at(completion.value(), 1) instanceof Map<?, ?> drops)) {
            return "";
        }
        List<List<String>> sides = drops.values().stream()
                .map(senders -> ResultMap.items(senders).stream()
                        .map(String::valueOf)
                        .sorted()
                        .toList())
                .distinct()
                .sorted(Comparator.comparing(List::size))
                .toList();
        boolean isComplete = sides.size() == 2
                && Collections.disjoint(sides.get(0), sides.get(1))
                && sides.get(0).size() + sides.get(1).size() == drops.size();
        return isComplete ? " " + names(sides.get(0)) + " | " + names(sides.get(1)) : "";
    }

    private static String names(Collection<String> nodes) {
        return nodes.size() > MAX_NODES ? nodes.size() + " nodes" : String.join(", ", nodes);
    }
}
