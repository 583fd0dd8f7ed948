package dev.glomers.runner.run;

import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.TestWork;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.experiment.Cell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs the tests of {@link ChallengeRaces} for a cell that is valid, even if it has missed a limit. Such a test fails the
 * cell if it passes without preemptions, or if a response was wrong. Its files then replace the cell's. Any other failure is a
 * remark, since no challenge asks for that rate.
 * The search ends with its {@link RaceBudget}, but a failure that it has found is always followed up. If one of its
 * tests reaches the timeout, the cell has timed out.
 */
final class RaceSearch {
    private static final String PURPOSE = "search for races";

    /** The requests of a race's test go on for so long after its first anomaly. */
    private static final int SECONDS_AFTER_ANOMALY = 1;

    private final RunContext context;
    private final GradedTest own;
    private final Cell cell;
    private final Path work;
    private final Supplier<Duration> elapsed = SearchBudget.stopwatch();

    /** The preemptions of the tests that have reached a verdict. */
    private long preemptions;

    private boolean hasReplacedOwnTest;

    /**
     * @param test the cell's own test, unless the search has found a race. Its duration includes the search
     * @param basis that of the cell's own test, with the preemptions of the search
     * @param warning about a failure that is no race, about a search that did not end, or that Maelstrom has no such search
     * @param hasReplacedOwnTest whether the files of the cell's own test have made room for those of a failed one
     */
    record Result(
            GradedTest test, Optional<VerdictBasis> basis, Optional<CellWarning> warning, boolean hasReplacedOwnTest) {
        static Result withoutSearch(GradedTest own) {
            return new Result(own, own.basis(), Optional.empty(), false);
        }
    }

    /** The engine could not bring a test of the search to its end. */
    private static final class Unfinished extends Exception {
        private static final long serialVersionUID = 1;

        private final transient GradedTest test;

        Unfinished(GradedTest test) {
            this.test = test;
        }
    }

    RaceSearch(RunContext context, GradedTest own) {
        this.context = context;
        this.own = own;
        this.cell = own.cell();
        this.work = context.workDirectoryOf(cell);
    }

    boolean isWanted() {
        boolean hasThreads = own.basis().map(VerdictBasis::preemptions).isPresent();
        return context.options().raceTested().contains(cell.id())
                && !own.grading().hasWrongStatus()
                && own.result().status() == CellStatus.VALID
                && hasThreads;
    }

    /** Reports that the cell's own test is valid, and that a search will follow. */
    void announce() {
        context.events()
                .accept(new RunEvent.RaceSearchBegan(cell.planned().readableId(), cell.id(), seconds(own.duration())));
    }

    /** @param cpuTime the CPU time that the cell has been charged so far */
    Result runIfWanted(Supplier<Duration> cpuTime) throws IOException {
        return isWanted() ? run(cpuTime) : Result.withoutSearch(own);
    }

    private Result run(Supplier<Duration> cpuTime) throws IOException {
        Optional<SearchBudget> given = context.options().races().budget();
        Duration beforeSearch = cpuTime.get();
        Supplier<Duration> searchCpuTime = () -> cpuTime.get().minus(beforeSearch);
        RaceBudget budget = given.<RaceBudget>map(time -> new RaceBudget.OfTime(time, searchCpuTime, elapsed))
                .orElseGet(() -> new RaceBudget.OfWork(ownMessages(), ChallengeRaces.rounds(cell)));
        Optional<GradedTest> failed = Optional.empty();
        try {
            failed = preemptUntilFailure(budget);
            Duration spent = (given.map(SearchBudget::isCpuTime).orElse(true) ? searchCpuTime : elapsed).get();
            Double limit = given.map(time -> seconds(time.time())).orElse(null);
            context.events().accept(new RunEvent.RaceSearchEnded(cell.id(), seconds(spent), limit, preemptions));
            return failed.isPresent() ? followUp(failed.get()) : withWarning(own, Optional.empty());
        } catch (Unfinished e) {
            CellResult last = e.test.result();
            return last.status() == CellStatus.TIMED_OUT
                    ? withWarning(
                            own.withGrading(ChallengeRaces.gradeTimedOut(cell, own.result(), last)),
                            Strictness.RACE.warningFor(own.task()))
                    : unfinished(ChallengeRaces.unfinished(last));
        } catch (InterruptedException e) {
            // The stop switch remembers that the run has to end.
            return unfinished(ChallengeRaces.interruption(failed.map(GradedTest::grading)));
        } finally {
            Removal.remove(work);
        }
    }

