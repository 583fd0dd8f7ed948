package dev.glomers.bench.result;

import dev.glomers.bench.nemesis.avoid.Injection;
import dev.glomers.bench.nemesis.coverage.PointLedger;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which of the events that the nodes declare as "must happen sometimes" did happen in a test.
 *
 * @param events whether each event was reached, by its message and its place in the source
 * @param behaviours the hashes of all that the nodes have shown, the reached events included
 * @param points the points that the nodes have passed, and where faults have struck
 * @param injections the random faults that have hit processes
 */
public record AssertionCoverage(
        SortedMap<String, Boolean> events, Set<Long> behaviours, PointLedger points, List<Injection> injections) {
    public static final AssertionCoverage NONE = new AssertionCoverage(new TreeMap<>());

    public AssertionCoverage {
        events = Collections.unmodifiableSortedMap(new TreeMap<>(events));
    }

    /** The coverage of a test whose behaviours are unknown. */
    public AssertionCoverage(SortedMap<String, Boolean> events) {
        this(events, Collections.emptySet(), PointLedger.EMPTY, List.of());
    }

    /** What counts of a test without a verdict. Later tests of a hunt must know where its faults were. */
    public AssertionCoverage ofFaults() {
        return new AssertionCoverage(NONE.events, NONE.behaviours, points, injections);
    }

    /** One line for each event, for the console. */
    public List<String> lines() {
        return events.entrySet().stream()
                .map(event -> (event.getValue() ? "Reached: " : "Never reached: ") + event.getKey())
                .toList();
    }
}
