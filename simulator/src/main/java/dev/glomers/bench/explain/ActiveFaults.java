package dev.glomers.bench.explain;

import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The nodes and messages that are disturbed after some ops of the nemesis. */
public final class ActiveFaults {
    private static final String PARTITION = "partition";

    /** The senders whose messages are dropped, by kind of partition and receiver. */
    private final SortedMap<String, SortedMap<String, Set<String>>> drops = new TreeMap<>();

    private final Set<String> killed = new TreeSet<>();
    private final Set<String> paused = new TreeSet<>();
    /** Faults of messages, such as loss. */
    private final Set<String> others = new TreeSet<>();

    /** Whether the op begins or ends a partition. */
    public static boolean isOfPartition(Op op) {
        return !op.isClient()
                && (op.f().startsWith("stop-" + PARTITION) || !grudge(op).isEmpty());
    }

    /**
     * The senders whose messages a receiver drops: {@code [:isolated {"receiver" #{"sender"}}]}. Empty for other ops.
     */
    public static Map<String, Set<String>> grudge(Op op) {
        return op.f().startsWith("start-" + PARTITION) && FaultTarget.of(op).orElse(null) instanceof Grudge cut
                ? cut.drops()
                : Map.of();
    }

    public void apply(Op op) {
        FaultKind kind = FaultKind.of(op.f());
        String fault = kind.name();
        boolean isBegin = kind.begins().equals(op.f());
        if (fault.equals("kill") || fault.equals("pause")) {
            apply(op.value(), isBegin, fault.equals("kill") ? killed : paused);
        } else if (isBegin && fault.startsWith(PARTITION)) {
            grudge(op)
                    .forEach((receiver, senders) -> drops.computeIfAbsent(fault, first -> new TreeMap<>())
                            .computeIfAbsent(receiver, node -> new TreeSet<>())
                            .addAll(senders));
        } else if (isBegin) {
            // During a change of the members, nobody knows which nodes are a majority.
            others.add(fault);
        } else if (kind.ends().equals(op.f())) {
            drops.remove(fault);
            others.remove(fault);
        }
    }

    private static void apply(@Nullable Object results, boolean isBegin, Set<String> broken) {
        if (results instanceof Map<?, ?> byNode) {
            byNode.forEach((node, result) -> {
                if (isBegin) {
                    broken.add(String.valueOf(node));
                } else if (!String.valueOf(result).endsWith("-failed")) {
                    // A restart or a resume that did not work changes nothing.
                    broken.remove(String.valueOf(node));
                }
            });
        }
    }

    public void endPartitions() {
        drops.clear();
    }

    public boolean areNone() {
        return killed.isEmpty() && paused.isEmpty() && others.isEmpty() && drops.isEmpty();
    }

    /** Whether partitions let messages pass. */
    public boolean passes(String from, String to) {
        return drops.values().stream()
                .noneMatch(kind -> kind.getOrDefault(to, Set.of()).contains(from));
    }

    /** More than half of the nodes, if all of them run and reach each other, and nobody else. Otherwise empty. */
    public Set<String> majority(List<String> nodes) {
        if (!others.isEmpty()) {
            return Set.of();
        }
        return nodes.stream()
                .map(node -> near(node, nodes))
                .filter(near -> near.size() * 2 > nodes.size())
                .filter(near -> near.stream().allMatch(node -> near(node, nodes).equals(near)))
                .findFirst()
                .orElse(Set.of());
    }

    /** The nodes with which this one can talk, and itself. Empty if it does not run. */
    private Set<String> near(String node, List<String> nodes) {
        return nodes.stream()
                .filter(other -> runs(node) && runs(other) && passes(node, other) && passes(other, node))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The names of the faults: {@code kill}, {@code partition}. */
    List<String> names() {
        Set<String> names = new TreeSet<>(others);
        names.addAll(drops.keySet());
        if (!killed.isEmpty()) {
            names.add("kill");
        }
        if (!paused.isEmpty()) {
            names.add("pause");
        }
        return List.copyOf(names);
    }

    boolean isKilled(String node) {
        return killed.contains(node);
    }

    public boolean runs(String node) {
        return !killed.contains(node) && !paused.contains(node);
    }

    /** The same text for the same faults. */
    @Override
    public String toString() {
        return "killed " + killed + ", paused " + paused + ", " + others + ", dropped " + drops;
    }
}
