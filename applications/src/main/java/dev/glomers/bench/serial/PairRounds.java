package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.point.Points;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Outcome;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Plays each kind of round for one pair, and adds the rounds to its comparison. */
final class PairRounds {
    /** A request that takes this much longer than usual waits for the one that is held. */
    private static final long BLOCKED_NANOS = Duration.ofMillis(60).toNanos();

    /** In this time, a second worker that polls can take the same job. */
    private static final long MAX_HOLD_OF_JOB_NANOS = Duration.ofMillis(1200).toNanos();

    private static final long HOLD_STEP_NANOS = BLOCKED_NANOS / 4;

    /** How many steps longer each repetition of a round holds. A measured time follows this order, and a counter does not. */
    private static final List<Integer> HOLD_STEPS = List.of(0, 2, 1, 4, 3, 6, 5, 8, 7);

    private final Rounds test;
    private final Actors actors;
    private final Pair pair;
    private final Comparison comparison;
    private final List<Attempt> attempts = new ArrayList<>();
    private List<String> reads;

    /** The read whose refusal has ended the wait for a suspect round. */
    private Optional<Op> refusedRead = Optional.empty();

    /** The nodes that get the requests from a proxy, or that the application calls by HTTP. */
    private final List<String> backends;

    private final long settleNanos;
    private final long durationNanos;

    /**
     * A way to disturb a round.
     *
     * @param crash empty for a hold
     */
    record Attempt(List<Side> order, Moment moment, Optional<Crash> crash) {
        static Attempt hold(List<Side> order, Moment moment) {
            return new Attempt(order, moment, Optional.empty());
        }
    }

    /** How a round's hold went. */
    enum Hold {
        /** The round has no hold, or no node has reached its point. */
        MISSED,
        /** The second request has not even sent a statement, as when both share one connection. */
        STALLED,
        /** The second request has begun its work, and then had to wait. */
        BLOCKED,
        CAUGHT
    }

    /** @param meanwhile what the reads showed while a single request was held; empty if they had to wait for it */
    record Course(Hold hold, Optional<Outcome> meanwhile) {}

    /** A disturbed round. */
    record Result(Attempt attempt, Round round, Course course, RoundRun run) {}

    PairRounds(Rounds test, Pair pair, List<Footprint> footprints, Depth depth) {
        this.test = test;
        this.actors = test.actors;
        this.pair = pair;
        this.comparison = test.comparisons.of(pair);
        // Only a list shows what a creation has left that got no response.
        boolean needsLists = depth != Depth.QUICK || pair.isSingle();
        this.reads = footprints.stream()
                .flatMap(each -> (needsLists ? each.reads() : test.withoutLongLists(each.reads())).stream())
                .distinct()
                .toList();
        this.backends = footprints.stream()
                .flatMap(each -> each.before().stream())
                .filter(each -> each.statement().isHttp())
                .map(Points.Passage::server)
                .filter(node -> test.plan.nodes().contains(node)
                        && !test.plan.clients().nodes().contains(node))
                .distinct()
                .toList();
        this.settleNanos =
                footprints.stream().mapToLong(Footprint::settleNanos).max().orElseThrow();
        this.durationNanos =
                footprints.stream().mapToLong(Footprint::durationNanos).max().orElseThrow();
    }

    List<String> reads() {
        return reads;
    }

    /** Further rounds send only these reads. */
    void keepReads(List<String> wanted) {
        reads = reads.stream().filter(wanted::contains).toList();
    }

    private void sendInOrder(RoundRun run, List<Side> order) throws InterruptedException {
        test.points.watch(passage -> {});
        for (Side side : order) {
            run.send(side);
            actors.sleep(settleNanos);
        }
        run.endWatch();
    }

    private Round serial(List<Side> order) throws InterruptedException, UntriedException {
        RoundRun run = test.begin(RoundPlan.serial(pair, order), reads);
        sendInOrder(run, order);
        run.read();
        Round round = run.round();
        comparison.add(round);
        return round;
    }

