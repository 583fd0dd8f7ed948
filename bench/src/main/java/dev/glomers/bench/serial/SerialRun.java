package dev.glomers.bench.serial;

import dev.glomers.bench.client.Clients;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.NodeControl;
import dev.glomers.bench.nemesis.Point;
import dev.glomers.bench.nemesis.Points;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import dev.glomers.checkers.text.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The course of a test with the check {@code serial}: it tries the pairs of its seed or its scenario, one after the other. */
public final class SerialRun {
    /** With any other fault, the serial rounds would no longer show what is right. */
    private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.POWER_FAILURE);

    private static final int MAX_NAMED = 4;

    private final Workload workload;
    private final RequestGraph graph;
    private List<Pair> pairs;

    private final PairTrial.Settings settings;
    private final List<String> remarks = new ArrayList<>();
    private final List<String> deferrals = new ArrayList<>();
    private final Map<Pair, Comparison> comparisons = new LinkedHashMap<>();
    private final Map<String, Footprint> footprints = new TreeMap<>();
    private final Map<String, UntriedException> unusable = new TreeMap<>();
    private final Set<Point> background = new LinkedHashSet<>();

    /** The pairs that could not be tried, by the reason. */
    private final Map<String, List<String>> untried = new LinkedHashMap<>();

    /**
     * The parts of a session whose nodes are ready.
     *
     * @param originNanos the time on the event loop that is 0 in the history
     */
    public record Controls(
            TestPlan plan,
            NodeControl cluster,
            Clients clients,
            Points points,
            Interpreter.Worker nemesis,
            Interpreter.OpLog log,
            long originNanos) {}

    /** @throws dev.glomers.bench.scenario.ScenarioException if the scenario's events are no pairs of the workload */
    public SerialRun(TestPlan plan, Workload workload, Optional<Scenario> scenario) {
        this.workload = workload;
        this.graph = graphOf(workload);
        Pairs all = new Pairs(graph, plan.seed(), plan.timeLimitSeconds());
        Depth ofFirstPass = scenario.isEmpty() ? Depth.QUICK : Depth.ALL_HOLDS;
        this.settings = new PairTrial.Settings(
                plan, workload.tolerance().recoveryLimit(), all.isFirstPass() ? ofFirstPass : Depth.FULL);
        if (scenario.isPresent()) {
            PairEvents.check(scenario.get(), graph);
            this.pairs = PairEvents.pairsIn(scenario.get());
        } else {
            this.pairs = all.ofTest();
            all.remark().ifPresent(deferrals::add);
        }
    }

    /** The pairs that a test without a scenario tries. */
    public static List<Pair> pairsOf(TestPlan plan) {
        return allPairs(plan).ofTest();
    }

    /** How many pairs the tests of all seeds have together. */
    public static int countPairs(TestPlan plan) {
        return allPairs(plan).count();
    }

    private static Pairs allPairs(TestPlan plan) {
        Workload workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed())));
        return new Pairs(graphOf(workload), plan.seed(), plan.timeLimitSeconds());
    }

    private static RequestGraph graphOf(Workload workload) {
        return new RequestGraph(((RoundClient) workload.client().get()).requests());
    }

    /** Why a test with these faults cannot run. */
    public static Optional<Sentences> problemWith(FaultPlan faults) {
        return faults.kinds().stream()
                .filter(fault -> !FAULTS.contains(fault))
                .findFirst()
                .map(
                        fault -> new Sentences(
                                "The check serial cannot use the fault " + fault.label()
                                        + ", since its serial rounds must run undisturbed",
                                "remove the fault. The check holds messages and kills by itself, and can also aim power-failure"));
    }

    /** The events of the scenario that repeats this test. */
    public List<Event> events() {
        return PairEvents.of(pairs);
    }

    public History execute(Controls controls) throws InterruptedException, TestNode.NodeFailure {
        Actors actors = new Actors(controls, workload);
        Optional<String> error = actors.logIn();
        if (error.isPresent()) {
            throw new TestNode.NodeFailure("", "The test has no verdict, because " + error.get());
        }
        Rounds test = new Rounds(actors, graph, controls.points());
        learnBackground(test);
        Set<String> failed = new TreeSet<>();
        for (Pair pair : pairs) {
            // A failing test runs several times, and kills are its most expensive part. Later passes try them all the
            // same.
            boolean savesKills = settings.depth() == Depth.QUICK && !failed.isEmpty();
            if (savesKills && pair.isSingle()) {
                leaveOutFrom(pairs.indexOf(pair));
                break;
            }
            try {
                // Another variant would have the same signature.
                if (!failed.contains(pair.name())) {
                    controls.log().line("Trying " + pair);
                    boolean mayKill = !savesKills
                            && actors.sender(Side.A).allowsKills()
                            && comparisons.values().stream().noneMatch(Comparison::losesDataInRestart);
                    if (trial(test, pair).run(mayKill)) {
                        failed.add(pair.name());
                    }
                }
            } catch (UntriedException e) {
                untried.computeIfAbsent(String.valueOf(e.getMessage()), first -> new ArrayList<>())
                        .add(pair.toString());
            }
        }
        if (actors.isSystemDown()) {
            remarks.add("The test ended early, because a node crashed, or did not become ready after a kill.");
        }
        return actors.history();
    }

    private void leaveOutFrom(int index) {
        List<String> names = pairs.stream().skip(index).map(Pair::toString).toList();
        deferrals.add(didNotTry(names, "the test had failed already"));
        pairs = pairs.subList(0, index);
    }

    private void learnBackground(Rounds test) throws InterruptedException {
        // What the nodes do once after their start is no polling.
        test.actors.sleep(Duration.ofSeconds(1).toNanos());
        test.points.watch(passage -> background.add(passage.point().withOccurrence(1)));
        test.actors.sleep(Survey.LONGEST_SETTLE_NANOS);
        test.points.stopWatching();
    }

    private PairTrial trial(Rounds test, Pair pair) throws InterruptedException, UntriedException {
        List<Footprint> ofPair = new ArrayList<>();
        for (String request : pair.requests()) {
            ofPair.add(footprint(test, request));
        }
        return new PairTrial(test, pair, ofPair, comparisons.computeIfAbsent(pair, Comparison::new), settings);
    }

    private Footprint footprint(Rounds test, String request) throws InterruptedException, UntriedException {
        if (unusable.containsKey(request)) {
            throw unusable.get(request);
        }
        if (!footprints.containsKey(request)) {
            try {
                Comparison alone = comparisons.computeIfAbsent(Pair.of(request), Comparison::new);
                footprints.put(request, new Survey(test, request, alone, background, settings.depth()).run());
            } catch (UntriedException e) {
                unusable.put(request, e);
                throw e;
            }
        }
        return Objects.requireNonNull(footprints.get(request));
    }

    /** Says which pairs the test has left to those of other seeds. */
    public List<String> deferrals() {
        return List.copyOf(deferrals);
    }

    /** What could not be tried, and what deserves attention although it fails no test. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        untried.forEach((reason, names) -> warnings.add(didNotTry(names, reason)));
        comparisons.values().forEach(comparison -> comparison.statusWarning().ifPresent(warnings::add));
        List<String> forgetful = comparisons.values().stream()
                .flatMap(comparison -> comparison.changedByRestart().stream())
                .map(Field::read)
                .distinct()
                .toList();
        if (!forgetful.isEmpty()) {
            warnings.add(
                    "A restart changed the result of " + some(forgetful)
                            + " even long after the last write, so the test says little about crashes.\nHint: if this data need not be durable, write check: {serial: {kills: false}}.");
        }
        warnings.addAll(remarks);
        return warnings;
    }

    private static String didNotTry(List<String> pairs, String reason) {
        return Sentences.sentence("Did not try " + some(pairs) + ", because " + reason);
    }

    private static String some(List<String> names) {
        return names.size() <= MAX_NAMED
                ? Enumeration.and(names)
                : String.join(", ", names.subList(0, MAX_NAMED)) + " and " + (names.size() - MAX_NAMED) + " more";
    }
}
