package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.BehaviourFile;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntItem;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.RunRecords;
import dev.glomers.runner.run.TestPool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Tests all cells with one seed after the other, and archives only the outcomes. On the wall clock, each seed is just
 * another try. This class only hands the tests to worker threads. A worker gets its test from the {@link CellSearch}, runs the
 * {@link Examination} without any lock, and lets the {@link HuntState} count it.
 */
public final class HuntRun {
    private final List<Cell> cells;
    private final Limits limits;
    private final HuntPart part;
    private final String method;
    private final TestPool pool;
    private final HuntState state;
    private final BudgetShares shares;

    /** By the id of the cell. Only the constructor changes it. */
    private final Map<String, CellSearch> searches = new LinkedHashMap<>();

    /** The indexes of tests go through all cells with one seed, and then with the next seed. */
    private final AtomicLong nextIndex = new AtomicLong();

    private final AtomicInteger busyWorkers = new AtomicInteger();

    /**
     * When to stop.
     *
     * @param budget includes earlier sessions. It cuts off the running tests, but waits for the first test of the hunt,
     *     and for those that have shown a new failure
     * @param failures the number of failed tests, without those whose failures are all known
     * @param isCpuBudget whether the budget is for the CPU time of this process and its nodes, and not for wall time
     * @param until kinds and signatures, of which one failure is enough
     * @param patience how many tests may follow a new failure without another one
     * @param finishesChecklist whether the hunt goes on after its budget, for as long as tests can settle what it owes
     */
    public record Limits(
            long firstSeed,
            long seeds,
            Duration budget,
            int failures,
            OptionalInt jobs,
            boolean isCpuBudget,
            List<String> until,
            long patience,
            boolean finishesChecklist) {
        public Limits(long firstSeed, long seeds, Duration budget, int failures, OptionalInt jobs) {
            this(firstSeed, seeds, budget, failures, jobs, false, List.of(), Long.MAX_VALUE, false);
        }
    }

    public record Result(HuntStop stop, long tests, int failed) {}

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

        /** A test has shown a new failure, and runs again before that is {@linkplain #found found}. */
        default void failing(HuntFailure find) {}

        /** Comes after the first test, if what the hunt owes needs at least so many more. */
        default void expects(long tests, Duration time) {}

        /** The budget is spent, but the hunt goes on for what it owes. */
        default void finishesChecklist(long testsLeft) {}

        /** A cell failed in a way that the hunt has not seen before, and that may be known. */
        void found(HuntFailure find);

        /** A test has shown behaviours that no test with a lower seed has shown in this session. */
        default void showed(BehaviourFile.Row behaviours) {}

        /** Warnings, which may repeat those of the cell's earlier tests. */
        default void warned(String cell, List<String> warnings) {}

        /** Comes before the test is {@linkplain #ended counted}. */
        default void injected(InjectionFile.Row injections) {}

        /** Comes before each call of {@link #running} and {@link #ended}. */
        default void predicts(HuntProgress progress) {}

        /** Comes about once a second for the oldest test that takes longer. */
        default void running(long seed, TestStatus status, long tests, int failed) {}

        /** The budget is spent, but the hunt goes on until its first test has ended. */
        default void waitsForFirstTest() {}

        /** A test was cut off after it had made some observations. It does not count, and a resumed hunt repeats it. */
        default void cutOff(HuntRecord.TestRow test) {}

