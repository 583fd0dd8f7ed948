package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.explain.causes.MessageCauses;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.serial.PairEvents;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.warning.UnsentValues;
import dev.glomers.wire.ErrorCode;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Makes a failing run smaller: with fewer nodes, ops, faults, clients and delayed messages, and in less time. The run
 * must still fail in the same way.
 *
 * <p>Any change to a long test moves everything after it, and the failure usually vanishes. So the search first hunts
 * for the failure among short {@link Sketches} of the events around the anomaly. The {@link Passes} then remove parts of
 * the result, after Zeller and Hildebrandt, <em>Simplifying and Isolating Failure-Inducing Input</em> (TSE 2002). This
 * class decides what is tried next, and {@link SmallestRun} whether it fails.
 */
public final class Shrinking {
    /** How many random sketches follow the planned ones, before the first long trial. */
    private static final int FIRST_SKETCHES = 4;

    /** When nothing else makes the run smaller, the random sketches of this many rounds are tried. */
    private static final int LAST_ROUNDS = 3;

    /** A run with more events is too long to explain its preemptions. */
    private static final int MAX_EXPLAINED_EVENTS = 50;

    /** Two nodes are usually one server and its adapter. */
    private static final int MIN_CLUSTER_NODES = 3;

    private final FailureKind kind;
    private final Predicate<ShrinkTrial> failsOnce;
    private final ShrinkTrial original;
    private final QuietEnding quietEnding;

    /** Whether the first run corrupts only a minority of the nodes. Correct nodes may fail if a majority is corrupt. */
    private final boolean corruptsMinority;

    private final boolean isOnlyRefused;
    /** The functions of the ops before the run was shrunk, with their numbers of steps. */
    private final Set<List<Object>> forms = new LinkedHashSet<>();

    private final SmallestRun smallest;
    private final Sketches sketches;
    private final Excerpt excerpt;
    private final Passes passes;
    private boolean isConfirmed;
    private boolean isComplete;

    /**
     * Runs a test until it fails: once in virtual time, and several times in real time.
     *
     * @param scenario empty if the seed decides everything
     * @param criterion decides whether a run fails
     * @param progress gets each smaller run that fails
     * @param continues whether to continue after this number of trials; asked before each step
     */
    public Shrinking(
            TestPlan plan,
            Optional<Scenario> scenario,
            FailureCriterion criterion,
            Consumer<ScenarioRun> progress,
            IntPredicate continues) {
        this(
                plan,
                scenario,
                criterion,
                new SmallestRun.Control(progress, trials -> {}, continues, () -> false, SmallestRun.onAllCores(plan)));
    }

    Shrinking(TestPlan plan, Optional<Scenario> scenario, FailureCriterion criterion, SmallestRun.Control control) {
        ShrinkTrial trial = new ShrinkTrial(plan, scenario, false);
        FailureKind found = FailureKind.NONE;
        for (int runs = 0; runs < criterion.runs() && !found.isFailure(); runs++) {
            found = criterion.judge().apply(control.await(trial::play).orElseThrow(Shrinking::interrupted));
        }
        this.kind = found;
        this.original = trial;
        Scenario script = trial.script();
        this.quietEnding = QuietEnding.of(kind, script.events(), plan.clock());
        // Correct nodes may reject all ops of a small scenario, so availability only counts if it is the failure.
        ScenarioRun first = new ScenarioRun(kind.isOfAnswers() ? plan.with(TestOption.AVAILABILITY, "") : plan, script);
        script.events().forEach(event -> forms.add(form(event)));
        this.corruptsMinority = DiskFaultShrinking.corruptsOnlyMinority(first);
        this.isOnlyRefused = isOnlyRefused(kind, trial.result());
        this.smallest = new SmallestRun(
                first,
                trial,
                kind,
                quietEnding,
                this::isEligible,
                next -> criterion.isMetBy(kind, next::play),
                control);
        this.sketches = new Sketches(smallest);
        this.excerpt = new Excerpt(smallest);
        this.passes = new Passes(quietEnding, smallest);
        this.failsOnce = next -> criterion.once().isMetBy(kind, next::play);
    }

