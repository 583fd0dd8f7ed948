package dev.glomers.bench.serial;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Breakdown;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.RoundOps;
import dev.glomers.checkers.serial.RoundPlan;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.serial.Side;
import dev.glomers.checkers.serial.Survival;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which writes survive a restart. A start of a real application costs as much as dozens of rounds, so all writes
 * share one: each gets a round, all rounds read, the nodes crash, and all rounds read again.
 *
 * <p>A round that misses its data gets a new session, and then time. If the data stays away, a fresh round without a
 * restart shows whether it would have expired anyway. {@link Survival} judges the reads.
 */
final class RestartTrial {
    /** Between the readings before the crash, a field that counts seconds changes. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Rounds test;
    private final Actors actors;
    private final Crash crash;
    private final Observations observations;
    private final List<Survival> losses = new ArrayList<>();
    /** For the writes of the latest restart. */
    private final Map<String, Aftermath> aftermaths = new LinkedHashMap<>();

    /** A round that takes turns with others, and so keeps its own cookies. */
    private final class Written {
        final String write;
        final Footprint footprint;
        final List<String> reads;
        final RoundRun run;
        final long writtenNanos;
        Runnable restoreCookies;

        Written(String write, Footprint footprint, RoundPlan.Mode mode) throws InterruptedException, UntriedException {
            this.write = write;
            this.footprint = footprint;
            this.reads = test.withoutVolatile(footprint.reads());
            this.run = test.begin(
                    new RoundPlan(
                            footprint.isLate() ? Pair.of(write).late() : Pair.of(write),
                            mode,
                            List.of(Side.A),
                            crash.toString()),
                    reads);
            test.points.watch(passage -> {});
            Op response = run.send(Side.A);
            run.endWatch();
            run.annotate(RoundOps.SENT, run.textOf(Side.A));
            if (response.type() != OpType.OK) {
                throw UntriedException.of(response, "alone");
            }
            this.writtenNanos = response.timeNanos();
            actors.sleep(footprint.settleNanos());
            this.restoreCookies = actors.sender(Side.A).saveCookies();
        }

        void read(int maxRetries) throws InterruptedException {
            restoreCookies.run();
            readInCurrentSession(maxRetries);
        }

        void readAfterWait() throws InterruptedException {
            restoreCookies.run();
            if (reads.isEmpty()) {
                run.repeatAsRead(0);
            } else {
                run.readAfterWait();
            }
        }

        void readInCurrentSession(int maxRetries) throws InterruptedException {
            if (reads.isEmpty()) {
                run.repeatAsRead(maxRetries);
            } else {
                run.read(maxRetries);
            }
            restoreCookies = actors.sender(Side.A).saveCookies();
        }

        Aftermath aftermath() {
            return new Aftermath(test, run.round(), reads, footprint.settleNanos(), observations, obligationOf(write));
        }

        Survival survival() {
            return test.comparisons.survivalOf(run.round());
        }
    }

    RestartTrial(Rounds test, Crash crash, Observations observations) {
        this.test = test;
        this.actors = test.actors;
        this.crash = crash;
        this.observations = observations;
    }

    /** Hits one node of each service that the test names, or else all services that work on these writes. */
    static Crash crashFor(Fault fault, Collection<Footprint> footprints, TestPlan plan) {
        if (!plan.victims().isLimited(fault)) {
            return Crash.ofSenders(
                    fault,
                    footprints.stream().flatMap(each -> Stream.concat(each.before().stream(), each.after().stream())),
                    plan);
        }
        Map<String, List<String>> byRole = plan.victims().of(fault).stream()
                .collect(Collectors.groupingBy(
                        node -> plan.roleOf(node).name(), LinkedHashMap::new, Collectors.toList()));
        Seed seed = new Seed(plan.seed()).fork("restart");
        return new Crash(fault, byRole.values().stream().map(seed::oneOf).toList());
    }

    static Obligation obligationOf(String write) {
        return new Obligation(Obligation.Kind.RESTART, write);
    }

    /** One write can replace the data of another, or outlast it. Those others then share a further restart. */
    void run(Map<String, Footprint> writes) throws InterruptedException {
        Map<String, Footprint> unseen = new LinkedHashMap<>(writes);
        unseen.keySet().retainAll(runOnce(writes));
        checkAftermath();
        if (!unseen.isEmpty() && unseen.size() < writes.size()) {
            run(unseen);
        } else {
            unseen.keySet()
                    .forEach(write ->
                            addGap(write, "no read kept showing what " + write + " does", "add such a read, or "));
        }
    }

    /** A system can keep its data, and yet take no further write. */
    private void checkAftermath() throws InterruptedException {
        boolean works = true;
        for (Map.Entry<String, Aftermath> each : aftermaths.entrySet()) {
            Obligation obligation = obligationOf(each.getKey());
            if (observations.hasFailed(obligation)) {
                continue;
            }
            // One outage is enough to wait for, since it usually affects all writes.
            if (works) {
                works = each.getValue().checkAfterCrash("a " + crash);
            } else {
                each.getValue().checkOnce("a " + crash);
            }
        }
        aftermaths.clear();
    }