        /** A test ended. The counts include it. */
        void ended(HuntRecord.TestRow test, long tests, int failed);
    }

    /** @param method the name of a hunt of the bench, which chooses the conditions of each test */
    public HuntRun(Engine engine, List<Cell> cells, Limits limits, HuntPart part, String method, Watcher watcher) {
        this.cells = distinct(cells);
        this.limits = limits;
        this.part = part;
        this.method = method;
        this.pool = new TestPool(engine, limits.jobs);
        this.shares = new BudgetShares(limits.budget, SearchBudget.stopwatch(), ProcessCpu::total, busyWorkers::get);
        this.cells.forEach(cell -> searches.put(cell.id(), new CellSearch(cell, method, limits, part)));
        List<OpenItems> checklists =
                searches.values().stream().map(CellSearch::openItems).toList();
        this.state = new HuntState(limits, maxTests(), checklists, watcher, pool);
    }

    /** What this hunt has to test. */
    public List<HuntItem> checklist() {
        return cells.stream()
                .flatMap(cell -> searchOf(cell.id()).openItems().obligations().stream()
                        .map(each -> HuntItem.open(cell.id(), each)))
                .toList();
    }

    /** Removes cells that differ only in their repetition or seed, and these parts of the ids. */
    public static List<Cell> distinct(List<Cell> cells) {
        Map<String, Cell> byId = new LinkedHashMap<>();
        cells.stream().map(Cell::withoutRepetition).forEach(cell -> byId.putIfAbsent(cell.id(), cell));
        return List.copyOf(byId.values());
    }

    /** See {@link TestPool#recordIn}. */
    public void recordIn(RunRecords records) {
        pool.recordIn(records);
    }

    /**
     * Continues an earlier hunt: does not repeat its tests, and counts its time. Its failures don't count towards the
     * limit.
     */
    public void resume(HuntRecord hunt) {
        hunt.cells().forEach(cell -> searchOf(cell.cell().id()).resume(cell.seeds()));
        InjectionFile.read(hunt, row -> {
            searchOf(row.cell()).addInjections(row.seed(), row.points());
            searchOf(row.cell()).addCauses(row.seed(), row.causes());
        });
        hunt.readTests(test -> {
            CellSearch search = searches.get(test.cell());
            if (search != null && search.hasRun(test.seed())) {
                search.addObservations(test.seed(), test.observations());
            }
        });
        state.resume(hunt);
    }

    private CellSearch searchOf(String cell) {
        return Objects.requireNonNull(searches.get(cell));
    }

    /** The cell of a failure, with the expectations of that test. */
    public Cell cell(HuntFailure find) {
        Cell cell = searchOf(find.cell()).cell();
        return find.conditions().isEmpty() ? cell : cell.withoutLimits();
    }

    /** What the nodes say must happen sometimes, and did in no test. */
    public List<String> neverReached() {
        return state.neverReached();
    }

    /** The number of tests without any limits except for the seeds. */
    public long maxTests() {
        return part.of(limits.seeds) * cells.size();
    }

    /** Kills the running tests. Then {@link #execute} returns. */
    public void stop() {
        state.end(HuntStop.INTERRUPTED);
    }

    public Result execute() {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        state.start(timer);
        try (pool) {
            pool.all(Collections.nCopies(pool.width(), Executors.callable(this::work)));
        } catch (InterruptedException e) {
            stop();
            Thread.currentThread().interrupt();
        } finally {
            timer.shutdownNow();
        }
        return state.conclude();
    }

    /** The time until now, with that of earlier sessions. */
    public HuntManifest.TimeSpent spent() {
        return state.spent();
    }

    private void work() {
        try {
            for (long index = nextIndex.getAndIncrement(); index < maxTests(); index = nextIndex.getAndIncrement()) {
                Cell cell = cells.get((int) (index % cells.size()));
                CellSearch search = searchOf(cell.id());
                long seed = limits.firstSeed + part.amongAll(index / cells.size());
                try {
                    if (state.isOver()) {
                        return;
                    }
                    // Each cell needs a test of its own to pass.
                    boolean isFirst = index < cells.size();
                    if (!search.hasRun(seed) && !state.isDoneWith(search) && (isFirst || !repeatsAnother(cell, seed))) {
                        runTest(index, search, seed);
                    }
                } finally {
                    search.release(seed);
                }
            }
        } catch (InterruptedException e) {
            // An unfinished test doesn't count.
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    private void runTest(long index, CellSearch search, long seed) throws InterruptedException {
        CellSearch.Assignment assignment = search.awaitAssignment(seed);
        if (state.isOver()) {
            return;
        }
        AtomicReference<List<Observation>> soFar = new AtomicReference<>(List.of());
        HuntTestRunner runner = new HuntTestRunner(
                pool,
                failure -> state.noteIfNew(index, failure),
                state::announce,
                shares::forTest,
                status -> state.noteStatus(index, seed, status),
                observations -> {
                    soFar.set(observations);
                    search.openItems().show(observations);
                },
                search::noteStartCost);
        busyWorkers.incrementAndGet();
        Supplier<Duration> elapsed = SearchBudget.stopwatch();
        try {
            HuntTestResult test = pool.inDirectory(directory -> {
                Examination examined = Examination.run(search, assignment, runner, state, directory);
                state.count(search, examined);
                search.addCauses(seed, examined.injections().causes());
                return examined.test();
            });
            if (!test.hasTimedOut()) {
                soFar.set(List.of());
            }
        } finally {
            state.keepCutOff(search.cell(), seed, Objects.requireNonNull(soFar.get()));
            busyWorkers.decrementAndGet();
        }
        state.noteEnd(index, elapsed.get());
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
        long amongAll(long own) {
            return own * count + index - 1;
        }
    }
}
