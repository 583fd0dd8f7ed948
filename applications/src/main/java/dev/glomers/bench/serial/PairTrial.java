package dev.glomers.bench.serial;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Searches one pair for a race, in three steps.
 *
 * <p><b>Explore.</b> One round of each serial order shows what is right. Then each further round holds the first request at
 * one point, usually just before a commit, while the second one runs. A hold that does not catch gives way to the next
 * point. If the second request has to wait for the hold, both also start together. For a single write, the reads take the
 * place of the second request, and {@link KillTrial} later uses what they saw.
 *
 * <p><b>Screen.</b> A round that ends unlike each serial order is a suspect. Most suspects differ only in a field that
 * varies anyway, so a second round of each order clears them.
 *
 * <p><b>Confirm.</b> A suspect is repeated until it has enough hits. Serial rounds come before, between and after the
 * repetitions, so that a field which depends on earlier rounds varies. At least one repetition waits for background jobs.
 * The {@link Comparison} judges each step, and this class only decides which round is worth its cost next.
 */
final class PairTrial {
    /** Two rounds of a serial order show the ids and the times. */
    static final int SCREENING_ROUNDS = 2;

    /** Later suspects in the same fields mostly fade for the same reason as the first ones. */
    private static final int MAX_SUSPECTS = 3;

    /** A staggered start does not hit its race each time. A suspect may miss this much more often than it hits. */
    private static final int MAX_SURPLUS_MISSES = 2;

    private final Pair pair;
    private final List<Footprint> footprints;
    private final Comparison comparison;
    private final PairRounds rounds;
    private final LockTrial locks;
    private final Depth depth;
    private final Seed seed;
    private final boolean isOfRead;
    private final boolean isReadAgain;
    private final Observations observations;
    private final Obligation obligation;
    private final List<PairRounds.Result> holds = new ArrayList<>();

    /** The holds after which a further write was refused. */
    private final List<PairRounds.Result> refusals = new ArrayList<>();

    PairTrial(Rounds test, Task task, List<Footprint> footprints, Observations observations) {
        this.pair = task.pair();
        this.depth = task.depth();
        this.obligation = task.obligation();
        this.footprints = footprints;
        this.comparison = test.comparisons.of(pair);
        this.rounds = new PairRounds(test, pair, footprints, depth);
        this.locks = new LockTrial(test, task, rounds, observations);
        this.seed = task.seed(test.plan);
        this.isOfRead = test.graph.get(pair.request(Side.A)).isRead();
        this.isReadAgain = !pair.isLate();
        this.observations = observations;
    }

    /** Returns the rounds of the first step. */
    List<PairRounds.Result> run() throws InterruptedException, UntriedException {
        rounds.refresh();
        Aftermath aftermath = rounds.aftermath(observations, obligation);
        try {
            search();
        } catch (UntriedException e) {
            if (!comparison.hasDamage()) {
                aftermath.checkAfterHolds();
            }
            throw e;
        }
        aftermath.checkAfterHolds();
        return holds;
    }

    private void search() throws InterruptedException, UntriedException {
        for (List<Side> order : pair.orders()) {
            // The reads meet a held write in the trial of that write alone.
            if (order.get(0) == Side.A || !(isOfRead || pair.isWithItself())) {
                explore(order);
            }
        }

        List<PairRounds.Result> suspects = new ArrayList<>();
        for (PairRounds.Result hold : holds) {
            if (rounds.staysSuspect(hold, SCREENING_ROUNDS)) {
                suspects.add(hold);
            }
        }
        if (isReadAgain && suspects.isEmpty()) {
            Optional<PairRounds.Result> untouched = repeatWithoutFollowUp();
            untouched.ifPresent(holds::add);
            if (untouched.isPresent() && rounds.staysSuspect(untouched.get(), SCREENING_ROUNDS)) {
                suspects.add(untouched.get());
            }
        }
        if (footprints.stream().allMatch(each -> each.reads().isEmpty())) {
            // Only the responses can show anything, so it matters which of their fields are ids.
            rounds.fill(pair.orders().get(0), SCREENING_ROUNDS);
        }
        boolean isObservable = comparison.isObservable();
        try {
            confirmAll(suspects);
        } catch (UntriedException e) {
            observations.addDoubt(obligation, "an attempt ended unlike the serial orders, and then " + e.getMessage());
            throw e;
        }
        for (PairRounds.Result hold : refusals) {
            locks.examine(hold);
        }
        observations.add(isObservable ? Observation.passed(obligation) : Observations.unseen(obligation, pair));
    }

    /** A follow-up changes the resources of a round, so {@link LateEffects} needs a repetition without one. */
    private Optional<PairRounds.Result> repeatWithoutFollowUp() throws InterruptedException, UntriedException {
        List<PairRounds.Result> overlaps = holds.stream()
                .filter(hold -> hold.round().hasOverlap() && hold.run().hasFollowUp())
                .toList();
        if (overlaps.isEmpty()) {
            return Optional.empty();
        }
        PairRounds.Result chosen = depth == Depth.FULL ? seed.fork("untouched").oneOf(overlaps) : overlaps.get(0);
        return Optional.of(rounds.disturb(chosen.attempt()));
    }

