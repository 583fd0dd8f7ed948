package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Point;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides the rounds of one pair: the serial orders, a hold at each point, some kills, and the repetitions of what is suspect. */
final class PairTrial {
    /** Longer than the period of a job that runs each minute. */
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    /** Covers the timeouts after which most queues give a dead worker's job to another one. */
    private static final Duration PATIENCE_AFTER_CRASH = Duration.ofMinutes(5);

    /** Later suspects of a pair mostly fade for the same reason as the first ones. */
    private static final int MAX_SUSPECTS = 3;

    private static final int MAX_KILLS = 2;
    private static final List<Side> DONE = List.of(Side.A);

    private final Pair pair;
    private final List<Footprint> footprints;
    private final Comparison comparison;
    private final PairRounds rounds;
    private final Settings settings;
    private final Seed seed;
    private final boolean isOfRead;
    private final boolean mayBeRetry;

    /** What all trials of a test share. */
    record Settings(TestPlan plan, Optional<Duration> recoveryLimit, Depth depth) {}

    PairTrial(Rounds test, Pair pair, List<Footprint> footprints, Comparison comparison, Settings settings) {
        this.pair = pair;
        this.footprints = footprints;
        this.comparison = comparison;
        this.rounds = new PairRounds(test, pair, comparison, footprints, settings.depth);
        this.settings = settings;
        this.seed = new Seed(settings.plan.seed()).fork("pair " + pair);
        RoundClient.Outline first = test.graph.get(pair.request(Side.A));
        this.isOfRead = first.isRead();
        // An edit is idempotent without any effort.
        this.mayBeRetry = pair.hasEqualValues() && !Pairs.addressesItem(first);
    }

    /** Returns whether it has found a violation. */
    boolean run(boolean mayKill) throws InterruptedException, UntriedException {
        // A single request has serial rounds already, but a kill since then may have ended the session.
        for (List<Side> order : pair.orders()) {
            fill(order, comparison.serialRounds(order).size() + 1);
        }
        List<PairRounds.Result> results = new ArrayList<>();
        for (List<Side> order : pair.orders()) {
            for (Moment moment : momentsOf(order.get(0))) {
                results.add(rounds.disturb(new PairRounds.Attempt(order, moment, Optional.empty()), 0, 0));
            }
        }
        if (comparison.comparedRounds() == 0) {
            throw new UntriedException("no read had a result that could be compared");
        }
        List<PairRounds.Result> suspects = new ArrayList<>();
        for (PairRounds.Result result : results) {
            if (staysSuspect(result, 2)) {
                suspects.add(result);
            }
        }
        if (settings.depth == Depth.QUICK && !pair.isSingle() && !suspects.isEmpty()) {
            // An accusation takes some twenty rounds.
            rounds.keepReads(suspects.stream()
                    .flatMap(suspect -> comparison.differingReads(suspect.round()).stream())
                    .toList());
        }
        int repeated = 0;
        for (PairRounds.Result suspect : suspects) {
            if (comparison.isSuspect(suspect.round()) && repeated++ < MAX_SUSPECTS && confirmHold(suspect)) {
                return true;
            }
        }
        return mayKill && tryKills(pair.isSingle() ? kills(results) : killsBeforeRetry());
    }

    private List<Moment> momentsOf(Side first) {
        boolean isWithItself = pair.requests().stream().distinct().count() == 1;
        // The reads meet a held write in the trial of that write alone.
        if (first == Side.B && (isOfRead || isWithItself)) {
            return List.of();
        }
        Footprint footprint = footprints.get(first.ordinal());
        boolean isQuick = settings.depth == Depth.QUICK;
        List<Moment> moments = new ArrayList<>(isQuick ? List.of() : footprint.holds(seed));
        moments.addAll(footprint.likeliestHolds(seed));
        if (!isWithItself) {
            footprint.firstWrite().ifPresent(moments::add);
        }
        if (pair.isSingle()) {
            moments.addAll(footprint.momentsOfJobs());
        } else {
            moments.addAll(footprint.starts(seed, settings.depth));
            if (first == Side.A && (!isQuick || footprint.isLocal())) {
                moments.add(new Moment.After(0));
            }
        }
        return moments.stream().distinct().toList();
    }

