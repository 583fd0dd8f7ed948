package dev.glomers.runner.report;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;

/**
 * Where a report's links to cells lead: to the cell's page, or else to the dialog that the report has for each cell.
 *
 * @param hasPages false for a report that is published without the pages of its cells
 */
public record CellAddresses(Run run, boolean hasPages) {
    boolean hasPage(CellRecord cell) {
        return hasPages && CellPage.has(cell);
    }

    public String of(CellRecord cell) {
        return hasPage(cell) ? CellPage.href(cell) : "#c" + run.cells().indexOf(cell);
    }

    public String ofFaults(CellRecord cell) {
        return of(cell) + (hasPage(cell) ? "#faults" : "");
    }
}
