package dev.glomers.runner.report;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.TrimmedCell;
import java.util.List;

/**
 * Where a report's links to cells lead: to the cell's page, or else to the dialog that the report has for each cell.
 *
 * @param hasPages false for a report that is published without the pages of its cells
 * @param isServed whether a server renders the pages that are not on the disk
 */
public record CellAddresses(Run run, boolean hasPages, boolean isServed) {
    public CellAddresses(Run run, boolean hasPages) {
        this(run, hasPages, false);
    }

    boolean hasPage(CellRecord cell) {
        return hasPages
                && cell.status() != CellStatus.NOT_RUN
                && (isServed || !TrimmedCell.isAt(Archive.cellFolder(run.directory(), cell.id())));
    }

    List<CellRecord> cellsWithPages() {
        return run.cells().stream().filter(this::hasPage).toList();
    }

    public String of(CellRecord cell) {
        return hasPage(cell) ? CellPage.href(cell) : "#c" + run.cells().indexOf(cell);
    }
}
