package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.FailureKind;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.session.recording.Recording;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes a failing run smaller: with fewer nodes, ops, faults, clients and delayed messages, and in less time. The run
 * must still fail in the same way. It removes large parts first, after Zeller and Hildebrandt, <em>Simplifying and
 * Isolating Failure-Inducing Input</em> (TSE 2002). This class decides which of the {@link Passes} comes next, and
 * {@link SmallestRun} whether the rest fails.
 */
public final class Shrinking {
    private final FailureCriterion criterion;
    private final boolean isExpensive;
    private final FailureKind kind;
    private final QuietEnding quietEnding;
    private final OriginalRun original;

    /** Whether the first run corrupts only a minority of the nodes. Correct nodes may fail if a majority is corrupt. */
    private final boolean corruptsMinority;
    /** The functions of the ops before the run was shrunk, with their numbers of steps. */
    private final Set<List<Object>> forms = new LinkedHashSet<>();

    private final SmallestRun smallest;
    private final Passes passes;

    /** Whether trials give servers only seconds to settle. Minutes would take most of each trial's CPU time. */
    private volatile boolean isHasty;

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
        this(plan, scenario, criterion, progress, continues, plan.hasProcesses());
    }

    /** @param isExpensive whether to save trials, as for processes, at the risk of a larger result */
    public Shrinking(
            TestPlan plan,
            Optional<Scenario> scenario,
            FailureCriterion criterion,
            Consumer<ScenarioRun> progress,
            IntPredicate continues,
            boolean isExpensive) {
        FailureKind found;
        TestResult result;
        Recording recording = new Recording().withDelays();
        int runs = 0;
        do {
            result = Session.run(plan, scenario, recording);
            found = criterion.judge().apply(result);
            runs++;
        } while (!found.isFailure() && runs < criterion.runs());
        this.criterion = criterion;
        this.isExpensive = isExpensive;
        this.kind = found;
        this.original = new OriginalRun(plan, result, recording);
        Scenario decided = recording.scenario();
        this.quietEnding = QuietEnding.of(kind, decided.events(), plan.clock());
        // Correct nodes may reject all ops of a small scenario, so availability only counts if it is the failure.
        ScenarioRun first =
                new ScenarioRun(kind.isOfAnswers() ? plan.with(TestOption.AVAILABILITY, "") : plan, decided);
        decided.events().forEach(event -> forms.add(form(event)));
        this.corruptsMinority = DiskFaultShrinking.corruptsOnlyMinority(first);
        this.smallest = new SmallestRun(first, this::isEligible, this::fails, progress, continues, isExpensive);
        this.passes = new Passes(original, kind, quietEnding, smallest, isExpensive);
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

    private boolean fails(ScenarioRun run) {
        if (!isHasty) {
            return criterion.isMetBy(kind, run);
        }
        return criterion.isMetBy(kind, run, new SessionObserver() {
            @Override
            public void prepare(SessionSetup setup) {
                setup.shortenRecovery();
            }
        });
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
        return (int) IntStream.range(0, runs)
                .filter(run -> kind.isShownBy(criterion.judge().apply(smallest().play())))
                .count();
    }

    /** Before each batch of trials, the listener gets the number of trials so far. */
    void reportTrialsTo(IntConsumer listener) {
        smallest.reportTrialsTo(listener);
    }

    public int trials() {
        return smallest.trials();
    }

    public ScenarioRun smallest() {
        return smallest.get();
    }

    /** Shrinks the run until nothing more can be removed, or until it is stopped. */
    public ScenarioRun run() {
        ScenarioRun first = smallest();
        isHasty = first.plan().hasServers() && first.plan().clock() == TestPlan.Clock.VIRTUAL && kind.isOfAnswers();
        reduce(first);
        if (isHasty) {
            isHasty = false;
            if (!smallest().equals(first) && !smallest.failsAlike(smallest())) {
                // What is left is only late, so the search has to wait as long as the test does.
                smallest.returnTo(first);
                reduce(first);
            }
        }
        return smallest();
    }

    private void reduce(ScenarioRun first) {
        if (isExpensive) {
            reduceWithFewTrials();
            // A large step can remove the ops of the simplest violation, and leave those of a longer one.
            if (!smallest.hasFewOps() && smallest.continues()) {
                smallest.searchAgain(first, this::reduceThoroughly);
            }
        } else {
            reduceThoroughly();
        }
        apply(smallest::tidy, passes::turnOffPreemptions);
    }

    private static void apply(Runnable... passes) {
        Stream.of(passes).forEach(Runnable::run);
    }

    /** Takes large steps first, removes events before it simplifies times and delays, and rarely tries other seeds. */
    private void reduceWithFewTrials() {
        LargeSteps steps = new LargeSteps(original, quietEnding, smallest);
        apply(
                steps::keepBlamedOps,
                passes::keepTcpDataWhole,
                steps::cutEnd,
                passes::keepRequestsToOneNode,
                steps::keepBlamedKeys,
                passes::removeFaults,
                steps::simplifyDelays,
                steps::cutBeginning,
                steps::removeBystanders,
                passes::shortenRealPauses,
                passes::removeParts);
        boolean isSmaller = true;
        while (isSmaller && smallest.continues()) {
            String before = smallest().size();
            // With simpler times and delays, more parts may be unnecessary.
            apply(
                    passes::simplifyDiskFaults,
                    passes::removeDelaysInGroups,
                    passes::shortenPauses,
                    passes::removeEachDelay,
                    passes::removeParts);
            isSmaller = !before.equals(smallest().size());
        }
    }

    private void reduceThoroughly() {
        apply(
                passes::keepRequestsToOneNode,
                passes::keepBlamedOps,
                passes::keepTcpDataWhole,
                passes::cutAfterFailure,
                passes::removeFaults,
                passes::selectMessagesByTime,
                passes::startSooner);
        ScenarioRun before;
        do {
            before = smallest();
            apply(
                    passes::trySamples,
                    passes::removeNodes,
                    passes::removeKeys,
                    passes::removeDelaysInGroups,
                    passes::simplifyDiskFaults,
                    passes::removeEvents,
                    passes::removeSteps,
                    passes::removeIdleClients,
                    passes::shortenPauses);
            if (before.equals(smallest())) {
                passes.removeEachDelay();
            }
        } while ((!before.equals(smallest()) || smallest.allowMoreSeeds()) && smallest.continues());
    }
}
