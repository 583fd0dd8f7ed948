package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * Runs tests on an engine, several at a time, each in a temporary directory. Hunts, tuning and bisecting use it. It
 * archives nothing.
 */
public final class TestPool implements AutoCloseable {
    private final Engine engine;
    private final OptionalInt jobs;
    private final int width;
    private final HarnessTurns turns;
    private final ExecutorService threads;
    private final StopSwitch stopSwitch = new StopSwitch();
    private final Path scratch = ScratchDirectory.create();
    private Optional<RunIdentities> identities = Optional.empty();

    public TestPool(Engine engine, OptionalInt jobs) {
        this.engine = engine;
        this.jobs = jobs;
        this.width = jobs.orElseGet(engine::cores);
        this.turns = new HarnessTurns(width);
        this.threads = Executors.newFixedThreadPool(width);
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
        return new NodeBuilds(newDirectory(), facts -> {}, stopSwitch, event -> {});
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

    /** A new directory, which is removed when this is closed. */
    private Path newDirectory() {
        return Uncheck.get(
                () -> Files.createTempDirectory(scratch, "test", ScratchDirectory.FOR_ALL),
                () -> "temporary files can't be written");
    }

    /** Runs a test as soon as the machine has room for it. */
    public WatchedTest run(Cell cell, PreparedTest task, Attempt attempt) throws InterruptedException {
        try (HarnessTurns.Turn turn = turns.ofCell(CpuShare.of(cell, engine, jobs))) {
            return stopSwitch.get(() -> {
                turn.begin();
                Optional<RunIdentities> recorder = identities.filter(all -> all.isFirstOf(cell));
                WatchedTest test = WatchedTest.run(
                        engine,
                        task,
                        recorder.map(all -> attempt.addingUsedFilesTo(all.usedBy(cell)))
                                .orElse(attempt));
                Optional<CellWarning> unused = recorder.flatMap(all -> all.write(cell));
                return test;
            });
        }
    }

    /** Records the identity of the first test of each cell. Call this before any test. */
    public void recordIn(RunIdentities ofHunt) {
        identities = Optional.of(ofHunt);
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
