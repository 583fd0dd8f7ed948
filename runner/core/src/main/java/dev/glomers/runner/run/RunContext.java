package dev.glomers.runner.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.function.Consumer;

/** What all cells of a run share. */
record RunContext(
        Engine engine,
        RunWriter writer,
        RunOptions options,
        RunIdentities identities,
        Clock clock,
        StopSwitch stopSwitch,
        Consumer<RunEvent> events,
        Consumer<RunEvent.CellRunning> statusEvents) {
    /** The cell's directory in the archive, which need not exist yet. */
    Path directoryOf(Cell cell) {
        return Archive.cellFolder(writer.directory(), cell.id());
    }

    /** Where a running test has its files. Nodes may see this path, so a replay must get the same one. */
    Path workDirectoryOf(Cell cell) {
        return directoryOf(cell).resolve(".work");
    }

    /** @param purpose what the status line calls the test; empty for the cell's own */
    Attempt newAttempt(Cell cell, Path work, String purpose) throws IOException {
        return Attempt.in(work, cell.id(), writer.manifest().runId(), Timing.limit(cell, engine))
                .addingUsedFilesTo(identities.usedBy(cell))
                .withSyscallRecords(options.runsTwice())
                .withStatusListener(new CellStatusEvents(cell, purpose, statusEvents));
    }

    private boolean isLargeRun() {
        return writer.manifest().plan().size() > TrimmedCell.MAX_TESTS_OF_SMALL_RUN;
    }

    /** Whether the store of a cell with this result is compressed. */
    boolean packs(CellRecord result) {
        boolean isExpectedFailure = result.status() == CellStatus.INVALID && result.grade() == Grade.MET;
        return options.packsStores() && (PackedStore.isFor(result) || isLargeRun() && isExpectedFailure);
    }

    /** Whether it loses the files that a replay makes again. The table that grades several nodes links to the page of each test. */
    boolean trims(Cell cell, CellRecord result) {
        return options.packsStores()
                && isLargeRun()
                && PackedStore.isFor(result)
                && !cell.parameters().containsKey(Experiment.NODE)
                && CellTask.isVirtual(cell, engine);
    }

    /** Ctrl-C also reaches the harness and the nodes, so a test that fails or differs after it says nothing about its cell. */
    void throwIfStopped() throws InterruptedException {
        if (stopSwitch.isStopped()) {
            throw new InterruptedException();
        }
    }
}
