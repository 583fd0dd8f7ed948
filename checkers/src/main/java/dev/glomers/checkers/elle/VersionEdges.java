package dev.glomers.checkers.elle;

import dev.glomers.checkers.TupleIds;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnOrder;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.RegisterVersions.Edges;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A set of edges between versions. */
final class VersionEdges implements Edges {
    private final VersionIds versions = new VersionIds();
    private final List<@Nullable Object> keys = new ArrayList<>();
    private final List<@Nullable Object> values = new ArrayList<>();
    private final TupleIds edges = new TupleIds();
    final IntList earlier = new IntList();
    private final IntList later = new IntList();

    @Override
    public void add(@Nullable Object key, @Nullable Object first, @Nullable Object second) {
        int from = number(key, first);
        int to = number(key, second);
        if (edges.add(from, to) == earlier.size()) {
            earlier.add(from);
            later.add(to);
        }
    }

    private int number(@Nullable Object key, @Nullable Object value) {
        int number = versions.add(key, value);
        if (number == values.size()) {
            keys.add(key);
            values.add(value);
        }
        return number;
    }

    boolean contains(@Nullable Object key, @Nullable Object first, @Nullable Object second) {
        return edges.get(versions.get(key, first), versions.get(key, second)) != TupleIds.NONE;
    }

    /** Calls this with the first edges. */
    void forEach(int count, Edges action) {
        for (int i = 0; i < count; i++) {
            action.add(keys.get(earlier.get(i)), values.get(earlier.get(i)), values.get(later.get(i)));
        }
    }

    /** The entries of {@code cyclic-versions} for these edges. */
    List<Object> cycles(List<Keyword> tried) {
        GraphBuilder graph = new GraphBuilder(values.size());
        for (int i = 0; i < earlier.size(); i++) {
            graph.link(earlier.get(i), later.get(i), Relation.WW);
        }
        List<int[]> components = Components.of(graph.build(), ~0);
        if (components.isEmpty()) {
            return List.of();
        }
        // The keys are in the order in which they were added.
        Map<@Nullable Object, List<Object>> entries = new LinkedHashMap<>();
        keys.forEach(key -> entries.put(key, new ArrayList<>()));
        for (int[] component : components) {
            if (component.length > 1) {
                Set<@Nullable Object> members = new TreeSet<>(EdnOrder.INSTANCE);
                Arrays.stream(component).mapToObj(values::get).forEach(members::add);
                Object key = keys.get(component[0]);
                Objects.requireNonNull(entries.get(key)).add(Edn.map("key", key, "scc", members, "sources", tried));
            }
        }
        return entries.values().stream().flatMap(List::stream).toList();
    }
}
