package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.runner.archive.EngineVersion;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.run.identity.Recorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * Runs tests on an engine, several at a time, each in a temporary directory. Hunts, tuning and bisecting use it. It
 * archives no test.
 */
public final class TestPool implements AutoCloseable {
    private final Engine engine;
    private final OptionalInt jobs;
    private final int width;
    private final HarnessTurns turns;
    private final ExecutorService threads;
    private final StopSwitch stopSwitch = new StopSwitch();
    private final Path scratch = ScratchDirectory.create();
    private final KnownResults known;

    /** What the tests of each thread depend on, while it is in {@link #findOrRun}. */
    private final Map<Thread, UsedFiles> recordings = new ConcurrentHashMap<>();

    private final Instant opened = Instant.now();
    /** When the tests ran whose summaries were known. */
    private final List<Instant> reused = new CopyOnWriteArrayList<>();

    private final AtomicLong ran = new AtomicLong();
    private Optional<RunRecords> records = Optional.empty();

    /** Every test runs. */
    public TestPool(Engine engine, OptionalInt jobs) {
        this(engine, jobs, KnownResults.NONE);
    }

    public TestPool(Engine engine, OptionalInt jobs, KnownResults known) {
        this.engine = engine;
        this.jobs = jobs;
        this.width = jobs.orElseGet(engine::cores);
        this.turns = new HarnessTurns(width);
        this.threads = Executors.newFixedThreadPool(width);
        this.known = known;
    }

    public Engine engine() {
        return engine;
    }

    /** How many tasks run at the same time. */
    public int width() {
        return width;
    }

    public boolean isStopped() {
        return stopSwitch.isStopped();
    }

    /** Builds nodes in a directory of this pool. {@link #stop} also stops these builds. */
    public NodeBuilds newBuilds() {
        NodeBuilds builds = new NodeBuilds(newDirectory(), facts -> {}, stopSwitch, event -> {});
        builds.reuse(known);
        return builds;
    }

    /** Runs tasks, several at a time. They begin in this order, and their results have the same order. */
    public <T> List<T> all(List<Callable<T>> tasks) throws InterruptedException {
        List<Future<T>> futures = new ArrayList<>();
        tasks.forEach(task -> futures.add(threads.submit(task)));
        return stopSwitch.await(futures);
    }

    /** A task that writes files into the given directory. */
    public interface InDirectory<T> {
        T run(Path directory) throws IOException, InterruptedException;
    }

    /** Runs a task with a new directory, which is removed at its end. */
    public <T> T inDirectory(InDirectory<T> task) throws InterruptedException {
        Path directory = newDirectory();
        try {
            return task.run(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("temporary files can't be written", e);
        } finally {
            FileUtils.deleteQuietly(directory.toFile());
        }
    }

    /** What a search keeps of a test. */
    public interface Summary {
        /** When the test ran. */
        Instant start();
    }

    /**
     * The known summary of a test with the cell's expectations, or else that of a task which runs the test on this thread.
     *
     * @param isSettled whether a new summary may be kept, as far as the caller knows
     */
    public <T extends Record & Summary> T findOrRun(
            Cell cell, PreparedTest test, Class<T> type, InDirectory<T> task, Predicate<T> isSettled)
            throws InterruptedException {
        Instant asked = Instant.now();
        TestRecord.Checks checks = TestRecord.Checks.expecting(RunOptions.digestOf(cell.expectations()));
        Optional<Recorder> recorder = Optional.of(known)
                .filter(KnownResults::keepsAnswers)
                .map(any -> Recorder.of(cell, test, engine, EngineVersion.NONE, checks))
                .filter(it -> CellTask.isReusable(cell, it, engine));
        T summary = recorder.isEmpty()
                ? inDirectory(task)
                : known.findOrRun(recorder.get(), type, used -> Optional.of(recording(used, task, isSettled)))
                        .orElseThrow();
        if (summary.start().isBefore(asked)) {
            reused.add(summary.start());
        } else {
            ran.incrementAndGet();
        }
        return summary;
    }

    private <T> T recording(UsedFiles used, InDirectory<T> task, Predicate<T> isSettled) throws InterruptedException {
        recordings.put(Thread.currentThread(), used);
        try {
            T summary = inDirectory(task);
            if (isStopped() || !isSettled.test(summary)) {
                used.noteChance();
            }
            return summary;
        } finally {
            recordings.remove(Thread.currentThread());
        }
    }

    /** How many of the tests of {@link #findOrRun} were known. */
    public Reuse reuse() {
        Map<Boolean, List<Instant>> byAge = reused.stream().collect(Collectors.partitioningBy(opened::isAfter));
        List<Instant> earlier = byAge.getOrDefault(true, List.of());
        Instant since = earlier.stream().max(Comparator.naturalOrder()).orElse(opened);
        return new Reuse(ran.get(), earlier.size(), since, reused.size() - earlier.size());
    }

    /** A new directory, which is removed when this is closed. */
    private Path newDirectory() {
        return Uncheck.get(
                () -> Files.createTempDirectory(scratch, "test", ScratchDirectory.FOR_ALL),
                () -> "temporary files can't be written");
    }

    /** Runs a test as soon as the machine has room for it. */
    public WatchedTest run(Cell cell, PreparedTest task, Attempt planned) throws InterruptedException {
        UsedFiles used = records.isPresent() ? new UsedFiles() : recordings.get(Thread.currentThread());
        Attempt attempt = used == null ? planned : planned.addingUsedFilesTo(used);
        try (HarnessTurns.Turn turn = turns.ofCell(CpuShare.of(cell, engine, jobs))) {
            return stopSwitch.get(() -> {
                turn.begin();
                Instant start = Instant.now();
                WatchedTest test = WatchedTest.run(engine, task, attempt);
                // A test that was cut off has not listed its files, and has no result that depends on them.
                if (used != null && !isStopped()) {
                    records.ifPresent(ofHunt -> ofHunt.addTestOfHunt(cell, used, start));
                }
                return test;
            });
        }
    }

    /** Records what the tests of each configuration depend on. Call this before any test. */
    public void recordIn(RunRecords ofHunt) {
        records = Optional.of(ofHunt);
    }

    /** Kills the running tests and builds. Whoever waits for them gets an {@link InterruptedException}. */
    public void stop() {
        stopSwitch.stop();
    }

    @Override
    public void close() {
        stop();
        threads.shutdown();
        FileUtils.deleteQuietly(scratch.toFile());
    }
}
