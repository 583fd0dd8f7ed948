package dev.glomers.bench.serial;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Breakdown;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Outcome;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Revisit;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.serial.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the resources of early rounds again, after all crashes and the writes that followed them: those of each write's
 * first round, and those whose ids were given out again.
 *
 * <p>Data may expire or be evicted, so a loss counts only if an {@link UndisturbedRun} does not have it. Even then, a job
 * that runs at each start may have removed it on purpose. So it is a failure only if a new resource has taken its id, and
 * otherwise a suspicion.
 */
final class OldDataTrial {
    /** How many writes may follow a counter of ids that is behind. */
    private static final int MAX_FURTHER_WRITES = 64;

    /** Further suspects of one write most likely have the same cause. */
    private static final int MAX_SUSPECTS = 3;

    private final Rounds test;
    private final Observations observations;
    private final List<OldRound> suspects = new ArrayList<>();

    /** A round whose data must still be there. */
    private final class OldRound {
        final String write;
        final RoundRun run;
        final Optional<Object> reusedId;
        final List<String> reads;
        final Outcome before;
        RoundRun latestVisit;

        OldRound(String write, RoundRun run, Optional<Object> reusedId) {
            this.write = write;
            this.run = run;
            this.reusedId = reusedId;
            // Old items leave the first page of a shared list, and each loss costs an undisturbed run.
            this.reads = test.withoutVolatile(run.reads()).stream()
                    .filter(read -> reusedId.isPresent()
                            || !test.graph.get(read).hasFixedUrl()
                                    && !test.graph.get(read).needs().isEmpty())
                    .toList();
            this.before = run.lastSeen();
            this.latestVisit = run;
        }

        boolean findsData() throws InterruptedException {
            latestVisit = run.revisit(reads, now -> lostIn(now).isEmpty());
            return lostIn(run.lastSeen()).isEmpty();
        }

        Revisit comparedWith(Outcome now) {
            return test.comparisons.revisitOf(run.round(), before, now);
        }

        /** A denial is usually the end of a session, but a resource whose id was reused may now belong to another user. */
        List<Field> lostIn(Outcome now) {
            Revisit revisit = comparedWith(now);
            return revisit.lostFields().stream()
                    .filter(field -> reusedId.isPresent() || !revisit.isDenied(field))
                    .toList();
        }
    }

    OldDataTrial(Rounds test, Observations observations) {
        this.test = test;
        this.observations = observations;
    }

    /** Requires that the test has had a crash. */
    void run(List<String> writes) throws InterruptedException {
        List<String> lasting = Stream.concat(test.graph.setUpOf(writes).stream(), writes.stream())
                .distinct()
                .filter(request -> !test.graph.get(request).isRead() && mustLast(List.of(request)))
                .toList();
        if (!test.volatileRequests().contains(SerialChecker.SETUP)) {
            findSuspects(lasting);
            confirmSuspects();
        }
        for (String write : lasting) {
            if (writes.contains(write)
                    && mustLast(List.of(write))
                    && ReusedIds.of(write, test).stream().anyMatch(ReusedIds::hasEarlyId)) {
                observations.addDoubt(
                        RestartTrial.obligationOf(write),
                        "after a restart, it returned one of its first ids again, so it may overwrite old data");
            }
        }
    }

    /** False if their data need not survive a restart, or if the test has already found that it may not. */
    private boolean mustLast(List<String> requests) {
        return Stream.concat(requests.stream(), test.graph.setUpOf(requests).stream())
                .noneMatch(request -> test.volatileRequests().contains(request)
                        || observations.isOpen(RestartTrial.obligationOf(request)));
    }