    /**
     * A new session would hide the loss of a round's user, since it registers that user again. So a registration gets a round
     * too, if the system rejects a second one with equal values.
     */
    private List<Written> registrationsFor(Set<String> writes) throws InterruptedException {
        List<Written> rounds = new ArrayList<>();
        for (String request : test.withoutVolatile(test.graph.registrationsFor(List.copyOf(writes)))) {
            if (observations.isOpen(obligationOf(request)) || writes.contains(request)) {
                continue;
            }
            try {
                Written round = new Written(request, Footprint.UNKNOWN, RoundPlan.Mode.SURVIVAL);
                round.read(0);
                if (RoundOps.isRejection(RoundOps.status(round.run.lastOp()))) {
                    round.read(0);
                    rounds.add(round);
                }
            } catch (UntriedException e) {
                // The writes that need it report this.
            }
        }
        return rounds;
    }

    /** Returns the writes that nothing has shown. */
    List<String> runOnce(Map<String, Footprint> writes) throws InterruptedException {
        List<Written> registrations = registrationsFor(writes.keySet());
        List<Written> rounds = new ArrayList<>();
        for (Map.Entry<String, Footprint> write : writes.entrySet()) {
            try {
                rounds.add(new Written(write.getKey(), write.getValue(), RoundPlan.Mode.SURVIVAL));
            } catch (UntriedException e) {
                observations.addGap(e.asNotTested(obligationOf(write.getKey())));
            }
        }
        for (int i = 0; i < Survival.READINGS_BEFORE; i++) {
            actors.sleep(PAUSE_NANOS);
            readAll(rounds, 0);
        }
        List<String> unseen = new ArrayList<>();
        Predicate<Written> isUnseen = each -> !each.survival().isShown() && !isKeptByDatabase(each);
        rounds.stream().filter(isUnseen).forEach(each -> unseen.add(each.write));
        rounds.removeIf(isUnseen);
        if (rounds.isEmpty()) {
            return unseen;
        }
        rounds.forEach(each -> aftermaths.put(each.write, each.aftermath()));
        rounds.addAll(0, registrations);
        try {
            unseen.addAll(restart(rounds));
        } catch (UntriedException e) {
            rounds.forEach(each -> observations.addDoubt(obligationOf(each.write), String.valueOf(e.getMessage())));
        }
        return unseen;
    }

    /** Whether a database that keeps running has committed the write before its response. */
    private boolean isKeptByDatabase(Written round) {
        return !round.run.round().effects().isEmpty()
                && round.footprint.before().stream()
                        .noneMatch(each ->
                                !each.statement().isHttp() && crash.nodes().contains(each.server()));
    }

    private static void readAll(List<Written> rounds, int maxRetries) throws InterruptedException {
        for (Written round : rounds) {
            round.read(maxRetries);
        }
    }

    /** Returns the writes whose data expires by itself. */
    private List<String> restart(List<Written> rounds) throws InterruptedException, UntriedException {
        actors.takeDown(crash);
        test.recoverFrom(crash);
        // The cache of a service that keeps running can hide a loss for a while.
        actors.sleep(
                crash.nodes().contains(actors.nodeOf(Side.A)) ? Survey.LONGEST_SETTLE_NANOS : test.patienceNanos());
        readAll(rounds, RoundRun.RETRIES_AFTER_CRASH);
        List<Written> suspects = withNewSessions(suspectsAmong(rounds));
        long missedNanos = actors.nowNanos();
        for (long pauseNanos : Rounds.pausesWithin(test.patienceAfterCrashNanos())) {
            if (!suspects.isEmpty()) {
                boolean wasUnserved = suspects.stream()
                        .anyMatch(each -> each.survival().unservedRead().isPresent());
                actors.sleep(pauseNanos);
                readAll(suspects, 0);
                suspects = suspectsAmong(suspects);
                missedNanos = wasUnserved ? actors.nowNanos() : missedNanos;
            }
        }
        if (!suspects.isEmpty()) {
            boolean wasSetUpAgain = requireLogin();
            List<Written> lockedOut = new ArrayList<>(suspects);
            suspects = withNewSessions(suspects);
            lockedOut.removeAll(suspects);
            if (wasSetUpAgain
                    && !lockedOut.isEmpty()
                    && !test.volatileRequests().contains(SerialChecker.SETUP)) {
                reportLostSetup(lockedOut);
            }
        }
        for (Written round : rounds) {
            if (!suspects.contains(round)) {
                observations.add(Observation.passed(obligationOf(round.write)));
            }
        }
        suspects = withoutExhausted(suspects);
        return suspects.isEmpty() ? List.of() : confirm(suspects, missedNanos - suspects.get(0).writtenNanos);
    }

