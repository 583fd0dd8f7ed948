package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Points;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Outcome;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Plays each kind of round for one pair, and adds the rounds to its comparison. */
final class PairRounds {
    /** A request that takes this much longer than usual waits for the one that is held. */
    private static final long BLOCKED_NANOS = Duration.ofMillis(60).toNanos();

    private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    /** In this time, a second worker that polls can take the same job. */
    private static final long MAX_HOLD_OF_JOB_NANOS = Duration.ofMillis(1200).toNanos();

    /** After a crash, each stale connection of a pool can fail one request. */
    private static final int RETRIES_AFTER_CRASH = 40;

    private final Rounds test;
    private final Actors actors;
    private final Pair pair;
    private final Comparison comparison;
    private List<String> reads;
    private final long settleNanos;
    private final long durationNanos;

    /**
     * A way to disturb a round.
     *
     * @param crash empty for a hold
     */
    record Attempt(List<Side> order, Moment moment, Optional<Crash> crash) {}

    /**
     * A disturbed round.
     *
     * @param meanwhile what the reads showed while a single request was held; empty if they had to wait for it
     */
    record Result(Attempt attempt, Round round, Optional<Outcome> meanwhile) {}

    PairRounds(Rounds test, Pair pair, Comparison comparison, List<Footprint> footprints, Depth depth) {
        this.test = test;
        this.actors = test.actors;
        this.pair = pair;
        this.comparison = comparison;
        // Only a list shows what a creation has left that got no response.
        boolean needsLists = depth != Depth.QUICK || pair.isSingle();
        this.reads = footprints.stream()
                .flatMap(each -> (needsLists ? each.reads() : test.withoutLongLists(each.reads())).stream())
                .distinct()
                .toList();
        this.settleNanos =
                footprints.stream().mapToLong(Footprint::settleNanos).max().orElseThrow();
        this.durationNanos =
                footprints.stream().mapToLong(Footprint::durationNanos).max().orElseThrow();
    }

    /** Further rounds send only these reads. */
    void keepReads(List<String> wanted) {
        reads = reads.stream().filter(wanted::contains).toList();
    }

    private void sendInOrder(RoundRun run, List<Side> order) throws InterruptedException {
        for (Side side : order) {
            run.send(side);
            actors.sleep(settleNanos);
        }
    }

    void serial(List<Side> order) throws InterruptedException, UntriedException {
        RoundRun run = test.begin(RoundPlan.serial(pair, order), reads);
        sendInOrder(run, order);
        run.read();
        comparison.add(run.round());
    }

    /**
     * A serial round with further reads and a longer wait. It makes the fields vary that reading changes, such as a notice
     * that is shown once, and those that the other serial rounds have read too early.
     */
    void serialWithMoreReads(List<Side> order) throws InterruptedException, UntriedException {
        RoundRun run = test.begin(RoundPlan.serial(pair, order), reads);
        if (pair.isSingle()) {
            // The reads during a hold can fill a cache that is meant to lag behind.
            run.readUnjudged(0);
        }
        sendInOrder(run, order);
        actors.sleep(Survey.LONGEST_SETTLE_NANOS - settleNanos);
        run.readUnjudged(0);
        run.read();
        comparison.add(run.round());
    }

    /** Crashes the nodes only after the requests have had this much time. */
    void restart(List<Side> order, Crash crash, long pauseNanos) throws InterruptedException, UntriedException {
        RoundRun run = test.begin(new RoundPlan(pair, RoundPlan.Mode.RESTART, order, ""), reads);
        sendInOrder(run, order);
        actors.sleep(pauseNanos);
        actors.takeDown(crash);
        recover(run, crash);
        run.read();
        comparison.add(run.round());
    }

    private void recover(RoundRun run, Crash crash) throws InterruptedException {
        actors.sleep(FIRST_PAUSE_NANOS);
        actors.bringBack(crash);
        run.readUnjudged(RETRIES_AFTER_CRASH);
        actors.sleep(Survey.LONGEST_SETTLE_NANOS);
    }

