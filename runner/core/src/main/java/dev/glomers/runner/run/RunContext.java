package dev.glomers.runner.run;

import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.workload.Workloads;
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
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.identity.Recorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What all cells of a run share.
 *
 * @param begun the tests that are not archived yet, by their ids
 */
record RunContext(
        Engine engine,
        RunWriter writer,
        RunOptions options,
        RunRecords records,
        Map<String, BegunTest> begun,
        EarlierTests earlier,
        Clock clock,
        StopSwitch stopSwitch,
        Consumer<RunEvent> events,
        Consumer<RunEvent.CellRunning> statusEvents) {
    /** The first call for a cell marks the start of its test. */
    BegunTest recorded(Cell cell) {
        return begun.computeIfAbsent(cell.id(), first -> new BegunTest(records.recorderOf(cell)));
    }

    /** Writes the record of a test that has ended. Returns its result, with a warning if the node was edited during the run. */
    CellRecord writeRecord(Cell cell, Recorder.Inputs inputs, CellRecord result) {
        Recorder recorder = recorded(cell).recorder();
        begun.remove(cell.id());
        return records.write(cell, recorder, inputs).map(result::withWarning).orElse(result);
    }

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
                .addingUsedFilesTo(recorded(cell).used())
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
        return trimsIfPassed(cell) && PackedStore.isFor(result);
    }

    private boolean trimsIfPassed(Cell cell) {
        return options.packsStores()
                && isLargeRun()
                && !cell.parameters().containsKey(Experiment.NODE)
                && CellTask.isVirtual(cell, engine);
    }

    /** Whether a trimmed cell loses its whole store, because its record is enough for a replay. */
    static boolean needsNoStore(Cell cell) {
        return cell.node() instanceof NodeSpec.Program
                && !cell.hasScenario()
                && Workloads.builtInNames().contains(cell.workload());
    }

    /** For the cell's own test, which draws no pictures that a valid verdict is sure to delete. */
    Attempt ownAttempt(Cell cell) throws IOException {
        Attempt attempt = newAttempt(cell, workDirectoryOf(cell), "");
        boolean losesStoreIfValid = trimsIfPassed(cell)
                && needsNoStore(cell)
                && cell.expectations().stream().allMatch(Expectation::asksOnlyForValidity);
        return losesStoreIfValid ? attempt.withDetail(StoreDetail.NONE_IF_VALID) : attempt;
    }

    /** Ctrl-C also reaches the harness and the nodes, so a test that fails or differs after it says nothing about its cell. */
    void throwIfStopped() throws InterruptedException {
        if (stopSwitch.isStopped()) {
            throw new InterruptedException();
        }
    }
}
