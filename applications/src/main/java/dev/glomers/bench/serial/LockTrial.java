package dev.glomers.bench.serial;

import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.Side;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether a hold or a kill leaves the resources of its round locked. Their data looks right, and other rounds
 * have other resources, so only a further write shows this. A refusal counts if it lasts, if it repeats, and if the write is
 * accepted after each serial order that the round looks like.
 */
final class LockTrial {
    private static final int NEEDED_ROUNDS = 2;

    private final Rounds test;
    private final Task task;
    private final Comparison comparison;
    private final PairRounds rounds;
    private final Observations observations;
    private final List<String> setUp;

    /** The serial orders after which the follow-up of each side is refused anyway, as after a deletion. */
    private final Map<Side, List<List<Side>>> refusing = new EnumMap<>(Side.class);

    LockTrial(Rounds test, Task task, PairRounds rounds, Observations observations) {
        this.test = test;
        this.task = task;
        this.comparison = test.comparisons.of(task.pair());
        this.rounds = rounds;
        this.observations = observations;
        this.setUp = test.graph.setUpOf(task.pair().requests());
    }

    /** Returns the refusal of a write that follows this round, which must be the latest one. */
    Optional<Op> probe(PairRounds.Result result) throws InterruptedException {
        // Without a set-up, all rounds share their resources, and the Aftermath finds a lock.
        if (setUp.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(rounds.followUp(result.run(), writerOf(result))).filter(op -> op.type() != OpType.OK);
    }

    private Side writerOf(PairRounds.Result result) {
        return test.graph.get(task.request()).isRead()
                ? Side.B
                : result.attempt().order().get(0);
    }

    /** Examines a round whose data is right, and whose {@link #probe} was refused. */
    void examine(PairRounds.Result first) throws InterruptedException, UntriedException {
        if (observations.isOpen(task.obligation()) || isRefusedAnyway(first, Optional.empty())) {
            return;
        }
        // A restart costs more, and can end the session to which a token of the round belongs.
        if (first.attempt().crash().isPresent()
                && isRefusedAnyway(first, first.attempt().crash())) {
            return;
        }
        int hits = 0;
        for (int tries = 0; tries < Rounds.MAX_TRIES; tries++) {
            PairRounds.Result again = rounds.disturb(first.attempt());
            long sinceNanos = test.actors.nowNanos();
            if (probe(again).isEmpty()) {
                continue;
            }
            Optional<Op> refusal = lastingRefusal(again);
            if (refusal.isEmpty() || isRefusedAnyway(again, Optional.empty())) {
                return;
            }
            if (++hits == NEEDED_ROUNDS) {
                observations.addOutage(task.obligation(), again.run(), refusal.get(), sinceNanos);
                return;
            }
        }
        if (hits > 0) {
            observations.addDoubt(
                    task.obligation(),
                    "an attempt left a resource that took no further write, but too few repetitions did");
        }
    }

    private Optional<Op> lastingRefusal(PairRounds.Result result) throws InterruptedException, UntriedException {
        Optional<Op> refusal = Optional.empty();
        for (long pauseNanos : result.attempt().crash().isPresent()
                ? test.pausesAfterCrash()
                : Rounds.pausesWithin(test.patienceNanos())) {
            test.actors.sleep(pauseNanos);
            refusal = probe(result);
            if (refusal.filter(result.run()::mayLackSession).isPresent()) {
                refusal = probeInNewSession(result, refusal.get());
            }
            if (refusal.isEmpty()) {
                break;
            }
        }
        return refusal;
    }

    /** A token that has expired during the wait says nothing about the lock. */
    private Optional<Op> probeInNewSession(PairRounds.Result result, Op denied)
            throws InterruptedException, UntriedException {
        RoundRun run = result.run();
        if (!run.renewSession(() -> probe(result).filter(run::mayLackSession).isEmpty())) {
            throw UntriedException.suspicious(
                    "an attempt left a resource that took no further write, and %s got %s before a lock could expire"
                            .formatted(denied.f(), RoundOps.describe(RoundOps.status(denied))));
        }
        return Optional.of(run.lastOp()).filter(op -> op.type() != OpType.OK);
    }

    /** Each call tries the accepting orders again, since a quota may have ended meanwhile. */
    private boolean isRefusedAnyway(PairRounds.Result result, Optional<Crash> crash)
            throws InterruptedException, UntriedException {
        // A request without an effect may still have used up a token that the set-up has fetched.
        boolean mayHaveToken =
                setUp.stream().anyMatch(request -> test.graph.get(request).isRead());
        List<List<Side>> orders =
                mayHaveToken ? comparison.allowedOrders(result.round()) : comparison.matchingOrders(result.round());
        List<List<Side>> known = refusing.computeIfAbsent(writerOf(result), side -> new ArrayList<>());
        if (orders.isEmpty() || !Collections.disjoint(orders, known)) {
            return true;
        }
        for (List<Side> order : orders) {
            if (rounds.followUp(rounds.unjudged(order, crash), writerOf(result)).type() != OpType.OK) {
                known.add(order);
                return true;
            }
        }
        return false;
    }
}