    /**
     * Whether nothing is wrong but that the nodes refused all ops of some kind. No smaller test can show that, since a
     * correct node refuses single ops too, such as a cas of a missing key, or a request before an election.
     */
    private static boolean isOnlyRefused(FailureKind kind, TestResult result) {
        return kind.isOnlyMissingReplies()
                && result.anomalies().stream()
                        .filter(anomaly -> anomaly.kind().equals(StatsChecker.NEVER_SUCCEEDED))
                        .flatMap(anomaly -> anomaly.ops().stream())
                        .anyMatch(op -> op.type() == OpType.FAIL && !Timeouts.timedOut(op) && !isUnsupported(op));
    }

    /** No correct node answers a request of its workload with this error, so one op is enough to show it. */
    private static boolean isUnsupported(Op failure) {
        return failure.extra().get(Keyword.of("error")) instanceof List<?> nameAndText
                && nameAndText.contains(Keyword.of(ErrorCode.NOT_SUPPORTED.label()));
    }

    private static UncheckedIOException interrupted() {
        return new UncheckedIOException(new InterruptedIOException("stopped during the original test"));
    }

    /**
     * Whether a smaller run keeps the events without which its failure would mean something else. Every candidate
     * passes through this method, so add any rule about events that must stay here.
     */
    private boolean isEligible(ScenarioRun run) {
        List<Event> events = run.scenario().events();
        // Without events, the test would make its usual ops.
        return !events.stream().allMatch(Event::isPreemption)
                && quietEnding.isIn(events)
                && hasWholeValues(run)
                && (!corruptsMinority || DiskFaultShrinking.corruptsOnlyMinority(run));
    }

    private static List<Object> form(Event event) {
        return List.of(event.f(), OpSteps.steps(event).size());
    }

    /** A workload in YAML generates complete values, and may be unable to send a part of one. */
    private boolean hasWholeValues(ScenarioRun run) {
        return run.plan().workload().definition().isEmpty()
                || run.scenario().events().stream().allMatch(event -> event.isFault() || forms.contains(form(event)));
    }

    /** Describes the kind of failure. Empty if the test does not fail. */
    public Optional<String> failure() {
        return kind.isFailure() ? Optional.of(kind.toString()) : Optional.empty();
    }

    FailureKind kind() {
        return kind;
    }

    /** Repeats the smallest run, and returns how often it fails in the same way. */
    public int failsAgain(int runs) {
        if (isConfirmed) {
            return runs;
        }
        // In a scenario, refused ops are no failure if other ops succeed. So only the test itself can show them again.
        return (int) IntStream.range(0, runs)
                .filter(run ->
                        isOnlyRefused ? smallest.repeat(original.again(), failsOnce) : smallest.repeat(failsOnce))
                .count();
    }

    public int trials() {
        return smallest.trials();
    }

    /** Whether the search has ended because nothing more could be removed. */
    boolean isComplete() {
        return isComplete;
    }

    public ScenarioRun smallest() {
        return smallest.get();
    }

    /** How the smallest run has ended. */
    TestResult result() {
        return smallest.evidence().result();
    }

    /** The diagram of the smallest run, which needs no further run. */
    Spacetime picture() {
        return smallest.evidence().picture();
    }

    /** What the messages of the smallest run show. Neither a changed value nor those of a muted node can be followed. */
    List<String> explain(Spacetime picture) {
        if (isOnlyRefused) {
            return List.of(
                    "This test cannot be shrunk, because a correct node may refuse each op of a short one too."
                            + " For that reason, its scenario may not show the failure. To check a fix, repeat the whole test.");
        }
        boolean isTraceable = result().history().flatMap(UnsentValues::remark).isEmpty()
                && result().evidence().muted().isEmpty();
        if (!isTraceable) {
            return List.of();
        }
        List<String> causes = result()
                .scene()
                .flatMap(scene -> MessageCauses.find(
                        scene,
                        picture.journal(),
                        result().anomalies(),
                        result().evidence().areServers()))
                .stream()
                .toList();
        return causes.isEmpty() ? picture.stories().stream().limit(1).toList() : causes;
    }