    /** A read whose quota has ended shows neither the write nor its loss. */
    private List<Written> withoutExhausted(List<Written> suspects) {
        List<Written> others = new ArrayList<>();
        for (Written round : suspects) {
            round.survival()
                    .rejectedRead()
                    .filter(test::failsUndisturbed)
                    .ifPresentOrElse(
                            read -> observations.addGap(Observations.exhausted(obligationOf(round.write), read)),
                            () -> others.add(round));
        }
        return others;
    }

    private static List<Written> suspectsAmong(List<Written> rounds) {
        return rounds.stream().filter(each -> each.survival().isSuspect()).toList();
    }

    /** Without a session, a client may get a 404 or a page for the login. Returns the rounds that are still suspect. */
    private List<Written> withNewSessions(List<Written> suspects) throws InterruptedException {
        for (Written round : suspects) {
            RoundRun.Probe findsData = () -> {
                round.readInCurrentSession(0);
                return !round.survival().isSuspect();
            };
            round.restoreCookies.run();
            if (actors.logIn().isEmpty() && !findsData.succeeds()) {
                round.run.renewSession(findsData);
            }
        }
        return suspectsAmong(suspects);
    }

    /** Returns whether the login needed the workload's setup again. */
    private boolean requireLogin() throws InterruptedException, UntriedException {
        Optional<String> error = actors.logIn();
        // The first attempt may have met a stale connection.
        if (error.isEmpty() || actors.logIn().isEmpty()) {
            return false;
        }
        if (actors.setUpAgain().isPresent() || actors.logIn().isPresent()) {
            throw new UntriedException("after the restart, " + error.get());
        }
        return true;
    }

    private void reportLostSetup(List<Written> lockedOut) {
        RoundRun witness = lockedOut.get(0).run;
        witness.annotate(RoundOps.LOST_SETUP, true);
        witness.annotate(RoundOps.VOLATILE, test.volatileRequests());
        Anomaly loss = Breakdown.in(witness.round()).orElseThrow();
        lockedOut.forEach(each -> observations.addFailure(obligationOf(each.write), loss));
    }

    /** @param ageNanos how old the data was at most when it was first missed */
    private List<String> confirm(List<Written> suspects, long ageNanos) throws InterruptedException {
        Map<String, Written> fresh = new LinkedHashMap<>();
        for (Written suspect : suspects) {
            suspect.run.annotate(RoundOps.SETTLED, true);
            suspect.run.annotate(RoundOps.VOLATILE, test.volatileRequests());
            try {
                fresh.put(suspect.write, new Written(suspect.write, suspect.footprint, RoundPlan.Mode.WAIT));
            } catch (UntriedException e) {
                // The write no longer works, so nothing excuses its loss.
            }
        }
        readAll(List.copyOf(fresh.values()), 0);
        // A job that removes expired data may run only once a minute. One that has changed a value has had longer.
        boolean hasChange = suspects.stream()
                .anyMatch(each -> each.survival().changedField().isPresent());
        actors.sleep(Math.max(ageNanos, hasChange ? test.patienceAfterCrashNanos() : test.patienceNanos()));
        for (Written round : fresh.values()) {
            round.readAfterWait();
        }
        List<String> expiring = new ArrayList<>();
        for (Written suspect : suspects) {
            Written waited = fresh.get(suspect.write);
            Survival survival =
                    waited == null ? suspect.survival() : suspect.survival().with(waited.run.round());
            if (survival.isShown()) {
                judge(suspect.write, survival);
            } else {
                expiring.add(suspect.write);
            }
        }
        return expiring;
    }

    private void judge(String write, Survival survival) {
        Optional<Op> unserved = survival.unservedRead();
        Optional<Field> changed = survival.changedField();
        if (survival.isLost()) {
            losses.add(survival);
            observations.addFailure(obligationOf(write), survival.toAnomaly(losses, actors.history()));
        } else if (changed.isPresent()) {
            addGap(write, "a " + crash + " changed " + changed.get().name() + ", which " + write + " had set", "");
        } else if (unserved.isEmpty()) {
            observations.add(Observation.passed(obligationOf(write)));
        } else {
            int status = RoundOps.status(unserved.get());
            String reason = Observations.lasting(unserved.get(), "a " + crash);
            if (RoundOps.isDenial(status)) {
                addGap(write, reason, "");
            } else {
                observations.addDoubt(obligationOf(write), reason);
            }
        }
    }

    /** @param otherAdvice comes before the advice to declare the data volatile; may be empty */
    private void addGap(String write, String reason, String otherAdvice) {
        aftermaths.remove(write);
        observations.addGap(
                Observation.notTested(obligationOf(write), reason, otherAdvice + test.adviceOfVolatile(write)));
    }
}
