package dev.glomers.bench.serial;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TcpGate;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.serial.Pair;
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
public final class SerialRun implements PairRun {
    /** A few writes are enough to show whether the workload notices a loss. */
    private static final int WRITES_OF_CONTROL = 3;

    private final TestPlan plan;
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

    /** @throws dev.glomers.bench.scenario.ScenarioException if the scenario's events are no pairs of the workload */
    public SerialRun(TestPlan plan, Workload workload, Optional<Scenario> scenario) {
        this.plan = plan;
        this.workload = workload;
        this.client = (RoundClient) workload.client().get();
        this.graph = new RequestGraph(client.requests());
        this.all = new Pairs(graph, plan.seed(), plan.timeLimitSeconds());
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

    /** The pairs that a test without a scenario tries. */
    public static List<Pair> pairsOf(TestPlan plan) {
        Workload workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed())));
        return List.copyOf(new SerialRun(plan, workload, Optional.empty()).tasks.keySet());
    }

    @Override
    public TcpGate gate(EventLoop loop, Points points) {
        return new QuickCommits(loop, points);
    }

    @Override
    public List<Obligation> obligations() {
        Set<Obligation> obligations = new LinkedHashSet<>();
        testedRequests().forEach(request -> obligations.add(new Obligation(Obligation.Kind.REQUEST, request)));
        all.ranked().forEach(pair -> obligations.add(all.obligationOf(pair)));
        durableWrites().forEach(write -> obligations.add(RestartTrial.obligationOf(write)));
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

    @Override
    public boolean hasCrashes() {
        return !durableWrites().isEmpty();
    }

    @Override
    public List<List<Obligation>> batches(List<Obligation> open) {
        return all.writesByTest().stream()
                .map(writes -> open.stream()
                        .filter(each -> writeFor(each).filter(writes::contains).isPresent())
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

    @Override
    public TestPlan tryingFirst(List<Obligation> batch) {
        List<String> names = batch.stream()
                .flatMap(each -> writeFor(each).stream()
                        .map(write ->
                                each.kind() == Obligation.Kind.SELF_RACE ? Pair.of(write, write) : Pair.of(write)))
                .map(Pairs::shortName)
                .distinct()
                .toList();
        return all.isFirstPass() && tasks.keySet().containsAll(all.owed(names))
                ? plan
                : plan.with(TestOption.FIRST_WRITES, String.join(",", names));
    }

    @Override
    public List<Event> events() {
        return PairEvents.of(List.copyOf(tasks.keySet()));
    }

    @Override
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

    @Override
    public History executeControl(Controls controls, Runnable ignoreSyncs)
            throws InterruptedException, TestNode.NodeFailure {
        Actors actors = new Actors(controls, workload);
        begin(controls, actors)
                .loseOnPurpose(durableWrites().stream().limit(WRITES_OF_CONTROL).toList(), ignoreSyncs);
        return actors.history();
    }

    /** Runs the rounds of another session in place of the pairs. */
    History executeUndisturbed(Controls controls, UndisturbedRun rounds)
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

    @Override
    public List<Observation> observations() {
        return observations == null ? List.of() : observations.list();
    }

    @Override
    public List<String> deferrals() {
        return hasScenario ? List.of() : all.remark(tasks.keySet()).stream().toList();
    }

    @Override
    public List<String> warnings() {
        return List.copyOf(warnings);
    }
}