    private void fill(List<Side> order, int count) throws InterruptedException, UntriedException {
        for (int tries = 0; comparison.serialRounds(order).size() < count; tries++) {
            if (tries == 2 * count) {
                throw new UntriedException(
                        "even in serial order, the requests timed out, or got 401, 429 or 502 to 504");
            }
            rounds.serial(order);
        }
    }

    /** Adds serial rounds while a round is suspect, until each order that could explain it has so many. */
    private boolean staysSuspect(PairRounds.Result result, int count) throws InterruptedException, UntriedException {
        for (int wanted = 1; wanted <= count; wanted++) {
            for (List<Side> order : comparison.allowedOrders(result.round())) {
                if (comparison.isSuspect(result.round())) {
                    fill(order, wanted);
                }
            }
        }
        return comparison.isSuspect(result.round());
    }

    /** Serial rounds come before, between and after the repetitions, so that a field which depends on earlier rounds varies. */
    private boolean confirmHold(PairRounds.Result suspect) throws InterruptedException, UntriedException {
        overtakeJobs();
        for (List<Side> order : comparison.allowedOrders(suspect.round())) {
            rounds.serialWithMoreReads(order);
        }
        int needed = Comparison.neededRepetitions(suspect.round().plan());
        int hits = 1;
        int misses = 0;
        while (hits < needed) {
            if (misses > hits || !staysSuspect(suspect, hits == 1 ? 3 : 4)) {
                return false;
            }
            long patienceNanos = hits == needed - 1 ? patience(PATIENCE) : 0;
            PairRounds.Result again = rounds.disturb(suspect.attempt(), hits + misses, patienceNanos);
            if (staysSuspect(again, patienceNanos > 0 ? Comparison.SERIAL_ROUNDS : 2)) {
                hits++;
            } else if (again.round().outcomes().size() > 1) {
                return false; // It was only late.
            } else {
                misses++;
            }
        }
        return comparison.violation().isPresent();
    }

    /** Shows the comparison how the pair ends if the second request comes before the jobs of the first. */
    private void overtakeJobs() throws InterruptedException, UntriedException {
        for (List<Side> order : pair.isSingle() ? List.<List<Side>>of() : pair.orders()) {
            for (Moment moment : footprints.get(order.get(0).ordinal()).momentsOfJobs()) {
                rounds.disturb(new PairRounds.Attempt(order, moment, Optional.empty()), 0, 0);
            }
        }
    }

    private long patience(Duration byDefault) {
        return settings.recoveryLimit.orElse(byDefault).toNanos();
    }

