package dev.glomers.runner.search.hunt;

import dev.glomers.bench.session.FailureKind;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.SecondRun;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.run.WatchedTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Runs single tests of a hunt on a {@link TestPool}, and records their failures. */
public record HuntTestRunner(TestPool pool) {
    /** The name of a failure that vanished in a second run. */
    private static final String NOT_REPRODUCIBLE = "not-reproducible";

    /**
     * Runs the test of a cell and a seed, and leaves its files in a directory.
     *
     * @param method the name of the hunt that chooses the test's conditions
     */
    public HuntTestResult run(Cell cell, long seed, String method, Path directory)
            throws IOException, InterruptedException {
        Engine engine = pool.engine();
        HuntTest planned = HuntTest.of(cell, seed, method);
        Attempt attempt = Attempt.in(directory, cell.id() + ",seed=" + seed, "hunt", Timing.limit(cell, engine));
        if (CellTask.isVirtual(cell, engine) && isSettledByTheVerdict(planned.expected())) {
            attempt = attempt.onlyForFailures(result ->
                    result.hasFoundNothing() || !result.hasGrounds() || planned.excuses(FailureKind.of(result)));
        }
        WatchedTest test = pool.run(cell, planned.test(), attempt);
        CellResult result = test.result(cell, attempt);
        HuntTestResult.Output output = new HuntTestResult.Output(test, attempt.console());
        HuntTestResult.Reached reached = new HuntTestResult.Reached(
                result.faults(), result.test().hasGrounds(), result.test().coverage());
        Grading grading = Grading.of(planned.expected(), result, test.disturbance());
        boolean hasPassed = !planned.isFailure(grading);
        Optional<ReplayRecord> replay = test.outcome() instanceof HarnessOutcome.Completed completed
                ? completed.test().replay().map(SecondRun::toReplay)
                : Optional.empty();
        if (hasPassed && !ReplayRecord.hasDiffered(replay.orElse(null))) {
            return new HuntTestResult(planned.conditions(), reached, Optional.empty(), output);
        }
        HuntFailure find = new HuntFailure(
                cell.id(),
                hasPassed ? NOT_REPRODUCIBLE : grading.failureName(),
                seed,
                hasPassed ? CellStatus.UNKNOWN : result.status(),
                hasPassed
                        ? "The test was not valid at first, but passed when it ran again to write its files."
                        : FileToRead.withoutLogs(grading.explanation()),
                engine.argv(planned.test()),
                CellTask.isRepeatable(cell, engine),
                planned.conditions());
        return new HuntTestResult(
                planned.conditions(),
                reached,
                Optional.of(replay.map(find::withReplay).orElse(find)),
                output);
    }

    /**
     * Runs a failed test again, unless that has already happened, and adds to its failure whether it reproduced.
     *
     * @param directory the one that the first run had
     */
    HuntTestResult replay(HuntTestResult first, Cell cell, String method, Path directory)
            throws IOException, InterruptedException {
        HuntFailure find = first.find().orElseThrow();
        HarnessOutcome outcome = first.output().test().outcome();
        if (find.replay() != null || !find.isVirtual() || !SecondRun.isAdvisable(outcome)) {
            return first;
        }
        Attempt attempt =
                Attempt.in(directory.resolve("replay"), find.name(), "hunt", Timing.limit(cell, pool.engine()));
        WatchedTest second =
                pool.run(cell, HuntTest.of(cell, find.seed(), method).test(), attempt.asReplay());
        HuntFailure replayed = SecondRun.compare(outcome.store().orElseThrow(), second.outcome())
                .map(comparison -> find.withReplay(SecondRun.toReplay(comparison)))
                .orElse(find);
        return new HuntTestResult(first.conditions(), first.reached(), Optional.of(replayed), first.output());
    }

    /** Whether a valid test always passes, whatever its metrics are. */
    private static boolean isSettledByTheVerdict(Cell cell) {
        return cell.expectations().stream().allMatch(new Expectation.Verdict(CellStatus.VALID)::equals);
    }
}
