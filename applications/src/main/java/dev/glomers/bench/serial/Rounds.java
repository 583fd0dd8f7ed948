package dev.glomers.bench.serial;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.serial.Comparisons;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all rounds of a test share. */
final class Rounds {
    /** A list that all rounds add to soon costs more than the rest of a round. */
    private static final int MAX_VALUES_OF_SHORT_LIST = 1000;

    /** How often a round is tried while a new login or a rate limit gets in its way. */
    static final int MAX_TRIES = 3;

    /** Longer than the period of a job that runs each minute. */
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    /** Covers the timeouts after which most queues give a dead worker's job to another one. */
    private static final Duration PATIENCE_AFTER_CRASH = Duration.ofMinutes(5);

    private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int PAUSE_GROWTH = 4;

    final TestPlan plan;
    final Actors actors;
    final RequestGraph graph;
    final Points points;
    final ResourceIds ids;

    final Comparisons comparisons = new Comparisons();

    /** The requests that have succeeded at some time. */
    final Set<String> working = new TreeSet<>();

    /** The reads that have found nothing at some time. */
    final Set<String> absent = new TreeSet<>();

    /** The whole results of the last round's reads of shared data, which save the next round a request for each. */
    final Map<String, @Nullable Object> lastShared = new TreeMap<>();

    private final Set<String> longLists = new TreeSet<>();
    private final Optional<Duration> recoveryLimit;
    private long nextUnique = RoundOps.FIRST_UNIQUE;
    private final List<UndisturbedRun.Recipe> played = new ArrayList<>();
    private final List<RoundRun> runs = new ArrayList<>();
    private final Consumer<PairRun.Undisturbed> freshSystem;

    Rounds(PairRun.Controls controls, Actors actors, RequestGraph graph, Optional<Duration> recoveryLimit) {
        this.plan = controls.plan();
        this.freshSystem = controls.freshSystem();
        this.recoveryLimit = recoveryLimit;
        this.actors = actors;
        this.graph = graph;
        this.points = controls.points();
        this.ids = new ResourceIds(graph, actors.sender(Side.A));
    }

    /** How long a wrong outcome must last. */
    long patienceNanos() {
        return recoveryLimit.orElse(PATIENCE).toNanos();
    }

    long patienceAfterCrashNanos() {
        return recoveryLimit.orElse(PATIENCE_AFTER_CRASH).toNanos();
    }

    /** The pauses between the attempts at a write after a crash. The first attempts use up the stale connections of a pool. */
    List<Long> pausesAfterCrash() {
        List<Long> pauses = new ArrayList<>(Collections.nCopies(RoundRun.RETRIES_AFTER_CRASH, 0L));
        pauses.addAll(pausesWithin(patienceAfterCrashNanos()));
        return pauses;
    }

    /** Growing pauses that add up to this time. */
    static List<Long> pausesWithin(long nanos) {
        List<Long> pauses = new ArrayList<>();
        long leftNanos = nanos;
        for (long pauseNanos = FIRST_PAUSE_NANOS; leftNanos > 0; pauseNanos *= PAUSE_GROWTH) {
            pauses.add(Math.min(pauseNanos, leftNanos));
            leftNanos -= pauseNanos;
        }
        return pauses;
    }

    /** Starts the nodes of a crash again. */
    void recoverFrom(Crash crash) throws InterruptedException, UntriedException {
        actors.sleep(FIRST_PAUSE_NANOS);
        actors.bringBack(crash);
        if (actors.isSystemDown()) {
            throw UntriedException.suspicious("the system did not come back after a " + crash);
        }
        if (volatileRequests().contains(SerialChecker.SETUP)) {
            actors.setUpAgain();
        }
    }

    private void requireSystem() throws UntriedException {
        if (actors.isSystemDown()) {
            throw new UntriedException("a node crashed, or did not become ready after a kill");
        }
    }

