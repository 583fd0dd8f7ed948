package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.ParallelTests;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.OpRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The smallest run so far that fails in the same way as the first. It runs several candidates at a time, and continues
 * with the first in the list that still fails, not with the fastest. Candidates after that one do not
 * count as trials. So neither the result nor the number of trials depends on the number of cores.
 */
final class SmallestRun {
    /** At least this many trials of nodes in this JVM lie between two checks of the time. */
    private static final int MIN_BATCH_SIZE = 4;

    /** The number of candidates for each step, after which other seeds are tried. */
    private static final int CANDIDATES_PER_STEP = 8;

    /** With this number of ops or fewer, no other seeds are tried. */
    private static final int FEW_OPS = 5;

    /** How many other seeds to try when nothing else makes the run smaller: at first, and in the end. */
    private static final int OTHER_SEEDS = 3;

    private static final int MAX_OTHER_SEEDS = 100;

    /** How many random sketches to try in each round of the search. */
    private static final int SKETCHES = 256;

    /** Processes take a hundred times as long to start as nodes in this JVM. */
    private static final int SKETCHES_OF_PROCESSES = 8;

    private final FailureKind kind;
    private final QuietEnding quietEnding;
    private final OpRule rule;
    private final Predicate<ScenarioRun> isEligible;
    private final Predicate<ShrinkTrial> fails;
    private final Control control;
    private final Set<ScenarioRun> passed = new LinkedHashSet<>();

    private ScenarioRun smallest;
    private ShrinkTrial evidence;
    private Optional<ShrinkTrial> lastPassed = Optional.empty();
    private boolean isHasty;
    private int trials;
    private int otherSeeds;

    /**
     * How the caller follows and limits the search.
     *
     * @param onSmaller gets each smaller run that fails
     * @param onTrials gets the number of trials so far, before each batch
     * @param hasBudget whether to begin another trial after this number of them
     * @param isCancelled whether to abandon even the trials that are running
     */
    record Control(
            Consumer<ScenarioRun> onSmaller,
            IntConsumer onTrials,
            IntPredicate hasBudget,
            BooleanSupplier isCancelled,
            int trialsAtOnce) {
        boolean isStopped() {
            return isCancelled.getAsBoolean() || Thread.currentThread().isInterrupted();
        }

        /** Runs tests outside the budget. Empty if the search is stopped before they end. */
        <T> Optional<T> await(Supplier<T> tests) {
            List<T> result = new ArrayList<>();
            int first = ParallelTests.first(List.of(tests), 1, only -> result.add(only.get()), this::isStopped);
            return first < 0 ? Optional.empty() : Optional.of(result.get(0));
        }
    }

    /**
     * @param evidence the trial of the first run
     * @param isEligible whether a run may replace the first; the others are not tried
     * @param fails runs a trial, and says whether it fails in the same way as the first
     */
    SmallestRun(
            ScenarioRun first,
            ShrinkTrial evidence,
            FailureKind kind,
            QuietEnding quietEnding,
            Predicate<ScenarioRun> isEligible,
            Predicate<ShrinkTrial> fails,
            Control control) {
        TestPlan plan = first.plan();
        this.smallest = first;
        this.evidence = evidence;
        this.kind = kind;
        this.quietEnding = quietEnding;
        this.rule =
                plan.workload().create(plan.forWorkload(new Seed(plan.seed()))).rule();
        this.isEligible = isEligible;
        this.fails = fails;
        this.control = control;
    }

    /** The number of trials that keep all cores busy. On the wall clock, nodes mostly wait. */
    static int onAllCores(TestPlan plan) {
        return plan.clock() == Clock.REAL
                ? MIN_BATCH_SIZE
                : Runtime.getRuntime().availableProcessors();
    }

    ScenarioRun get() {
        return smallest;
    }

    /** The trial in which the smallest run has failed. */
    ShrinkTrial evidence() {
        return evidence;
    }

    /** The events of the smallest run, ranked for one of its findings. */
    RankedEvents ranked(int finding) {
        Timeline timeline = new Timeline(smallest, evidence.history(), rule, quietEnding);
        return new RankedEvents(timeline, evidence, kind.signature(), quietEnding, finding);
    }

    /** The first trial of the last {@link #take}, if it has passed. */
    Optional<ShrinkTrial> lastPassed() {
        return lastPassed;
    }

    Control control() {
        return control;
    }

    /** See {@link SessionSetup#shortenRecovery}. */
    void setHasty(boolean hasty) {
        isHasty = hasty;
    }

    int trials() {
        return trials;
    }

    boolean continues() {
        return !control.isStopped() && control.hasBudget().test(trials);
    }

    /** Runs the smallest run again, outside the budget. Returns whether it fails in this sense. */
    boolean repeat(Predicate<ShrinkTrial> failsAgain) {
        return repeat(new ShrinkTrial(smallest, false), failsAgain);
    }

    /** The same for a trial that stands for the smallest run. */
    boolean repeat(ShrinkTrial trial, Predicate<ShrinkTrial> failsAgain) {
        boolean hasFailed = control.await(() -> failsAgain.test(trial)).orElse(false);
        evidence = hasFailed ? trial : evidence;
        return hasFailed;
    }

    private boolean failsAlike(ShrinkTrial trial) {
        try {
            return fails.test(trial);
        } catch (ScenarioException e) {
            return false; // the scenario names a node or client that was removed
        }
    }