    private void findSuspects(List<String> writes) throws InterruptedException {
        List<OldRound> rounds = new ArrayList<>();
        for (String write : writes) {
            catchUpWithOldIds(write);
            for (ReusedIds ids : ReusedIds.of(write, test)) {
                ids.reused()
                        .forEach(id -> rounds.add(new OldRound(
                                write, Objects.requireNonNull(ids.earlier().get(id)), Optional.of(id))));
            }
        }
        for (String write : writes) {
            test.firstSerial(Pair.of(write), List.of(Side.A))
                    .ifPresent(run -> rounds.add(new OldRound(write, run, Optional.empty())));
        }
        rounds.removeIf(round -> round.reads.isEmpty()
                || !isUndisturbed(round.run)
                || !mustLast(round.run.plan().pair().requests()));
        if (!rounds.isEmpty() && test.plan.nodes().size() > 1) {
            // The cache of a node that has kept running can hide a loss.
            test.actors.sleep(test.patienceNanos());
        }
        for (OldRound round : rounds) {
            if (suspects.stream().filter(each -> each.write.equals(round.write)).count() < MAX_SUSPECTS
                    && !round.findsData()) {
                suspects.add(round);
            }
        }
    }

    /** Only such a round leaves the same data on a fresh system, and sends no write after its reads. */
    private static boolean isUndisturbed(RoundRun run) {
        return List.of(RoundPlan.Mode.SERIAL, RoundPlan.Mode.PROBE, RoundPlan.Mode.SURVIVAL)
                .contains(run.plan().mode());
    }

    /** The first ids that a restart gives out again may be just those of deleted resources. */
    private void catchUpWithOldIds(String write) throws InterruptedException {
        RoundPlan plan = new RoundPlan(Pair.of(write), RoundPlan.Mode.AFTERMATH, List.of(Side.A), "");
        for (int i = 0;
                i < MAX_FURTHER_WRITES && ReusedIds.of(write, test).stream().anyMatch(ReusedIds::isBehind);
                i++) {
            RoundRun run = test.newRound(plan, List.of());
            if (run.setUp().isPresent() || run.send(Side.A).type() != OpType.OK) {
                return;
            }
        }
    }

    private void confirmSuspects() throws InterruptedException {
        for (long pauseNanos : Rounds.pausesWithin(test.patienceAfterCrashNanos())) {
            if (suspects.isEmpty()) {
                return;
            }
            test.actors.sleep(pauseNanos);
            // Without a session, a client may get a 404 or a page for the login.
            test.actors.logIn();
            for (OldRound round : List.copyOf(suspects)) {
                if (round.findsData()) {
                    suspects.remove(round);
                }
            }
        }
        if (!suspects.isEmpty()) {
            UndisturbedRun undisturbed = test.playUndisturbed();
            suspects.forEach(round -> judge(round, undisturbed.revisitOf(round.run)));
        }
    }

    private void judge(OldRound round, Optional<Outcome> undisturbed) {
        Outcome now = round.run.lastSeen();
        List<Field> lost = new ArrayList<>(round.lostIn(now));
        undisturbed.ifPresent(usual -> round.comparedWith(usual)
                .lostFields()
                .forEach(field -> lost.removeIf(each -> each.read().equals(field.read()))));
        if (lost.isEmpty() || !mustLast(List.of(round.write))) {
            return;
        }
        Obligation obligation = RestartTrial.obligationOf(round.write);
        List<Field> proven =
                lost.stream().filter(field -> !now.isUnserved(field)).toList();
        if (round.reusedId.isPresent() && undisturbed.isPresent() && !proven.isEmpty()) {
            round.latestVisit.annotate(
                    RoundOps.OVERWRITTEN,
                    round.comparedWith(now).asOverwritten(round.write, round.reusedId.get(), proven));
            observations.addFailure(
                    obligation, Breakdown.in(round.latestVisit.round()).orElseThrow());
        } else {
            observations.addDoubt(
                    obligation,
                    "after the test's crashes, " + lost.get(0).read() + " no longer showed an early " + round.write,
                    test.adviceOfVolatile(round.write));
        }
    }
}