    /** The requests whose data need not survive a restart. */
    List<String> volatileRequests() {
        return actors.sender(Side.A).volatileRequests();
    }

    /** A clause with the line that adds a write to those. */
    String adviceOfVolatile(String write) {
        return "if its data need not last, write "
                + SerialChecker.declarationOfVolatile(Stream.concat(volatileRequests().stream(), Stream.of(write))
                        .toList());
    }

    List<String> withoutVolatile(List<String> requests) {
        return requests.stream()
                .filter(name -> !volatileRequests().contains(name))
                .toList();
    }

    RoundClient.Values newValues(int choice) {
        return new RoundClient.Values(nextUnique++, choice);
    }

    void noteLength(String read, @Nullable Object result) {
        if (ReadResults.countValues(result) > MAX_VALUES_OF_SHORT_LIST) {
            longLists.add(read);
        }
    }

    boolean isLongList(String read) {
        return longLists.contains(read);
    }

    /** Keeps them if there is no other read. */
    List<String> withoutLongLists(List<String> reads) {
        return longLists.containsAll(reads)
                ? reads
                : reads.stream().filter(read -> !isLongList(read)).toList();
    }

    RoundRun newRound(RoundPlan round, List<String> reads) {
        return add(new UndisturbedRun.Recipe(played.size() + 1L, round, reads, 0));
    }

    RoundRun newRevisit(RoundRun old, List<String> reads) {
        RoundPlan round = new RoundPlan(
                old.plan().pair(), RoundPlan.Mode.REVISIT, old.plan().order(), "");
        return add(new UndisturbedRun.Recipe(played.size() + 1L, round, reads, old.number()));
    }

    private RoundRun add(UndisturbedRun.Recipe recipe) {
        RoundRun run = new RoundRun(this, recipe.number(), recipe.plan(), recipe.reads());
        played.add(recipe);
        runs.add(run);
        return run;
    }

    /** All rounds so far. */
    List<RoundRun> runs() {
        return List.copyOf(runs);
    }

    /** The first round of this serial order that has got as far as its reads. */
    Optional<RoundRun> firstSerial(Pair pair, List<Side> order) {
        return runs.stream()
                .filter(run -> run.plan().equals(RoundPlan.serial(pair, order))
                        && !run.round().outcomes().isEmpty())
                .findFirst();
    }

    /** Whether a request that keeps failing does so without holds and crashes too. This can cost as much as the test so far. */
    boolean failsUndisturbed(Op failed) {
        return playUndisturbed().endsLike(failed);
    }

    UndisturbedRun playUndisturbed() {
        UndisturbedRun undisturbed = new UndisturbedRun(played, actors.history());
        freshSystem.accept(undisturbed);
        return undisturbed;
    }

    /** Begins a round, and sends its set-up. */
    RoundRun begin(RoundPlan round, List<String> reads) throws InterruptedException, UntriedException {
        for (int tries = 1; ; tries++) {
            requireSystem();
            int repetitions = actors.repetitions();
            RoundRun run = newRound(round, reads);
            Optional<Op> failed = run.setUp();
            if (failed.isEmpty()) {
                return run;
            }
            comparisons.of(round.pair()).add(run.round());
            // A form's token is of no use after a new login.
            boolean wasInterrupted = actors.repetitions() > repetitions && tries < MAX_TRIES;
            if (!wasInterrupted && !waitsForStart(failed.get())) {
                throw UntriedException.of(failed.get(), "in the set-up");
            }
        }
    }

    /** Gives the system time if no write has worked yet, and this one met an outage. Returns whether to try again. */
    boolean waitsForStart(Op write) throws InterruptedException {
        boolean mayBeStarting = RoundOps.isOutage(RoundOps.status(write))
                && working.stream().allMatch(request -> graph.get(request).isRead())
                && actors.nowNanos() < PATIENCE.toNanos();
        if (mayBeStarting) {
            actors.sleep(actors.nowNanos());
        }
        return mayBeStarting;
    }
}
