package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.AddedLatency;
import dev.glomers.bench.hunt.RareWrites;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.HuntEvidence;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs single tests of a hunt on a {@link TestPool}, and records their failures.
 *
 * @param needsFiles whether a failed test is worth the second run that writes its files
 * @param onFailure is told of such a failure before that run, unless the hunt's own load or latency may have caused it
 * @param mustWindDown takes the timeout of a test that begins. See {@link BudgetShares#forTest}
 * @param onStatus is told about once a second how far a run has come
 * @param onObserved is told again and again what a test of pairs has shown so far
 * @param onStartCost is told the CPU time of a start of one node of a cluster
 */
public record HuntTestRunner(
        TestPool pool,
        Predicate<TestFailure> needsFiles,
        Consumer<HuntTestResult.Failed> onFailure,
        Function<Duration, BooleanSupplier> mustWindDown,
        Consumer<TestStatus> onStatus,
        Consumer<List<Observation>> onObserved,
        Consumer<Duration> onStartCost) {
    /** The name of a failure that vanished in a second run. */
    static final String NOT_REPRODUCIBLE = "not-reproducible";

    private static final Function<Duration, BooleanSupplier> NEVER = timeout -> () -> false;

    public HuntTestRunner(TestPool pool) {
        this(pool, failure -> true, failed -> {}, NEVER, status -> {}, soFar -> {}, cost -> {});
    }

    /**
     * Runs the test of a cell and a seed, and leaves its files in a directory.
     *
     * @param method the name of the hunt that chooses the test's conditions
     */
    public HuntTestResult run(Cell cell, long seed, String method, Path directory)
            throws IOException, InterruptedException {
        return run(cell, HuntTest.of(cell, seed, method), directory);
    }

    /** Runs a test. If the hunt's own latency or load may have caused its failure, further runs decide. */
    HuntTestResult run(Cell cell, HuntTest planned, Path directory) throws IOException, InterruptedException {
        HuntTestResult first = runOnce(cell, planned, directory);
        HuntTest actual = first.planned();
        Optional<AddedLatency> latency = first.failed()
                .filter(failed -> failed.find().isVirtual())
                .flatMap(failed -> actual.suspectedLatency(failed.test()));
        if (latency.isPresent()) {
            HuntTestResult alone = withoutFiles()
                    .runOnce(cell, actual.withConditions(latency.get().alone()), directory.resolve("alone"));
            if (AddedLatency.lacksOnlyResponses(alone.grading().result().test())) {
                return run(cell, actual.withConditions(latency.get().removed()), directory.resolve("usual"))
                        .withWarning(latency.get().warning());
            }
        }
        return withoutBacklog(first, cell, directory);
    }

    /** If what a test misses may only be a backlog, a run with more time decides. */
    private HuntTestResult withoutBacklog(HuntTestResult first, Cell cell, Path directory)
            throws IOException, InterruptedException {
        Optional<HuntTest> patient = first.failed()
                .filter(failed -> failed.find().isVirtual() && needsFiles.test(failed.failure()))
                .flatMap(failed -> first.planned().withTimeForBacklog(FailureKind.of(failed.test())));
        if (patient.isEmpty()) {
            return first;
        }
        HuntTestResult second = withoutFiles().runOnce(cell, patient.get(), directory.resolve("patient"));
        if (second.failed().isEmpty() || second.hasTimedOut()) {
            return second;
        }
        List<Signature> lasting = first.signatures().stream()
                .filter(second.signatures()::contains)
                .toList();
        return lasting.isEmpty() ? first : first.withOnly(lasting);
    }

    /** Runs a failed test again without faults. Empty if that would show nothing. */
    Optional<HuntTestResult> runWithoutFaults(HuntTestResult first, Cell cell, Path directory)
            throws IOException, InterruptedException {
        HuntFailure find = first.find().orElseThrow();
        List<String> faults = first.failed().orElseThrow().failure().faults();
        Optional<HuntTest> calm = first.planned().without(Fault.labels());
        // A missed limit would always vanish, since limits hold only for the conditions of the cell.
        if (calm.isEmpty() || faults.isEmpty() || !find.mayReproduce() || find.status() == CellStatus.VALID) {
            return Optional.empty();
        }
        return Optional.of(withoutFiles().runOnce(cell, calm.get(), directory.resolve("calm")));
    }

    /** Adds the faults of a test to each failure that has vanished in its second run, which had none. */
    static HuntTestResult withNeededFaults(HuntTestResult first, HuntTestResult second) {
        HuntFailure find = first.find().orElseThrow();
        List<String> faults = first.failed().orElseThrow().failure().faults();
        if (second.hasTimedOut()) {
            return first.withRemark("A run without faults timed out, so it is unknown whether the failure needs them.");
        }
        List<Signature> remaining = second.signatures();
        Map<String, List<String>> needed = new TreeMap<>();
        first.signatures().stream()
                .filter(each -> !remaining.contains(each))
                .forEach(each -> needed.put(each.toString(), faults));
        return first.withFind(find.withFaults(needed));
    }

    /** For a variation of a failed test, which must last as long as that did. */
    private HuntTestRunner withoutFiles() {
        return new HuntTestRunner(pool, failure -> false, failed -> {}, NEVER, onStatus, soFar -> {}, cost -> {});
    }

    private Attempt attempt(Cell cell, long seed, Path directory) throws IOException {
        return Attempt.in(directory, cell.id() + ",seed=" + seed, "hunt", Timing.limit(cell, pool.engine()))
                .withStatusListener(onStatus);
    }

    /** The result of a test's run in memory, and the CPU time of the hunt until then. */
    private record FirstRun(TestResult result, Duration cpu) {}

    private HuntTestResult runOnce(Cell cell, HuntTest planned, Path directory)
            throws IOException, InterruptedException {
        Attempt attempt = attempt(cell, planned.test().plan().seed(), directory);
        AtomicReference<FirstRun> first = new AtomicReference<>();
        if (CellTask.isVirtual(cell, pool.engine()) && isSettledByTheVerdict(planned.expected())) {
            Predicate<TestResult> hasPassed = result -> {
                first.set(new FirstRun(result, ProcessCpu.ofFinishedWork()));
                return !tellIfNew(cell, planned, result);
            };
            attempt = attempt.onlyForFailures(new Attempt.Search(
                    hasPassed,
                    (planned.mayWindDown() ? mustWindDown : NEVER).apply(attempt.limit()),
                    observerOf(cell, planned)));
        }
        WatchedTest test = pool.run(cell, planned.test(), attempt);
        HuntTest actual = test.outcome().plan().map(planned::asRun).orElse(planned);
        FirstRun inMemory = first.get();
        if (inMemory != null && test.outcome() instanceof HarnessOutcome.TimedOut) {
            // Only the run for the files has timed out, so the failure stands.
            return withRemarkOn(
                    test.outcome(),
                    attempt,
                    judge(cell, actual, test, attempt, CellResult.of(inMemory.result()), inMemory.cpu()));
        }
        Duration cpu = inMemory == null ? ProcessCpu.ofFinishedWork() : inMemory.cpu();
        return judge(cell, actual, test, attempt, test.result(cell, attempt), cpu);
    }

    private SessionObserver observerOf(Cell cell, HuntTest planned) {
        return new SessionObserver() {
            @Override
            public boolean acceptsStartCost(int seconds) {
                return planned.mayWindDown() && !mustWindDown.equals(NEVER);
            }

            @Override
            public void startCosts(Duration cpuTime) {
                onStartCost.accept(cpuTime);
            }

            @Override
            public void found(Anomaly anomaly) {
                tellIfNew(cell, planned, resultWith(anomaly));
            }

            @Override
            public void observed(List<Observation> soFar) {
                // A stop kills the nodes, which is not their fault.
                if (!pool.isStopped()) {
                    onObserved.accept(HuntObservations.ofUnfinished(planned, soFar));
                }
            }
        };
    }

    /** What is known of a test that has confirmed an anomaly, and goes on with its other pairs. */
    private static TestResult resultWith(Anomaly anomaly) {
        Verdict verdict = Verdict.invalid(anomaly.explanation()).withAnomalies(List.of(anomaly));
        return TestResult.unchecked(Optional.empty(), List.of())
                .withAnalysis(Verdict.compose(Map.of(Checks.WORKLOAD, verdict)), List.of(), Optional.empty());
    }

    /** Returns whether the result has a failure that needs files. */
    private boolean tellIfNew(Cell cell, HuntTest planned, TestResult result) {
        if (result.hasFoundNothing()) {
            return false;
        }
        Grading grading = Grading.of(planned.expected().expectations(), CellResult.of(result));
        if (!planned.isFailure(grading) || !needsFiles.test(TestFailure.of(planned, grading))) {
            return false;
        }
        if (planned.withTimeForBacklog(grading.failure()).isEmpty()
                && planned.suspectedLatency(result).isEmpty()) {
            onFailure.accept(new HuntTestResult.Failed(
                    find(cell, planned, grading), TestFailure.of(planned, grading), result, ""));
        }
        return true;
    }

    /** @param grading if it shows no failure, then it is that of the second run of a test that has failed */
    private HuntFailure find(Cell cell, HuntTest planned, Grading grading) {
        boolean hasPassed = !planned.isFailure(grading);
        return new HuntFailure(
                cell.id(),
                hasPassed ? NOT_REPRODUCIBLE : grading.failureName(),
                List.of(),
                Map.of(),
                planned.test().plan().seed(),
                hasPassed ? CellStatus.UNKNOWN : grading.result().status(),
                hasPassed
                        ? "The test was not valid at first, but passed when it ran again to write its files."
                        : FileToRead.withoutLogs(grading.explanation()),
                Map.of(),
                pool.engine().recordedArgv(planned.test()),
                CellTask.isRepeatable(cell, pool.engine()),
                planned.conditions(),
                null,
                null,
                null,
                null);
    }

    /** Adds to a failure that its second run has no result, if that is so. */
    private static HuntTestResult withRemarkOn(HarnessOutcome second, Attempt attempt, HuntTestResult first) {
        return SecondRun.whyUnfinished(second, attempt).map(first::withRemark).orElse(first);
    }

    private HuntTestResult judge(
            Cell cell, HuntTest planned, WatchedTest test, Attempt attempt, CellResult result, Duration cpu) {

        HuntTestResult.Output output = new HuntTestResult.Output(test, attempt.console());
        HuntTestResult.Reached reached = new HuntTestResult.Reached(
                planned.missedFaults(result.test()),
                planned.injectionsIn(result.test()),
                result.test().coverage(),
                planned.warningsOf(result.test()));
        Grading grading = Grading.of(planned.expected(), result, test.disturbance());
        boolean hasPassed = !planned.isFailure(grading);
        Optional<ReplayRecord> replay = test.outcome() instanceof HarnessOutcome.Completed completed
                ? completed.test().replay().map(SecondRun::toReplay)
                : Optional.empty();
        if (hasPassed && !ReplayRecord.hasDiffered(replay.orElse(null))) {
            boolean hasEvidence = grading.hasPassed()
                    || result.test().lacksOnlyFaults()
                    || RareWrites.areAllThatLacks(planned.test().plan(), result.test());
            return new HuntTestResult(
                    planned, grading, reached, evidence(result, hasEvidence), Optional.empty(), cpu, output);
        }
        HuntFailure find = find(cell, planned, grading);
        TestFailure failure = hasPassed
                ? new TestFailure(cell.id(), NOT_REPRODUCIBLE, List.of(Signature.of(NOT_REPRODUCIBLE)), List.of())
                : TestFailure.of(planned, grading);
        HuntTestResult.Failed failed =
                new HuntTestResult.Failed(replay.map(find::withReplay).orElse(find), failure, result.test(), "");
        return new HuntTestResult(planned, grading, reached, evidence(result, true), Optional.of(failed), cpu, output);
    }

    private static HuntEvidence evidence(CellResult result, boolean isEnough) {
        History history = result.test().historyOrEmpty();
        return new HuntEvidence(
                isEnough ? 0 : 1,
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).count(),
                history.clientOps().filter(op -> op.type() == OpType.OK).count());
    }

    /**
     * Runs a failed test again, unless that has already happened, and adds to its failure whether it reproduced.
     *
     * @param directory the one that the first run had
     */
    HuntTestResult replay(HuntTestResult first, Cell cell, Path directory) throws IOException, InterruptedException {
        HuntFailure find = first.find().orElseThrow();
        HarnessOutcome outcome = first.output().test().outcome();
        // A test of pairs has repeated its failing round itself, and the shrinker runs that pair again.
        boolean hasRepeated = first.planned().test().plan().workload().sendsPairs()
                && first.grading().failure().isOfAnswers();
        if (hasRepeated || find.replay() != null || !find.isVirtual() || !SecondRun.isAdvisable(outcome)) {
            return first;
        }
        Attempt attempt = attempt(cell, find.seed(), directory.resolve("replay"));
        WatchedTest second = pool.run(cell, first.planned().test(), attempt.asReplay());
        HuntFailure replayed = SecondRun.compare(outcome.store().orElseThrow(), second.outcome())
                .map(comparison -> find.withReplay(SecondRun.toReplay(comparison)))
                .orElse(find);
        return withRemarkOn(second.outcome(), attempt, first.withFind(replayed));
    }

    /** Whether a valid test always passes, whatever its metrics are. */
    private static boolean isSettledByTheVerdict(Cell cell) {
        return cell.expectations().stream().allMatch(new Expectation.Verdict(CellStatus.VALID)::equals);
    }
}
