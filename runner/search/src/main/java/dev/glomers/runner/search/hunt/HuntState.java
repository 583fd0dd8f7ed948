package dev.glomers.runner.search.hunt;

import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.search.hunt.HuntRun.Limits;
import dev.glomers.runner.search.hunt.HuntRun.Watcher;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Counts the tests of a hunt, and decides when it ends. The workers, the budget's timer and the user's interrupt meet only here.
 * This object's lock guards its fields, the findings, the running tests and each call of the watcher. A thread that holds it may
 * take the locks of a {@link CellSearch}, but never waits there.
 */
final class HuntState {
    private final Limits limits;
    private final long maxTests;
    private final List<OpenItems> checklists;
    private final Watcher watcher;
    private final TestPool pool;
    private final Triage triage;
    private final HuntFindings findings;
    private final RunningTests running = new RunningTests();

    /** For each event that the nodes say must happen sometimes, whether it has happened in any test. */
    private final Map<String, Boolean> events = new TreeMap<>();

    private HuntClock clock;
    private HuntStop stop = HuntStop.ALL_TRIED;
    private long tests;
    private int failed;

    /** The tests since the last new failure; negative before the first. */
    private long sinceNews = Long.MIN_VALUE;

    private boolean isBudgetSpent;
    private boolean hasEstimated;

    HuntState(Limits limits, long maxTests, List<OpenItems> checklists, Watcher watcher, TestPool pool) {
        this.limits = limits;
        this.maxTests = maxTests;
        this.checklists = checklists;
        this.watcher = watcher;
        this.pool = pool;
        this.triage = new Triage(watcher::whyKnown, limits.until());
        this.findings = new HuntFindings(watcher, triage);
        this.clock = new HuntClock(limits, new HuntManifest.TimeSpent(0, 0), System.nanoTime());
    }

    synchronized void resume(HuntRecord hunt) {
        findings.resume(hunt);
        tests = hunt.testCount();
        clock = new HuntClock(limits, new HuntManifest.TimeSpent(hunt.spentMs(), hunt.spentCpuMs()), System.nanoTime());
    }

    synchronized void start(ScheduledExecutorService timer) {
        clock = new HuntClock(limits, clock.earlier(), System.nanoTime());
        clock.whenBudgetIsSpent(timer, this::onBudgetSpent);
    }

    synchronized void end(HuntStop reason) {
        if (!pool.isStopped()) {
            stop = reason;
            pool.stop();
        }
    }

    /** Comes after all workers have ended. */
    synchronized HuntRun.Result conclude() {
        if (stop == HuntStop.INTERRUPTED) {
            findings.keepAnnounced();
        }
        boolean isComplete = stop == HuntStop.OUT_OF_TIME && tests == maxTests;
        return new HuntRun.Result(isComplete ? HuntStop.ALL_TRIED : stop, tests, failed);
    }

    synchronized HuntManifest.TimeSpent spent() {
        return new HuntManifest.TimeSpent(clock.elapsedMs(), clock.cpuMs(ProcessCpu.total()));
    }

