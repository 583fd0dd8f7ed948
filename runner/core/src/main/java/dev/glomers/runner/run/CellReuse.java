package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.TestFiles;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.run.identity.KnownResults.Known;
import dev.glomers.runner.run.identity.PlannedRecords;
import dev.glomers.runner.run.identity.Recorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives a cell the result of an equal test, with a copy of its files, and offers the cell's own result to later ones.
 *
 * @param ownTest the cell's own test, without a search for races
 */
record CellReuse(RunContext context, Cell cell, PreparedTest task, Recorder ownTest) {
    /** Empty if the result depends on this machine's speed, or if the test has to run in any case. */
    static Optional<CellReuse> of(RunContext context, Cell cell, PreparedTest task) {
        Recorder test = context.recorded(cell).recorder();
        if (!context.options().known().keepsAnswers()
                || context.options().runsTwice()
                || !CellTask.isReusable(cell, test, context.engine())) {
            return Optional.empty();
        }
        Recorder ownTest = test.with(test.planned().checks().withRaceBudget(""));
        return Optional.of(new CellReuse(context, cell, task, ownTest));
    }

    /** Names what has changed since the test last ran. Empty if it runs for another reason, or for the first time. */
    List<String> changes() {
        return context.earlier()
                .recordOf(cell)
                .filter(last -> known().givesAnswers() && !last.plan().containsKey(PlannedRecords.NO_NODE))
                .map(last ->
                        context.recorded(cell).recorder().changesSince(last).lines())
                .orElse(List.of());
    }

    private KnownResults known() {
        return context.options().known();
    }

    private Path archive() {
        return context.writer()
                .directory()
                .toAbsolutePath()
                .normalize()
                .resolve("../..")
                .normalize();
    }

    /** The test with its search for races. Empty if that ends after a given time. */
    private Optional<Recorder> wholeTest() {
        if (!context.options().raceTested().contains(cell.id())) {
            return Optional.of(ownTest);
        }
        return Optional.of(ownTest.with(ownTest.planned().checks().withRaceBudget(TestRecord.Checks.COUNTED_WORK)))
                .filter(any -> context.options().races().budget().isEmpty());
    }

    /** Archives a known result as the cell's. Empty if there is none with all of its files. */
    Optional<CellRecord> adopt() {
        Instant start = Instant.now();
        return wholeTest()
                .flatMap(test -> known().find(test, KnownTest.class)
                        .flatMap(found -> adopt(found, start).stream())
                        .findFirst());
    }

    private Optional<CellRecord> adopt(Known<KnownTest> found, Instant start) {
        KnownTest test = found.value();
        Optional<CellRecord> graded = test.recordFor(cell, denseTest())
                .filter(record -> hasFilesFor(record, test.files()) && copyFiles(record, test.files()));
        return graded.map(record -> {
            Recorder.Inputs inputs = new Recorder.Inputs(found.inputs(), List.of(), start);
            CellRecord result = context.writeRecord(cell, inputs, record);
            context.writer().writeCell(result);
            // The run with the original may be deleted.
            new Offer(this, inputs).ofWholeTest(record, test.grounds());
            return result;
        });
    }

    /** Whether this cell would have left out the files that the known test lacks, too. */
    private boolean hasFilesFor(CellRecord record, KnownTest.Files files) {
        boolean isTrimmed = files.digests().containsKey(TrimmedCell.MARKER);
        return !files.isThinned() || thins(record) && (!isTrimmed || context.trims(cell, record));
    }

    private boolean thins(CellRecord record) {
        return context.options().packsStores() && record.status() == CellStatus.VALID && record.grade() != Grade.MISSED;
    }

    /** Returns false, and leaves nothing, if a file is missing or has changed. */
    private boolean copyFiles(CellRecord record, KnownTest.Files files) {
        Path directory = context.writer().cellDirectory(cell.id());
        Path store = directory.resolve("store");
        try {
            if (TestFiles.copy(archive().resolve(files.directory()), files.digests(), directory)) {
                StoredPlan.moved(store, task.plan().origin());
                StoredPlan.moved(
                        directory.resolve(ChallengeRaces.DIRECTORY), task.plan().origin());
                if (context.packs(record)) {
                    PackedStore.pack(store);
                } else {
                    PackedStore.unpack(store);
                }
                return true;
            }
        } catch (IOException e) {
            // If the archive cannot be written, the test that runs instead will say so.
        }
        context.writer().discardCell(cell.id());
        return false;
    }

    /** Empty if the machine may have decided something in the cell's tests. Call this before the cell is archived. */
    Optional<Offer> offerIfSettled(CellTries tries, GradedTest decisive, CellReplay replay) {
        boolean isSettled = tries.count() == 1
                && !context.stopSwitch().isStopped()
                && decisive.result().harnessFailure().isEmpty()
                && decisive.result().warnings().stream()
                        .noneMatch(warning -> warning.kind() == Warning.Kind.UNCONFIRMED_FAILURE)
                && replay.raisesNoDoubt();
        BegunTest recorded = context.recorded(cell);
        return isSettled && !recorded.used().dependsOnChance()
                ? Optional.of(new Offer(this, recorded.inputs(context.writer().directory())))
                : Optional.empty();
    }

    /** Makes the archived results of the cell known, which depend on these inputs. */
    record Offer(CellReuse reuse, Recorder.Inputs inputs) {
        void ofWholeTest(CellRecord record, KnownTest.Grounds grounds) {
            Path directory = reuse.context.directoryOf(reuse.cell);
            reuse.wholeTest().ifPresent(test -> add(test, record, grounds, directory));
        }

        void ofOwnTest(CellRecord record, KnownTest.Grounds grounds, Path directory) {
            add(reuse.ownTest, record, grounds, directory);
        }

        private void add(Recorder test, CellRecord record, KnownTest.Grounds grounds, Path directory) {
            if (record.outcome() != Outcome.UNFINISHED) {
                reuse.describe(record, grounds, directory)
                        .ifPresent(answer -> reuse.known().add(test, inputs, answer));
            }
        }
    }

    private Optional<KnownTest> describe(CellRecord record, KnownTest.Grounds grounds, Path directory) {
        String place =
                archive().relativize(directory.toAbsolutePath().normalize()).toString();
        String origin = Objects.requireNonNullElse(
                record.reusedFrom(), Reuse.nameOf(context.writer().manifest()));
        // Only servers have data files that are worth keeping.
        boolean isThinned =
                TrimmedCell.isAt(directory) || thins(record) && task.plan().hasServers();
        return TestFiles.digests(directory)
                .map(digests -> new KnownTest.Files(place, digests, denseTest(), isThinned))
                .map(files -> KnownTest.of(cell, record, origin, grounds, files));
    }

    private String denseTest() {
        return ChallengeRaces.replayCommand(context.directoryOf(cell).resolve(ChallengeRaces.DIRECTORY));
    }
}
