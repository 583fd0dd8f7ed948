package dev.glomers.bench.serial;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Round;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Finds out whether the system still works after a hold or a crash. A deadlock or a stale lock file leaves data that looks
 * right, so this repeats a round that has worked before, until it works again or the system has had all its time.
 * An {@link UndisturbedRun} then shows whether the disturbance is to blame.
 */
final class Aftermath {
    private final Rounds test;
    private final Round healthy;
    private final List<String> reads;
    private final long settleNanos;
    private final Observations observations;
    private final Obligation obligation;

    /** @param healthy a round from just before the disturbance */
    Aftermath(
            Rounds test,
            Round healthy,
            List<String> reads,
            long settleNanos,
            Observations observations,
            Obligation obligation) {
        this.test = test;
        this.healthy = healthy;
        this.reads = reads;
        this.settleNanos = settleNanos;
        this.observations = observations;
        this.obligation = obligation;
    }

    /** Costs a round only if a request has failed in a new way. */
    void checkAfterHolds() throws InterruptedException {
        List<Op> all = test.actors.history().ops();
        if (newFailureIn(all.subList(healthy.ops().get(0).index(), all.size())).isPresent()) {
            List<String> requests = healthy.plan().pair().requests();
            String cause = "an overlap of " + requests.get(0) + " and "
                    + (requests.size() == 1 ? "the reads" : requests.get(1));
            check(cause, Rounds.pausesWithin(test.patienceNanos()), status -> !RoundOps.isDenial(status));
        }
    }

    /**
     * Returns whether the system works.
     *
     * @param cause a phrase such as {@code a kill of app}
     */
    boolean checkAfterCrash(String cause) throws InterruptedException {

        // A refusal may only mean that the crash has ended a session, or has removed volatile data.
        return check(cause, test.pausesAfterCrash(), RoundOps::isOutage);
    }

    /**
     * Returns whether the system works.
     *
     * @param isFailure whether a status that lasts is a failure, and not only a suspicion
     */
    private boolean check(String cause, List<Long> pausesNanos, IntPredicate isFailure) throws InterruptedException {
        long startNanos = test.actors.nowNanos();
        for (int tries = 0; !test.actors.isSystemDown(); tries++) {
            RoundRun run = play(cause);
            Optional<Op> failed = newFailureIn(run.round().ops());
            if (failed.isEmpty()) {
                break;
            }
            if (tries == pausesNanos.size()) {
                report(run, failed.get(), startNanos, isFailure);
                return false;
            }
            test.actors.sleep(pausesNanos.get(tries));
            if (tries == pausesNanos.size() - 1) {
                // Some servers fail on a session that they no longer know.
                test.actors.logIn();
            }
        }
        return true;
    }

    /** Plays a single round, whose failure only leaves the obligation untested. */
    void checkOnce(String cause) throws InterruptedException {
        newFailureIn(play(cause).round().ops())
                .ifPresent(failed -> observations.addGap(
                        Observation.notTested(obligation, Observations.lasting(failed, cause), "")));
    }

    private void report(RoundRun run, Op failed, long startNanos, IntPredicate isFailure) {
        String reason = Observations.lasting(failed, run.round().plan().point());
        if (RoundOps.isRateLimit(RoundOps.status(failed))) {
            observations.addGap(Observation.notTested(obligation, reason, "raise the system's rate limit"));
        } else if (test.failsUndisturbed(failed)) {
            observations.addGap(Observations.exhausted(obligation, failed));
        } else if (isFailure.test(RoundOps.status(failed))) {
            observations.addOutage(obligation, run, failed, startNanos);
        } else {
            observations.addDoubt(obligation, reason);
        }
    }

    private RoundRun play(String cause) throws InterruptedException {
        RoundPlan plan = healthy.plan();
        RoundRun run = test.newRound(new RoundPlan(plan.pair(), RoundPlan.Mode.AFTERMATH, plan.order(), cause), reads);
        if (run.setUp().isEmpty()) {
            for (Side side : plan.order()) {
                run.send(side);
                test.actors.sleep(settleNanos);
            }
            run.read();
        }
        return run;
    }

    /** The first failure of a request that has worked in the healthy round, and has not had this status there. */
    private Optional<Op> newFailureIn(List<Op> ops) {
        return ops.stream()
                .filter(op -> op.type() == OpType.FAIL || op.type() == OpType.INFO)
                .filter(op -> {
                    List<Op> usual = healthy.ops().stream()
                            .filter(each -> each.f().equals(op.f()))
                            .toList();
                    return usual.stream().anyMatch(each -> each.type() == OpType.OK)
                            && usual.stream().noneMatch(each -> RoundOps.status(each) == RoundOps.status(op));
                })
                .findFirst();
    }
}
