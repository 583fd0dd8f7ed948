package dev.glomers.runner.report.compare;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Settings of one case that are judged together.
 *
 * @param name that of the case; may be empty
 * @param condition what these settings have, such as {@code latency=10} or {@code faults}; empty for all of the case
 */
record Scope(String name, String condition, List<CellComparison> cells) {
    static List<Scope> ofCases(List<CellComparison> cells) {
        return CellGroup.by(cells, cell -> cell.other().name()).entrySet().stream()
                .map(each -> new Scope(each.getKey(), "", each.getValue()))
                .toList();
    }

    /** The settings with faults and those without. Only this scope if it has one kind. */
    List<Scope> byFaults() {
        return split(cell -> cell.hasFaults() ? "faults" : "no faults");
    }

    /** This scope, and one for each value of a parameter that several of its settings share. */
    List<Scope> withParts() {
        SortedSet<String> parameters = new TreeSet<>();
        cells.forEach(
                cell -> parameters.addAll(cell.other().first().parameters().keySet()));
        parameters.removeAll(CellGroup.REPETITION);
        List<Scope> parts = new ArrayList<>(List.of(this));
        for (String parameter : parameters) {
            split(cell -> parameter + "=" + cell.other().first().parameters().getOrDefault(parameter, "none")).stream()
                    .filter(part -> part.cells.size() > 1 && part.cells.size() < cells.size())
                    .forEach(parts::add);
        }
        return parts;
    }

    private List<Scope> split(Function<CellComparison, String> by) {
        Map<String, List<CellComparison>> parts = CellGroup.by(cells, by);
        return parts.size() == 1
                ? List.of(this)
                : parts.entrySet().stream()
                        .map(part -> new Scope(name, part.getKey(), part.getValue()))
                        .toList();
    }

    /** For people: {@code lin-kv with latency=10}, {@code the matrix}, or the id of the only setting. */
    String label() {
        if (cells.size() == 1) {
            return cells.get(0).cell();
        }
        return (name.isEmpty() ? "the matrix" : name) + (condition.isEmpty() ? "" : " with " + condition);
    }

    /** For programs: {@code lin-kv,latency=10,*}. */
    String id() {
        return Stream.of(name, condition, "*").filter(part -> !part.isEmpty()).collect(joining(","));
    }
}
