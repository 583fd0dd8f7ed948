package dev.glomers.runner.search.hunt;

import dev.glomers.runner.archive.BehaviourFile;
import dev.glomers.runner.archive.FirstSeeds;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.TestPool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tests all cells with one seed after the other, and archives only the outcomes. On the wall clock, each seed is just
 * another try.
 */
public final class HuntRun {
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

    private final Set<String> failures = new LinkedHashSet<>();
    private HuntStop stop = HuntStop.ALL_TRIED;
    private long startNanos;
    /** In earlier sessions. */
    private long spentMs;

    private long played;
    private int failed;

    /** When to stop: the wall time includes earlier sessions, and the failed tests are without known failures. */
    public record Limits(long firstSeed, long seeds, Duration budget, int failures, OptionalInt jobs) {}

    public record Result(HuntStop stop, long played, int failed) {}

    /** Called by several threads, one call at a time. */
    public interface Watcher {
        /** Whether the user already knows this failure. Then it doesn't count towards the limit. */
        boolean isKnown(HuntFailure find);

        /** The directory for the files of a failed test. Empty if the test can be repeated instead. */
        Optional<Path> evidence(HuntFailure find);

        /** A cell failed in a new way. */
        void found(HuntFailure find);

        /** A test has shown behaviours that no test with a lower seed has shown in this session. */
        default void showed(BehaviourFile.Row behaviours) {}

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
        this.pool = new TestPool(engine, limits.jobs);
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
        hunt.finds().forEach(find -> failures.add(key(find)));
        played = hunt.played();
        spentMs = hunt.spentMs();
    }

    private static String key(HuntFailure find) {
        return find.cell() + " " + find.failure();
    }

    /** The cell of a failure, with the expectations of that test. */
    public Cell cell(HuntFailure find) {
        return cells.stream()
                .filter(cell -> cell.id().equals(find.cell()))
                .findFirst()
                .map(cell -> find.conditions().isEmpty() ? cell : cell.withoutLimits())
                .orElseThrow();
    }

    /** What must happen sometimes, and did in no test: what nodes say, and that each fault hits a node. */
    public List<String> neverReached() {
        return reached.never();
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
        long leftMs = limits.budget.toMillis() - spentMs;
        if (leftMs <= 0) {
            end(HuntStop.OUT_OF_TIME);
        }
        CompletableFuture<Void> timer = CompletableFuture.runAsync(
                () -> end(HuntStop.OUT_OF_TIME), CompletableFuture.delayedExecutor(leftMs, TimeUnit.MILLISECONDS));
        try (pool) {
            pool.all(Collections.nCopies(pool.width(), Executors.callable(this::work)));
        } catch (InterruptedException e) {
            end(HuntStop.INTERRUPTED);
            Thread.currentThread().interrupt();
        } finally {
            timer.cancel(false);
        }
        synchronized (this) {
            return new Result(stop, played, failed);
        }
    }

    private void work() {
        try {
            for (long place = next.getAndIncrement(); place < plays(); place = next.getAndIncrement()) {
                if (pool.isStopped()) {
                    return;
                }
                Cell cell = cells.get((int) (place % cells.size()));
                long seed = limits.firstSeed + part.place(place / cells.size());
                if (!hasRun(cell, seed) && !repeatsAnother(cell, seed)) {
                    pool.inDirectory(directory -> {
                        HuntTestRunner runner = new HuntTestRunner(pool);
                        HuntTestResult test = runner.run(cell, seed, method, directory);
                        if (test.find().isPresent()
                                && isFirstOfItsKind(test.find().get())) {
                            test = runner.replay(test, cell, method, directory);
                        }
                        ended(cell, seed, test);
                        return test;
                    });
                }
            }
        } catch (InterruptedException e) {
            // An unfinished test doesn't count.
        } catch (RuntimeException e) {
            end(HuntStop.INTERRUPTED);
            throw e;
        }
    }

    /** Only such a failure is reported, with its seed. The others are counted. */
    private synchronized boolean isFirstOfItsKind(HuntFailure find) {
        return !failures.contains(key(find));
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

    private void ended(Cell cell, long seed, HuntTestResult test) throws IOException {
        reached.addAssertions(test.reached().assertions());
        if (!before.containsKey(cell.id())) {
            reached.addFaults(cell, test.reached());
        }
        synchronized (this) {
            if (failed < limits.failures) {
                count(cell, seed, test);
            }
            // Else, another thread has just reached the limit.
        }
    }

    private void count(Cell cell, long seed, HuntTestResult test) throws IOException {
        HuntFailure find = test.find().orElse(null);
        if (find != null && failures.add(key(find))) {
            Optional<Path> evidence = watcher.evidence(find);
            if (evidence.isPresent()) {
                test.output().keepIn(evidence.get(), find.mayReproduce());
            }
            watcher.found(find);
        }
        List<Long> news =
                behaviours.add(cell.id(), seed, test.reached().assertions().behaviours());
        if (!news.isEmpty()) {
            watcher.showed(new BehaviourFile.Row(cell.id(), seed, news));
        }
        long atMs = spentMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        played++;
        failed += find != null && !watcher.isKnown(find) ? 1 : 0;
        String failure = find == null ? "" : find.failure();
        watcher.played(new HuntRecord.TestRecord(cell.id(), seed, atMs, failure, test.conditions()), played, failed);
        if (failed >= limits.failures) {
            end(HuntStop.ENOUGH_FOUND);
        }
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
