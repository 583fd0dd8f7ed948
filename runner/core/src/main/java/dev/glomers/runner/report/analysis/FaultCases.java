package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import java.util.List;

/**
 * The cases that ask what each fault does, because the nemesis is the only option that they vary. They share one grid.
 *
 * @param cases the cells of each; empty unless the run has several such cases
 */
public record FaultCases(List<List<CellRecord>> cases) {
    /** More default comparisons would bury the grid. */
    private static final int MAX_CHARTED = 3;

    public static FaultCases of(Variation variation) {
        List<List<CellRecord>> cases = CellGroup.by(variation.cells(), CellRecord::name).values().stream()
                .filter(FaultCases::variesOnlyTheNemesis)
                .toList();
        // Several nodes, and rival designs, have a table of their own.
        boolean hasGrid = cases.size() > 1 && !variation.comparesNodes() && !CaseSummary.areRivals(variation.cells());
        return new FaultCases(hasGrid ? cases : List.of());
    }

    private static boolean variesOnlyTheNemesis(List<CellRecord> ofCase) {
        return Axes.ofConditions(ofCase).equals(List.of(Axes.NEMESIS));
    }

    /** The names of the cases for which the grid replaces charts and sentences. A comparison of designs keeps them. */
    public List<String> withoutCharts() {
        List<String> names = cases.stream()
                .filter(ofCase -> Axes.ofDesigns(ofCase).isEmpty())
                .map(ofCase -> ofCase.get(0).name())
                .toList();
        return names.size() > MAX_CHARTED ? names : List.of();
    }
}