    /** Plays serial rounds until this order has so many. */
    void fill(List<Side> order, int count) throws InterruptedException, UntriedException {
        int defects = 0;
        while (comparison.countSerialRounds(order) < count) {
            Optional<Op> defect = comparison.defectOf(serial(order));
            if (defect.isPresent() && ++defects == Rounds.MAX_TRIES) {
                throw UntriedException.of(defect.get(), "in serial order");
            }
        }
    }

    /** Plays one more round of each serial order, since other pairs may have changed what all rounds share. */
    void refresh() throws InterruptedException, UntriedException {
        for (List<Side> order : pair.orders()) {
            fill(order, comparison.countSerialRounds(order) + 1);
        }
    }

    /** Requires a {@link #refresh} just before. */
    Aftermath aftermath(Observations observations, Obligation obligation) {
        return new Aftermath(test, comparison.latestSerialRound(), reads, settleNanos, observations, obligation);
    }

    /** Adds serial rounds while a round is suspect, until each order that could explain it has so many. */
    boolean staysSuspect(Result result, int count) throws InterruptedException, UntriedException {
        while (comparison.isSuspect(result.round)) {
            // Each round can show that a response was a refusal, which allows a further order.
            List<Side> order = Collections.min(
                    comparison.neededOrders(result.round), Comparator.comparing(comparison::countSerialRounds));
            if (comparison.countSerialRounds(order) >= count) {
                return true;
            }
            fill(order, comparison.countSerialRounds(order) + 1);
        }
        return false;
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
        Outcome seen = run.readUnjudged(0);
        if (pair.isSingle() && !comparison.differences(seen, order).isEmpty()) {
            // The fields of a cache that expires soon must not be ignored for good.
            actors.sleep(test.patienceNanos());
        }
        run.readAfterWait();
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
        Optional<Op> unserved =
                comparison.unservedRead(run.round().last()).filter(read -> RoundOps.isDenial(RoundOps.status(read)));
        if (unserved.isPresent()) {
            // All fields of that read would seem to change with any restart.
            throw UntriedException.of(unserved.get(), "after a restart");
        }
        comparison.add(run.round());
    }

    /** A serial round, perhaps with a restart after its requests, that the comparison does not get. */
    RoundRun unjudged(List<Side> order, Optional<Crash> crash) throws InterruptedException, UntriedException {
        RoundRun run = test.begin(new RoundPlan(pair, RoundPlan.Mode.AFTERMATH, order, ""), reads);
        sendInOrder(run, order);
        if (crash.isPresent()) {
            actors.sleep(Survey.LONGEST_SETTLE_NANOS);
            actors.takeDown(crash.get());
            recover(run, crash.get());
        }
        run.read();
        return run;
    }

    /** Sends a {@linkplain RoundRun#followUp follow-up}, whose jobs must not reach into the next round. */
    Op followUp(RoundRun run, Side side) throws InterruptedException {
        Op response = run.followUp(side);
        actors.sleep(settleNanos);
        return response;
    }

    private void recover(RoundRun run, Crash crash) throws InterruptedException, UntriedException {
        test.recoverFrom(crash);
        RoundRun.Probe hasSession = () -> comparison
                .unservedRead(run.readUnjudged(RoundRun.RETRIES_AFTER_CRASH))
                .filter(read -> RoundOps.isDenial(RoundOps.status(read)))
                .isEmpty();
        if (!hasSession.succeeds()) {
            run.renewSession(hasSession);
        }
        actors.sleep(Survey.LONGEST_SETTLE_NANOS);
    }

    /** Plays a disturbed round, and reads once. */
    Result disturb(Attempt attempt) throws InterruptedException, UntriedException {
        return disturb(attempt, false, Rounds.MAX_TRIES);
    }

