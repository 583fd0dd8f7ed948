package dev.glomers.runner.run;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.process.tracer.RealClockIsolation;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.NodeStorage;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.engine.store.SecondOpinion;
import dev.glomers.runner.experiment.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One run of a cell's own test.
 *
 * @param record what the archive keeps of this try if another one follows
 * @param problem why the test may have to run again, as a clause that can follow "because"
 */
record CellTry(CellRecord record, GradedTest test, AttemptQuality quality, String problem) {
    /** If a disk has less space left, it counts as full. */
    private static final long MIN_FREE_BYTES = 256 * 1024;

    /** Runs the test on the engine, grades it, and moves its files into the cell's directory. */
    static CellTry run(RunContext context, Cell cell, PreparedTest task, int number, HarnessTurns.Turn turn)
            throws InterruptedException, IOException {
        RunOptions options = context.options();
        Path directory = context.writer().cellDirectory(cell.id());
        Path work = context.workDirectoryOf(cell);
        Instant start = context.clock().instant();
        // The clock may be set back during the cell.
        long startNanos = System.nanoTime();
        // The next cell may begin before this one is judged, unless a failure ends the run or another test follows.
        boolean mayBeFollowed = options.raceTested().contains(cell.id()) || StaleRerun.isCandidate(cell);
        Runnable endTurn = options.isFailFast() || mayBeFollowed ? () -> {} : turn::close;
        Attempt attempt = context.ownAttempt(cell).whenEnded(endTurn);
        WatchedTest watched = context.stopSwitch().get(() -> WatchedTest.run(context.engine(), task, attempt));
        if (!keepsTurn(context, cell, watched.outcome())) {
            endTurn.run();
        }
        Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);

        CellResult result = explainIsolation(
                readResult(watched, cell, attempt), context.engine().isolation(task.plan()));
        if (!result.status().isVerdict()) {
            checkSpace(directory);
            context.throwIfStopped();
        }
        Grading grading = Grading.of(cell, result, options.failsDisturbed() ? Optional.empty() : watched.disturbance());
        GradedTest test = new GradedTest(cell, task, watched.outcome(), start, duration, grading);

        watched.keepFiles(attempt.console(), directory);
        Removal.remove(work);
        CellRecord record = test.toRecord(context.engine(), number, List.of());
        if (options.packsStores()) {
            NodeStorage.settle(directory.resolve("store"), record);
        }
        return of(record, test, watched, faultsWithoutChance(test));
    }

    /** Counts the tries of the cell from 1. */
    int number() {
        return record.tries();
    }

    /** After a failure of the engine, other cells wait until it is clear whether it still works. A replay needs the turn too. */
    private static boolean keepsTurn(RunContext context, Cell cell, HarnessOutcome outcome) {
        boolean isReplayLikely = CellTask.isRepeatable(cell, context.engine())
                && (context.options().runsTwice() || outcome.harnessExitCode().orElse(0) != 0);
        return outcome instanceof HarnessOutcome.Failed || isReplayLikely;
    }

    /** Maelstrom cannot know that the isolation around it may be why a node has crashed, or no operation has succeeded. */
    private static CellResult explainIsolation(CellResult result, RealClockIsolation isolation) {
        boolean hasFailed = result.status() == CellStatus.CRASHED
                || Double.valueOf(0).equals(result.metrics().get(Metric.OK_COUNT.label()));
        return isolation
                .afterFailure()
                .filter(hint -> hasFailed)
                .map(hint -> result.with(new Warning(Warning.Kind.ISOLATION, hint.text())))
                .orElse(result);
    }

    private static CellResult readResult(WatchedTest watched, Cell cell, Attempt attempt) {
        HarnessOutcome outcome = watched.outcome();
        CellResult result = watched.addTo(watched.result(cell, attempt), cell);
        if (!(outcome instanceof HarnessOutcome.Completed) && SecondOpinion.isWanted(result, outcome.store())) {
            return SecondOpinion.beside(result, outcome.store());
        }
        return result;
    }

    /** A harness that fails on a full disk says nothing about its cell. */
    private static void checkSpace(Path directory) throws IOException {
        long left = Files.getFileStore(directory).getUsableSpace();
        if (left < MIN_FREE_BYTES) {
            throw new IOException("No space left on device: " + left + " bytes are free");
        }
    }

    /**
     * The untested faults, if the schedule alone explains them all, and the test shows nothing against the nodes. Any other
     * reason for a new seed would select the seeds with which the nodes are lucky.
     */
    private static List<String> faultsWithoutChance(GradedTest graded) {
        TestResult test = graded.result().test();
        TestPlan plan = graded.task().plan();
        boolean isDrawn = plan.faults().timing() == FaultTiming.CLOCK
                && plan.faults().script().isEmpty();
        if (!isDrawn
                || graded.result().status() != CellStatus.UNKNOWN
                || !test.lacksOnlyFaults()
                || graded.grading().failure().isFailure()
                || hasUnansweredRequests(test)) {
            return List.of();
        }
        List<String> untested = test.observed().stream().map(Explanation::key).toList();
        boolean isUpToSchedule = untested.stream()
                .noneMatch(fault -> FaultSeeds.hasFairChance(Fault.named(fault), plan, test.historyOrEmpty()));
        return isUpToSchedule ? untested : List.of();
    }

    private static boolean hasUnansweredRequests(TestResult test) {
        return test.scene().stream()
                .flatMap(scene -> scene.requests().stream())
                .map(Operation::last)
                .anyMatch(end -> end.type() == OpType.INVOKE || end.type() == OpType.INFO || Timeouts.timedOut(end));
    }

    private static CellTry of(CellRecord record, GradedTest test, WatchedTest watched, List<String> withoutChance) {
        if (withoutChance.isEmpty()) {
            AttemptQuality quality = AttemptQuality.of(record, test.outcome() instanceof HarnessOutcome.Failed);
            return new CellTry(record, test, quality, problem(record, watched));
        }
        String problem = "its schedule gave " + Enumeration.and(withoutChance) + " no chance to act";
        return new CellTry(record, test, AttemptQuality.WITHOUT_FAULT, problem);
    }

    /** Whether the engine has failed, or other programs have kept the nodes from starting. A crash of a node is a result. */
    boolean isMishap() {
        CellResult result = test.result();
        if (result.harnessFailure().isEmpty()) {
            return result.isLateStart() && record.grade() == Grade.DISTURBED;
        }
        boolean hasLeftNoResult = result.status() == CellStatus.CRASHED || result.status() == CellStatus.UNREADABLE;
        // A history may show a failure, even if the engine could not judge it.
        return hasLeftNoResult
                && result.test().historyOrEmpty().clientOps().findAny().isEmpty()
                && !result.stated().equals(Optional.of(Validity.INVALID));
    }

    private static String problem(CellRecord cell, WatchedTest test) {
        if (cell.grade() == Grade.DISTURBED) {
            return test.conditions().map(MachineLoad::reason).orElse("the machine was busy");
        }
        return (cell.status() == CellStatus.UNREADABLE ? "it left no results: " : "it crashed: ")
                + Sentences.firstSentence(cell.explanation());
    }
}
