package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.ParallelTests;
import dev.glomers.bench.scenario.ScenarioException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The smallest run so far that fails in the same way as the first. It runs several candidates at a time, and continues
 * with the first in the list that still fails, not with the fastest. Candidates after that one do not
 * count as trials. So neither the result nor the number of trials depends on the number of cores.
 */
final class SmallestRun {
    /** At least this many runs lie between two checks of the time. */
    private static final int MIN_BATCH_SIZE = 4;

    /** The number of candidates for each step, after which other seeds are tried. */
    private static final int CANDIDATES_PER_STEP = 8;

    /** With this number of ops or fewer, no other seeds are tried. */
    private static final int FEW_OPS = 5;

    /** How many other seeds to try at first, and when nothing else makes the run smaller. */
    private static final int OTHER_SEEDS = 3;

    private static final int MAX_OTHER_SEEDS = 100;
    private static final int MAX_OTHER_SEEDS_OF_PROCESSES = 3;

    private final Predicate<ScenarioRun> isEligible;
    private final Predicate<ScenarioRun> fails;
    private final Consumer<ScenarioRun> progress;
    private final IntPredicate continues;
    private final boolean isExpensive;
    private final Set<ScenarioRun> passed = new LinkedHashSet<>();

    private ScenarioRun smallest;
    private @Nullable ScenarioRun lastTidied;

    /** During a second search, the number of ops that the first one has left. */
    private long opsToBeat = Long.MAX_VALUE;

    private IntConsumer onTrials = count -> {};
    private int trials;
    private int otherSeeds;

    /**
     * @param isEligible whether a run may replace the first; the others are not tried
     * @param fails whether a run fails in the same way as the first
     * @param progress gets each smaller run that fails
     * @param continues whether to continue after this number of trials
     */
    SmallestRun(
            ScenarioRun first,
            Predicate<ScenarioRun> isEligible,
            Predicate<ScenarioRun> fails,
            Consumer<ScenarioRun> progress,
            IntPredicate continues,
            boolean isExpensive) {
        this.isEligible = isEligible;
        this.smallest = first;
        this.fails = fails;
        this.progress = progress;
        this.continues = continues;
        this.isExpensive = isExpensive;
        this.otherSeeds = isExpensive ? 0 : OTHER_SEEDS;
    }

    ScenarioRun get() {
        return smallest;
    }

    void reportTrialsTo(IntConsumer listener) {
        onTrials = listener;
    }

    int trials() {
        return trials;
    }

    boolean continues() {
        return continues.test(trials);
    }

    boolean failsAlike(ScenarioRun run) {
        try {
            return fails.test(run);
        } catch (ScenarioException e) {
            return false; // the scenario names a node or client that was removed
        } catch (UncheckedIOException e) {
            if (Thread.currentThread().isInterrupted()) {
                return false; // the search was stopped
            }
            throw e;
        }
    }

    /** Continues with the first of these runs that still fails. Returns its index, or -1. */
    int take(Stream<ScenarioRun> candidates) {
        List<ScenarioRun> all = candidates.toList();
        List<ScenarioRun> untried = all.stream()
                .filter(run -> !run.equals(smallest) && !passed.contains(run))
                .distinct()
                .filter(isEligible)
                .toList();
        int cores = Runtime.getRuntime().availableProcessors();
        int batchSize = Math.max(MIN_BATCH_SIZE, cores);
        // On the wall clock, nodes mostly wait, so there can be more of them than cores.
        int atOnce = smallest.plan().clock() == Clock.REAL ? MIN_BATCH_SIZE : cores;
        int from = 0;
        while (from < untried.size() && continues()) {
            onTrials.accept(trials);
            int size = 1;
            while (size < batchSize && from + size < untried.size() && continues.test(trials + size)) {
                size++;
            }
            List<ScenarioRun> some = untried.subList(from, from + size);
            from += size;
            int first = ParallelTests.first(some, atOnce, this::failsAlike);
            trials += first < 0 ? size : first + 1;
            passed.addAll(some.subList(0, first < 0 ? size : first));
            if (first >= 0) {
                smallest = some.get(first);
                reportProgress();
                return all.indexOf(smallest);
            }
        }
        return -1;
    }

    private void reportProgress() {
        if (smallest.ops() < opsToBeat) {
            progress.accept(smallest);
        }
    }

    /** Runs another search from an earlier run. Its result is taken only if it has fewer ops than the current one. */
    void searchAgain(ScenarioRun start, Runnable search) {
        ScenarioRun earlier = smallest;
        opsToBeat = earlier.ops();
        smallest = start;
        search.run();
        opsToBeat = Long.MAX_VALUE;
        if (smallest.ops() >= earlier.ops()) {
            smallest = earlier;
        }
    }

    /** Discards all steps since this earlier run. */
    void returnTo(ScenarioRun earlier) {
        smallest = earlier;
        reportProgress();
    }

    /** Whether so few ops are left that no further search is worth its trials. */
    boolean hasFewOps() {
        return smallest.ops() <= FEW_OPS;
    }

    boolean takeAny(Stream<ScenarioRun> candidates) {
        return take(candidates) >= 0;
    }

    /** Writes all decisions of the run's seed into its scenario. */
    void decide() {
        smallest = smallest.decided();
    }

    /** Removes the lines of the scenario that have no effect. */
    void tidy() {
        if (smallest.equals(lastTidied)) {
            return;
        }
        ScenarioRun tidied = smallest.withoutIdleLines();
        if (smallest.plan().clock() == Clock.REAL) {
            takeAny(Stream.of(tidied)); // Other messages may be sent the next time.
        } else if (!tidied.equals(smallest)) {
            smallest = tidied;
            reportProgress();
        }
        lastTidied = smallest;
    }

    /** Whether other seeds, which give the messages other delays, can make the run smaller. */
    boolean benefitsFromOtherSeeds() {
        return !hasFewOps() && smallest.plan().clock() != Clock.REAL;
    }

    /** Allows more seeds if that can help. Returns whether it did. */
    boolean allowMoreSeeds() {
        int max = isExpensive ? MAX_OTHER_SEEDS_OF_PROCESSES : MAX_OTHER_SEEDS;
        boolean isMore = benefitsFromOtherSeeds() && otherSeeds < max;
        otherSeeds = isMore ? max : otherSeeds;
        return isMore;
    }

    /** First tries to remove all of a list, then halves, quarters, and so on, down to parts of this size. */
    <T> void reduce(List<T> all, Function<List<T>, ScenarioRun> with, int minSize) {
        List<T> left = all;
        for (int size = left.size(); size >= minSize; size /= 2) {
            int from = 0;
            while (from < left.size() && continues()) {
                List<List<T>> shorter = new ArrayList<>();
                // Without other seeds, the size of a step does not change the result, so it can fill all cores.
                int step = Math.max(
                        CANDIDATES_PER_STEP,
                        otherSeeds == 0 ? Runtime.getRuntime().availableProcessors() : 0);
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
}