    synchronized List<String> neverReached() {
        return events.entrySet().stream()
                .filter(event -> !event.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether no further test may begin. */
    boolean isOver() {
        return pool.isStopped() || isOutOfTime();
    }

    /** After the budget, only the cells that owe something get tests. */
    synchronized boolean isDoneWith(CellSearch search) {
        return isBudgetSpent && tests > 0 && search.openItems().testsLeft() == 0;
    }

    synchronized void noteStatus(long index, long seed, TestStatus status) {
        boolean hasGoneOn = running.noteStatus(index, status);
        if (hasGoneOn) {
            endIfOutOfTime();
        }
        if (running.isOldestLongTest(index)) {
            watcher.predicts(progress());
            watcher.running(seed, status, tests, failed + running.countWithNewFailures());
        }
    }

    /** Returns whether a failure is new. Only such a failure is reported, with its seed. The others are counted. */
    synchronized boolean noteIfNew(long index, TestFailure failure) {
        boolean isNew = triage.decide(failure).isNew();
        if (isNew) {
            running.noteNewFailure(index);
        }
        return isNew;
    }

    synchronized void announce(HuntTestResult.Failed failing) {
        if (failed + running.countWithNewFailures() <= limits.failures()) {
            findings.announce(failing);
        }
    }

    synchronized boolean isKnown(HuntTestResult test) {
        return triage.isKnown(test);
    }

    /** For a test that has only known failures, the same test without their faults. */
    synchronized Optional<HuntTest> withoutFaultsOfKnown(HuntTestResult test) {
        if (!isKnown(test)) {
            return Optional.empty();
        }
        TestFailure failure = test.failed().orElseThrow().failure();
        return test.planned().without(watcher.faultsOfKnown(failure));
    }

    synchronized void count(CellSearch search, Examination examined) throws IOException {
        Map<String, Boolean> ofTest = examined.test().reached().assertions().events();
        ofTest.forEach((event, isReached) -> events.merge(event, isReached, Boolean::logicalOr));
        if (stop == HuntStop.ENOUGH_FOUND) {
            // Another thread has just reached the limit.
            return;
        }
        watcher.injected(search.ledger().toArchive(examined.injections()));
        HuntFindings.Judged judged = findings.judge(search, examined, clock);
        Optional<Triage.Decision> decision = judged.decision();
        tests++;
        failed += decision.filter(each -> each.known().isEmpty()).isPresent() ? 1 : 0;
        sinceNews = decision.filter(Triage.Decision::isNew).isPresent() ? 0 : sinceNews + 1;
        search.addObservations(judged.record().seed(), judged.record().observations());
        watcher.predicts(progress());
        watcher.ended(judged.record(), tests, failed);
        boolean isWanted = decision.filter(Triage.Decision::isWanted).isPresent();
        if (isWanted || failed >= limits.failures() || sinceNews >= limits.patience()) {
            end(HuntStop.ENOUGH_FOUND);
        }
    }

    synchronized void keepCutOff(Cell cell, long seed, List<Observation> observations) {
        if (!observations.isEmpty()) {
            watcher.cutOff(HuntRecord.TestRow.cutOff(cell.id(), seed, clock.elapsedMs(), observations));
        }
    }

    /** The worker is done with a test that it has counted. */
    synchronized void noteEnd(long index, Duration elapsed) {
        boolean hasRunSeveralTimes = running.remove(index);
        if (!hasRunSeveralTimes) {
            estimate(elapsed);
        }
        endIfOutOfTime();
    }

    private synchronized void onBudgetSpent() {
        isBudgetSpent = true;
        if (limits.finishesChecklist() && testsOwed() > 0 && !pool.isStopped()) {
            watcher.finishesChecklist(testsOwed());
        } else if (tests == 0 && !pool.isStopped()) {
            watcher.waitsForFirstTest();
        }
        endIfOutOfTime();
    }

    private synchronized boolean isOutOfTime() {
        return isBudgetSpent && tests > 0 && !(limits.finishesChecklist() && testsOwed() > 0);
    }

    private void endIfOutOfTime() {
        if (isOutOfTime() && !running.isAnyAwaited()) {
            end(HuntStop.OUT_OF_TIME);
        }
    }

    /** How many more tests the checklist needs at least. */
    private long testsOwed() {
        return checklists.stream().mapToLong(OpenItems::testsLeft).sum();
    }

    private void estimate(Duration ofOneTest) {
        if (!hasEstimated && testsOwed() > 0 && !pool.isStopped()) {
            watcher.expects(testsOwed(), ofOneTest.multipliedBy((testsOwed() + pool.width() - 1) / pool.width()));
        }
        hasEstimated = true;
    }

    private HuntProgress progress() {
        return new HuntProgress(
                checklists.stream().mapToLong(OpenItems::countTested).sum(),
                checklists.stream().mapToLong(OpenItems::countOwed).sum(),
                timeLeft());
    }

    /** The time until the first limit, at the speed so far. The checklist can postpone that of the budget. */
    private Duration timeLeft() {
        double usedMs = Math.max(1, clock.usedMs());
        double testsLeft = Math.min(maxTests - tests, sinceNews < 0 ? Long.MAX_VALUE : limits.patience() - sinceNews);
        double forChecklist = limits.finishesChecklist() && tests > 0 ? (double) testsOwed() / tests : 0;
        double factor = Math.min(Math.max(limits.budget().toMillis() / usedMs - 1, forChecklist), testsLeft / tests);
        return Duration.ofMillis((long) (clock.elapsedMs() * factor));
    }
}
