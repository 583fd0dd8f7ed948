package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.ClockJump;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.PowerFailure;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.coverage.NodePhase;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The course of a test in episodes. After the {@link Opening}, it chooses the first fault of each {@link Episode}, and
 * lets the system recover and work in between:
 *
 * <pre>
 * initialWork, firstEpisode, (recovery, workBetweenEpisodes, laterEpisode)*, [finalFailover]
 * </pre>
 *
 * <p>Each of these methods returns a {@link Script}, and runs nothing itself.
 */
final class EpisodeScheduler {
    /** With fewer ops before the first fault, a test that never recovers from it has too little evidence for a verdict. */
    static final int FIRST_SUCCESSES = 8;

    private static final int MAX_WRITES_OF_YOUTH = 3;

    /** The most ops of a stretch of work. A checkpoint or a compaction needs some calm, and can make damage permanent. */
    private static final int MAX_OPS = 32;

    /** About as long as a takeover and the return of the old leader take. */
    private static final int INTERVALS_OF_FAILOVER = 3;

    private final FaultInjector injector;
    private final Waits waits;
    private final Pacing pacing;
    private final RandomGenerator random;
    private final Opening opening;
    private final ShuffleBag<Fault> faults;
    private final Episode.Bags bags;
    private final boolean hasFinalFailover;

    EpisodeScheduler(FaultInjector injector, Opening opening) {
        this.injector = injector;
        this.waits = new Waits(injector);
        this.pacing = injector.pacing;
        this.random = injector.random;
        this.opening = opening;
        this.faults = new ShuffleBag<>(random);
        this.bags = new Episode.Bags(random);
        this.hasFinalFailover =
                injector.hasReplicas() && canFailOver() && random.nextBoolean() && Tuning.FINAL_FAILOVER.isOn();
        waits.reserveEnd(hasFinalFailover ? INTERVALS_OF_FAILOVER * pacing.intervalNanos() : 0);
    }

    /** Goes on until the test ends. */
    void play() {
        injector.decideOnTears(opening);
        initialWork().thenChoose(() -> episode(true)).play(this::playNextEpisode);
    }

    void playNextEpisode() {
        recovery()
                .thenChoose(this::workBetweenEpisodes)
                .thenChoose(() -> isFinalFailoverDue() ? finalFailover() : episode(false))
                .play(this::playNextEpisode);
    }

    private boolean isFinalFailoverDue() {
        return hasFinalFailover
                && pacing.lengthNanos() - pacing.elapsedNanos() < INTERVALS_OF_FAILOVER * pacing.intervalNanos();
    }

    /** A last failover, after which the clients only read. The final checks then see what a write would have replaced. */
    private Script finalFailover() {
        Fault fault = failoverFault();
        return injector.load(ClientLoad.USUAL)
                .then(waits.opInFlight())
                .thenChoose(() -> failoverOf(fault).playAsLast())
                .then(waits.time(pacing.lengthNanos()));
    }

    /** The kinds of faults that stop one node, so that another can take over. */
    private List<Fault> stops() {
        return kinds(fault ->
                FaultInjector.stopsNodes(fault) && injector.victims(fault).size() > 1);
    }

    /** A failover would take up all of a short test. */
    private boolean canFailOver() {
        return !stops().isEmpty() && pacing.lengthNanos() >= INTERVALS_OF_FAILOVER * pacing.intervalNanos();
    }

    /** After a partition, the old leader still serves its clients. */
    private Fault failoverFault() {
        return stops().contains(Fault.PARTITION) ? Fault.PARTITION : draw(stops()::contains);
    }

    /** Builds up the state that the first fault meets. */
    private Script initialWork() {
        long patience = pacing.lengthNanos() / 2;
        return switch (opening) {
            case FAILOVER -> waits.successes(FIRST_SUCCESSES, patience);
            case YOUNG, FOLLOWERS -> {
                // A cluster must have formed first.
                int writes = injector.upTo(MAX_WRITES_OF_YOUTH + 1) - (injector.hasReplicas() ? 0 : 1);
                yield writes == 0
                        ? Script.NOTHING
                        : waits.successes(1, patience).then(waits.writes(writes - 1, pacing.beatNanos()));
            }
            case AGED ->
                waits.successes(FIRST_SUCCESSES, patience)
                        .then(workUntil(patience / random.nextInt(2, 5)))
                        .then(injector.load(ClientLoad.MAINTENANCE))
                        .then(waits.successes(FIRST_SUCCESSES, pacing.beatNanos()))
                        .then(injector.load(ClientLoad.USUAL))
                        .then(waits.writes(injector.upTo(FIRST_SUCCESSES), pacing.beatNanos()));
        };
    }

    private Script workUntil(long elapsedNanos) {
        return Script.NOTHING.thenChoose(() -> pacing.elapsedNanos() >= Math.min(elapsedNanos, pacing.lengthNanos())
                ? Script.NOTHING
                : waits.work(MAX_OPS).then(workUntil(elapsedNanos)));
    }

