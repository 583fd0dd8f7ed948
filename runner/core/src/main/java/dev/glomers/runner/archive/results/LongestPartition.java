package dev.glomers.runner.archive.results;

import dev.glomers.bench.explain.ActiveFaults;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The longest time for which partitions left some node without any path to some other node, not even through others.
 *
 * <p>A path can exist in one direction only. A partition counts from the completion of its start to the invocation of
 * its stop, or to the end of the history, which is the shortest possible time. Two partitions that cut the same link
 * are one cut only if the second begins when the first ends.
 */
final class LongestPartition {
    private final ActiveFaults faults = new ActiveFaults();
    private final Set<String> nodes = new TreeSet<>();
    /** When a sender lost its path to a receiver, in nanoseconds. */
    private final SortedMap<String, SortedMap<String, Long>> cutSince = new TreeMap<>();

    private long longestNanos;

    private LongestPartition() {}

    /**
     * The longest cut; zero if there was none.
     *
     * @param peers the nodes that serve clients. If partitions cut only their links, those that no partition names are bridges.
     */
    static Duration of(History history, List<String> peers) {
        List<Op> changes =
                history.ops().stream().filter(ActiveFaults::isOfPartition).toList();
        LongestPartition cut = new LongestPartition();
        changes.forEach(op -> ActiveFaults.grudge(op).forEach((receiver, senders) -> {
            cut.nodes.add(receiver);
            cut.nodes.addAll(senders);
        }));
        if (!changes.isEmpty() && peers.containsAll(cut.nodes)) {
            cut.nodes.addAll(peers);
        }
        for (int i = 0; i < changes.size(); i++) {
            Op op = changes.get(i);
            cut.faults.apply(op);
            boolean goesOn = i + 1 < changes.size() && changes.get(i + 1).timeNanos() == op.timeNanos();
            if (!goesOn) {
                cut.look(op.timeNanos());
            }
        }
        if (!changes.isEmpty()) {
            cut.faults.endPartitions();
            cut.look(history.ops().get(history.size() - 1).timeNanos());
        }
        return Duration.ofNanos(cut.longestNanos);
    }

    /** Updates the cuts after a change. */
    private void look(long nowNanos) {
        for (String sender : nodes) {
            SortedMap<String, Long> since = cutSince.computeIfAbsent(sender, node -> new TreeMap<>());
            Set<String> reached = reachedFrom(sender);
            for (String receiver : nodes) {
                if (!reached.contains(receiver)) {
                    since.putIfAbsent(receiver, nowNanos);
                    continue;
                }
                Long began = since.remove(receiver);
                if (began != null) {
                    longestNanos = Math.max(longestNanos, nowNanos - began);
                }
            }
        }
    }

    private Set<String> reachedFrom(String sender) {
        Set<String> reached = new TreeSet<>(Set.of(sender));
        List<String> frontier = List.of(sender);
        while (!frontier.isEmpty()) {
            List<String> passingOn = frontier;
            frontier = nodes.stream()
                    .filter(node -> !reached.contains(node))
                    .filter(node -> passingOn.stream().anyMatch(from -> faults.passes(from, node)))
                    .toList();
            reached.addAll(frontier);
        }
        return reached;
    }
}
