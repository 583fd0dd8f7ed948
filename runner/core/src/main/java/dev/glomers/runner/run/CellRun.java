package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.jepsen.TimelineText;
import dev.glomers.bench.scenario.FaultScript;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.RecordedFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs one cell, and archives its results: {@code cells/<id>/store/} is the harness's store, {@code results.edn} a copy
 * from it, {@code console.txt} the harness's output, and {@code detail.json} the data for the cell's page. A running
 * cell has its files in {@code .work}. A cell that is interrupted before its verdict leaves nothing.
 */
record CellRun(RunContext context, long runSeed, CpuAccounts cpu) {
    /** A cell whose own test is valid, and whose search for races is still to come. */
    record Postponed(Cell cell, CellTries tries, Optional<CellReuse> reuse) {}

    /**
     * Unless the result is known, runs the cell's test with its retries and its {@link StaleRerun}, replays it if it has
     * failed, and archives the result. Most cells need only one {@link CellTry}, which calls the engine.
     *
     * @param turn the cell's permission to use the engine, which has already begun
     * @return the cell if it is not archived yet. The caller must then pass it to {@link #search}, even in a stopped run
     * @throws InterruptedException if the run was stopped before the verdict; the cell has left nothing
     * @throws ArchiveException if the archive can't be written, or the disk is full
     */
    Optional<Postponed> run(Cell cell, HarnessTurns.Turn turn) throws InterruptedException {
        return inTurn(cell, turn, account -> {
            PreparedTest task = CellTask.of(cell, runSeed);
            Optional<CellReuse> reuse = CellReuse.of(context, cell, task);
            Optional<CellRecord> known = reuse.flatMap(CellReuse::adopt);
            if (known.isPresent()) {
                context.events().accept(new RunEvent.CellEnded(known.get(), context.directoryOf(cell), ""));
                return Optional.empty();
            }
            announce(cell, task, reuse.map(CellReuse::changes).orElse(List.of()));
            CellTries own = CellTries.run(context, cell, task, turn);
            CellTries tries = own.decidedBy(StaleRerun.after(context, own.best().test()));
            RaceSearch search = new RaceSearch(context, tries.best().test());
            if (search.isWanted()) {
                search.announce();
                // A run that ends with its first failure would leave the searches of all earlier cells undone.
                if (!context.options().isFailFast()) {
                    return Optional.of(new Postponed(cell, tries, reuse));
                }
            }
            finish(cell, tries, reuse, account);
            return Optional.empty();
        });
    }

    /** Searches a cell for races, and archives it. */
    CellRecord search(Postponed passed, HarnessTurns.Turn turn) throws InterruptedException {
        return inTurn(passed.cell(), turn, account -> finish(passed.cell(), passed.tries(), passed.reuse(), account));
    }

    private CellRecord finish(Cell cell, CellTries tries, Optional<CellReuse> reuse, CpuAccounts.Account account)
            throws IOException, InterruptedException {
        // Chance in the search says nothing against the own test.
        Optional<CellReuse.Offer> ofOwnTest = reuse.filter(
                        any -> context.options().raceTested().contains(cell.id()))
                .flatMap(it -> it.offerIfSettled(tries, tries.best().test(), CellReplay.NONE));
        RaceSearch.Result searched = new RaceSearch(context, tries.best().test()).runIfWanted(account::used);
        // The search has already repeated a test by which it decides the cell.
        boolean isDecidedBySearch = searched.test().result().status()
                != tries.best().test().result().status();
        CellReplay replay = isDecidedBySearch && !context.options().runsTwice()
                ? CellReplay.NONE
                : replayUnlessStopped(searched.test());
        CellRecord found = recordOf(tries, searched, replay);
        // Archiving ends the record of what the nodes have used.
        Optional<CellReuse.Offer> offer = reuse.flatMap(it -> it.offerIfSettled(tries, searched.test(), replay));
        CellRecord result = archive(searched.test(), found);
        if (context.options().raceTested().contains(cell.id())) {
            keepOwnTest(
                    tries,
                    searched.hasReplacedOwnTest(),
                    replay,
                    ofOwnTest.filter(any ->
                            replay.raisesNoDoubt() && !context.stopSwitch().isStopped()));
        }
        offer.ifPresent(it -> it.ofWholeTest(
                found, KnownTest.Grounds.of(searched.test(), tries.best().test())));
        if (tries.hasEngineFailedForGood()) {
            // Don't let the other cells fail in the same way. A resumed run can still run them.
            context.stopSwitch().stop();
        }
        context.events().accept(new RunEvent.CellEnded(result, context.directoryOf(cell), ""));
        return result;
    }

    /** An equal cell without a search for races needs only the own test of this one. */
    private void keepOwnTest(CellTries tries, boolean isBesideRace, CellReplay replay, Optional<CellReuse.Offer> offer)
            throws IOException {
        GradedTest own = tries.best().test();
        CellRecord record =
                recordOf(tries, RaceSearch.Result.withoutSearch(own), isBesideRace ? CellReplay.NONE : replay);
        Path directory = isBesideRace
                ? RunWriter.ownTestFolder(context.directoryOf(own.cell()))
                : context.directoryOf(own.cell());
        if (isBesideRace) {
            context.writer().writeOwnTest(record, own.result().detail());
            if (context.packs(record)) {
                PackedStore.pack(directory.resolve("store"));
            }
        }
        offer.ifPresent(it -> it.ofOwnTest(record, KnownTest.Grounds.of(own, own), directory));
    }

