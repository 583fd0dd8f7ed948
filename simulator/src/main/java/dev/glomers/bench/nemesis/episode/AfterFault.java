package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.coverage.NodePhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What happens when the fault of an {@link Episode} ends. A fault often leaves damage that the next write or a peer would
 * repair, so most choices keep that repair away, or inject another fault before it.
 *
 * <p>A new choice needs the kinds of its further fault in {@link #faults}, a {@link #script}, and a row of {@link Tuning} that
 * {@link Aftermath} selects. Its script must end the episode's fault.
 */
enum AfterFault {
    /** The clients go on as usual. */
    RETURN,
    /** The clients only read for a while. */
    ONLY_READS,
    /** The victim crashes while it recovers or catches up, often several times in a row. */
    CRASH_IN_RECOVERY,
    /** It recovers, and crashes before the next write. */
    CRASH_BEFORE_WRITE,
    /** It crashes after it has put a few writes on top of what it has recovered. */
    CRASH_AFTER_WRITES,
    /** It comes back without its peers, and has only its own state to serve from. */
    ISOLATION,
    /** The leader stops as the victim returns, so the cluster depends on a node that is behind. */
    HANDOVER,
    /** The victim catches up in a lull. Then a follower and the leader stop in turn, so it must pass on what it got. */
    ROTATION;

    private static final int MAX_CRASHES_IN_RECOVERY = 4;

    /** A catch-up from the files of restarted peers is expensive to bring about, so it is worth more crashes. */
    private static final int CRASHES_IN_CATCH_UP = 10;

    /** Computing takes no virtual time, so most servers have opened their files by then. */
    private static final long MAX_START_NANOS = Duration.ofMillis(100).toNanos();

    private static final int MAX_READS = 32;
    private static final int FEW_OPS = 6;

    /** The weight of this choice in an episode; 0 if it does not fit. */
    int weight(Episode episode, DuringFault during) {
        Aftermath aftermath = new Aftermath(
                episode.fault(),
                during,
                episode.hitsReplicas(),
                episode.injector().tears(episode.op()));
        return isPossible(episode, during) ? aftermath.weightOf(this) : 0;
    }

    private boolean isPossible(Episode episode, DuringFault during) {
        if (this == RETURN || this == ONLY_READS) {
            return true;
        }
        boolean hasEnoughNodes = this != ROTATION || episode.injector().nodes().size() > 2;
        // A long outage includes the recovery from it.
        return hasEnoughNodes
                && during != DuringFault.LONG_OUTAGE
                && !faults(episode).isEmpty();
    }

    /** The kinds from which this choice draws its further fault. */
    private List<Fault> faults(Episode episode) {
        return switch (this) {
            case RETURN, ONLY_READS -> List.of();
            case CRASH_IN_RECOVERY -> episode.furtherAtVictim(FaultInjector::isCrash);
            case CRASH_BEFORE_WRITE, CRASH_AFTER_WRITES -> {
                // After a failed sync, a power failure shows what the disk lacks, and a kill what is still cached.
                Fault wanted = this == CRASH_BEFORE_WRITE ? Fault.POWER_FAILURE : Fault.KILL;
                List<Fault> telling = episode.furtherAtVictim(wanted::equals);
                yield episode.fault() == Fault.DISK_ERROR && !telling.isEmpty()
                        ? telling
                        : episode.furtherAtVictim(kind -> FaultInjector.isCrash(kind) || kind == Fault.ROLLING_RESTART);
            }
            case ISOLATION ->
                episode.furtherAtVictim(
                        kind -> kind == Fault.PARTITION && kind != episode.fault() && episode.leavesPeers());
            case HANDOVER, ROTATION -> {
                // A restart is expensive, and would wipe out what the catching up has left in memory.
                List<Fault> cheap =
                        episode.furtherAtPeers(kind -> FaultInjector.stopsNodes(kind) && !kind.needsRestart());
                yield cheap.isEmpty() ? episode.furtherAtPeers(FaultInjector::stopsNodes) : cheap;
            }
        };
    }

    /** Ends the episode's fault, and plays all that follows. */
    Script script(Episode episode, DuringFault during) {
        return switch (this) {
            case RETURN -> endAmid(ClientLoad.USUAL, episode);
            case ONLY_READS -> onlyRead(episode);
            case CRASH_IN_RECOVERY -> withFurtherFault(episode, kind -> crashInRecovery(episode, kind, during));
            case CRASH_BEFORE_WRITE -> withFurtherFault(episode, kind -> crashBeforeWrite(episode, kind));
            case CRASH_AFTER_WRITES -> withFurtherFault(episode, kind -> crashAfterWrites(episode, kind));
            case ISOLATION -> withFurtherFault(episode, kind -> isolate(episode, kind));
            case HANDOVER -> withFurtherFault(episode, kind -> handOver(episode, kind, List.of(episode.victim())));
            case ROTATION ->
                withFurtherFault(episode, kind -> catchUp(episode).thenChoose(() -> rotate(episode, kind)));
        };
    }

    /** Draws the kind of the further fault. None may be left, if an overlapping fault has begun since this choice was drawn. */
    private Script withFurtherFault(Episode episode, Function<Fault, Script> script) {
        List<Fault> kinds = faults(episode);
        return kinds.isEmpty()
                ? endAmid(ClientLoad.USUAL, episode)
                : script.apply(episode.injector().oneOf(kinds));
    }

    private static Script onlyRead(Episode episode) {
        Waits waits = episode.waits();
        // Reads at other replicas do not show that the victim has rejoined, so only the time ends them.
        int reads = episode.hitsReplicas()
                ? Integer.MAX_VALUE
                : FEW_OPS + episode.injector().upTo(MAX_READS);
        return endAmid(ClientLoad.READS, episode).then(waits.successes(reads, waits.recoveryNanos()));
    }

    private static Script crashInRecovery(Episode episode, Fault kind, DuringFault during) {
        return during == DuringFault.PEERS_RESTART
                ? crashAgain(episode, kind, NodePhase.CATCH_UP, CRASHES_IN_CATCH_UP)
                : crashAgain(
                        episode, kind, NodePhase.RECOVERY, episode.injector().upTo(MAX_CRASHES_IN_RECOVERY));
    }

    private static Script crashBeforeWrite(Episode episode, Fault kind) {
        FaultInjector injector = episode.injector();
        Waits waits = episode.waits();
        String victim = episode.victim();
        ClientLoad load = episode.fault() == Fault.DISK_ERROR
                ? ClientLoad.retrying(injector.triggers.interruptedFunctions())
                : ClientLoad.NO_WRITES;
        return endAmid(load, episode)
                .then(waits.successes(
                        injector.random.nextInt(1, FEW_OPS), op -> op.node().equals(victim), waits.recoveryNanos()))
                .thenChoose(
                        () -> episode.followedBy(injector.aimNow(kind, victim)).play());
    }

    private static Script crashAfterWrites(Episode episode, Fault kind) {
        FaultInjector injector = episode.injector();
        Waits waits = episode.waits();
        return endAmid(ClientLoad.USUAL, episode)
                .then(episode.hitsReplicas() ? waits.time(waits.recoveryNanos()) : Script.NOTHING)
                .then(waits.writes(injector.upTo(FEW_OPS), injector.pacing.intervalNanos()))
                .thenChoose(() -> episode.followedBy(injector.aim(kind, Optional.of(episode.victim())))
                        .play());
    }

    /** Ends the fault, and lets the victim catch up while the clients are silent. */
    private static Script catchUp(Episode episode) {
        Waits waits = episode.waits();
        return endAmid(ClientLoad.SILENCE, episode).then(waits.time(waits.recoveryNanos()));
    }

    /** Sets the load, and ends the fault. Half of the time, one of several killed or paused nodes is back before the others. */
    private static Script endAmid(ClientLoad load, Episode episode) {
        FaultInjector injector = episode.injector();
        List<AimedOp> parts = injector.active(episode.fault()::equals);
        Script early = parts.size() > 1 && injector.random.nextBoolean()
                ? injector.end(injector.oneOf(parts)).then(episode.waits().earlyInReaction())
                : Script.NOTHING;
        return injector.load(load).then(early).then(episode.end());
    }

    /** Ends the fault, and crashes the victim at a point of this phase, up to so many times in a row. */
    private static Script crashAgain(Episode episode, Fault kind, NodePhase phase, int times) {
        FaultInjector injector = episode.injector();
        Function<AimedOp, Script> crash = op -> {
            Episode next = episode.followedBy(op);
            return next.begin()
                    .thenChoose(() ->
                            times > 1 && (phase == NodePhase.CATCH_UP || injector.pacing.affordsFurtherRestarts(1))
                                    ? crashAgain(next, kind, phase, times - 1)
                                    : next.continueWith(DuringFault.BRIEF));
        };
        String victim = episode.victim();

        boolean skipsStart = phase == NodePhase.RECOVERY
                && FaultInjector.isCrash(episode.fault())
                && injector.hasReplicas(List.of(victim))
                && !Tuning.CRASH_IN_START_OF_REPLICA_ONE_IN.happens(injector.random);
        Script delay = skipsStart ? episode.waits().time(MAX_START_NANOS / injector.upTo(16)) : Script.NOTHING;
        return episode.end()
                .then(delay)
                .thenChoose(() -> injector.hasPoints(kind, phase)
                        ? injector.atPoint(kind, List.of(victim), phase, crash, () -> Script.NOTHING)
                        : episode.waits()
                                .anywhereInReaction()
                                .thenChoose(() -> crash.apply(injector.aim(kind, Optional.of(victim)))));
    }

    /** The isolation lasts until the victim acknowledges a write on its own, or has had the time to decide on that. */
    private static Script isolate(Episode episode, Fault partition) {
        FaultInjector injector = episode.injector();
        String victim = episode.victim();
        Episode next = episode.followedBy(injector.aimNow(partition, victim));
        return next.begin()
                .then(endAmid(ClientLoad.USUAL, episode))
                .then(episode.waits()
                        .successes(
                                1,
                                op -> op.mayWrite() && op.node().equals(victim),
                                3 * injector.pacing.intervalNanos()))
                .thenChoose(() -> next.continueWith(DuringFault.BRIEF));
    }

    /** Ends the fault, and stops the leader, which is none of the laggards, until another node has taken over. */
    private static Script handOver(Episode episode, Fault kind, List<String> laggards) {
        FaultInjector injector = episode.injector();
        return episode.end()
                .then(
                        Tuning.LATE_HANDOVER_ONE_IN.happens(injector.random)
                                ? episode.waits().anywhereInReaction()
                                : Script.NOTHING)
                .thenChoose(() -> episode.followedBy(
                                injector.spread.forFailover(injector.aimNow(kind, injector.leader(kind, laggards))))
                        .playWithTakeover());
    }

    /** Stops a follower until it is behind, and then the leader, which leaves the victim as the best successor. */
    private static Script rotate(Episode episode, Fault kind) {
        FaultInjector injector = episode.injector();
        String follower = injector.follower(kind, episode.op().nodes());
        Episode next = episode.followedBy(injector.aimNow(kind, follower));
        return next.begin()
                .then(injector.load(ClientLoad.USUAL))
                .then(episode.waits().takeover())
                .then(handOver(next, kind, List.of(episode.victim(), follower)));
    }
}
