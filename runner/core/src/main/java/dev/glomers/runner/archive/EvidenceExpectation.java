package dev.glomers.runner.archive;

import dev.glomers.runner.archive.CellRecord.ExpectationResult;

/**
 * The missed expectation with which earlier releases archived a valid cell that lacked evidence. Such a cell is unknown now.
 */
public final class EvidenceExpectation {
    private static final ExpectationResult MISSED = new ExpectationResult("evidence", "complete", "missing", false);

    private EvidenceExpectation() {}

    public static boolean isMissedBy(CellRecord cell) {
        return cell.expectations().contains(MISSED);
    }
}