    /** Names the preemptions that the failure needs. That costs a run without each of them. */
    List<String> explainPreemptions() {
        return smallest().scenario().hasPreemptions()
                        && smallest().scenario().events().size() <= MAX_EXPLAINED_EVENTS
                ? smallest.control()
                        .await(smallest.evidence()::explainPreemptions)
                        .orElse(List.of())
                : List.of();
    }

    /** Shrinks the run until nothing more can be removed, or until it is stopped. */
    public ScenarioRun run() {
        ScenarioRun first = smallest();
        if (isOnlyRefused) {
            isComplete = true;
            return first;
        }
        if (first.plan().workload().sendsPairs()) {
            reducePairs(first);
            return smallest();
        }
        // Trials give servers only seconds to settle. Minutes would take most of each trial's CPU time.
        boolean isHasty = first.plan().hasServers() && first.plan().clock() == Clock.VIRTUAL && kind.isOfAnswers();
        smallest.setHasty(isHasty);
        reduce();
        smallest.setHasty(false);
        if (isHasty && !smallest().equals(first)) {
            isConfirmed = smallest.repeat(failsOnce);
            if (!isConfirmed && !smallest.control().isStopped()) {
                // What is left is only late, so the search has to wait as long as the test does.
                smallest.returnTo(first, original);
                reduce();
            }
        }
        return smallest();
    }

    /** Pairs have resources of their own, so the one that has failed is nearly always enough. */
    private void reducePairs(ScenarioRun first) {
        Function<List<Pair>, ScenarioRun> with = pairs -> first.with(PairEvents.of(pairs));
        smallest.takeAny(original.result().anomalies().stream()
                .filter(anomaly -> FailureKind.signaturesOf(anomaly).contains(kind.signature()))
                .flatMap(anomaly -> anomaly.subject(RoundPlan.class).stream())
                .map(round -> with.apply(List.of(round.pair()))));
        // Each run repeats its failing round by itself.
        isConfirmed = first.plan().clock() == Clock.VIRTUAL;
        smallest.bisect(PairEvents.pairsIn(smallest().scenario()), with, Integer.MAX_VALUE);
        isComplete = PairEvents.pairsIn(smallest().scenario()).size() == 1 || smallest.continues();
    }

    /** Such a run gets so few trials that its budget may end before the passes begin. */
    private boolean isLongRunOfCluster() {
        TestPlan plan = smallest().plan();
        return plan.hasServers()
                && plan.nodes().size() >= MIN_CLUSTER_NODES
                && !smallest().isReadable();
    }

    private void cutCoarsely() {
        passes.cutEarlyEnd();
        new LastFault(smallest).isolate();
        if (isLongRunOfCluster()) {
            excerpt.trimEnd();
            excerpt.trimBeginning();
        }
    }

    /** The steps that remove most for each trial come first, since the budget may end after any of them. */
    private void reduce() {
        if (isLongRunOfCluster()) {
            excerpt.closeIdleGaps();
        }
        if (!smallest.ranked(0).isLocated()) {
            passes.cutEnd();
        }
        if (!sketches.tryPlanned(this::cutCoarsely)
                && !sketches.tryRandom(smallest().isReadable() ? 0 : FIRST_SKETCHES)) {
            passes.cutEnd();
        }
        ScenarioRun before;
        do {
            before = smallest();
            passes.simplifyDelays();
            passes.removeBystanders();
            if (!smallest().isReadable() && sketches.tryRandom(smallest.sketchesPerRound())) {
                continue;
            }
            passes.removeParts();
            passes.simplify();
            if (before.equals(smallest())) {
                passes.removeEachDelay();
            }
            if (before.equals(smallest()) && smallest.benefitsFromOtherSeeds()) {
                sketches.tryRandom(LAST_ROUNDS * smallest.sketchesPerRound());
            }
        } while ((!before.equals(smallest()) || smallest.allowMoreSeeds()) && smallest.continues());
        passes.turnOffPreemptions();
        isComplete = smallest.continues();
    }
}
