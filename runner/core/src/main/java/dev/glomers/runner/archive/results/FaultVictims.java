package dev.glomers.runner.archive.results;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.naturalOrder;

import dev.glomers.bench.explain.ActiveFaults;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultHits;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultKind;
import dev.glomers.runner.archive.CellGroup;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the nodes that a fault hit. */
final class FaultVictims {
    /** Puts n2 before n10. */
    private static final Comparator<String> ORDER = comparingInt(String::length).thenComparing(naturalOrder());

    private FaultVictims() {}

    /** @param completions those of the fault's ops while it lasted, since it can strike again before it ends */
    static List<String> of(FaultKind kind, List<Op> completions, List<String> cluster) {
        Set<String> victims = new TreeSet<>(ORDER);
        for (Op op : completions) {
            if (op.f().equals(kind.begins())) {
                Fault.of(kind.name()).ifPresent(fault -> victims.addAll(FaultHits.nodesHit(fault, op)));
                victims.addAll(ofPartition(ActiveFaults.grudge(op), cluster));
            }
        }
        return List.copyOf(victims);
    }

    /** The smaller side if the whole cluster is split in two, and otherwise all nodes that lose a link. */
    private static List<String> ofPartition(Map<String, Set<String>> drops, List<String> cluster) {
        Map<String, Set<String>> lostPeers = new TreeMap<>(ORDER);
        drops.forEach((receiver, senders) -> senders.forEach(sender -> {
            lostPeers.computeIfAbsent(receiver, node -> new TreeSet<>()).add(sender);
            lostPeers.computeIfAbsent(sender, node -> new TreeSet<>()).add(receiver);
        }));
        List<String> affected = List.copyOf(lostPeers.keySet());
        Collection<List<String>> sides = CellGroup.by(affected, node -> lostPeers.getOrDefault(node, Set.of()))
                .values();
        return sides.size() == 2 && affected.containsAll(cluster)
                ? Collections.min(sides, comparingInt(List::size))
                : affected;
    }
}
