package dev.glomers.bench.hunt.orders;

import dev.glomers.bench.hunt.orders.Trace.Delay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The orders that were played. What a node has received so far, in its order, is a stage. An order is the set of all
 * stages that its nodes come through. So it does not matter which of two nodes received its message first.
 */
final class ExploredOrders {
    private static final int NOWHERE = -1;
    /** Finding out how many orders are left takes the square of this. */
    private static final int MAX_COMPARED = 500;

    private final Map<Stage, Integer> numbers = new LinkedHashMap<>();
    private final List<Stage> stages = new ArrayList<>();
    private final Set<Set<Integer>> orders = new LinkedHashSet<>();
    /** The orders that come through each stage. */
    private final Map<Integer, List<Set<Integer>>> through = new LinkedHashMap<>();

    /**
     * The beginning of an order that may not have been played yet.
     *
     * @param delays the delays that lead to it, where they differ from the scenario's, by the names of the messages
     * @param stages where each node is at its end; empty if only a run can tell
     */
    record Beginning(Map<String, Delay> delays, List<Integer> stages) {}

    /** @param before the stage before this one, or {@link #NOWHERE} */
    private record Stage(int before, String step) {}

    int start(String node) {
        return after(NOWHERE, node);
    }

    /** The stage of a node that was at a stage, and has received one more message. */
    int after(int before, String step) {
        return numbers.computeIfAbsent(new Stage(before, step), stage -> {
            stages.add(stage);
            return stages.size() - 1;
        });
    }

    /** Adds an order. Returns whether it is new. */
    boolean add(Collection<Integer> order) {
        Set<Integer> all = new LinkedHashSet<>(order);
        boolean isNew = orders.add(all);
        if (isNew) {
            all.forEach(stage ->
                    through.computeIfAbsent(stage, key -> new ArrayList<>()).add(all));
        }
        return isNew;
    }

    int count() {
        return orders.size();
    }

    boolean include(Beginning beginning) {
        return beginning.stages().stream()
                .map(stage -> through.getOrDefault(stage, List.of()))
                .min(Comparator.comparingInt(List::size))
                .filter(some -> some.stream().anyMatch(order -> order.containsAll(beginning.stages())))
                .isPresent();
    }

    /** The least number of orders that begin in these ways, and were not played. */
    int leastLeft(Collection<Beginning> beginnings) {
        List<Set<Integer>> apart = new ArrayList<>();
        beginnings.stream()
                .filter(each -> !each.stages().isEmpty() && !include(each))
                .limit(MAX_COMPARED)
                .map(this::all)
                .filter(each -> apart.stream().allMatch(other -> excludes(each, other)))
                .forEach(apart::add);
        return apart.size();
    }

    /** All stages of the nodes until the end of a beginning. */
    private Set<Integer> all(Beginning beginning) {
        Set<Integer> all = new LinkedHashSet<>();
        for (int end : beginning.stages()) {
            for (int stage = end; stage != NOWHERE; stage = stages.get(stage).before) {
                all.add(stage);
            }
        }
        return all;
    }

    /** Whether no order comes through all of these stages, since a node can't go on from one stage in two ways. */
    private boolean excludes(Set<Integer> one, Set<Integer> other) {
        Set<Integer> left = new LinkedHashSet<>();
        other.stream().filter(stage -> !one.contains(stage)).forEach(stage -> left.add(stages.get(stage).before));
        return one.stream()
                .filter(stage -> !other.contains(stage))
                .map(stage -> stages.get(stage).before)
                .anyMatch(before -> before != NOWHERE && left.contains(before));
    }
}
