package dev.glomers.runner.experiment.discovery;

import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which workloads programs answer, with a test of one second for each program and workload. Many nodes exit
 * when they get an unknown request, so one process can't be asked about several workloads.
 */
public final class Probes {
    private static final Duration DEFAULT_CPU_LIMIT = Duration.ofSeconds(30);

    /** The last resort, for a program that neither ends nor computes. */
    private static final Duration WALL_LIMIT = Duration.ofMinutes(5);

    private static final Duration BETWEEN_READINGS = Duration.ofSeconds(1);
    private static final Duration GRACE = Duration.ofSeconds(5);
    /** With one node, programs that choose a peer would crash. */
    private static final int NODES = 2;

    private static final int RATE = 20;
    /** On the wall clock, a probe mostly waits. */
    private static final int REAL_TIME_PROBES = 8;

    /** How a program responds to a workload's requests, from worst to best. */
    enum Answer {
        NONE,
        /**
         * Some kinds of requests succeeded. A set, for example, acknowledges the adds of a counter, but fails its
         * reads.
         */
        SOME,
        /** All requests succeeded, but no read found a register's value. Solutions of echo and of list-append do that. */
        DOUBTFUL,
        ALL
    }

    record Question(Path program, String workload) {}

    private final Map<Question, Answer> answers = new ConcurrentHashMap<>();

    private final Set<Question> timedOut = ConcurrentHashMap.newKeySet();

    private final Duration cpuLimit;

    public Probes() {
        this(DEFAULT_CPU_LIMIT);
    }

    /** @param cpuLimit the CPU time of a probe's nodes after which it is stopped. A busy machine does not use that up */
    public Probes(Duration cpuLimit) {
        this.cpuLimit = cpuLimit;
    }

    /** The programs with a probe that had to be stopped. They may answer more than is known. */
    public List<Path> timedOut() {
        return timedOut.stream().map(Question::program).distinct().sorted().toList();
    }

    boolean hasTimedOut(Question question) {
        return timedOut.contains(question);
    }

    /** The limits of a probe, as words that can follow "within". */
    public String limits() {
        return cpuLimit.toSeconds() + " s of CPU time or " + WALL_LIMIT.toMinutes() + " min of real time";
    }

    /** A program can change any of the user's files, so a dry run starts none, and assumes the best of each. */
    Answer answer(Question question) {
        return DryRun.isActive() ? Answer.ALL : answers.getOrDefault(question, Answer.NONE);
    }

    /**
     * Runs the probes, several at a time. A program keeps the best answer that it ever gave: when an edit breaks a
     * watched node, its tests must fail, not disappear.
     */
    void ask(Collection<Question> questions, NodeFiles files) throws InterruptedException {
        int threads = hasVirtualTime() ? Runtime.getRuntime().availableProcessors() : REAL_TIME_PROBES;
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (Question question : questions) {
                if (answer(question) != Answer.ALL) {
                    running.add(
                            pool.submit(() -> answers.merge(question, withinLimit(question, files), Probes::better)));
                }
            }
            for (Future<?> each : running) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a probe failed", e);
        } finally {
            pool.shutdownNow();
        }
    }

    /** Whether the program answers none of Maelstrom's workloads, so that it is no solution of another one either. */
    boolean isBroken(Path program, NodeFiles files) throws InterruptedException {
        List<Question> all = Workloads.names().stream()
                .map(workload -> new Question(program, workload))
                .toList();
        for (Question question : all) {
            if (answersNone(all)
                    && !answers.containsKey(question)
                    && !timedOut().contains(program)) {
                ask(List.of(question), files);
            }
        }
        return answersNone(all);
    }

    /** Whether the program was asked about every workload, and answered none. */
    public boolean hasAnsweredNothing(Path program) {
        return Workloads.names().stream()
                .allMatch(workload -> answers.get(new Question(program, workload)) == Answer.NONE);
    }

    private boolean answersNone(List<Question> questions) {
        return questions.stream().allMatch(question -> answer(question) == Answer.NONE);
    }

    private static boolean hasVirtualTime() {
        return TracerProgram.ourProblem().isEmpty();
    }

    private static Answer better(Answer one, Answer other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private Answer withinLimit(Question question, NodeFiles files) throws InterruptedException, ExecutionException {
        FutureTask<Answer> probe = new FutureTask<>(() -> probe(question, files));
        Thread thread = new Thread(probe, "probe");
        thread.setDaemon(true);
        thread.start();
        try {
            await(thread);
            if (probe.isDone()) {
                timedOut.remove(question);
                return probe.get();
            }
            timedOut.add(question);
            return Answer.NONE;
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

    private static Answer probe(Question question, NodeFiles files) {
        Role nodes = Role.serving(
                Role.DEFAULT_NAME, NODES, launch(question.program(), files), new Readiness.MaelstromInit());
        Simulation test = Simulation.of(question.workload(), nodes)
                .clientsPerNode(2)
                .rate(RATE)
                .timeLimit(Duration.ofSeconds(1));
        History history = (hasVirtualTime() ? test : test.realClock()).run().history();
        Set<String> succeeded = requests(history, OpType.OK);
        if (succeeded.isEmpty()) {
            return Answer.NONE;
        }
        if (!succeeded.containsAll(requests(history, OpType.INVOKE))) {
            return Answer.SOME;
        }
        boolean isDoubtful = question.workload().equals("txn-rw-register") && !readsNumber(history);
        return isDoubtful ? Answer.DOUBTFUL : Answer.ALL;
    }

    private static Launch launch(Path program, NodeFiles files) {
        NodeSpec.Command command = files.command(new NodeSpec.Command(program, List.of()), program);
        Launch.AsProcess process =
                Launch.process(command.executable().toAbsolutePath().normalize(), command.arguments());
        return command.workplace()
                .map(setup -> process.withDirectory(setup.folder()))
                .orElse(process);
    }

    private static boolean readsNumber(History transactions) {
        return transactions
                .clientOps()
                .filter(op -> op.type() == OpType.OK)
                .flatMap(op -> op.value() instanceof List<?> steps ? steps.stream() : Stream.empty())
                .anyMatch(step -> Keyword.of("r").equals(Edn.at(step, 0)) && Edn.at(step, 2) instanceof Number);
    }

    private static Set<String> requests(History history, OpType type) {
        return history.clientOps()
                .filter(op -> op.type() == type)
                .map(Op::f)
                .filter(f -> !TestChecks.KAFKA_CLIENT_OPS.contains(f))
                .collect(Collectors.toSet());
    }
}
