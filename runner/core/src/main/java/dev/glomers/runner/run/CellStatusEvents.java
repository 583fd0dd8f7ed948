package dev.glomers.runner.run;

import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.runner.experiment.Cell;
import java.util.function.Consumer;

/** Turns the status of a cell's running test into events, and marks those that logs should keep. */
final class CellStatusEvents implements Consumer<TestStatus> {
    private final Cell cell;
    private final String purpose;
    private final Consumer<RunEvent.CellRunning> events;
    private long loggedNanos = System.nanoTime();

    /** @param purpose empty for the first run of the cell's own test */
    CellStatusEvents(Cell cell, String purpose, Consumer<RunEvent.CellRunning> events) {
        this.cell = cell;
        this.purpose = purpose;
        this.events = events;
    }

    @Override
    public void accept(TestStatus status) {
        boolean isForLogs = System.nanoTime() - loggedNanos >= TestStatus.LOG_INTERVAL.toNanos();
        if (isForLogs) {
            loggedNanos = System.nanoTime();
        }
        events.accept(new RunEvent.CellRunning(
                cell.planned().readableId(),
                isForLogs,
                cell.id(),
                status.elapsedNanos() / 1e9,
                (purpose.isEmpty() ? "" : purpose + ", ") + status.text()));
    }
}
