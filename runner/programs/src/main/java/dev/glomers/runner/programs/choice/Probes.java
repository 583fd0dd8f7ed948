package dev.glomers.runner.programs.choice;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.session.NodeProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts programs for a second, within a limit. Many nodes exit when they get an unknown request, so each question needs
 * new processes.
 */
public final class Probes {
    private static final Duration DEFAULT_CPU_LIMIT = Duration.ofSeconds(30);

    /** The last resort, for a program that neither ends nor computes. */
    private static final Duration WALL_LIMIT = Duration.ofMinutes(5);

    private static final Duration BETWEEN_READINGS = Duration.ofSeconds(1);
    private static final Duration GRACE = Duration.ofSeconds(5);
    /** On the wall clock, a probe mostly waits. */
    private static final int REAL_TIME_PROBES = 8;

    /** With one node, programs that choose a peer would crash. */
    private static final int FEWEST_NODES = 2;

    /** A solution may rely on the size of its challenge's cluster, as by drawing three different peers. */
    private static final Map<String, Integer> LARGER_CLUSTERS = Map.of("broadcast", 5, "g-counter", 3, "unique-ids", 3);

    private final Duration cpuLimit;
    private final Map<String, String> environment;
    private final Optional<Path> directory;
    private final Map<Path, Set<String>> answered = new ConcurrentHashMap<>();
    private ProbeMemory memory = ProbeMemory.NONE;

    /** For nodes that run in a scratch directory, without variables of their own. */
    public Probes() {
        this(Map.of(), Optional.empty());
    }

    /** For nodes whose tests give them these variables and this working directory. */
    public Probes(Map<String, String> environment, Optional<Path> directory) {
        this(DEFAULT_CPU_LIMIT, environment, directory);
    }

    /** @param cpuLimit the CPU time of a probe's nodes after which it is stopped. A busy machine does not use that up */
    Probes(Duration cpuLimit, Map<String, String> environment, Optional<Path> directory) {
        this.cpuLimit = cpuLimit;
        this.environment = environment;
        this.directory = directory;
    }

    /** Call this between probes. */
    public void useMemory(ProbeMemory other) {
        memory = other;
    }

    /** The workloads that the program has ever answered. When an edit breaks a watched node, its tests must not disappear. */
    Set<String> answeredBy(Candidate program) {
        return answered.computeIfAbsent(program.file(), file -> new TreeSet<>());
    }

    /** What is asked of one program. */
    interface Inquiry {
        void run(Behaviour program) throws InterruptedException;
    }

    /** Asks several programs at a time. */
    static void forEach(List<Behaviour> programs, Inquiry inquiry) throws InterruptedException {
        boolean isVirtual = TracerProgram.ourProblem().isEmpty();
        ExecutorService pool =
                Executors.newFixedThreadPool(isVirtual ? Runtime.getRuntime().availableProcessors() : REAL_TIME_PROBES);
        try {
            List<Future<Behaviour>> running = new ArrayList<>();
            for (Behaviour program : programs) {
                running.add(pool.submit(() -> {
                    inquiry.run(program);
                    return program;
                }));
            }
            for (Future<Behaviour> each : running) {
                resultOf(each);
            }
        } finally {
            pool.shutdownNow();
        }
    }

    /** Empty if the probe had to be stopped. */
    Optional<Probe> withWorkload(Candidate program, String workload) throws InterruptedException {
        Launch.AsProcess node = launch(program);
        return ask(
                node,
                workload,
                list -> NodeProbe.ofWorkload(
                        WorkloadLoader.find(workload, Path.of("")), node, nodesFor(workload), list));
    }

    /** Sends one request to the cluster of a workload. Empty if the probe had to be stopped. */
    Optional<Probe> withRequest(Candidate program, String workload, String body) throws InterruptedException {
        Launch.AsProcess node = launch(program);
        int nodes = nodesFor(workload);
        return ask(node, nodes + " " + body, list -> NodeProbe.ofRequest(body, node, nodes, list));
    }

    private static int nodesFor(String workload) {
        return LARGER_CLUSTERS.getOrDefault(workload, FEWEST_NODES);
    }

    /** @param probe gets the file in which the nodes are to list what they use */
    private Optional<Probe> ask(Launch.AsProcess node, String question, Function<Optional<Path>, NodeProbe> probe)
            throws InterruptedException {
        return memory.recallOrRun(node, question, used -> {
            if (used.isEmpty()) {
                return withinLimit(() -> probe.apply(Optional.empty())).map(Probe::of);
            }
            try (TemporaryDirectory scratch = new TemporaryDirectory()) {
                Path list = scratch.path().resolve("used-files");
                Optional<NodeProbe> ended = withinLimit(() -> probe.apply(Optional.of(list)));
                used.get().addFrom(list);
                if (ended.filter(it -> it.result().isReplayable()).isEmpty()) {
                    used.get().noteChance();
                }
                return ended.map(Probe::of);
            } catch (IOException e) {
                throw new UncheckedIOException("temporary files can't be written", e);
            }
        });
    }

    private Launch.AsProcess launch(Candidate program) {
        Launch.AsProcess process =
                Launch.process(program.executable().toAbsolutePath().normalize(), program.arguments(program.file()));
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            process = process.withVariable(variable.getKey(), variable.getValue());
        }
        return program.module()
                .map(PythonModule::root)
                .or(() -> directory)
                .map(process::withDirectory)
                .orElse(process);
    }

    private Optional<NodeProbe> withinLimit(Callable<NodeProbe> task) throws InterruptedException {
        FutureTask<NodeProbe> probe = new FutureTask<>(task);
        Thread thread = new Thread(probe, "probe");
        thread.setDaemon(true);
        thread.start();
        try {
            await(thread);
            return probe.isDone() ? Optional.of(resultOf(probe)) : Optional.empty();
        } finally {
            if (!probe.isDone()) {
                // The interrupted test ends its processes.
                TestThreads.interrupt(thread);
                thread.join(GRACE.toMillis());
            }
        }
    }

    private void await(Thread probe) throws InterruptedException {
        Supplier<Duration> elapsed = SearchBudget.stopwatch();
        do {
            probe.join(BETWEEN_READINGS.toMillis());
        } while (probe.isAlive()
                && TestThreads.cpuTimeOfNodes(probe).compareTo(cpuLimit) < 0
                && elapsed.get().compareTo(WALL_LIMIT) < 0);
    }

    private static <T> T resultOf(Future<T> task) throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a probe failed", e);
        }
    }
}
