package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Point;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How often nodes have passed each {@link Point}, and how often each fault that fits it was injected there. A test reports
 * its own counts. A hunt adds them up, and gives their {@link #injections} to later tests.
 *
 * @param entries one for each combination of a point and a fault, sorted by both
 */
public record PointLedger(List<Entry> entries) {
    public static final PointLedger EMPTY = new PointLedger(List.of());

    /**
     * @param point its name for people, such as {@code store deletes merged}
     * @param group what it has in common with similar points, such as {@code store deletes}
     */
    public record Entry(String point, String group, Fault fault, long seen, long injected) {
        private Entry plus(Entry other) {
            return new Entry(point, group, fault, seen + other.seen, injected + other.injected);
        }
    }

    /** Adds up the entries of the same combination. */
    public PointLedger {
        Map<Entry, Entry> sums =
                new TreeMap<>(Comparator.comparing(Entry::point).thenComparing(Entry::fault));
        entries.forEach(entry -> sums.merge(entry, entry, Entry::plus));
        entries = List.copyOf(sums.values());
    }

    public PointLedger plus(PointLedger other) {
        return new PointLedger(
                Stream.concat(entries.stream(), other.entries.stream()).toList());
    }

    /** All that a later test needs to know of this ledger. */
    public InjectionCounts injections() {
        return InjectionCounts.of(entries);
    }
}
