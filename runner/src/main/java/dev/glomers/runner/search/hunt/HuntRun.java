package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.PairCoverage;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.runner.archive.BehaviourFile;
import dev.glomers.runner.archive.FirstSeeds;
import dev.glomers.runner.archive.HuntEvidence;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.StrikeFile;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.TestPool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tests all cells with one seed after the other, and archives only the outcomes. On the wall clock, each seed is just
 * another try.
 */
public final class HuntRun {
    /** The CPU time is compared with its budget at most this often. */
    private static final long CPU_CHECK_MS = 1000;

    /** A node that has been busy for this long when the budget ends may be in an endless loop. */
    private static final long SUSPECT_SECONDS = 10;

    private final List<Cell> cells;
    private final Limits limits;
    private final HuntPart part;
    private final String method;
    private final Watcher watcher;
    private final TestPool pool;
    private final AtomicLong next = new AtomicLong();
    private final ReachedEvents reached = new ReachedEvents();
    private final FirstSeeds behaviours = new FirstSeeds();
    /** The seeds of earlier sessions, by cell. */
    private final Map<String, BitSet> before = new LinkedHashMap<>();

    /** By cell, without earlier sessions. */
    private final Map<String, PairCoverage> pairs = new TreeMap<>();

    /** By cell. */
    private final Map<String, CellLedger> ledgers = new TreeMap<>();

    private final AtomicInteger runningTests = new AtomicInteger();
    private final BudgetShares shares;

    private final Triage triage;
    private HuntStop stop = HuntStop.ALL_TRIED;
    private long startNanos;
    /** In earlier sessions. */
    private long spentMs;

    private long spentCpuMs;

    private long played;
    /** The tests since the last new failure; negative before the first. */
    private long sinceNews = Long.MIN_VALUE;

    private int failed;

    private boolean isBudgetSpent;
    /** The status of each long test that is running, by its place. */
    private final SortedMap<Long, Running> latest = new TreeMap<>();

    /** The tests that have shown a new failure, and are running again for their files or for a replay. */
    private final Set<Long> placesWithNews = new HashSet<>();

    /**
     * When to stop.
     *
     * @param budget includes earlier sessions. It cuts off the running tests, but waits for the first test of the hunt,
     *     and for those that have shown a new failure
     * @param failures the number of failed tests, without those whose failures are all known
     * @param isCpuBudget whether the budget is for the CPU time of this process and its nodes, and not for wall time
     * @param until kinds and signatures, of which one failure is enough
     * @param patience how many tests may follow a new failure without another one
     */
    public record Limits(
            long firstSeed,
            long seeds,
            Duration budget,
            int failures,
            OptionalInt jobs,
            boolean isCpuBudget,
            List<String> until,
            long patience) {
        public Limits(long firstSeed, long seeds, Duration budget, int failures, OptionalInt jobs) {
            this(firstSeed, seeds, budget, failures, jobs, false, List.of(), Long.MAX_VALUE);
        }
    }

    private record Running(String cell, long seed, TestStatus status) {}

    public record Result(HuntStop stop, long played, int failed) {}

    /** Called by several threads, one call at a time. */
    public interface Watcher {
        /** Why the user accepts one of a test's failures; empty if it is not known. */
        Optional<String> whyKnown(TestFailure test, Signature signature);

        /** The faults without which a test that has only known failures should pass. */
        default List<String> faultsOfKnown(TestFailure test) {
            return Fault.labels();
        }

        /** The directory for the files of a failed test. Empty if the test can be repeated instead. */
        Optional<Path> evidence(HuntFailure find);

        /** A cell failed in a way that the hunt has not seen before, and that may be known. */
        void found(HuntFailure find);

        /** A test has shown behaviours that no test with a lower seed has shown in this session. */
        default void showed(BehaviourFile.Row behaviours) {}

        /** Warnings that add to those of the cell's earlier tests, since they are about other pairs or about a test's end. */
        default void warned(String cell, List<String> warnings) {}

        /** Comes before the test is {@linkplain #played played}. */
        default void struck(StrikeFile.Row strikes) {}

        /** Comes about once a second for the oldest test that takes longer. */
        default void running(long seed, TestStatus status, long played, int failed) {}

        /** A test has passed, perhaps with warnings. */
        default void passed(String cell, List<String> warnings) {}

        /** The budget is spent, but the hunt goes on until its first test has ended. */
        default void waitsForFirstTest() {}

        /** A test ended. The counts include it. */
        void played(HuntRecord.TestRecord play, long played, int failed);
    }

