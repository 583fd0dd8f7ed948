package dev.glomers.runner.search.hunt;

import dev.glomers.bench.result.AssertionCoverage;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects from all tests of a hunt which events must happen sometimes, and whether they did. Thread-safe. */
final class ReachedEvents {
    private final SortedMap<String, Boolean> events = new TreeMap<>();

    /** Adds the events that the nodes declare in their assertions. */
    synchronized void addAssertions(AssertionCoverage coverage) {
        coverage.events().forEach(this::add);
    }

    private void add(String event, boolean isReached) {
        events.merge(event, isReached, Boolean::logicalOr);
    }

    /** The events that have happened in no test so far. */
    synchronized List<String> never() {
        return events.entrySet().stream()
                .filter(event -> !event.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