    /** Waits until ops succeed again, which the system's timeouts decide. Ends faults of the background that prevent it. */
    private Script recovery() {
        boolean hasBackground = !injector.active(FaultInjector::isOfBackground).isEmpty();
        long patience = hasBackground ? 4 * pacing.intervalNanos() : pacing.lengthNanos() / 2;
        return injector.load(ClientLoad.USUAL)
                .then(waits.successes(injector.nodes().size(), patience))
                .thenChoose(() -> injector.triggers.hasTimedOut() && hasBackground
                        ? injector.endAll(FaultInjector::isOfBackground).thenChoose(this::recovery)
                        : Script.NOTHING);
    }

    /** A cluster can have other faults until the test can afford a restart. A single node just works. */
    private Script workBetweenEpisodes() {
        boolean hasCheapFaults =
                injector.isCluster() && !kinds(fault -> !fault.needsRestart()).isEmpty();
        Script work = waits.work(MAX_OPS);
        return hasCheapFaults ? work : work.then(workUntil(pacing.elapsedNanos() + pacing.untilRestartNanos()));
    }

    /** Switches some faults of the background on or off, and then plays an episode if the test has other faults. */
    private Script episode(boolean isFirst) {
        Script switches = Script.NOTHING;
        boolean hasOnlyBackground = kinds(fault -> true).isEmpty();
        for (Fault fault : injector.kinds(FaultInjector::isOfBackground)) {
            if (random.nextBoolean() || isFirst && hasOnlyBackground) {
                switches = switches.then(
                        injector.canBegin(fault)
                                ? injector.begin(injector.aim(fault, Optional.empty()))
                                : injector.endAll(fault::equals));
            }
        }
        return hasOnlyBackground
                ? switches.then(waits.time(random.nextLong(pacing.intervalNanos() + 1)))
                : switches.then(clocksAhead())
                        .thenChoose(isFirst && Tuning.OPENINGS.isOn() ? this::firstEpisode : this::laterEpisode);
    }

    /**
     * Often lets the clocks be ahead during the next episode. Its end then sets them back for good, while the system still
     * recovers. The end of a jump back would instead release all that waits for the clock, before any final read.
     */
    private Script clocksAhead() {
        if (kinds(Fault.CLOCK_JUMP::equals).isEmpty()
                || kinds(fault -> fault != Fault.CLOCK_JUMP).isEmpty()
                || !Tuning.CLOCKS_AHEAD_ONE_IN.happens(random)) {
            return Script.NOTHING;
        }
        return injector.begin(FaultInjector.op(
                Fault.CLOCK_JUMP, ClockJump.drawAhead(injector.seed()), injector.victims(Fault.CLOCK_JUMP)));
    }

    /** The episode that the opening asks for, or an ordinary one if the test lacks the nodes or the faults for it. */
    private Script firstEpisode() {
        if (opening == Opening.FAILOVER && canFailOver()) {
            return failover(failoverFault(), EnumSet.of(DuringFault.TAKEOVER, DuringFault.STANDOFF)::contains);
        }
        if (opening == Opening.AGED && canFailOver()) {
            return failover(draw(stops()::contains), DuringFault::restartsPeers);
        }
        if (opening == Opening.FOLLOWERS && hasOnlyStandby()) {
            // It can take over only once, so that chance goes to the sync of a write that it may have acknowledged.
            FaultParameters inSync = FaultParameters.NONE.with(PowerFailure.DURING_SYNC, 1);
            AimedOp op = FaultInjector.op(
                    Fault.POWER_FAILURE, inSync, List.of(injector.follower(Fault.POWER_FAILURE, List.of())));
            return Episode.of(injector, waits, bags, op).play(DuringFault.BRIEF::equals);
        }
        if (opening == Opening.YOUNG || opening == Opening.FOLLOWERS && !injector.hasReplicas()) {
            Fault fault = draw(Fault::needsRestart);
            return injector.hasPoints(fault, NodePhase.FIRST_USE)
                    ? atPoint(fault, Optional.empty(), NodePhase.FIRST_USE)
                    : episodeOf(fault, Optional.empty()).play();
        }
        return laterEpisode();
    }

    /** Whether power failures may hit exactly two nodes, which are replicas. */
    private boolean hasOnlyStandby() {
        return kinds(Fault.POWER_FAILURE::equals).stream()
                .map(injector::victims)
                .anyMatch(nodes -> nodes.size() == 2 && injector.hasReplicas(nodes));
    }

    /** Draws a fault that the test can afford now, and its target. */
    private Script laterEpisode() {
        boolean mayRestart = pacing.untilRestartNanos() == 0;
        if (opening == Opening.FOLLOWERS
                && injector.hasReplicas()
                && mayRestart
                && pacing.elapsedNanos() < pacing.lengthNanos() / 4) {
            // What a follower has acknowledged survives a mere kill.
            boolean hasPower = !kinds(Fault.POWER_FAILURE::equals).isEmpty();
            Fault fault = draw(kind -> hasPower ? kind == Fault.POWER_FAILURE : FaultInjector.isCrash(kind));
            return inject(fault, Optional.of(injector.follower(fault, List.of())));
        }
        Fault fault = draw(kind -> mayRestart || !kind.needsRestart());
        Optional<String> serving = injector.triggers.node().filter(injector.victims(fault)::contains);
        if (fault == Fault.PAUSE && injector.isCluster() && serving.isPresent() && drawsStall(serving.get())) {
            return stall(serving.get());
        }
        boolean isAtLeader = Tuning.AT_LEADER_ONE_IN.happens(random);
        return inject(fault, isAtLeader ? Optional.of(injector.leader(fault, List.of())) : Optional.empty());
    }

