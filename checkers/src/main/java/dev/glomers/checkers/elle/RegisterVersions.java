package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The known part of the order of each register's values: edges from an earlier to a later value. The edges come from
 * several sources. A source that contradicts the ones before it is not used and becomes an anomaly.
 */
final class RegisterVersions {
    private VersionEdges known = new VersionEdges();
    private List<Keyword> sources = List.of();
    /** The entries of {@code cyclic-versions}: {@code :key}, {@code :scc} and {@code :sources}. */
    final List<Object> cyclic = new ArrayList<>();

    @FunctionalInterface
    interface Edges {
        void add(@Nullable Object key, @Nullable Object earlier, @Nullable Object later);
    }

    /** Adds the edges of this source, unless they contradict the known ones. */
    void add(String name, Consumer<Edges> source) {
        int before = known.earlier.size();
        source.accept(known);
        List<Keyword> tried = new ArrayList<>(sources);
        tried.add(Keyword.of(name));
        List<Object> cycles = known.cycles(tried);
        cyclic.addAll(cycles);
        if (cycles.isEmpty()) {
            sources = tried;
        } else {
            VersionEdges rest = new VersionEdges();
            known.forEach(before, rest);
            known = rest;
        }
    }

    void forEach(Edges action) {
        known.forEach(known.earlier.size(), action);
    }

    /** Whether this edge is known. Ignores edges that only follow from others. */
    boolean contains(@Nullable Object key, @Nullable Object first, @Nullable Object second) {
        return known.contains(key, first, second);
    }
}
