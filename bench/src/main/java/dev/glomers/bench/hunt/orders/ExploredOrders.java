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
 * The orders that were played. What a node has received so far, in its order, is a place. An order is the set of all
 * places that its nodes come through. So it does not matter which of two nodes received its message first.
 */
final class ExploredOrders {
    private static final int NOWHERE = -1;
    /** Finding out how many orders are left takes the square of this. */
    private static final int MAX_COMPARED = 500;

    private final Map<Place, Integer> numbers = new LinkedHashMap<>();
    private final List<Place> places = new ArrayList<>();
    private final Set<Set<Integer>> orders = new LinkedHashSet<>();
    /** The orders that come through each place. */
    private final Map<Integer, List<Set<Integer>>> through = new LinkedHashMap<>();

    /**
     * The beginning of an order that may not have been played yet.
     *
     * @param delays the delays that lead to it, where they differ from the scenario's, by the names of the messages
     * @param places where each node is at its end; empty if only a play can tell
     */
    record Beginning(Map<String, Delay> delays, List<Integer> places) {}

    /** @param before the place before this one, or {@link #NOWHERE} */
    private record Place(int before, String step) {}

    int start(String node) {
        return after(NOWHERE, node);
    }

    /** The place of a node that was at a place, and has received one more message. */
    int after(int before, String step) {
        return numbers.computeIfAbsent(new Place(before, step), place -> {
            places.add(place);
            return places.size() - 1;
        });
    }

    /** Adds an order. Returns whether it is new. */
    boolean add(Collection<Integer> order) {
        Set<Integer> all = new LinkedHashSet<>(order);
        boolean isNew = orders.add(all);
        if (isNew) {
            all.forEach(place ->
                    through.computeIfAbsent(place, key -> new ArrayList<>()).add(all));
        }
        return isNew;
    }

    int count() {
        return orders.size();
    }

    boolean include(Beginning beginning) {
        return beginning.places().stream()
                .map(place -> through.getOrDefault(place, List.of()))
                .min(Comparator.comparingInt(List::size))
                .filter(some -> some.stream().anyMatch(order -> order.containsAll(beginning.places())))
                .isPresent();
    }

    /** The least number of orders that begin in these ways, and were not played. */
    int leastLeft(Collection<Beginning> beginnings) {
        List<Set<Integer>> apart = new ArrayList<>();
        beginnings.stream()
                .filter(each -> !each.places().isEmpty() && !include(each))
                .limit(MAX_COMPARED)
                .map(this::all)
                .filter(each -> apart.stream().allMatch(other -> excludes(each, other)))
                .forEach(apart::add);
        return apart.size();
    }

    /** All places of the nodes until the end of a beginning. */
    private Set<Integer> all(Beginning beginning) {
        Set<Integer> all = new LinkedHashSet<>();
        for (int end : beginning.places()) {
            for (int place = end; place != NOWHERE; place = places.get(place).before) {
                all.add(place);
            }
        }
        return all;
    }

    /** Whether no order comes through all of these places, since a node can't go on from one place in two ways. */
    private boolean excludes(Set<Integer> one, Set<Integer> other) {
        Set<Integer> left = new LinkedHashSet<>();
        other.stream().filter(place -> !one.contains(place)).forEach(place -> left.add(places.get(place).before));
        return one.stream()
                .filter(place -> !other.contains(place))
                .map(place -> places.get(place).before)
                .anyMatch(before -> before != NOWHERE && left.contains(before));
    }
}