    private Result unfinished(String why) {
        return withWarning(own, Optional.of(new CellWarning(Warning.Kind.UNFINISHED_SEARCH, why)));
    }

    private long ownMessages() {
        return own.result().metrics().getOrDefault(Metric.MESSAGES.label(), 0.0).longValue();
    }

    private Result withRemarkOnLoad(String text) {
        return withWarning(own, Optional.of(new CellWarning(Warning.Kind.HIGHER_LOAD, text)));
    }

    private Result withWarning(GradedTest test, Optional<CellWarning> warning) {
        return new Result(
                test.withTimes(own.start(), own.duration().plus(elapsed.get())),
                own.basis().map(basis -> basis.withPreemptions(preemptions)),
                warning,
                hasReplacedOwnTest);
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }

    /** Tries one seed after another, and returns the test that failed. It gives up on a node that it could not preempt. */
    private Optional<GradedTest> preemptUntilFailure(RaceBudget budget)
            throws IOException, InterruptedException, Unfinished {
        for (int round = 0; budget.allowsFurtherTest(); round++) {
            Optional<GradedTest> test = runWithin(budget, own.task().plan().seed() + round);
            Removal.remove(work);
            if (test.isEmpty() || !test.get().grading().hasPassed() || preemptions == 0) {
                return test.filter(ended -> ended.grading().failure().isFailure());
            }
        }
        return Optional.empty();
    }

    /** Runs a test with preemptions and without a store. Empty if the budget ended before the verdict. */
    private Optional<GradedTest> runWithin(RaceBudget budget, long seed)
            throws IOException, InterruptedException, Unfinished {
        Cell dense = ChallengeRaces.testOf(cell, true);
        StopSwitch endOfBudget = new StopSwitch();
        LongConsumer stopIfSpent = traffic -> {
            if (budget.mustStop(traffic) && !endOfBudget.isStopped()) {
                endOfBudget.stop();
            }
        };
        TestWork done = new TestWork(stopIfSpent);
        Attempt unlimited = context.newAttempt(dense, work, PURPOSE);
        Attempt attempt = unlimited
                .onlyForFailures(new Attempt.Search(result -> true, () -> budget.mustWindDown(done.traffic()), done))
                .withStatusListener(unlimited.onStatus().andThen(status -> stopIfSpent.accept(done.traffic())));
        try {
            GradedTest test = endOfBudget.get(() -> FurtherTest.run(context, dense, seed, attempt));
            // Only the speed of threads decides whether a test that is being stopped still reaches its verdict.
            if (endOfBudget.isStopped()) {
                return Optional.empty();
            }
            requireEnded(test);
            budget.charge(done.traffic(), done.preparation());
            preemptions += test.grading().isInconclusive() ? 0 : done.preemptions();
            return Optional.of(test);
        } catch (InterruptedException e) {
            context.throwIfStopped();
            return Optional.empty();
        }
    }

    private static GradedTest requireEnded(GradedTest test) throws Unfinished {
        if (test.result().harnessFailure().isPresent()) {
            throw new Unfinished(test);
        }
        return test;
    }