    private boolean tryKills(List<Moment> moments) throws InterruptedException, UntriedException {
        for (Moment moment : moments) {
            Crash crash = crashAt(moment);
            PairRounds.Attempt attempt = new PairRounds.Attempt(pair.orders().get(0), moment, Optional.of(crash));
            PairRounds.Result result = rounds.disturb(attempt, 0, patience(PATIENCE_AFTER_CRASH));
            if (staysSuspect(result, Comparison.SERIAL_ROUNDS)) {
                runControls(result, crash);
            }
            if (comparison.losesDataInRestart()) {
                return false;
            }
            if (comparison.isSuspect(result.round())) {
                rounds.disturb(attempt, 1, 0);
            }
            if (comparison.violation().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** A round with a kill also has further reads and a restart. Either can change the data, also of a request that is not done. */
    private void runControls(PairRounds.Result suspect, Crash crash) throws InterruptedException, UntriedException {
        List<List<Side>> orders = comparison.allowedOrders(suspect.round());
        for (List<Side> order : orders) {
            rounds.serialWithMoreReads(order);
        }
        for (List<Side> order : pair.isSingle() ? orders : orders.subList(0, 1)) {
            if (comparison.isSuspect(suspect.round()) && !comparison.losesDataInRestart()) {
                rounds.restart(order, crash, patience(PATIENCE));
            }
        }
    }

    /**
     * A kill costs as much as dozens of rounds. Where the reads have shown a held request as done or not done, a kill
     * will most likely leave it so. So the first pass kills only where they have shown something else, or could not tell.
     */
    private List<Moment> kills(List<PairRounds.Result> holds) throws InterruptedException, UntriedException {
        Footprint footprint = footprints.get(0);
        Map<List<Field>, Moment> byState = new LinkedHashMap<>();
        for (PairRounds.Result hold : holds) {
            if (showsPartialState(hold)) {
                fill(List.of(), 2);
            }
            if (showsPartialState(hold)) {
                List<Field> missing = comparison.differences(hold.meanwhile().orElseThrow(), DONE);
                footprint.killFor(hold.attempt().moment()).ifPresent(kill -> byState.putIfAbsent(missing, kill));
            }
        }
        List<Moment> kills = new ArrayList<>(byState.values());
        boolean isBlind = footprint.isLocal()
                || holds.stream().anyMatch(hold -> hold.meanwhile().isEmpty());
        boolean isWanted = !settings.plan.faults().isEmpty();
        if (settings.depth == Depth.FULL) {
            kills.sort(Comparator.comparing(kill -> seed.fork(kill.name()).value()));
            kills.add(0, seed.fork("kill").oneOf(footprint.kills()));
        } else if (isWanted) {
            kills.add(new Moment.Responded());
        }
        if (isBlind) {
            footprint.likeliestKill().ifPresent(kills::add);
        }
        return kills.stream().distinct().limit(MAX_KILLS).toList();
    }

    /** A request that has one effect when it is sent twice, as with an idempotency key, must have one after a crash too. */
    private List<Moment> killsBeforeRetry() throws InterruptedException, UntriedException {
        if (!mayBeRetry || !comparison.acceptsBoth()) {
            return List.of();
        }
        fill(List.of(Side.B), 1);
        // A difference may still be a field that varies.
        for (int count = 2; count <= 3 && !comparison.isIdempotent(); count++) {
            fill(List.of(Side.B), count);
            fill(pair.orders().get(0), count);
        }
        if (!comparison.isIdempotent()) {
            return List.of();
        }
        Footprint footprint = footprints.get(0);
        return settings.depth != Depth.FULL
                ? footprint.likeliestKill().stream().toList()
                : List.of(seed.fork("kill").oneOf(footprint.kills()));
    }

    private boolean showsPartialState(PairRounds.Result hold) {
        boolean wasAcknowledged =
                footprints.get(0).momentsOfJobs().contains(hold.attempt().moment());
        return hold.meanwhile()
                .filter(seen -> !comparison.differences(seen, DONE).isEmpty())
                .filter(seen -> wasAcknowledged
                        || !comparison.differences(seen, List.of()).isEmpty())
                .isPresent();
    }

    /** Unless the test names the services, a crash hits the role that is at work, whichever of its nodes has the request. */
    private Crash crashAt(Moment moment) {
        TestPlan plan = settings.plan;
        Seed choice = seed.fork("crash at " + moment.name());
        Fault fault = plan.faults().isEmpty()
                ? Fault.KILL
                : choice.oneOf(plan.faults().kinds());
        Set<String> roles = new TreeSet<>();
        if (moment instanceof Moment.At at) {
            roles.add(at.point().role());
        } else {
            roles.add(plan.roleOf(plan.clients().nodeOfClient(0)).name());
            footprints
                    .get(0)
                    .before()
                    .forEach(passage -> roles.add(passage.point().role()));
        }
        // A node that waits at a change of a file cannot go on.
        boolean isStuck = moment instanceof Moment.At at && at.point().kind() == Point.Kind.FILE_CHANGE;
        if (plan.victims().isLimited(fault) && !isStuck) {
            return new Crash(fault, List.of(choice.next().oneOf(plan.victims().of(fault))));
        }
        return new Crash(
                fault,
                plan.nodes().stream()
                        .filter(node -> roles.contains(plan.roleOf(node).name()))
                        .toList());
    }
}
