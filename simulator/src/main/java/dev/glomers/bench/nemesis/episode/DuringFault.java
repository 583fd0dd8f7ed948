package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.ClockJump;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.Tuning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What happens while the fault of an {@link Episode} lasts. */
enum DuringFault {
    /** The fault is over before any timeout. */
    BRIEF,
    /** It ends as soon as the system reacts. A lasting disk error would make a node exit, and so repair the damage. */
    UNTIL_NOTICED,
    /** The clients work on nodes that still run, such as one with a slow disk. */
    WORK,
    /** Other nodes take over, and the victim misses writes. */
    TAKEOVER,
    /** The fault outlasts the system's timeouts, and the clients keep working on all sides. */
    STANDOFF,
    /** The victim misses many writes, and the others restart, so that they have only their files to update it from. */
    PEERS_RESTART,
    /** The node that has taken over crashes after its first ops. */
    SUCCESSOR_CRASHES,
    /** The fault outlasts the usual timeouts while the clients are silent. This choice ends the fault itself. */
    LONG_OUTAGE,
    /** The clock of a crashed node is set back, and stays wrong after its start. */
    CLOCK_BACK,
    /** Any other fault begins, and may outlast the first. */
    OVERLAP;

    /** Each is just above common timeouts. */
    private static final List<Integer> OUTAGE_SECONDS = List.of(35, 35, 35, 65, 65, 125, 305);

    /** After each such step, a long outage checks whether the test can afford another. */
    private static final int STEP_SECONDS = 5;

    private static final int MANY_WRITES = 32;
    private static final int FEW_OPS = 4;

    boolean hasTakeover() {
        return this == TAKEOVER || this == STANDOFF || this == LONG_OUTAGE || restartsPeers();
    }

    boolean restartsPeers() {
        return this == PEERS_RESTART || this == SUCCESSOR_CRASHES;
    }

    /** The weight of this choice after the episode's fault has begun; 0 if it does not fit. */
    int weight(Episode episode) {
        Fault fault = episode.fault();
        if (fault == Fault.RESET || fault == Fault.ROLLING_RESTART) {
            // These are over when they have begun.
            return this == BRIEF ? 1 : 0;
        }
        FaultInjector injector = episode.injector();
        boolean stops = FaultInjector.stopsNodes(fault);
        boolean isCrash = FaultInjector.isCrash(fault);
        return switch (this) {
            case BRIEF ->
                episode.leavesPeers() && !isCrash
                        ? Tuning.BRIEF_WITHOUT_CRASH.intValue()
                        : Tuning.BRIEF.weightIf(stops || fault.needsRestart());
            case UNTIL_NOTICED ->
                fault == Fault.DISK_ERROR
                        ? Tuning.UNTIL_DISK_ERROR_NOTICED.intValue()
                        : Tuning.UNTIL_NOTICED.weightIf(!stops || injector.isCluster());
            case WORK ->
                Tuning.WORK_DURING_FAULT.weightIf(!stops || episode.op().nodes().isEmpty());
            case TAKEOVER -> Tuning.TAKEOVER.weightIf(episode.leavesPeers());
            case STANDOFF -> weightOfStandoff(episode.op()).weightIf(injector.spread.hitsGroup(episode.op()));
            case PEERS_RESTART -> Tuning.PEERS_RESTART.weightIf(canRestartPeers(episode));
            case SUCCESSOR_CRASHES ->
                Tuning.SUCCESSOR_CRASHES.weightIf(!crashesOfPeers(episode).isEmpty());
            case LONG_OUTAGE ->
                (isCrash || episode.hitsReplicas() ? Tuning.LONG_OUTAGE_OF_CRASH_OR_REPLICA : Tuning.LONG_OUTAGE)
                        .weightIf(stops && injector.pacing.hasOvertimeLeft());
            case CLOCK_BACK ->
                Tuning.CLOCK_BACK.weightIf(isCrash
                        && !episode.furtherAtVictim(Fault.CLOCK_JUMP::equals).isEmpty());
            case OVERLAP ->
                (injector.isCluster() ? Tuning.OVERLAP_IN_CLUSTER : Tuning.OVERLAP_ALONE)
                        .weightIf(!overlapping(episode).isEmpty());
        };
    }

    private static Tuning weightOfStandoff(AimedOp op) {
        if (op.nodes().isEmpty()) {
            return Tuning.STANDOFF_WITHOUT_VICTIM;
        }
        return op.fault().has(FaultTrait.PARTITIONS) ? Tuning.STANDOFF_IN_PARTITION : Tuning.STANDOFF_OF_OTHER;
    }

    private static boolean canRestartPeers(Episode episode) {
        // The end of a power failure would start all nodes.
        return episode.fault() != Fault.POWER_FAILURE
                && episode.injector().nodes().size() >= 3
                && !episode.furtherAtPeers(Fault.KILL::equals).isEmpty();
    }