    /** Continues with the first of these runs that still fails. Returns its index, or -1. */
    int take(Stream<ScenarioRun> candidates) {
        lastPassed = Optional.empty();
        List<ScenarioRun> all = continues() ? candidates.toList() : List.of();
        List<ScenarioRun> untried = all.stream()
                .filter(run -> !run.equals(smallest) && !passed.contains(run))
                .distinct()
                .filter(isEligible)
                .toList();
        int batchSize = smallest.plan().hasProcesses()
                ? control.trialsAtOnce()
                : Math.max(MIN_BATCH_SIZE, control.trialsAtOnce());
        int from = 0;
        while (from < untried.size() && continues()) {
            control.onTrials().accept(trials);
            int size = 1;
            while (size < batchSize
                    && from + size < untried.size()
                    && control.hasBudget().test(trials + size)) {
                size++;
            }
            List<ScenarioRun> some = untried.subList(from, from + size);
            List<ShrinkTrial> batch =
                    some.stream().map(run -> new ShrinkTrial(run, isHasty)).toList();
            int first = ParallelTests.first(batch, control.trialsAtOnce(), this::failsAlike, control::isStopped);
            if (first < 0 && control.isStopped()) {
                break;
            }
            trials += first < 0 ? size : first + 1;
            passed.addAll(some.subList(0, first < 0 ? size : first));
            if (first >= 0) {
                accept(some.get(first), batch.get(first));
                return all.indexOf(some.get(first));
            }
            lastPassed = from == 0 ? Optional.of(batch.get(0)).filter(ShrinkTrial::hasEnded) : lastPassed;
            from += size;
        }
        return -1;
    }

    /** Also removes the lines that had no effect. On the wall clock, they may have one the next time. */
    private void accept(ScenarioRun run, ShrinkTrial trial) {
        ScenarioRun tidied = new ScenarioRun(run.plan(), trial.effectiveScenario());
        returnTo(run.plan().clock() == Clock.VIRTUAL && isEligible.test(tidied) ? tidied : run, trial);
    }

    /** Continues with a run that has failed in this trial. */
    void returnTo(ScenarioRun run, ShrinkTrial itsTrial) {
        smallest = run;
        evidence = itsTrial;
        control.onSmaller().accept(smallest);
    }

    boolean takeAny(Stream<ScenarioRun> candidates) {
        return take(candidates) >= 0;
    }

    /** Whether other seeds, which give the messages other delays, can make the run smaller. */
    boolean benefitsFromOtherSeeds() {
        return smallest.ops() > FEW_OPS && smallest.plan().clock() != Clock.REAL;
    }

    int sketchesPerRound() {
        return smallest.plan().hasProcesses() ? SKETCHES_OF_PROCESSES : SKETCHES;
    }

    /** Allows more seeds if that can help. Returns whether it did. */
    boolean allowMoreSeeds() {
        int more = otherSeeds == 0 || smallest.plan().hasProcesses() ? OTHER_SEEDS : MAX_OTHER_SEEDS;
        boolean isMore = benefitsFromOtherSeeds() && otherSeeds < more;
        otherSeeds = isMore ? more : otherSeeds;
        return isMore;
    }

    /** First tries to remove all of a list, then halves, quarters, and so on. See {@link #bisect}. */
    <T> void reduce(List<T> all, Function<List<T>, ScenarioRun> with, int maxParts) {
        reduce(all, with, all.size(), maxParts);
    }

    /**
     * Tries to remove halves of a list that is probably needed in part, then quarters, and so on.
     *
     * @param maxParts ends the search when what is left would be split into more parts than this
     */
    <T> void bisect(List<T> all, Function<List<T>, ScenarioRun> with, int maxParts) {
        reduce(all, with, (all.size() + 1) / 2, maxParts);
    }

    private <T> void reduce(List<T> all, Function<List<T>, ScenarioRun> with, int firstSize, int maxParts) {
        List<T> left = all;
        for (int size = firstSize;
                size >= Math.max(1, left.size() / maxParts);
                size = half(Math.min(size, left.size()))) {
            int from = 0;
            while (from < left.size() && continues()) {
                List<List<T>> shorter = new ArrayList<>();
                // Without other seeds, the size of a step does not change the result, so it can fill all cores.
                int step = Math.max(CANDIDATES_PER_STEP, otherSeeds == 0 ? control.trialsAtOnce() : 0);
                for (int at = from; at < left.size() && shorter.size() < step; at += size) {
                    List<T> rest = new ArrayList<>(left.subList(0, at));
                    rest.addAll(left.subList(Math.min(at + size, left.size()), left.size()));
                    shorter.add(rest);
                }
                int taken = -1;
                long seed = smallest.plan().seed();
                for (int i = 0;
                        taken < 0 && continues() && (i == 0 || i <= otherSeeds && benefitsFromOtherSeeds());
                        i++) {
                    // Removing an op can change the leader and the delays, so the failure may need another seed.
                    long other = seed + i;
                    taken = take(shorter.stream().map(rest -> with.apply(rest).withSeed(other)));
                }
                left = taken < 0 ? left : shorter.get(taken);
                from += size * (taken < 0 ? shorter.size() : taken);
            }
        }
    }

    /** Rounds up, so that two parts cover a list. Half of 1 is 0. */
    private static int half(int size) {
        return size == 1 ? 0 : (size + 1) / 2;
    }
}