    /** The same, but a suspect round reads again and again, until the system has had all its time to settle. */
    Result disturbPatiently(Attempt attempt) throws InterruptedException, UntriedException {
        return disturb(attempt, true, Rounds.MAX_TRIES);
    }

    private Result disturb(Attempt attempt, boolean isPatient, int triesLeft)
            throws InterruptedException, UntriedException {
        RoundPlan.Mode mode = attempt.crash.isPresent() ? RoundPlan.Mode.KILL : RoundPlan.Mode.HOLD;
        RoundRun run = test.begin(new RoundPlan(pair, mode, attempt.order, attempt.moment.name()), reads);
        int holdSteps = HOLD_STEPS.get(Collections.frequency(attempts, attempt) % HOLD_STEPS.size());
        long holdNanos = 2 * durationNanos + BLOCKED_NANOS + holdSteps * HOLD_STEP_NANOS;
        attempts.add(attempt);
        int repetitions = actors.repetitions();
        Steps steps = new Steps();
        test.points.watch(steps::add);
        Course course = attempt.moment instanceof Moment.Together
                ? sendTogether(run, attempt.order, steps, holdNanos)
                : interleave(run, attempt, steps, holdNanos);
        boolean wasInterrupted = actors.repetitions() > repetitions;
        actors.sleep(BLOCKED_NANOS);
        run.endWatch();
        if (attempt.crash.isPresent()) {
            recover(run, attempt.crash.get());
            sendInOrder(run, attempt.order.subList(1, attempt.order.size()));
        } else {
            actors.sleep(settleNanos);
            run.annotate(RoundOps.HOLD_NANOS, holdNanos);
        }
        Round round = readUntilSettled(run, isPatient, steps);
        comparison.add(round);
        if (comparison.mayHaveDamaged(round)) {
            requireUndamagedData(run, attempt.order);
        }
        if (!comparison.isSuspect(round)) {
            Optional<Op> unserved = comparison.unservedRead(round.last());
            if ((wasInterrupted || unserved.isPresent()) && triesLeft > 1 && attempt.crash.isEmpty()) {
                return disturb(attempt, isPatient, triesLeft - 1);
            }
            if (unserved.isPresent()) {
                String cause = attempt.crash.isPresent() ? "a crash" : "a hold";
                throw RoundOps.isOutage(RoundOps.status(unserved.get()))
                        ? UntriedException.suspicious(Observations.lasting(unserved.get(), cause))
                        : UntriedException.of(unserved.get(), "after " + cause);
            }
        }
        return new Result(attempt, round, course, run);
    }

    /** Plays the serial rounds that show whether a failing read is broken for all rounds, and ends the pair if so. */
    private void requireUndamagedData(RoundRun disturbed, List<Side> order)
            throws InterruptedException, UntriedException {
        for (int i = 0; i < Comparison.ROUNDS_AFTER_DAMAGE; i++) {
            try {
                serial(order);
            } catch (UntriedException e) {
                // The comparison has the round whose set-up has failed, which is evidence of damage too.
            }
        }
        Optional<Op> exhausted = comparison.damagedRead().filter(test::failsUndisturbed);
        if (exhausted.isPresent()) {
            disturbed.annotate(RoundOps.FAILS_UNDISTURBED, true);
            comparison.excuseDamage(disturbed.round());
            throw new UntriedException(Observations.exhausted(exhausted.get()));
        }
        if (comparison.hasDamage()) {
            throw new UntriedException(Observations.DAMAGED);
        }
    }

    private Course sendTogether(RoundRun run, List<Side> order, Steps steps, long holdNanos)
            throws InterruptedException {
        Runnable releaseServers = actors.gatherDataAt(test.plan.clients().nodes());
        Runnable releaseBackends = actors.gatherDataAt(backends);
        List<Actors.Pending> begun =
                order.stream().map(side -> start(run, side, steps)).toList();
        actors.sleep(holdNanos);
        steps.add("both arrive at once");
        releaseServers.run();
        actors.sleep(holdNanos);
        releaseBackends.run();
        for (Actors.Pending op : begun) {
            actors.await(op);
        }
        return new Course(Hold.MISSED, Optional.empty());
    }

