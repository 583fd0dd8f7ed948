package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import java.util.ArrayList;
import java.util.List;

/**
 * The tests that share a table and charts: those of one case and workload, or of several cases that are rival designs.
 *
 * @param name of the case, with the workload if the case has several; empty if there is nothing to tell it from
 * @param metrics the few that matter, the most important one first
 */
public record CaseSummary(String name, List<CellRecord> cells, List<Metric> metrics) {

    public static List<CaseSummary> of(Variation variation) {
        List<CaseSummary> summaries = new ArrayList<>();
        List<String> onlyInGrid = FaultCases.of(variation).withoutCharts();
        RivalCases rivals = RivalCases.of(variation);
        List<CellRecord> charted = variation.cells().stream()
                .filter(cell -> !onlyInGrid.contains(cell.name()))
                .toList();
        CellGroup.by(charted, rivals::heading).forEach((name, ofCase) -> {
            CellGroup.by(ofCase, cell -> Parameter.valueOf(cell, "workload")).forEach((workload, cells) -> {
                String title = cells.size() == ofCase.size() ? name : (name + " " + workload).strip();
                summaries.add(new CaseSummary(title, cells, CaseMetrics.withLimits(cells)));
            });
        });
        return summaries;
    }

    /** Imported tests are no experiment: the program may have changed from each test to the next. */
    public static boolean isMatrix(Variation variation) {
        Run run = variation.run();
        return !variation.isClass()
                && !run.manifest().engine().equals(RunManifest.IMPORTED)
                && TunedRun.of(run).isEmpty();
    }
}