    private interface Work<T> {
        T run(CpuAccounts.Account account) throws IOException, InterruptedException;
    }

    /** Ends the turn after the work, and removes the files of a cell that cannot be archived. */
    private <T> T inTurn(Cell cell, HarnessTurns.Turn turn, Work<T> work) throws InterruptedException {
        RunWriter writer = context.writer();
        try (turn;
                CpuAccounts.Account account = cpu.open()) {
            return work.run(account);
        } catch (IOException e) {
            giveUp(cell);
            throw ArchiveException.ofCell(cell.id(), writer.directory(), e);
        } catch (ArchiveException e) {
            giveUp(cell);
            throw e;
        } catch (InterruptedException e) {
            writer.discardCell(cell.id());
            throw e;
        }
    }

    private void announce(Cell cell, PreparedTest task, List<String> changes) {
        String directory = context.directoryOf(cell).toString();
        List<String> command = context.engine().recordedArgv(task);
        context.events()
                .accept(new RunEvent.CellBegan(cell.planned().readableId(), cell.id(), directory, command, changes));
    }

    /** A verdict stands without its replay. A crash does not, since Ctrl-C may have caused it. */
    private CellReplay replayUnlessStopped(GradedTest first) throws IOException, InterruptedException {
        try {
            return replayIfWanted(first);
        } catch (InterruptedException e) {
            if (context.options().runsTwice() || !first.result().status().isVerdict()) {
                throw e;
            }
            Removal.remove(context.workDirectoryOf(first.cell()));
            return CellReplay.NONE;
        }
    }

    /** Runs a test again if it has failed, or if all cells run twice. Its files are in the cell's directory. */
    private CellReplay replayIfWanted(GradedTest first) throws IOException, InterruptedException {
        Cell cell = first.cell();
        Engine engine = context.engine();
        boolean runsTwice = context.options().runsTwice();
        // An undecided test, or a valid one that has missed a limit, has no anomaly that a second run could confirm.
        boolean hasFailed =
                first.grading().outcome() == Outcome.FAILED && first.result().status() != CellStatus.VALID;
        boolean isWanted =
                runsTwice ? SecondRun.isPossible(first.outcome()) : hasFailed && SecondRun.isAdvisable(first.outcome());
        if (!isWanted || !CellTask.isRepeatable(cell, engine)) {
            boolean lacksSecondRun =
                    runsTwice && first.outcome().harnessExitCode().isPresent();
            return lacksSecondRun ? new CellReplay(Optional.empty(), true, Optional.empty()) : CellReplay.NONE;
        }
        Path work = context.workDirectoryOf(cell);
        Attempt attempt = context.newAttempt(cell, work, "second run").asReplay();
        HarnessOutcome second = context.stopSwitch().get(() -> engine.run(first.task(), attempt));
        context.throwIfStopped();
        CellReplay replay = new CellReplay(
                SecondRun.compare(context.directoryOf(cell).resolve("store"), second),
                runsTwice,
                SecondRun.whyUnfinished(second, attempt));
        Removal.remove(work);
        return replay;
    }

    /** Joins what the steps have found into the cell's record. */
    private CellRecord recordOf(CellTries tries, RaceSearch.Result searched, CellReplay replay) {
        GradedTest test = searched.test();
        List<CellWarning> remarks = new ArrayList<>();
        searched.warning().ifPresent(remarks::add);
        Strictness.of(tries.best().test().grading(), CellTask.isVirtual(test.cell(), context.engine()))
                .flatMap(reason -> reason.warningFor(tries.best().test().task()))
                .ifPresent(remarks::add);
        tries.remark().map(CellWarning::note).ifPresent(remarks::add);
        return test.withGrading(replay.addTo(test.grading()))
                .toRecord(context.engine(), tries.count(), remarks)
                .withBasis(searched.basis())
                .withReplay(replay.toReplay());
    }

    /** Writes the cell's files. Returns its record as it is archived. */
    private CellRecord archive(GradedTest test, CellRecord found) throws IOException {
        CellRecord result = context.writeRecord(
                test.cell(),
                context.recorded(test.cell()).inputs(context.writer().directory()),
                found);
        addTimeline(test, result);
        saveSpace(test, result);
        context.writer().writeDetail(result.id(), test.result().detail());
        context.writer().writeCell(result);
        return result;
    }

    private void addTimeline(GradedTest test, CellRecord result) {
        Path store = context.directoryOf(test.cell()).resolve("store");
        if (result.outcome() != Outcome.PASSED && Files.isDirectory(store)) {
            TimelineText.writeInto(store);
        }
    }

    private void saveSpace(GradedTest test, CellRecord result) throws IOException {
        Cell cell = test.cell();
        Path directory = context.directoryOf(cell);
        if (context.trims(cell, result) && SavedStores.isInVirtualTime(directory)) {
            if (RunContext.needsNoStore(cell)) {
                TrimmedCell.removeStore(
                        directory,
                        test.result()
                                .test()
                                .history()
                                .map(history -> RecordedFaults.scriptOf(history, cell))
                                .orElse(FaultScript.NONE)
                                .text());
            } else {
                TrimmedCell.removePictures(directory);
            }
        }
        if (context.packs(result)) {
            PackedStore.pack(directory.resolve("store"));
        }
    }

    /**
     * Stops the run because the archive can't be written. Deletes the cell, so that a full disk has space for the run's
     * end.
     */
    private void giveUp(Cell cell) {
        context.stopSwitch().stop();
        try {
            context.writer().discardCell(cell.id());
        } catch (ArchiveException e) {
            // The first failure says more.
        }
    }
}