    private void explore(List<Side> order) throws InterruptedException, UntriedException {
        Footprint footprint = footprints.get(order.get(0).ordinal());
        List<Moment> moments = new ArrayList<>(momentsOf(order.get(0)));
        for (int i = 0; i < moments.size(); i++) {
            PairRounds.Result result = rounds.disturb(PairRounds.Attempt.hold(order, moments.get(i)));
            holds.add(result);
            if (!pair.isSingle() && locks.probe(result).isPresent()) {
                refusals.add(result);
            }
            List<Moment> next = new ArrayList<>();
            PairRounds.Hold hold = result.course().hold();
            if (hold == PairRounds.Hold.MISSED && moments.get(i) instanceof Moment.At) {
                footprint.spareHolds(seed).stream()
                        .filter(spare -> !moments.contains(spare))
                        .limit(1)
                        .forEach(next::add);
            } else if (hold == PairRounds.Hold.STALLED
                    && footprint.likeliestHolds(seed).contains(moments.get(i))) {
                footprint.replyBefore(moments.get(i)).ifPresent(next::add);
            }
            boolean hasRaced = hold == PairRounds.Hold.CAUGHT && result.round().hasOverlap();
            if (!hasRaced && !pair.isSingle() && order.get(0) == Side.A) {
                next.add(new Moment.Together());
            }
            next.removeAll(moments);
            moments.addAll(next);
        }
    }

    /** The likeliest come first at each depth, so that all seeds report a race by the same round. */
    private List<Moment> momentsOf(Side first) {
        Footprint footprint = footprints.get(first.ordinal());
        List<Moment> moments = new ArrayList<>(footprint.likeliestHolds(seed));
        if (!pair.isWithItself() && !pair.isSingle()) {
            footprint.firstWrite().ifPresent(moments::add);
        }
        if (depth != Depth.QUICK) {
            moments.addAll(footprint.holds(seed));
        }
        if (pair.isSingle()) {
            moments.addAll(footprint.momentsOfJobs());
        } else {
            if (first == Side.A && (depth != Depth.QUICK || footprint.isLocal() || moments.isEmpty())) {
                moments.add(new Moment.Together());
            }
            moments.addAll(footprint.starts(seed, depth));
        }
        return moments.stream().distinct().toList();
    }

    private void confirmAll(List<PairRounds.Result> suspects) throws InterruptedException, UntriedException {
        List<String> reads = suspects.stream()
                .flatMap(suspect -> comparison.suspectFields(suspect.round()).stream())
                .map(Field::read)
                .toList();
        if (depth == Depth.QUICK && !pair.isSingle() && rounds.reads().containsAll(reads)) {
            // An accusation takes some twenty rounds.
            rounds.keepReads(reads);
        }
        List<List<Field>> examined = new ArrayList<>();
        for (PairRounds.Result suspect : suspects) {
            List<Field> fields = comparison.suspectFields(suspect.round());
            if (comparison.isSuspect(suspect.round())
                    && Collections.frequency(examined, fields) < MAX_SUSPECTS
                    && !observations.addIfFoundBefore(obligation, comparison, suspect.round())) {
                if (examined.isEmpty()) {
                    learnExcuses(suspect);
                }
                examined.add(fields);
                boolean hasRepeated = confirm(suspect);
                if (!observations.addViolations(obligation, comparison)
                        && hasRepeated
                        && !comparison.onlyMeasuresHold(suspect.round())) {
                    observations.addDoubt(obligation, rounds.whyUnconfirmed(suspect));
                }
            }
        }
    }

    /** Shows the comparison how the pair ends if the second request overtakes the jobs of the first, and after further reads. */
    private void learnExcuses(PairRounds.Result suspect) throws InterruptedException, UntriedException {
        for (List<Side> order : pair.isSingle() ? List.<List<Side>>of() : pair.orders()) {
            for (Moment moment : footprints.get(order.get(0).ordinal()).momentsOfJobs()) {
                rounds.disturb(PairRounds.Attempt.hold(order, moment));
            }
        }
        for (List<Side> order : comparison.allowedOrders(suspect.round())) {
            rounds.serialWithMoreReads(order);
        }
    }

    /** Returns whether the round is still a suspect, and enough repetitions are too. */
    private boolean confirm(PairRounds.Result suspect) throws InterruptedException, UntriedException {
        int needed = Comparison.neededRepetitions(suspect.round().plan());
        int hits = 1;
        int misses = 0;
        boolean hasLasted = false;
        // Each hit is worth one more serial round of each order.
        while (hits < needed
                && misses - hits < MAX_SURPLUS_MISSES
                && rounds.staysSuspect(suspect, SCREENING_ROUNDS + hits)) {
            // Waiting costs CPU time, so it comes last, unless there may be no further hit.
            boolean waits = !hasLasted && (hits == needed - 1 || misses > 0);
            PairRounds.Result again =
                    waits ? rounds.disturbPatiently(suspect.attempt()) : rounds.disturb(suspect.attempt());
            if (rounds.staysSuspect(again, waits ? Comparison.SERIAL_ROUNDS : SCREENING_ROUNDS)) {
                hits++;
                hasLasted |= waits;
            } else if (again.round().outcomes().size() > 1) {
                return false; // It was only late.
            } else {
                misses++;
            }
        }
        if (hits < needed && rounds.staysSuspect(suspect, Comparison.SERIAL_ROUNDS)) {
            String reason = Observations.unrepeated(comparison.suspectFields(suspect.round()));
            if (hasLasted) {
                observations.addDoubt(obligation, reason);
            } else {
                observations.addGap(Observation.notTested(obligation, reason, ""));
            }
        }
        return hits == needed && comparison.isSuspect(suspect.round());
    }
}
