package dev.glomers.bench.serial;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Outcome;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.Side;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Repeats the rounds of a test on a fresh system, without their holds and crashes. Lasting damage cannot be repeated on the
 * system that has it, and it looks like a quota or a licence that has just ended. Only those end here too.
 */
final class UndisturbedRun implements PairRun.Undisturbed {
    /** In this time, most jobs of a request end. */
    private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();

    private final List<Recipe> rounds;
    private final Map<Object, List<Op>> invocations;

    /** The latest completion of each request that has worked on the fresh system. */
    private final Map<String, Op> latest = new TreeMap<>();

    /** The rounds on the fresh system, by the numbers of their originals. */
    private final Map<Long, RoundRun> copies = new TreeMap<>();

    /** What the latest revisit of each of them has shown. */
    private final Map<Long, Outcome> revisits = new TreeMap<>();

    /**
     * What it takes to play a round again.
     *
     * @param revisited the number of the round whose resources it reads again, or 0
     */
    record Recipe(long number, RoundPlan plan, List<String> reads, long revisited) {}

    UndisturbedRun(List<Recipe> rounds, History history) {
        this.rounds = List.copyOf(rounds);
        this.invocations = history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .collect(Collectors.groupingBy(
                        op -> Objects.requireNonNull(op.extra().get(RoundOps.ROUND)),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    @Override
    public History playOn(PairRun fresh, PairRun.Controls controls) throws InterruptedException, TestNode.NodeFailure {
        return ((SerialRun) fresh).executeUndisturbed(controls, this);
    }

    void playOn(Rounds fresh) throws InterruptedException {
        for (Recipe round : rounds) {
            List<Op> original = invocations.get(round.number);
            if (original != null) {
                play(fresh, round, original);
            }
        }
        fresh.actors
                .history()
                .clientOps()
                .filter(op -> op.type() != OpType.INVOKE && fresh.working.contains(op.f()))
                .forEach(op -> latest.put(op.f(), op));
    }

    /** The round begins no earlier than the original, and sends at least as many requests. */
    private void play(Rounds fresh, Recipe round, List<Op> original) throws InterruptedException {
        fresh.actors.sleep(Math.max(0, original.get(0).timeNanos() - fresh.actors.nowNanos()));
        RoundPlan plan = round.plan;
        if (plan.mode() == RoundPlan.Mode.REVISIT) {
            RoundRun old = copies.get(round.revisited);
            if (old != null) {
                old.revisit(round.reads, any -> true);
                revisits.put(round.revisited, old.lastSeen());
            }
            return;
        }
        RoundRun run =
                fresh.newRound(new RoundPlan(plan.pair(), RoundPlan.Mode.AFTERMATH, plan.order(), ""), round.reads);
        if (run.setUp().isPresent()) {
            return;
        }
        copies.put(round.number, run);
        for (Side side : plan.order()) {
            run.send(side);
            fresh.actors.sleep(PAUSE_NANOS);
        }
        List<Op> followUps =
                original.stream().filter(op -> op.isMarked(RoundOps.FOLLOW_UP)).toList();
        int sent;
        do {
            sent = run.countOps();
            run.read();
        } while (run.countOps() > sent && run.countOps() + followUps.size() < original.size());
        for (Op op : followUps) {
            run.followUp(op.f().equals(plan.pair().request(Side.A)) ? Side.A : Side.B);
        }
    }

    /** What the last revisit of a round has shown on the fresh system. Empty if that did not get so far. */
    Optional<Outcome> revisitOf(RoundRun original) {
        return Optional.ofNullable(revisits.get(original.number()));
    }

    /** Whether this request, or a set-up, has worked at first and has ended with the same status. */
    boolean endsLike(Op failed) {
        return latest.values().stream()
                .anyMatch(op -> RoundOps.status(op) == RoundOps.status(failed)
                        && (op.f().equals(failed.f()) || op.isMarked(RoundOps.SETUP)));
    }
}
