package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.serial.Pair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Runs the trials of one test. All holds come first, since an application may lose its setup in a crash. Then the writes
 * share a restart, and those that have survived it are cut off by kills. A failure ends only its own trial, because it may
 * be a known one.
 */
final class Trials {
    /** What the nodes do once after their start is no polling. */
    private static final long START_NANOS = Duration.ofSeconds(1).toNanos();

    private final Rounds test;
    private final Observations observations;
    private final Consumer<String> log;
    private final LateEffects lateEffects;
    private final Map<Pair, Footprint> footprints = new LinkedHashMap<>();
    private final Map<Pair, UntriedException> unusable = new LinkedHashMap<>();
    private final Set<String> restarted = new TreeSet<>();

    /** The points that the nodes pass without any request. */
    private final Set<Point> background = new LinkedHashSet<>();

    /** The rounds of each trial that has come to its end. */
    private final Map<Task, List<PairRounds.Result>> holds = new LinkedHashMap<>();

    Trials(Rounds test, Observations observations, Consumer<String> log) {
        this.test = test;
        this.observations = observations;
        this.log = log;
        this.lateEffects = new LateEffects(test);
    }

    void learnBackground() throws InterruptedException {
        test.actors.sleep(START_NANOS);
        test.points.watch(passage -> background.add(passage.point().withOccurrence(1)));
        test.actors.sleep(Survey.LONGEST_SETTLE_NANOS);
        test.points.stopWatching();
    }

    void hold(Task task) throws InterruptedException {
        log.accept("Trying " + task.pair());
        try {
            List<Footprint> ofPair = new ArrayList<>();
            for (String request : task.pair().requests()) {
                ofPair.add(footprint(task.pair().only(request), task.depth()));
            }
            // Without a read, a write alone has only its restart.
            if (!task.pair().isSingle() || !ofPair.get(0).reads().isEmpty()) {
                holds.put(task, new PairTrial(test, task, ofPair, observations).run());
            }
        } catch (UntriedException e) {
            observations.addGap(e.asNotTested(task.obligation()));
            observations.addEarlyEnd(task.obligation(), e, test.comparisons.of(task.pair()));
        }
    }

    /** Lets caches expire, and repeats the trials that have read too early. */
    void holdWithLateReads(List<Task> tasks) throws InterruptedException {
        if (tasks.isEmpty() || test.actors.isSystemDown()) {
            return;
        }
        test.actors.sleep(test.patienceNanos());
        for (Task task : tasks) {
            if (hasReadTooEarly(task)) {
                hold(task.late());
            }
        }
    }

    private boolean hasReadTooEarly(Task task) throws InterruptedException {
        boolean isUndecided = !observations.isOpen(task.obligation());
        test.lastShared.clear();
        for (String request : task.pair().requests()) {
            if (lateEffects.mayShowLate(request) && isUndecided && showsLate(request, task.depth())) {
                return true;
            }
        }
        Optional<RoundRun> held = holds.getOrDefault(task, List.of()).stream()
                .map(PairRounds.Result::run)
                .filter(run -> !run.hasFollowUp())
                .findFirst();
        return isUndecided && held.isPresent() && lateEffects.mayHideRace(held.get());
    }

    private boolean showsLate(String write, Depth depth) throws InterruptedException {
        try {
            return !footprint(Pair.of(write).late(), depth).reads().isEmpty();
        } catch (UntriedException e) {
            // The trial with early reads stands.
            return false;
        }
    }

    /** Sends a request in a round of its own, unless it has worked already. */
    void requireSuccess(String request) throws InterruptedException {
        Obligation obligation = new Obligation(Obligation.Kind.REQUEST, request);
        try {
            if (!test.working.contains(request)) {
                footprint(Pair.of(request), Depth.QUICK);
            }
        } catch (UntriedException e) {
            // The write of another test may create what a read misses. The hunt still owes that read a success.
            if (!test.absent.contains(request)) {
                observations.add(e.asNotTested(obligation));
            }
        }
        if (test.working.contains(request)) {
            observations.add(Observation.passed(obligation));
        }
    }

    void restart(List<String> writes) throws InterruptedException {
        Map<String, Footprint> durable = durable(writes);
        durable.keySet().removeAll(restarted);
        restarted.addAll(writes);
        for (Fault fault : Crash.faultsOf(test.plan)) {
            durable.keySet().removeIf(write -> observations.isOpen(RestartTrial.obligationOf(write)));
            if (!durable.isEmpty()) {
                Crash crash = RestartTrial.crashFor(fault, durable.values(), test.plan);
                log.accept("Trying a " + crash + " after " + String.join(", ", durable.keySet()));
                new RestartTrial(test, crash, observations).run(durable);
            }
        }
    }

    /** Sends the writes while syncs have no effect, and cuts the power of all nodes. */
    void loseOnPurpose(List<String> writes, Runnable ignoreSyncs) throws InterruptedException {
        Map<String, Footprint> durable = durable(writes);
        ignoreSyncs.run();
        new RestartTrial(test, new Crash(Fault.POWER_FAILURE, test.plan.nodes()), observations).runOnce(durable);
    }

    /** Those of the writes that work, and that have data which must last. */
    private Map<String, Footprint> durable(List<String> writes) throws InterruptedException {
        Map<String, Footprint> durable = new LinkedHashMap<>();
        for (String write : test.withoutVolatile(writes)) {
            try {
                durable.put(
                        write, footprint(showsOnlyLate(write) ? Pair.of(write).late() : Pair.of(write), Depth.QUICK));
            } catch (UntriedException e) {
                observations.addGap(e.asNotTested(RestartTrial.obligationOf(write)));
            }
        }
        return durable;
    }

    private boolean showsOnlyLate(String write) {
        Pair alone = Pair.of(write);
        return footprints.containsKey(alone.late())
                && test.comparisons.of(alone.late()).hasVisibleEffect()
                && !test.comparisons.of(alone).hasVisibleEffect();
    }

    /** Comes after all other trials. */
    void readOldData() throws InterruptedException {
        if (!test.actors.history().nemesisOps().isEmpty() && !test.actors.isSystemDown()) {
            log.accept("Reading old data again");
            new OldDataTrial(test, observations).run(List.copyOf(restarted));
        }
    }

    void kill(Task planned) throws InterruptedException {
        Task task = holds.containsKey(planned.late()) ? planned.late() : planned;
        List<PairRounds.Result> held = holds.get(task);
        if (held == null
                || test.volatileRequests().contains(task.request())
                || observations.isOpen(RestartTrial.obligationOf(task.request()))) {
            return;
        }
        try {
            new KillTrial(test, task, footprint(task.pair().only(task.request()), task.depth()), observations)
                    .run(held);
        } catch (UntriedException e) {
            // A retry after a crash is no part of the write's race with itself.
            if (task.pair().isSingle()) {
                observations.addGap(e.asNotTested(task.obligation()));
            }
            observations.addEarlyEnd(task.obligation(), e, test.comparisons.of(task.pair()));
        }
    }

    private Footprint footprint(Pair request, Depth depth) throws InterruptedException, UntriedException {
        if (unusable.containsKey(request)) {
            throw unusable.get(request);
        }
        if (!footprints.containsKey(request)) {
            try {
                footprints.put(request, new Survey(test, request, background, depth).run());
            } catch (UntriedException e) {
                unusable.put(request, e);
                throw e;
            }
        }
        return Objects.requireNonNull(footprints.get(request));
    }
}
