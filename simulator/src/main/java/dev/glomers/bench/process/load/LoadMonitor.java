package dev.glomers.bench.process.load;

import dev.glomers.bench.process.RealTimeEventLoop.LagHistogram;
import dev.glomers.bench.process.os.ProcessEntry;
import dev.glomers.bench.process.os.ProcessEntry.ThreadTime;
import dev.glomers.bench.process.os.Processors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Measures how other programs disturb a test on the wall clock: their CPU time every second, and every 10 ms how late a
 * sleeping thread wakes up.
 *
 * <p>Only CPU times decide whether the machine was busy, because the test itself raises the load average and delays
 * timers.
 */
public final class LoadMonitor implements AutoCloseable {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration NAP = Duration.ofMillis(10);

    /** Processes of the test that are not descendants of this one, such as containers. Called from another thread. */
    @FunctionalInterface
    public interface Helpers {
        Helpers NONE = () -> 0;

        /** Their CPU time since an arbitrary moment. */
        long cpuNanos();

        /** Whether they may use CPUs that this process may not use. */
        default boolean useAllCores() {
            return false;
        }

        /** Whether some are running whose CPU time is unknown. Such a second is not counted. */
        default boolean areBusyUncounted() {
            return false;
        }
    }

    private final Helpers helpers;
    private final int cores;
    private final int spareCores;

    /** A thread that never sleeps has more work than time. */
    private static final double NEVER_SLEEPS = 0.9;

    private final LagHistogram naps = new LagHistogram();
    private final Thread thread = new Thread(this::look, "load monitor");
    private int seconds;
    private int disturbedSeconds;
    private double elsewhereSeconds;
    private int secondsOfNodes;
    private int starvedSeconds;

    private LoadMonitor(Helpers helpers) {
        this(
                helpers,
                Runtime.getRuntime().availableProcessors(),
                Processors.load(ProcessEntry.PROC, helpers.useAllCores()));
    }

    /**
     * The test may use this many cores at the same time. The load is that of all cores on which it may run, with other
     * programs.
     */
    LoadMonitor(Helpers helpers, int cores, Optional<Processors.Load> all) {
        this.helpers = helpers;
        this.cores = cores;
        this.spareCores = Math.max(0, all.map(Processors.Load::count).orElse(cores) - cores);
    }

    /** Starts to measure in a thread. The test consists of this process, its descendants and these helpers. */
    public static LoadMonitor watch(Helpers helpers) {
        LoadMonitor loadMonitor = new LoadMonitor(helpers);
        loadMonitor.thread.setDaemon(true);
        loadMonitor.thread.start();
        return loadMonitor;
    }

    /**
     * The CPU times of the machine, the test and its helpers at one moment. The threads are those below this process;
     * empty if unknown.
     */
    record Sample(
            long atNanos,
            Optional<Long> busyNanos,
            long processesNanos,
            long helpersNanos,
            long throttledNanos,
            boolean isUncounted,
            Map<Path, ThreadTime> threads) {}

    private Sample sample() {
        long now = System.nanoTime();
        Optional<Processors.Load> all = Processors.load(ProcessEntry.PROC, helpers.useAllCores());
        List<ProcessEntry> own = Processors.tree(ProcessHandle.current().pid());
        Map<Path, ThreadTime> threads = new LinkedHashMap<>();
        own.stream().skip(1).forEach(process -> threads.putAll(process.threads()));
        return new Sample(
                now,
                all.map(Processors.Load::busyNanos),
                Processors.cpuNanos(own),
                helpers.cpuNanos(),
                Processors.throttledNanos(),
                helpers.areBusyUncounted(),
                threads);
    }

    private void look() {
        try {
            for (Sample last = sample(), next; !Thread.interrupted(); last = next) {
                napUntil(last.atNanos() + SECOND.toNanos());
                next = sample();
                add(last, next);
            }
        } catch (InterruptedException e) {
            // The test has ended.
        }
    }

    private void napUntil(long endNanos) throws InterruptedException {
        for (long now = System.nanoTime(); now < endNanos; ) {
            Thread.sleep(NAP.toMillis());
            long woken = System.nanoTime();
            synchronized (this) {
                naps.add(woken - now - NAP.toNanos());
            }
            now = woken;
        }
    }

    synchronized void add(Sample last, Sample next) {
        double length = next.atNanos() - last.atNanos();
        if (!next.threads().isEmpty()) {
            secondsOfNodes++;
            starvedSeconds += hasStarved(last.threads(), next.threads(), length) ? 1 : 0;
        }
        OptionalDouble taken = taken(last, next);
        if (taken.isPresent()) {
            double throttled = (next.throttledNanos() - last.throttledNanos()) / length;
            seconds++;
            elsewhereSeconds += taken.getAsDouble();
            boolean isTaken = taken.getAsDouble() > MachineLoad.TOLERABLE_SHARE * cores;
            disturbedSeconds += isTaken || throttled > MachineLoad.TOLERABLE_SHARE ? 1 : 0;
        }
    }

    /** Whether a thread fell behind, because others had the CPU for a good part of the time in which it was ready. */
    private static boolean hasStarved(Map<Path, ThreadTime> before, Map<Path, ThreadTime> after, double nanos) {
        return after.entrySet().stream().anyMatch(thread -> {
            ThreadTime now = thread.getValue();
            ThreadTime then = before.getOrDefault(thread.getKey(), now);
            double ran = (now.ranNanos() - then.ranNanos()) / nanos;
            double waited = (now.waitedNanos() - then.waitedNanos()) / nanos;
            return ran + waited > NEVER_SLEEPS && waited > MachineLoad.TOLERABLE_SHARE;
        });
    }

    /** The average number of the test's cores that other programs used. Empty if unknown. */
    private OptionalDouble taken(Sample last, Sample next) {
        boolean isUncounted = last.isUncounted() || next.isUncounted();
        if (isUncounted || last.busyNanos().isEmpty() || next.busyNanos().isEmpty()) {
            return OptionalDouble.empty();
        }
        double length = next.atNanos() - last.atNanos();
        double processes = (next.processesNanos() - last.processesNanos()) / length;
        if (processes < -MachineLoad.TOLERABLE_SHARE) {
            // Linux forgets the CPU time of a process whose parent ended first, such as a node behind a script.
            return OptionalDouble.empty();
        }
        long busy = next.busyNanos().get() - last.busyNanos().get();
        double own = processes + (next.helpersNanos() - last.helpersNanos()) / length;
        // On a busy machine, the CPU time may be read a while after the clock, and then exceed the possible maximum.
        return OptionalDouble.of(Math.min(cores, Math.max(0, busy / length - own - spareCores)));
    }

    /**
     * Measures for this time how many of this process' cores other programs use. Empty if the system has no such
     * measurements.
     */
    public static OptionalDouble coresTaken(Duration time) throws InterruptedException {
        LoadMonitor loadMonitor = new LoadMonitor(Helpers.NONE);
        Sample first = loadMonitor.sample();
        Thread.sleep(time.toMillis());
        return loadMonitor.taken(first, loadMonitor.sample());
    }

    public synchronized MachineLoad conditions() {
        double share = seconds == 0 ? 0 : elsewhereSeconds / seconds / cores;
        return new MachineLoad(
                seconds,
                disturbedSeconds,
                share,
                cores,
                naps.quantilesMillis(),
                new MachineLoad.Starvation(secondsOfNodes, starvedSeconds));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