    /**
     * @param repetition counts from 0. Each holds for another time, so that a field which measures time varies
     * @param patienceNanos how long to read again while the round is suspect; may be 0
     */
    Result disturb(Attempt attempt, int repetition, long patienceNanos) throws InterruptedException, UntriedException {
        RoundPlan.Mode mode = attempt.crash.isPresent() ? RoundPlan.Mode.KILL : RoundPlan.Mode.HOLD;
        RoundRun run = test.begin(new RoundPlan(pair, mode, attempt.order, attempt.moment.name()), reads);
        Steps steps = new Steps();
        test.points.watch(patienceNanos > 0 ? steps::add : passage -> {});
        Optional<Outcome> meanwhile =
                interleave(run, attempt, steps, 2 * durationNanos + BLOCKED_NANOS + repetition * BLOCKED_NANOS / 4);
        actors.sleep(BLOCKED_NANOS);
        test.points.stopWatching();
        if (patienceNanos > 0) {
            run.addSteps(steps);
        }
        if (attempt.crash.isPresent()) {
            recover(run, attempt.crash.get());
            sendInOrder(run, attempt.order.subList(1, attempt.order.size()));
        } else {
            actors.sleep(settleNanos);
        }
        Round round = readUntilSettled(run, patienceNanos);
        comparison.add(round);
        return new Result(attempt, round, meanwhile);
    }

    /** Runs the pair until all its requests have ended. Returns {@link Result#meanwhile}. */
    private Optional<Outcome> interleave(RoundRun run, Attempt attempt, Steps steps, long holdNanos)
            throws InterruptedException {
        Optional<Points.Trap> trap =
                attempt.moment instanceof Moment.At at ? Optional.of(test.points.trapAt(at.point())) : Optional.empty();
        Actors.Pending first = start(run, attempt.order.get(0), steps);
        List<Actors.Pending> begun = new ArrayList<>(List.of(first));
        boolean isHeld = awaitMoment(attempt.moment, trap, first);
        Optional<List<Op>> meanwhile = Optional.empty();
        if (attempt.crash.isPresent()) {
            Crash crash = attempt.crash.get();
            actors.takeDown(crash);
            steps.add(crash.fault().label() + " of " + Enumeration.and(crash.nodes())
                    + (isHeld ? " as " + attempt.moment.name() : ""));
        } else {
            if (isHeld) {
                steps.add("a message is held: " + attempt.moment.name());
                // If the response comes all the same, the message belongs to a job.
                if (actors.awaitUpTo(durationNanos + BLOCKED_NANOS, first::isDone) && pair.isSingle()) {
                    actors.sleep(Math.min(settleNanos, MAX_HOLD_OF_JOB_NANOS));
                }
            }
            if (pair.isSingle()) {
                steps.add("the reads are sent");
                meanwhile = glance(run, begun, holdNanos);
            } else {
                Actors.Pending second = start(run, attempt.order.get(1), steps);
                begun.add(second);
                actors.awaitUpTo(holdNanos, second::isDone);
            }
            if (isHeld) {
                steps.add("the message is released");
            }
        }
        trap.ifPresent(Points.Trap::close);
        for (Actors.Pending op : begun) {
            actors.await(op);
        }
        return meanwhile.map(results -> run.round().shownBy(results));
    }

    private static Actors.Pending start(RoundRun run, Side side, Steps steps) {
        steps.add(side + " is sent");
        return run.start(
                side,
                op -> steps.add(side + " gets "
                        + (RoundOps.status(op) == RoundOps.NO_RESPONSE ? "no response" : RoundOps.status(op))));
    }

    /** Returns whether a node is now held. A request need not pass the same points each time. */
    private boolean awaitMoment(Moment moment, Optional<Points.Trap> trap, Actors.Pending request)
            throws InterruptedException {
        if (trap.isPresent()) {
            if (actors.awaitUpTo(3 * durationNanos + settleNanos, trap.get()::hasCaught)) {
                return true;
            }
            trap.get().close();
        } else if (moment instanceof Moment.After after) {
            actors.sleep(after.nanos());
        } else {
            actors.await(request);
        }
        return false;
    }

    /** Sends the reads from the idle client, until one of them is blocked. */
    private Optional<List<Op>> glance(RoundRun run, List<Actors.Pending> begun, long limitNanos)
            throws InterruptedException {
        List<Op> results = new ArrayList<>();
        for (Supplier<Actors.Pending> read : run.reads(Side.B, Map.of())) {
            Actors.Pending op = read.get();
            begun.add(op);
            if (!actors.awaitUpTo(limitNanos, op::isDone)) {
                return Optional.empty();
            }
            results.add(actors.await(op));
        }
        return Optional.of(results);
    }

    private Round readUntilSettled(RoundRun run, long patienceNanos) throws InterruptedException {
        run.read();
        Round round = run.round();
        long leftNanos = patienceNanos;
        for (long pauseNanos = FIRST_PAUSE_NANOS; leftNanos > 0 && comparison.isSuspect(round); pauseNanos *= 4) {
            actors.sleep(Math.min(pauseNanos, leftNanos));
            leftNanos -= pauseNanos;
            if (leftNanos <= 0) {
                run.markSettled();
            }
            run.read();
            round = run.round();
        }
        return round;
    }
}
