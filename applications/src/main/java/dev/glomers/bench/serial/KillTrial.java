package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Cuts a write off by a crash, and checks that it looks done or not done. For a write against itself with equal values, the
 * second request is the retry after that crash.
 */
final class KillTrial {
    private static final int MAX_KILLS = 2;

    /** So many serial rounds may show that a difference between one request and two is only a field that varies. */
    private static final int ROUNDS_FOR_IDEMPOTENCE = 3;

    private static final List<Side> DONE = List.of(Side.A);

    private final Rounds test;
    private final Pair pair;
    private final Depth depth;
    private final Obligation obligation;
    private final Footprint footprint;
    private final Comparison comparison;
    private final PairRounds rounds;
    private final LockTrial locks;
    private final Seed seed;
    private final Observations observations;

    KillTrial(Rounds test, Task task, Footprint footprint, Observations observations) {
        this.test = test;
        this.pair = task.pair();
        this.depth = task.depth();
        this.obligation = task.obligation();
        this.footprint = footprint;
        this.comparison = test.comparisons.of(pair);
        this.rounds = new PairRounds(test, pair, List.of(footprint), depth);
        this.locks = new LockTrial(test, task, rounds, observations);
        this.seed = task.seed(test.plan);
        this.observations = observations;
        rounds.keepReads(test.withoutVolatile(rounds.reads()));
    }

    /** @param holds the rounds of the {@link PairTrial} */
    void run(List<PairRounds.Result> holds) throws InterruptedException, UntriedException {
        if (rounds.reads().isEmpty()) {
            return;
        }
        for (Moment moment : pair.isSingle() ? kills(holds) : killsBeforeRetry()) {
            if (failsAt(moment)) {
                return;
            }
        }
    }

    private boolean failsAt(Moment moment) throws InterruptedException, UntriedException {
        Crash crash = crashAt(moment);

        rounds.refresh();
        Aftermath aftermath = rounds.aftermath(observations, obligation);
        String cause = "a " + crash + " during " + pair.request(Side.A);
        try {
            return leavesWrongData(moment, crash) || !aftermath.checkAfterCrash(cause);
        } catch (UntriedException e) {
            if (!comparison.hasDamage()) {
                aftermath.checkAfterCrash(cause);
            }
            throw e;
        }
    }

    private boolean leavesWrongData(Moment moment, Crash crash) throws InterruptedException, UntriedException {
        PairRounds.Attempt attempt = new PairRounds.Attempt(pair.orders().get(0), moment, Optional.of(crash));
        PairRounds.Result result = rounds.disturbPatiently(attempt);
        try {
            return isConfirmed(result, crash);
        } catch (UntriedException e) {
            if (comparison.isSuspect(result.round())) {
                observations.addDoubt(
                        obligation, "a crash left data unlike the serial orders, and then " + e.getMessage());
            }
            throw e;
        }
    }

    private boolean isConfirmed(PairRounds.Result result, Crash crash) throws InterruptedException, UntriedException {
        boolean isRefused = locks.probe(result).isPresent();
        if (rounds.staysSuspect(result, Comparison.SERIAL_ROUNDS)) {
            learnExcuses(result, crash);
        }
        if (!comparison.isSuspect(result.round())) {
            if (isRefused) {
                locks.examine(result);
            }
            return false;
        }
        for (int tries = 1; tries < Rounds.MAX_TRIES; tries++) {
            if (comparison.isSuspect(rounds.disturb(result.attempt()).round())) {
                boolean isConfirmed = observations.addViolations(obligation, comparison);
                if (!isConfirmed && comparison.isSuspect(result.round())) {
                    observations.addDoubt(obligation, rounds.whyUnconfirmed(result));
                }
                return isConfirmed;
            }
        }
        observations.addDoubt(obligation, Observations.unrepeated(comparison.suspectFields(result.round())));
        return false;
    }

