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
import dev.glomers.runner.archive.TrimmedCell;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.run.identity.KnownResults.Known;
import dev.glomers.runner.run.identity.Question;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives a cell the result of an equal test, with a copy of its files, and offers the cell's own result to later ones.
 *
 * @param ownTest asks for the cell's own test, without a search for races
 */
record CellReuse(RunContext context, Cell cell, PreparedTest task, Question ownTest) {
    /** Empty if the result depends on this machine's speed, or if the test has to run in any case. */
    static Optional<CellReuse> of(RunContext context, Cell cell, PreparedTest task) {
        if (!context.options().known().keepsAnswers() || context.options().runsTwice()) {
            return Optional.empty();
        }
        List<Expectation> verdicts = cell.withoutLimits().expectations();
        // Limits decide whether an expected failure is replayed, and whether Maelstrom's messages are searched for
        // costs.
        boolean expectsFailure = verdicts.stream()
                .anyMatch(
                        each -> each instanceof Expectation.Verdict verdict && verdict.expected() != CellStatus.VALID);
        boolean needsCosts = verdicts.size() < cell.expectations().size()
                && context.engine().maelstrom().isPresent();
        return CellTask.question(cell, task, context.engine())
                .map(test -> test.and(expectsFailure ? cell.expectations() : verdicts, needsCosts))
                .map(test -> StaleRerun.isCandidate(cell) ? test.and("with stale reads, if they matter") : test)
                .map(test -> new CellReuse(context, cell, task, test));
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

    /** Asks for the cell's whole result. Empty if it has a search that ends after a given time. */
    private Optional<Question> wholeTest() {
        if (!context.options().raceTested().contains(cell.id())) {
            return Optional.of(ownTest);
        }
        return Optional.of(ownTest.and("with its search for races"))
                .filter(any -> context.options().races().budget().isEmpty());
    }

    /** Archives a known result as the cell's. Empty if there is none with all of its files. */
    Optional<CellRecord> adopt() {
        Instant start = Instant.now();
        return wholeTest()
                .flatMap(question -> known().find(question, KnownTest.class)
                        .flatMap(found -> adopt(found, start).stream())
                        .findFirst());
    }

    private Optional<CellRecord> adopt(Known<KnownTest> found, Instant start) {
        KnownTest test = found.value();
        Optional<CellRecord> graded = test.recordFor(cell, denseTest())
                .filter(record -> hasFilesFor(record, test.files()) && copyFiles(record, test.files()));
        return graded.map(record -> {
            CellRecord result = context.identities()
                    .writeKnown(cell, found.inputs())
                    .map(record::withWarning)
                    .orElse(record);
            context.writer().writeCell(result);
            // The run with the original may be deleted.
            new Offer(this, found.inputs(), start).ofWholeTest(record, test.grounds());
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
        return ownTest.inputs(
                        context.identities().usedBy(cell),
                        Optional.of(context.writer().directory()))
                .filter(any -> isSettled)
                .map(inputs -> new Offer(this, inputs, context.identities().startOf(cell)));
    }

    /** Makes the archived results of the cell known. They depend on these paths, as they were at this time. */
    record Offer(CellReuse reuse, List<Path> inputs, Instant start) {
        void ofWholeTest(CellRecord record, KnownTest.Grounds grounds) {
            Path directory = reuse.context.directoryOf(reuse.cell);
            reuse.wholeTest().ifPresent(question -> add(question, record, grounds, directory));
        }

        void ofOwnTest(CellRecord record, KnownTest.Grounds grounds, Path directory) {
            add(reuse.ownTest, record, grounds, directory);
        }

        private void add(Question question, CellRecord record, KnownTest.Grounds grounds, Path directory) {
            if (record.outcome() != Outcome.UNFINISHED) {
                reuse.describe(record, grounds, directory)
                        .ifPresent(test -> reuse.known().add(question, new Known<>(test, inputs), start));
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