    /** Finds out whether the preemptions have caused a failure, and keeps the files that show it. */
    private Result followUp(GradedTest failed) throws IOException, InterruptedException, Unfinished {
        Path ofControl = work.resolve("control");
        GradedTest control = rerun(failed, false, endOf(failed), ofControl);
        if (hasWrongResponse(control)) {
            GradedTest kept = replaceOwnTest(control, ofControl, ChallengeRaces.underLoad(cell));
            return withWarning(kept, Strictness.HIGHER_LOAD.warningFor(own.task()));
        }
        if (control.grading().failure().isFailure()) {
            return withRemarkOnLoad(keepOtherFailure(control, failed));
        }
        GradedTest stored = storeOf(failed);
        if (!stored.grading().failure().isFailure()) {
            Warning doubt = new Warning(
                    Warning.Kind.UNCONFIRMED_FAILURE, "", ChallengeRaces.notReproduced(cell, failed.grading()));
            Grading undecided = Grading.of(cell, own.result().with(doubt), Optional.empty());
            return withWarning(own.withGrading(undecided), Optional.empty());
        }
        if (!control.grading().hasPassed() && !hasWrongResponse(stored)) {
            return withRemarkOnLoad(keepOtherFailure(stored, stored));
        }
        GradedTest kept = replaceOwnTest(stored, work, ChallengeRaces.forRaces(cell));
        return withWarning(kept, Strictness.RACE.warningFor(own.task()));
    }

    /** Too much load can keep correct nodes from answering or converging, but it excuses no wrong response. */
    private static boolean hasWrongResponse(GradedTest test) {
        return test.result().test().anomalies().stream()
                .anyMatch(anomaly -> anomaly.kind().category() == AnomalyKind.Category.SAFETY);
    }

    /** Runs a failed test again with a store. It ends soon after its first anomaly, unless it then passes. */
    private GradedTest storeOf(GradedTest failed) throws IOException, InterruptedException, Unfinished {
        double whole = endOf(failed).orElse(failed.task().plan().timeLimitSeconds());
        OptionalDouble early = failed.result().test().blamed().stream()
                .flatMapToLong(anomaly -> anomaly.ops().stream().mapToLong(Op::timeNanos).max().stream())
                .mapToDouble(nanos -> Math.ceil(nanos / 1e9) + SECONDS_AFTER_ANOMALY)
                .filter(seconds -> seconds < whole)
                .min();
        if (early.isPresent()) {
            GradedTest brief = rerun(failed, true, early, work);
            if (failed.grading()
                    .signatures()
                    .contains(brief.grading().signatures().get(0))) {
                return brief;
            }
            Removal.remove(work);
        }
        return rerun(failed, true, endOf(failed), work);
    }

    /** Where the budget has ended the requests of a test, if it has. */
    private static OptionalDouble endOf(GradedTest test) {
        return test.outcome()
                .plan()
                .orElse(test.task().plan())
                .settings()
                .limits()
                .windDownSeconds();
    }

    /** Runs a test again with requests up to this second, and leaves its files in this directory. */
    private GradedTest rerun(GradedTest test, boolean preempts, OptionalDouble end, Path directory)
            throws IOException, InterruptedException, Unfinished {
        Cell dense = ChallengeRaces.testOf(cell, preempts);
        if (end.isPresent()) {
            dense = dense.withOptions(Map.of(TestOption.WIND_DOWN, Double.toString(end.getAsDouble())));
        }
        Attempt attempt = context.newAttempt(dense, directory, PURPOSE);
        // Finding the preemption that matters takes several more tests, and is left to the shrinker.
        return requireEnded(FurtherTest.run(
                context,
                dense,
                test.task().plan().seed(),
                preempts ? attempt.withDetail(StoreDetail.OF_RACE) : withStoreOnlyForFailure(attempt, dense)));
    }

    private static Attempt withStoreOnlyForFailure(Attempt attempt, Cell dense) {
        Predicate<TestResult> hasPassed = result -> !Grading.of(dense.expectations(), CellResult.of(result))
                .failure()
                .isFailure();
        return attempt.onlyForFailures(new Attempt.Search(hasPassed, () -> false, new SessionObserver() {}));
    }

    private GradedTest replaceOwnTest(GradedTest failed, Path ofFailed, String conditions) throws IOException {
        hasReplacedOwnTest = true;
        return FurtherTest.replace(context, own, failed, ofFailed, conditions);
    }

    /** Keeps the plan of a failure that is no race, and returns the warning about it. */
    private String keepOtherFailure(GradedTest shown, GradedTest preempted) throws IOException {
        Path kept = context.directoryOf(cell).resolve(ChallengeRaces.DIRECTORY);
        StoredPlan.copy(shown.outcome().store().orElseThrow(), kept);
        return ChallengeRaces.warning(cell, shown.grading(), preempted.grading(), kept);
    }
}