    /** @param method the name of a hunt of the bench, which chooses the conditions of each test */
    public HuntRun(Engine engine, List<Cell> cells, Limits limits, HuntPart part, String method, Watcher watcher) {
        this.cells = distinct(cells);
        this.limits = limits;
        this.part = part;
        this.method = method;
        this.watcher = watcher;
        this.triage = new Triage(watcher::whyKnown, limits.until);
        this.pool = new TestPool(engine, limits.jobs);
        this.shares = new BudgetShares(limits.budget, SearchBudget.stopwatch(), ProcessCpu::total, runningTests::get);
        this.cells.forEach(cell -> ledgers.put(cell.id(), new CellLedger()));
    }

    /** Removes cells that differ only in their repetition or seed, and these parts of the ids. */
    public static List<Cell> distinct(List<Cell> cells) {
        Map<String, Cell> byId = new LinkedHashMap<>();
        cells.stream().map(Cell::withoutRepetition).forEach(cell -> byId.putIfAbsent(cell.id(), cell));
        return List.copyOf(byId.values());
    }

    /**
     * Continues an earlier hunt: does not repeat its tests, and counts its time. Its failures don't count towards the
     * limit.
     */
    public void resume(HuntRecord hunt) {
        hunt.cells().forEach(cell -> before.put(cell.cell().id(), cell.seeds()));
        hunt.finds().forEach(triage::add);
        StrikeFile.read(hunt, row -> ledgerOf(row.cell()).add(numberOf(row.seed()), row.points()));
        played = hunt.played();
        spentMs = hunt.spentMs();
        spentCpuMs = hunt.spentCpuMs();
    }

    private CellLedger ledgerOf(String cell) {
        return Objects.requireNonNull(ledgers.get(cell));
    }

    /** The position of a seed among those of this part, from 0. */
    private int numberOf(long seed) {
        return (int) ((seed - limits.firstSeed) / part.count());
    }

    /** The cell of a failure, with the expectations of that test. */
    public Cell cell(HuntFailure find) {
        return cells.stream()
                .filter(cell -> cell.id().equals(find.cell()))
                .findFirst()
                .map(cell -> find.conditions().isEmpty() ? cell : cell.withoutLimits())
                .orElseThrow();
    }

    /** What the nodes say must happen sometimes, and did in no test. */
    public List<String> neverReached() {
        return reached.never();
    }

    /** A sentence for each cell that has the check {@code serial}. */
    public synchronized List<String> describePairs() {
        String since = spentMs == 0 ? "" : " since the hunt was resumed";
        return pairs.entrySet().stream()
                .map(cell -> "The tests of " + cell.getKey() + since + " tried "
                        + cell.getValue().describe() + ".")
                .toList();
    }

    /** The number of tests without any limits except for the seeds. */
    public long plays() {
        return part.of(limits.seeds) * cells.size();
    }

    /** Kills the running tests. Then {@link #execute} returns. */
    public void stop() {
        end(HuntStop.INTERRUPTED);
    }

    private synchronized void end(HuntStop reason) {
        if (!pool.isStopped()) {
            stop = reason;
            pool.stop();
        }
    }

    public Result execute() {
        startNanos = System.nanoTime();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        checkBudget(timer);
        try (pool) {
            pool.all(Collections.nCopies(pool.width(), Executors.callable(this::work)));
        } catch (InterruptedException e) {
            end(HuntStop.INTERRUPTED);
            Thread.currentThread().interrupt();
        } finally {
            timer.shutdownNow();
        }
        synchronized (this) {
            boolean isComplete = stop == HuntStop.OUT_OF_TIME && played == plays();
            return new Result(isComplete ? HuntStop.ALL_TRIED : stop, played, failed);
        }
    }

    /** Ends the hunt if its budget is spent, and otherwise checks again later. */
    private void checkBudget(ScheduledExecutorService timer) {
        long usedMs = limits.isCpuBudget ? spentCpuMs + ProcessCpu.total().toMillis() : elapsedMs();
        long leftMs = limits.budget.toMillis() - usedMs;
        if (leftMs <= 0) {
            onBudgetSpent();
            return;
        }
        // The CPU time cannot run out sooner than with all cores busy.
        long delayMs = limits.isCpuBudget
                ? Math.max(CPU_CHECK_MS, leftMs / Runtime.getRuntime().availableProcessors())
                : leftMs;
        Future<?> unused = timer.schedule(() -> checkBudget(timer), delayMs, TimeUnit.MILLISECONDS);
    }

