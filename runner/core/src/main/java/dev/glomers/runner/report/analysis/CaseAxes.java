package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.report.format.Axes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the axes of a {@link CaseSummary}, whose tests can differ within a case and between cases. */
final class CaseAxes {
    private CaseAxes() {}

    /** The parameters that the value of {@code by} stands for; none if they do not vary. */
    static List<String> named(List<CellRecord> cells, String by) {
        if (!by.isEmpty() && !CellGroup.REPETITION.contains(by) && Axes.varies(cells, by)) {
            return List.of(by);
        }
        if (by.equals(ReportChoice.CASE) && Axes.varies(cells, Axes.CASE)) {
            return List.of(Axes.CASE);
        }
        return by.equals(ReportChoice.DESIGN) ? Axes.ofDesigns(cells) : List.of();
    }

    /** The designs if there are several, and otherwise the axis with the most values. */
    static List<String> byDefault(List<CellRecord> cells) {
        List<String> designs = Axes.ofDesigns(cells);
        return !designs.isEmpty()
                ? designs
                : List.of(Axes.of(cells).stream()
                        .max(comparingInt(axis -> Axes.values(cells, axis).size()))
                        .orElse(Axes.CASE));
    }

    static List<String> withinCases(List<CellRecord> cells) {
        return Axes.split(cells, List.of(Axes.CASE)).stream()
                .flatMap(ofCase -> Axes.of(ofCase).stream())
                .distinct()
                .toList();
    }

    /** The compared axis, the designs, and the conditions. Together they identify a configuration. */
    static List<Dimension> of(List<CellRecord> cells, List<String> compared) {
        List<String> within = withinCases(cells);
        Set<String> names = new LinkedHashSet<>(compared);
        if (within.containsAll(compared) && Axes.varies(cells, Axes.CASE)) {
            names.add(Axes.CASE);
        }
        within.stream()
                .filter(name -> Axes.isOption(name) || divides(cells, compared, name))
                .forEach(names::add);
        // Cases such as tree-5 and tree-25 lie on one line, so their parameters are tried before their names.
        Set<String> between = new LinkedHashSet<>(List.of("node", "strategy", "program"));
        cells.forEach(cell -> between.addAll(cell.parameters().keySet()));
        between.removeAll(CellGroup.REPETITION);
        between.add(Axes.CASE);
        for (String name : between) {
            if (divides(cells, List.copyOf(names), name)) {
                names.add(name);
            }
        }
        names.removeAll(compared);
        Stream<Dimension> others = names.stream()
                .map(name -> Dimension.of(cells, List.of(name)))
                .sorted(comparing((Dimension axis) -> !axis.isOfPrograms())
                        .thenComparing(axis -> !axis.isOfPrograms() && !axis.isNumeric()));
        return Stream.concat(Stream.of(Dimension.of(cells, compared)), others).toList();
    }

    private static boolean divides(List<CellRecord> cells, List<String> axes, String parameter) {
        return Axes.varies(cells, parameter)
                && Axes.split(cells, axes).stream().anyMatch(alike -> Axes.varies(alike, parameter));
    }
}