    /** Runs the pair until all its requests have ended. */
    private Course interleave(RoundRun run, Attempt attempt, Steps steps, long holdNanos) throws InterruptedException {
        Optional<Points.Trap> trap =
                attempt.moment instanceof Moment.At at ? Optional.of(test.points.trapAt(at.point())) : Optional.empty();
        Actors.Pending first = start(run, attempt.order.get(0), steps);
        List<Actors.Pending> begun = new ArrayList<>(List.of(first));
        boolean isHeld = awaitMoment(attempt.moment, trap, first);
        Optional<List<Op>> meanwhile = Optional.empty();
        Hold hold = isHeld ? Hold.CAUGHT : Hold.MISSED;
        if (attempt.crash.isPresent()) {
            Crash crash = attempt.crash.get();
            actors.takeDown(crash);
            steps.add(crash + (isHeld ? " as " + attempt.moment.name() : ""));
        } else {
            if (isHeld) {
                steps.add("a message is delayed: " + attempt.moment.name());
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
                int earlierSteps = steps.count();
                if (!actors.awaitUpTo(holdNanos, second::isDone) && isHeld) {
                    hold = steps.count() == earlierSteps ? Hold.STALLED : Hold.BLOCKED;
                }
            }
            if (isHeld) {
                steps.add("the message is released");
            }
        }
        trap.ifPresent(Points.Trap::close);
        for (Actors.Pending op : begun) {
            actors.await(op);
        }
        return new Course(hold, meanwhile.map(results -> run.round().shownBy(results)));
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

    /** Whether the later reads cannot clear a suspect, because they are refused, or may show the data of another user. */
    private boolean isOutOfSight(Round suspect, Round later) {
        List<Field> fields = comparison.suspectFields(suspect);
        if (comparison.isSuspect(later)) {
            return fields.stream().allMatch(later.last()::isUnserved);
        }
        return comparison.unservedRead(later.last()).isPresent()
                || reads.stream().allMatch(read -> test.graph.get(read).hasFixedUrl());
    }

    /** Why a suspect that has repeated is no violation, as a clause. */
    String whyUnconfirmed(Result suspect) {
        List<Field> fields = comparison.suspectFields(suspect.round);
        return refusedRead
                .map(read -> Observations.outOfSight(fields, read))
                .orElseGet(() -> Observations.unlike(fields));
    }

    /** A round that may have done damage is always patient, since it may be the last one on sound data. */
    private Round readUntilSettled(RoundRun run, boolean isPatient, Steps steps) throws InterruptedException {
        Predicate<Round> isWrong = round -> isPatient && comparison.isSuspect(round)
                || comparison.mayHaveDamaged(round)
                || comparison
                        .unservedRead(round.last())
                        .filter(read -> RoundOps.isOutage(RoundOps.status(read)))
                        .isPresent();
        run.read();
        Round round = run.round();
        boolean isKill = round.plan().mode() == RoundPlan.Mode.KILL;
        for (long pauseNanos : Rounds.pausesWithin(isKill ? test.patienceAfterCrashNanos() : test.patienceNanos())) {
            if (!isWrong.test(round)) {
                return round;
            }
            actors.sleep(pauseNanos);
            Optional<Op> refusal = run.readAfterWait();
            if (refusal.isPresent() && isPatient && comparison.isSuspect(round) && isOutOfSight(round, run.round())) {
                refusedRead = refusal;
                return round;
            }
            round = run.round();
        }
        run.annotate(RoundOps.SETTLED, true);
        run.annotate(RoundOps.STEPS, steps.lines());
        return run.round();
    }
}