    private long elapsedMs() {
        return spentMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private synchronized void onBudgetSpent() {
        isBudgetSpent = true;
        if (played == 0 && !pool.isStopped()) {
            watcher.waitsForFirstTest();
        }
        endIfOutOfTime();
    }

    private synchronized boolean isOutOfTime() {
        return isBudgetSpent && played > 0;
    }

    private synchronized void endIfOutOfTime() {
        if (isOutOfTime() && placesWithNews.isEmpty() && !pool.isStopped()) {
            latest.values().forEach(this::warnIfStuck);
            end(HuntStop.OUT_OF_TIME);
        }
    }

    private void work() {
        try {
            for (long place = next.getAndIncrement(); place < plays(); place = next.getAndIncrement()) {
                Cell cell = cells.get((int) (place % cells.size()));
                long seed = limits.firstSeed + part.place(place / cells.size());
                try {
                    if (isOver()) {
                        return;
                    }
                    // Each cell needs a test of its own to pass.
                    boolean isFirst = place < cells.size();
                    if (!hasRun(cell, seed) && (isFirst || !repeatsAnother(cell, seed))) {
                        runTest(place, cell, seed);
                    }
                } finally {
                    // No later test may wait for one that never ends.
                    ledgerOf(cell.id()).add(numberOf(seed), List.of());
                }
            }
        } catch (InterruptedException e) {
            // An unfinished test doesn't count.
        } catch (RuntimeException e) {
            end(HuntStop.INTERRUPTED);
            throw e;
        }
    }

    private boolean isOver() {
        return pool.isStopped() || isOutOfTime();
    }

    private void runTest(long place, Cell cell, long seed) throws InterruptedException {
        HuntTest drawn = HuntTest.of(cell, seed, method);
        HuntTest planned = drawn.learns() ? drawn.knowing(ledgerOf(cell.id()).awaitFor(numberOf(seed))) : drawn;
        if (isOver()) {
            return;
        }
        HuntTestRunner runner = new HuntTestRunner(
                pool,
                failure -> noteIfNew(place, failure),
                shares::forTest,
                status -> running(place, cell, seed, status));
        runningTests.incrementAndGet();
        try {
            pool.inDirectory(directory -> examine(runner, cell, planned, directory));
        } finally {
            runningTests.decrementAndGet();
        }
        synchronized (this) {
            placesWithNews.remove(place);
            latest.remove(place);
            endIfOutOfTime();
        }
    }

    /** Runs a test and what its failure calls for, and counts it. */
    private HuntTestResult examine(HuntTestRunner runner, Cell cell, HuntTest planned, Path directory)
            throws IOException, InterruptedException {
        long seed = planned.test().plan().seed();
        HuntTestResult test = runner.run(cell, planned, directory);
        StrikeFile.Row strikes = new StrikeFile.Row(
                cell.id(), seed, test.reached().strikes(), test.reached().points());
        if (planned.test().plan().hasProcesses()) {
            ledgerOf(cell.id()).add(numberOf(seed), strikes.points());
        }
        // A new bug can look like a known one, but then it also shows without the faults that the known one needs.
        Optional<HuntTest> control = controlOf(test);
        boolean passesWithoutFaults = false;
        if (control.isPresent()) {
            HuntTestResult second = runner.run(cell, control.get(), directory.resolve("control"));
            passesWithoutFaults = second.hasPassed();
            test = second.failed().isEmpty() || isKnown(second) ? test : second;
        }
        if (!test.hasTimedOut()
                && test.failed()
                        .filter(found -> runner.needsFiles().test(found.failure()))
                        .isPresent()) {
            test = runner.findNeededFaults(runner.replay(test, cell, directory), cell, directory);
        }
        ended(cell, strikes, test, passesWithoutFaults);
        return test;
    }

    private synchronized void running(long place, Cell cell, long seed, TestStatus status) {
        latest.put(place, new Running(cell.id(), seed, status));
        if (latest.firstKey() == place) {
            watcher.running(seed, status, played, failed);
        }
    }

    private void warnIfStuck(Running test) {
        if (test.status
                .busyNode()
                .filter(busy -> busy.seconds() >= SUSPECT_SECONDS)
                .isPresent()) {
            watcher.warned(
                    test.cell,
                    List.of("seed " + test.seed + ": The budget cut this test off (" + test.status.text()
                            + "). Continue with --resume and a longer --budget to learn whether the node hangs."));
        }
    }

    /** For a test that has only known failures, the same test without their faults. */
    private synchronized Optional<HuntTest> controlOf(HuntTestResult test) {
        return isKnown(test)
                ? test.planned()
                        .without(watcher.faultsOfKnown(
                                test.failed().orElseThrow().failure()))
                : Optional.empty();
    }

    private synchronized boolean isKnown(HuntTestResult test) {
        return test.failed()
                .flatMap(failing -> triage.decide(failing.failure()).known())
                .isPresent();
    }

    /** Returns whether a failure is new. Only such a failure is reported, with its seed. The others are counted. */
    private synchronized boolean noteIfNew(long place, TestFailure failure) {
        boolean isNew = triage.decide(failure).isNew();
        if (isNew) {
            placesWithNews.add(place);
        }
        return isNew;
    }

    private boolean hasRun(Cell cell, long seed) {
        BitSet seeds = before.get(cell.id());
        long place = seed - limits.firstSeed;
        return seeds != null && place <= Integer.MAX_VALUE && seeds.get((int) place);
    }

    /** Whether an earlier cell has the same test, since the two differ only in conditions that the hunt varies. */
    private boolean repeatsAnother(Cell cell, long seed) {
        List<Cell> similar = cells.subList(0, cells.indexOf(cell)).stream()
                .filter(other ->
                        other.workload().equals(cell.workload()) && other.node().equals(cell.node()))
                .toList();
        if (similar.isEmpty()) {
            return false;
        }
        HuntTest planned = HuntTest.of(cell, seed, method);
        return planned.isVaried()
                && similar.stream()
                        .anyMatch(other -> HuntTest.of(other, seed, method).isSameTest(planned));
    }

    private void ended(Cell cell, StrikeFile.Row strikes, HuntTestResult test, boolean passesWithoutFaults)
            throws IOException {
        reached.addAssertions(test.reached().assertions());

        synchronized (this) {
            if (stop != HuntStop.ENOUGH_FOUND) {
                watcher.struck(ledgerOf(cell.id()).toArchive(strikes));
                count(cell, strikes.seed(), test, passesWithoutFaults);
            }
            // Else, another thread has just reached the limit.
        }
    }

    private void count(Cell cell, long seed, HuntTestResult test, boolean passesWithoutFaults) throws IOException {
        played++;
        sinceNews++;
        String failure = "";
        String signature = "";
        boolean isWanted = false;
        HuntEvidence evidence = test.evidence();
        HuntRecord.Ending ending =
                test.planned().windsDown() ? HuntRecord.Ending.WOUND_DOWN : HuntRecord.Ending.PLANNED;
        if (test.hasTimedOut() && !isKnown(test)) {
            evidence = new HuntEvidence(1, evidence.ops(), evidence.okOps());
            ending = HuntRecord.Ending.TIMED_OUT;
            watcher.warned(
                    cell.id(),
                    List.of("seed " + seed + ": " + test.find().orElseThrow().explanation()));
        } else if (test.failed().isPresent()) {
            HuntTestResult.Failed failing = test.failed().get();
            Triage.Decision decision = triage.decide(failing.failure());
            if (!decision.unseen().isEmpty()) {
                report(
                        failing.toReport(decision.unseen())
                                .asKnown(decision.known().orElse(null)),
                        test.output());
            }
            failed += decision.known().isEmpty() ? 1 : 0;
            failure = failing.failure().nameOf(decision.main());
            signature = decision.main().toString();
            isWanted = decision.isWanted();
        } else if (test.hasPassed()) {
            watcher.passed(cell.id(), test.reached().warnings());
        }
        countReached(cell, seed, test);
        long cpuMs = spentCpuMs + test.cpuAtVerdict().toMillis();
        watcher.played(
                new HuntRecord.TestRecord(
                        cell.id(),
                        seed,
                        elapsedMs(),
                        failure,
                        test.planned().conditions(),
                        signature,
                        evidence,
                        cpuMs,
                        test.reached().missedFaults(),
                        passesWithoutFaults,
                        ending),
                played,
                failed);
        if (isWanted || failed >= limits.failures || sinceNews >= limits.patience) {
            end(HuntStop.ENOUGH_FOUND);
        }
    }

    private void countReached(Cell cell, long seed, HuntTestResult test) {
        if (test.planned().test().plan().workload().sendsPairs()) {
            watcher.warned(cell.id(), test.reached().warnings());
            if (test.output().test().outcome() instanceof HarnessOutcome.Completed completed) {
                pairs.computeIfAbsent(
                                cell.id(),
                                first -> new PairCoverage(test.planned().test().plan()))
                        .add(completed.test().result());
            }
        }
        List<Long> news =
                behaviours.add(cell.id(), seed, test.reached().assertions().behaviours());
        if (!news.isEmpty()) {
            watcher.showed(new BehaviourFile.Row(cell.id(), seed, news));
        }
    }

    private void report(HuntFailure find, HuntTestResult.Output output) throws IOException {
        triage.add(find);
        if (find.known() == null) {
            sinceNews = 0;
            Optional<Path> evidence = watcher.evidence(find);
            if (evidence.isPresent()) {
                output.keepIn(evidence.get(), find.mayReproduce());
            }
        }
        watcher.found(find);
    }

    /**
     * The seeds of one of several machines, counted from 1: every {@code count}th, so that all machines get equally
     * far.
     */
    public record HuntPart(int index, int count) {
        public static final HuntPart WHOLE = new HuntPart(1, 1);

        /** How many of these seeds belong to this part. */
        long of(long seeds) {
            return (seeds - index + count) / count;
        }

        /** Converts the position of a seed in this part to its position among all seeds, both from 0. */
        long place(long own) {
            return own * count + index - 1;
        }
    }
}
