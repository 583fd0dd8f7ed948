package dev.glomers.runner.report.analysis;

import static java.util.stream.Collectors.toSet;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The cases that are designs for one task. They get the same tests and limits, so only their nodes can differ.
 *
 * @param headings what the rivals are called together, by the name of each; empty texts if they are the whole run
 */
record RivalCases(Map<String, String> headings) {

    private record Task(Set<List<String>> conditions, Set<String> limits) {}

    static RivalCases of(Variation variation) {
        Map<String, List<CellRecord>> cases = CellGroup.by(variation.cells(), CellRecord::name);
        Map<String, String> headings = new TreeMap<>();
        if (cases.size() > 1 && CaseSummary.isMatrix(variation)) {
            List<String> axes = new ArrayList<>(Axes.TASKS);
            axes.addAll(Axes.ofConditions(variation.cells()));
            for (List<String> names : CellGroup.by(
                            cases.keySet(), name -> task(cases.getOrDefault(name, List.of()), axes))
                    .values()) {
                List<List<CellRecord>> alike = names.stream().map(cases::get).toList();
                if (names.size() == cases.size() || areRivalsAmongOthers(alike)) {
                    String heading = names.size() == cases.size() ? "" : Enumeration.some(names, 4);
                    names.forEach(name -> headings.put(name, heading));
                }
            }
        }
        // In a suite of challenges, a few may happen to have the same options.
        return new RivalCases(2 * headings.size() > cases.size() ? headings : new TreeMap<>());
    }

    /** Their programs or arguments must differ. Cases that vary only the nemesis belong in the grid of faults. */
    private static boolean areRivalsAmongOthers(List<List<CellRecord>> cases) {
        return cases.stream()
                                .map(cells -> Variant.identity(cells.get(0)))
                                .distinct()
                                .count()
                        > 1
                && !FaultCases.variesOnlyTheNemesis(cases.get(0));
    }

    private static Task task(List<CellRecord> cells, List<String> axes) {
        return new Task(
                cells.stream()
                        .map(cell -> axes.stream()
                                .map(axis -> Axes.value(cell, axis))
                                .toList())
                        .collect(toSet()),
                cells.stream()
                        .flatMap(cell -> cell.expectations().stream())
                        .filter(result -> Metric.of(result.metric()).isPresent())
                        .map(result -> result.metric() + " " + result.expected())
                        .collect(toSet()));
    }

    boolean areWholeRun() {
        return headings.containsValue("");
    }

    /** The name of the test's case, unless that has rivals. */
    String heading(CellRecord cell) {
        return headings.getOrDefault(cell.name(), cell.name());
    }
}
