package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.CellTask;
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

    /** Adds the events that every hunt needs: each fault hits a node, and clients have a chance between the faults. */
    synchronized void addFaults(Cell cell, HuntTestResult.Reached test) {
        add("\"nodes can respond between faults\" (" + cell.id() + ")", test.hasGrounds());
        List<String> missed = CellTask.missedFaults(cell, test.faults()).stream()
                .map(FaultEffects.Missed::name)
                .toList();
        for (String fault : CellTask.faults(cell)) {
            add("\"" + fault + " affects a node\" (" + cell.id() + ")", !missed.contains(fault));
        }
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
