package dev.glomers.bench.serial;

import dev.glomers.bench.client.Clients;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.NodeControl;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A test with the check {@code serial}: which pairs it takes from its seed or its scenario, and what it observes. */
public final class SerialRun {
    /** The value of the option {@code first-writes} that races each write with itself. */
    public static final String ALL_WRITES = "*";

    /** With any other fault, the serial rounds would no longer show what is right. */
    private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.POWER_FAILURE);

    /** A few writes are enough to show whether the workload notices a loss. */
    private static final int WRITES_OF_CONTROL = 3;

    private final Workload workload;
    private final RoundClient client;
    private final RequestGraph graph;
    private final Pairs all;
    private final boolean hasScenario;
    private final boolean triesAllWrites;
    private final Map<Pair, Task> tasks = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** The pairs at which a hunt has aimed the test. */
    private final List<Pair> first;

    /** The last of those pairs in the test that a scenario has recorded. That test has waited for caches after it. */
    private final Optional<Pair> lastOfRecordedFirst;

    private @Nullable Observations observations;

    /**
     * The parts of a session whose nodes are ready.
     *
     * @param onFailure is told of each failure as soon as it is confirmed
     * @param onProgress is told after each trial what would count if the test were cut off
     * @param freshSystem plays rounds in a session of their own, while this one stands still
     * @param originNanos the time on the event loop that is 0 in the history
     */
    public record Controls(
            TestPlan plan,
            NodeControl cluster,
            Clients clients,
            Points points,
            Interpreter.Worker nemesis,
            Interpreter.OpLog log,
            Consumer<Anomaly> onFailure,
            Consumer<List<Observation>> onProgress,
            Consumer<UndisturbedRun> freshSystem,
            long originNanos) {}

    /** @throws dev.glomers.bench.scenario.ScenarioException if the scenario's events are no pairs of the workload */
    public SerialRun(TestPlan plan, Workload workload, Optional<Scenario> scenario) {
        this.workload = workload;
        this.client = (RoundClient) workload.client().get();
        this.graph = new RequestGraph(client.requests());
        this.all = new Pairs(graph, plan.seed(), plan.timeLimitSeconds(), plan.faultModel());
        this.hasScenario = scenario.isPresent();
        this.triesAllWrites = plan.faults().firstWrites().contains(ALL_WRITES);
        this.first = hasScenario ? List.of() : all.owed(plan.faults().firstWrites());
        this.lastOfRecordedFirst = scenario.flatMap(
                any -> all.owed(plan.faults().firstWrites()).stream().reduce((earlier, later) -> later));
        if (scenario.isPresent()) {
            PairEvents.check(scenario.get(), graph);
            add(PairEvents.pairsIn(scenario.get()), all.isFirstPass() ? Depth.ALL_HOLDS : Depth.FULL);
        } else {
            add(first, Depth.QUICK);
            add(all.ofTest(), all.isFirstPass() ? Depth.QUICK : Depth.FULL);
        }
    }

    private void add(List<Pair> pairs, Depth depth) {
        pairs.forEach(pair -> tasks.put(pair, new Task(pair, depth, all.obligationOf(pair))));
    }

    private static SerialRun of(TestPlan plan) {
        return new SerialRun(plan, plan.workload().create(plan.forWorkload(new Seed(plan.seed()))), Optional.empty());
    }

    /** The pairs that a test without a scenario tries. */
    public static List<Pair> pairsOf(TestPlan plan) {
        return List.copyOf(of(plan).tasks.keySet());
    }

    /** What the tests of all seeds can observe together. */
    public static List<Obligation> obligationsOf(TestPlan plan) {
        SerialRun run = of(plan);
        Set<Obligation> obligations = new LinkedHashSet<>();
        run.testedRequests().forEach(request -> obligations.add(new Obligation(Obligation.Kind.REQUEST, request)));
        run.all.ranked().forEach(pair -> obligations.add(run.all.obligationOf(pair)));
        run.durableWrites().forEach(write -> obligations.add(RestartTrial.obligationOf(write)));
        return obligations.stream()
                .sorted(Comparator.comparing(Obligation::kind))
                .toList();
    }

    private Stream<String> testedRequests() {
        return graph.requests().values().stream()
                .filter(each -> each.weight() > 0)
                .map(RoundClient.Outline::name);
    }

    private List<String> durableWrites() {
        return graph.writes().stream()
                .map(RoundClient.Outline::name)
                .filter(write ->
                        client.allowsKills() && !client.volatileRequests().contains(write))
                .toList();
    }

    /** Whether any write must survive a restart. */
    public static boolean hasCrashes(TestPlan plan) {
        return !of(plan).durableWrites().isEmpty();
    }

    /** Divides open obligations among tests. If all are open, the batches are those of the first seeds. */
    public static List<List<Obligation>> batches(TestPlan plan, List<Obligation> open) {
        SerialRun run = of(plan);
        return run.all.writesByTest().stream()
                .map(writes -> open.stream()
                        .filter(each ->
                                run.writeFor(each).filter(writes::contains).isPresent())
                        .toList())
                .filter(batch -> !batch.isEmpty())
                .toList();
    }

    private Optional<String> writeFor(Obligation obligation) {
        return switch (obligation.kind()) {
            case REQUEST, SELF_RACE, RESTART ->
                Optional.of(obligation.subject())
                        .filter(graph.requests()::containsKey)
                        .map(graph::writeFor);
            default -> Optional.empty();
        };
    }

    /** The plan of a test that tries a batch before the pairs of its seed. It is the same plan if those include the batch. */
    public static TestPlan tryingFirst(TestPlan plan, List<Obligation> batch) {
        SerialRun run = of(plan);
        List<String> names = batch.stream()
                .flatMap(each -> run.writeFor(each).stream()
                        .map(write ->
                                each.kind() == Obligation.Kind.SELF_RACE ? Pair.of(write, write) : Pair.of(write)))
                .map(Pairs::shortName)
                .distinct()
                .toList();
        return run.all.isFirstPass() && run.tasks.keySet().containsAll(run.all.owed(names))
                ? plan
                : plan.with(TestOption.FIRST_WRITES, String.join(",", names));
    }

    /** Why a test with these faults cannot run. */
    public static Optional<Sentences> problemWith(FaultPlan faults) {
        return faults.kinds().stream()
                .filter(fault -> !FAULTS.contains(fault))
                .findFirst()
                .map(
                        fault -> new Sentences(
                                "The check serial cannot use the fault " + fault.label()
                                        + ", since its serial orders must run without faults",
                                "remove the fault. The check delays messages and kills by itself, and can also aim power-failure"));
    }

    /** The events of the scenario that repeats this test. */
    public List<Event> events() {
        return PairEvents.of(List.copyOf(tasks.keySet()));
    }

    public History execute(Controls controls) throws InterruptedException, TestNode.NodeFailure {
        Actors actors = new Actors(controls, workload);
        Trials trials = begin(controls, actors);
        Consumer<List<Task>> progress = pending -> {
            if (!actors.isSystemDown()) {
                controls.onProgress().accept(observationsBefore(pending));
            }
        };
        // What the hunt still owes comes to its end before another pair can damage the data.
        run(trials, tasks.values().stream().limit(first.size()).toList(), progress);
        run(trials, tasks.values().stream().skip(first.size()).toList(), progress);
        trials.readOldData();
        controls.points()
                .unreadable()
                .forEach((role, protocol) -> warnings.add(
                        "The traffic to %s uses %s and cannot be read, so the check has to guess which messages write."
                                .formatted(role, protocol)));
        return actors.history();
    }

    /** An obligation has not passed while one of its trials is still to come. */
    private List<Observation> observationsBefore(List<Task> pending) {
        List<Obligation> open = pending.stream().map(Task::obligation).toList();
        return observations().stream()
                .filter(each -> each.outcome() != Observation.Outcome.PASSED || !open.contains(each.obligation()))
                .toList();
    }

    /** @param progress takes the tasks that have a trial left */
    private void run(Trials trials, List<Task> group, Consumer<List<Task>> progress) throws InterruptedException {
        List<Task> pending = new ArrayList<>(group);
        List<Task> sinceLastWait = new ArrayList<>();
        for (Task task : group) {
            trials.hold(task);
            sinceLastWait.add(task);
            // A write alone still has its kills.
            if (!task.pair().isSingle()) {
                pending.remove(task);
            }
            progress.accept(pending);
            if (lastOfRecordedFirst.equals(Optional.of(task.pair()))) {
                trials.holdWithLateReads(sinceLastWait);
                sinceLastWait.clear();
            }
        }
        trials.holdWithLateReads(sinceLastWait);
        List<String> writes = group.stream()
                .filter(task -> task.pair().isSingle() || triesAllWrites && first.contains(task.pair()))
                .map(Task::request)
                .distinct()
                .toList();
        for (String request : testedRequests().toList()) {
            if (!hasScenario && writes.contains(graph.writeFor(request))) {
                trials.requireSuccess(request);
            }
        }
        if (client.allowsKills()) {
            trials.restart(writes);
            for (Task task : group) {
                progress.accept(pending);
                if (task.pair().isSingle() || task.pair().hasEqualValues()) {
                    trials.kill(task);
                }
                pending.remove(task);
            }
        }
        progress.accept(List.of());
    }

    /** Runs the control of a hunt in place of the pairs: a few writes whose syncs are ignored, and a power failure. */
    public History executeControl(Controls controls, Runnable ignoreSyncs)
            throws InterruptedException, TestNode.NodeFailure {
        Actors actors = new Actors(controls, workload);
        begin(controls, actors)
                .loseOnPurpose(durableWrites().stream().limit(WRITES_OF_CONTROL).toList(), ignoreSyncs);
        return actors.history();
    }

    /** Runs the rounds of another session in place of the pairs. */
    public History executeUndisturbed(Controls controls, UndisturbedRun rounds)
            throws InterruptedException, TestNode.NodeFailure {
        Actors actors = new Actors(controls, workload);
        rounds.playOn(logIn(controls, actors));
        return actors.history();
    }

    private Rounds logIn(Controls controls, Actors actors) throws InterruptedException, TestNode.NodeFailure {
        Optional<String> error = actors.logIn();
        if (error.isPresent()) {
            throw new TestNode.NodeFailure("", "The test has no verdict, because " + error.get());
        }
        return new Rounds(controls, actors, graph, workload.tolerance().recoveryLimit());
    }

    private Trials begin(Controls controls, Actors actors) throws InterruptedException, TestNode.NodeFailure {
        Rounds test = logIn(controls, actors);
        observations = new Observations(actors::history, controls.onFailure());
        Trials trials = new Trials(test, observations, controls.log()::line);
        trials.learnBackground();
        return trials;
    }

    /** What the test has shown so far. */
    public List<Observation> observations() {
        return observations == null ? List.of() : observations.list();
    }

    /** Says that the test has left pairs to those of other seeds, if it has. */
    public List<String> deferrals() {
        return hasScenario ? List.of() : all.remark(tasks.keySet()).stream().toList();
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
