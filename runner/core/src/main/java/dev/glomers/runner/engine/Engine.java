package dev.glomers.runner.engine;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.bench.jepsen.TracerReport;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.tracer.RealClockIsolation;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Runs {@code maelstrom test}, or the same on the bench, for several threads. No processes or containers are left after
 * {@link #run}.
 */
public interface Engine extends AutoCloseable {
    /** The name in the archive: {@code docker}, {@code local} or {@code embedded} */
    String name();

    /** {@code maelstrom 0.2.4} or {@code bench 1.0.0} */
    default String harness() {
        return maelstrom().orElseThrow().name();
    }

    /** Whether the harness is the simulator, in this JVM or in Maelstrom's place. */
    default boolean isBench() {
        return maelstrom().filter(Maelstrom::isBench).isPresent();
    }

    /** The harness, unless it runs in this JVM. */
    default Optional<Maelstrom> maelstrom() {
        return Optional.empty();
    }

    /**
     * The names of the faults that the harness has, and of the options that our patch adds. A Maelstrom is
     * started to ask it, once, which takes two seconds.
     */
    default List<String> features() {
        return maelstrom()
                .filter(harness -> !isSeeded())
                .map(Maelstrom::features)
                .orElseGet(Fault::labels);
    }

    /** How this engine isolates a harness that does not isolate its nodes itself, and has no container. */
    default RealClockIsolation isolation(TestPlan plan) {
        return RealClockIsolation.NONE;
    }

    /** Facts about the engine for the archive: {@code image-digest}. */
    default SortedMap<String, String> provenance() {
        return Collections.emptySortedMap();
    }

    /** All settings of the engine that can change a result or its files, and that are not among the {@link #argv}. */
    default List<Object> conditions() {
        return List.of(name(), harness(), isTraced(), provenance(), memory());
    }

    /** The memory limits of a cell; empty if the harness runs in this JVM. */
    default Optional<MemoryLimits> memory() {
        return maelstrom().map(Maelstrom::memory);
    }

    default int cores() {
        return Runtime.getRuntime().availableProcessors();
    }

    default boolean isSeeded() {
        return isBench();
    }

    /**
     * Whether a test runs in virtual time, where other programs can't disturb it.
     *
     * @param hasProcesses whether its nodes are the user's programs, and not ours
     */
    default boolean isVirtual(boolean hasProcesses) {
        return false;
    }

    /**
     * Whether the whole harness runs in virtual time. Then a test repeats from its seed, takes one core, and can't be
     * disturbed.
     */
    default boolean isTraced() {
        return maelstrom().filter(Maelstrom::isTraced).isPresent();
    }

    default Optional<TracerReport> traced(PreparedTest test, Path directory) {
        return isTraced() ? TracerReport.read(directory, argv(test)) : Optional.empty();
    }

    /** The directory that this test has as {@code /node}; empty if the node runs where it is. */
    default Optional<Path> mountedDirectory(TestPlan plan) {
        return Optional.empty();
    }

    /** The arguments with which the harness runs a test, {@code test} first. */
    List<String> argv(PreparedTest test);

    /** The same for the archive, which has only the names of the experiment's values. */
    default List<String> recordedArgv(PreparedTest test) {
        return StoredSecrets.hide(argv(test), test.plan());
    }

    /**
     * Runs a test to its end or its time limit. A test that fails or crashes is an outcome, not an exception.
     *
     * @throws InterruptedException after cleaning up, if the thread was interrupted
     */
    HarnessOutcome run(PreparedTest test, Attempt attempt) throws InterruptedException;

    /** Whether tasks run on this machine, where other programs can disturb them. */
    default boolean runsHere() {
        return true;
    }

    /** Measures the load that tasks cause outside of this process and its descendants. */
    default LoadMonitor.Helpers helpers() {
        return LoadMonitor.Helpers.NONE;
    }

    @Override
    default void close() {}
}