    /** What to play once the episode's fault has begun. */
    Script script(Episode episode) {
        FaultInjector injector = episode.injector();
        Waits waits = episode.waits();
        return switch (this) {
            case BRIEF -> waits.briefly();
            case UNTIL_NOTICED -> FaultInjector.stopsNodes(episode.fault()) ? waits.earlyInReaction() : waits.trouble();
            case WORK -> waits.firstReaction().then(waits.work(MANY_WRITES));
            case TAKEOVER -> waits.takeover();
            case STANDOFF -> waits.standoff(episode.leavesPeers());
            case PEERS_RESTART -> restartPeers(episode);
            case SUCCESSOR_CRASHES ->
                waits.takeover()
                        .then(injector.load(ClientLoad.MAINTENANCE))
                        .then(waits.successes(injector.upTo(FEW_OPS), injector.pacing.beatNanos()))
                        .thenChoose(() -> crashSuccessor(episode));
            case LONG_OUTAGE ->
                injector.load(ClientLoad.SILENCE)
                        .thenRun(() -> injector.pacing.beginOvertime(injector.spread.hitsGroup(episode.op())))
                        .then(outage(episode, 0, injector.oneOf(OUTAGE_SECONDS)))
                        .thenRun(injector.pacing::endOvertime);
            case CLOCK_BACK ->
                injector.begin(FaultInjector.op(
                        Fault.CLOCK_JUMP, ClockJump.drawBack(injector.seed()), List.of(episode.victim())));
            case OVERLAP ->
                (injector.random.nextBoolean() ? waits.briefly() : waits.earlyInReaction())
                        .thenChoose(() -> overlap(episode));
        };
    }

    private static List<Fault> crashesOfPeers(Episode episode) {
        return episode.furtherAtPeers(
                kind -> FaultInjector.isCrash(kind) && episode.injector().canBegin(kind));
    }

    private static List<Fault> overlapping(Episode episode) {
        FaultInjector injector = episode.injector();
        boolean isAllStopped = injector.nodes().stream().allMatch(injector::isStopped);
        // A machine without processes can still lose its power, or get a faulty disk for the next start.
        // Hardly any server promises to start on a full disk.
        return episode.further(kind -> injector.canBegin(kind)
                && (!isAllStopped || kind.has(FaultTrait.NEEDS_MACHINE) && kind != Fault.DISK_FULL));
    }

    private static Script restartPeers(Episode episode) {
        FaultInjector injector = episode.injector();
        Waits waits = episode.waits();
        AimedOp kill = FaultInjector.op(Fault.KILL, FaultParameters.NONE, episode.peers(Fault.KILL));
        return waits.takeover()
                .then(injector.load(ClientLoad.NO_READS.sparing(episode.op().nodes())))
                .then(waits.writes(
                        injector.random.nextInt(MANY_WRITES / 3, MANY_WRITES), injector.pacing.intervalNanos()))
                .then(injector.begin(kill))
                .then(injector.end(kill))
                .then(waits.takeover());
    }

    private static Script crashSuccessor(Episode episode) {
        FaultInjector injector = episode.injector();
        List<Fault> kinds = crashesOfPeers(episode);
        if (kinds.isEmpty()) {
            // The starts have turned out to be expensive since this choice was drawn.
            return Script.NOTHING;
        }
        Fault kind = injector.oneOf(kinds);
        AimedOp crash = injector.aimNow(kind, injector.leader(kind, episode.op().nodes()));
        return injector.begin(crash).then(episode.waits().briefly()).then(injector.end(crash));
    }

    /**
     * Afterwards, the system gets as long to recover as the outage has lasted. Retries with an exponential backoff, such
     * as those of TCP, need that time, and a check must not take their delay for a loss.
     */
    private static Script outage(Episode episode, int pastSeconds, int seconds) {
        FaultInjector injector = episode.injector();
        Waits waits = episode.waits();
        return Script.NOTHING.thenChoose(() -> {
            if (pastSeconds < seconds && injector.pacing.hasOvertimeLeft()) {
                return waits.time(Duration.ofSeconds(STEP_SECONDS).toNanos())
                        .then(outage(episode, pastSeconds + STEP_SECONDS, seconds));
            }
            return injector.load(ClientLoad.USUAL)
                    .then(episode.leavesPeers() ? waits.takeover() : Script.NOTHING)
                    .then(episode.end())
                    .then(injector.endAll(kind -> kind != Fault.CLOCK_JUMP))
                    .then(waits.successes(FEW_OPS, injector.pacing.beatNanos()))
                    .then(injector.load(ClientLoad.SILENCE))
                    .then(waits.time(Duration.ofSeconds(pastSeconds).toNanos()));
        });
    }

    private static Script overlap(Episode episode) {
        FaultInjector injector = episode.injector();
        List<Fault> kinds = overlapping(episode);
        if (kinds.isEmpty()) {
            return Script.NOTHING;
        }
        AimedOp other = injector.aim(injector.oneOf(kinds), Optional.empty());
        return injector.begin(other)
                .then(
                        injector.isCluster()
                                ? episode.waits().earlyInReaction()
                                : episode.waits().briefly())
                .then(injector.random.nextBoolean() ? injector.end(other) : Script.NOTHING);
    }
}
