package dev.glomers.bench.nemesis.targeting;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The nodes or connections that a fault affects. If no target is given, the nemesis draws one. */
public sealed interface FaultTarget permits FaultTarget.Nodes, Grudge {
    record Nodes(List<String> ids) implements FaultTarget {
        public Nodes {
            ids = List.copyOf(ids);
        }

        @Override
        public Op on(Op fault) {
            // The value of a packet fault is a tuple of the nodes and a behaviour.
            return fault.withValue(
                    fault.value() instanceof List<?> tuple
                            ? Collections.unmodifiableList(Arrays.asList(ids, tuple.get(1)))
                            : ids);
        }

        @Override
        public Optional<FaultTarget> renamed(Map<String, String> names) {
            List<String> left = ids.stream()
                    .flatMap(id -> Optional.ofNullable(names.get(id)).stream())
                    .toList();
            return left.isEmpty() ? Optional.empty() : Optional.of(new Nodes(left));
        }
    }

    /** The op that begins a fault, with this target instead of a kind of target to draw. */
    Op on(Op fault);

    /** This target without the nodes that have no new name. Empty if nothing remains. */
    Optional<FaultTarget> renamed(Map<String, String> names);

    /** The target in the completed op of a fault. Empty if there is none. */
    static Optional<FaultTarget> of(Op done) {
        if (done.value() instanceof Map<?, ?> byNode) {
            return byNode.isEmpty() ? Optional.empty() : Optional.of(new Nodes(names(byNode.keySet())));
        }
        if (!(done.value() instanceof List<?> tuple) || tuple.size() < 2) {
            return Optional.empty();
        }
        if (Keyword.of("shaped").equals(tuple.get(0)) && tuple.get(1) instanceof List<?> hit && !hit.isEmpty()) {
            return Optional.of(new Nodes(names(hit)));
        }
        if (Keyword.of("isolated").equals(tuple.get(0))
                && tuple.get(1) instanceof Map<?, ?> drops
                && !drops.isEmpty()) {
            Map<String, Set<String>> grudge = new LinkedHashMap<>();
            drops.forEach((receiver, senders) -> grudge.put(
                    String.valueOf(receiver),
                    new LinkedHashSet<>(names(senders instanceof Collection<?> some ? some : List.of()))));
            return Optional.of(new Grudge(grudge));
        }
        return Optional.empty();
    }

    private static List<String> names(Collection<?> ids) {
        return ids.stream().map(String::valueOf).toList();
    }
}