    /** A round with a kill also has further reads and a restart. Either can change the data, also of a request that is not done. */
    private void learnExcuses(PairRounds.Result suspect, Crash crash) throws InterruptedException, UntriedException {
        List<List<Side>> orders = comparison.allowedOrders(suspect.round());
        for (List<Side> order : orders) {
            rounds.serialWithMoreReads(order);
        }
        for (List<Side> order : pair.isSingle() ? orders : orders.subList(0, 1)) {
            if (comparison.isSuspect(suspect.round())) {
                rounds.restart(order, crash, test.patienceNanos());
            }
        }
    }

    /**
     * A kill costs as much as dozens of rounds. Where the reads have shown a held request as done or not done, a kill
     * will most likely leave it so. So the first pass kills only where they have shown something else, or could not tell.
     */
    private List<Moment> kills(List<PairRounds.Result> holds) throws InterruptedException, UntriedException {
        Map<List<Field>, Moment> byState = new LinkedHashMap<>();
        for (PairRounds.Result hold : holds) {
            if (showsPartialState(hold)) {
                rounds.fill(List.of(), PairTrial.SCREENING_ROUNDS);
            }
            if (showsPartialState(hold)) {
                List<Field> missing =
                        comparison.differences(hold.course().meanwhile().orElseThrow(), DONE);
                footprint.killFor(hold.attempt().moment()).ifPresent(kill -> byState.putIfAbsent(missing, kill));
            }
        }
        List<Moment> kills = new ArrayList<>(byState.values());
        boolean isBlind = footprint.isLocal()
                || holds.stream().anyMatch(hold -> hold.course().meanwhile().isEmpty());
        if (!test.plan.faults().isEmpty()) {
            kills.add(new Moment.Responded());
        }
        if (isBlind) {
            footprint.likeliestKill().ifPresent(kills::add);
        }
        return withRandomKill(kills.stream().distinct().limit(MAX_KILLS));
    }

    private List<Moment> withRandomKill(Stream<Moment> likeliest) {
        Stream<Moment> random =
                depth == Depth.FULL ? Stream.of(seed.fork("kill").oneOf(footprint.kills())) : Stream.empty();
        return Stream.concat(likeliest, random).distinct().toList();
    }

    /** A request that has one effect when it is sent twice, as with an idempotency key, must have one after a crash too. */
    private List<Moment> killsBeforeRetry() throws InterruptedException, UntriedException {
        // An edit is idempotent without any effort.
        if (Pairs.addressesItem(test.graph.get(pair.request(Side.A)))
                || !comparison.acceptsBoth()
                || comparison.createsTwice()) {
            return List.of();
        }
        for (int count = 1; count <= ROUNDS_FOR_IDEMPOTENCE; count++) {
            rounds.fill(List.of(Side.B), count);
            rounds.fill(pair.orders().get(0), count);
            if (comparison.isIdempotent()) {
                return withRandomKill(footprint.likeliestKill().stream());
            }
        }
        return List.of();
    }

    private boolean showsPartialState(PairRounds.Result hold) {
        boolean wasAcknowledged =
                footprint.momentsOfJobs().contains(hold.attempt().moment());
        return hold.course()
                .meanwhile()
                .filter(seen -> !comparison.differences(seen, DONE).isEmpty())
                .filter(seen -> wasAcknowledged
                        || !comparison.differences(seen, List.of()).isEmpty())
                .isPresent();
    }

    /** Unless the test names the services, a crash hits the role that is at work, whichever of its nodes has the request. */
    private Crash crashAt(Moment moment) {
        TestPlan plan = test.plan;
        Seed choice = seed.fork("crash at " + moment.name());
        Fault fault = choice.oneOf(Crash.faultsOf(plan));
        // A node that waits at a change of a file cannot go on.
        boolean isStuck = moment instanceof Moment.At at && at.point().kind() == Point.Kind.FILE_CHANGE;
        if (plan.victims().isLimited(fault) && !isStuck) {
            return new Crash(fault, List.of(choice.next().oneOf(plan.victims().of(fault))));
        }
        return moment instanceof Moment.At at
                ? Crash.ofRoles(fault, List.of(at.point().role()), plan)
                : Crash.ofSenders(fault, footprint.before().stream(), plan);
    }
}