    private boolean drawsStall(String node) {
        Tuning stalls =
                injector.hasReplicas(List.of(node)) ? Tuning.STALLS_OF_REPLICA_IN_FOUR : Tuning.STALLS_OF_OTHER_IN_FOUR;
        return random.nextInt(4) < stalls.intValue();
    }

    /** Waits for an injection point, or sometimes for another moment, and plays the episode of the fault from there. */
    private Script inject(Fault fault, Optional<String> node) {
        Tuning noPoint = injector.hasReplicas() ? Tuning.NO_POINT_WITH_REPLICAS_ONE_IN : Tuning.NO_POINT_ONE_IN;
        return injector.hasPoints(fault, NodePhase.WORK) && !noPoint.happens(random)
                ? atPoint(fault, node, NodePhase.WORK)
                : waits.moment().thenChoose(() -> episodeOf(fault, node).play());
    }

    private Script atPoint(Fault fault, Optional<String> node, NodePhase phase) {
        return injector.atPoint(
                fault,
                node.map(List::of).orElse(injector.victims(fault)),
                phase,
                op -> Episode.of(injector, waits, bags, spread(op)).play(),
                () -> episodeOf(fault, node).play());
    }

    private Script failover(Fault fault, Predicate<DuringFault> isWanted) {
        return waits.moment().thenChoose(() -> failoverOf(fault).play(isWanted));
    }

    /** Pauses a node within an op that runs alone, and so holds its locks. Among others, it would mostly wait for them. */
    private Script stall(String node) {
        return injector.load(ClientLoad.USUAL.sparing(Aim.without(injector.nodes(), List.of(node))))
                .then(waits.successes(2, pacing.intervalNanos() / 2))
                .then(waits.opInFlight())
                .thenChoose(() -> Episode.of(injector, waits, bags, injector.aimNow(Fault.PAUSE, node))
                        .play(during -> during.hasTakeover() && !during.restartsPeers()));
    }

    private Episode episodeOf(Fault fault, Optional<String> node) {
        AimedOp op = injector.aim(fault, node);
        return Episode.of(injector, waits, bags, node.isPresent() ? spread(op) : op);
    }

    private AimedOp spread(AimedOp atOneNode) {
        AimedOp op = injector.spread.anyShape(atOneNode);
        return !op.fault().needsRestart()
                        || pacing.affordsFurtherRestarts(op.nodes().size())
                ? op
                : atOneNode;
    }

    private Episode failoverOf(Fault fault) {
        AimedOp atLeader = injector.aim(fault, Optional.of(injector.leader(fault, List.of())));
        return Episode.of(injector, waits, bags, injector.spread.forFailover(atLeader));
    }

    /** The kinds with which an episode can begin. Only the clocks can be wrong already. */
    private List<Fault> kinds(Predicate<Fault> matches) {
        return injector.kinds(matches.and(fault -> !FaultInjector.isOfBackground(fault))
                .and(fault -> fault != Fault.CLOCK_JUMP || injector.canBegin(fault)));
    }

    /** Draws one of the preferred kinds of faults, or any kind if the test has none of them. */
    private Fault draw(Predicate<Fault> isPreferred) {
        List<Fault> preferred = kinds(isPreferred);
        List<Fault> possible = preferred.isEmpty() ? kinds(fault -> true) : preferred;
        // Without replicas, most bugs are in recovery, so even a short test should have each kind of crash.
        List<Fault> missing = possible.stream()
                .filter(fault -> fault.has(FaultTrait.RESTARTS_NODES) && !injector.hasBegun(fault))
                .toList();
        return faults.draw(
                missing.isEmpty() || injector.hasReplicas() ? possible : missing,
                fault -> weight(fault).intValue());
    }

    private Tuning weight(Fault fault) {
        if (fault == Fault.RESET) {
            return Tuning.FIRST_RESET;
        }
        if (fault == Fault.PAUSE && injector.hasReplicas()) {
            return Tuning.FIRST_PAUSE_OF_REPLICA;
        }
        if (injector.spread.splits(fault)) {
            return Tuning.FIRST_PARTITION_OF_GROUP;
        }
        if (injector.isCluster()) {
            return fault.needsRestart() ? Tuning.FIRST_RESTART_IN_CLUSTER : Tuning.FIRST_OTHER_IN_CLUSTER;
        }
        return switch (fault) {
            case DISK_ERROR -> Tuning.FIRST_DISK_ERROR_ALONE;
            case POWER_FAILURE -> Tuning.FIRST_POWER_FAILURE_ALONE;
            default -> fault.needsRestart() ? Tuning.FIRST_RESTART_ALONE : Tuning.FIRST_OTHER_ALONE;
        };
    }
}
