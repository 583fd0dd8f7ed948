package dev.glomers.bench.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What happens while the fault of an {@link Episode} lasts. */
enum Interlude {
    /** The fault is over before any timeout. */
    BRIEF,
    /** It ends as soon as the system reacts. A lasting disk error would make a node exit, and so repair the damage. */
    UNTIL_NOTICED,
    /** The clients work on nodes that still run, such as one with a slow disk. */
    WORK,
    /** Other nodes take over, and the victim misses writes. */
    TAKEOVER,
    /** The victim misses many writes, and the others restart, so that they have only their files to update it from. */
    PEERS_RESTART,
    /** The node that has taken over crashes after its first ops. */
    SUCCESSOR_CRASHES,
    /** The fault outlasts the usual timeouts while the clients are silent. This interlude ends the fault itself. */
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
        return this == TAKEOVER || this == LONG_OUTAGE || restartsPeers();
    }

    boolean restartsPeers() {
        return this == PEERS_RESTART || this == SUCCESSOR_CRASHES;
    }

    /** How likely this interlude is after the episode's fault has begun; 0 if it does not fit. */
    int cards(Episode episode) {
        Fault fault = episode.fault();
        if (fault == Fault.RESET || fault == Fault.ROLLING_RESTART) {
            // These are over when they have begun.
            return this == BRIEF ? 1 : 0;
        }
        boolean stops = Stage.stopsNodes(fault);
        return switch (this) {
            case BRIEF -> episode.leavesPeers() && !Stage.isCrash(fault) ? 1 : stops || fault.needsRestart() ? 6 : 0;
            case UNTIL_NOTICED ->
                fault == Fault.DISK_ERROR ? 12 : stops && !episode.stage().isCluster() ? 0 : 1;
            case WORK -> stops && !episode.op().nodes().isEmpty() ? 0 : 3;
            case TAKEOVER -> episode.leavesPeers() ? 6 : 0;
            // The end of a power failure would start all nodes.
            case PEERS_RESTART ->
                fault == Fault.POWER_FAILURE
                                || episode.stage().nodes().size() < 3
                                || episode.furtherAtPeers(Fault.KILL::equals).isEmpty()
                        ? 0
                        : 3;
            case SUCCESSOR_CRASHES -> crashesOfPeers(episode).isEmpty() ? 0 : 2;
            // A takeover by replicas already outlasts the timeouts that matter most.
            case LONG_OUTAGE ->
                !stops || !episode.stage().pacing.hasOvertimeLeft()
                        ? 0
                        : Stage.isCrash(fault)
                                        || episode.stage()
                                                .hasReplicas(episode.op().nodes())
                                ? 1
                                : 6;
            case CLOCK_BACK ->
                Stage.isCrash(fault)
                                && !episode.furtherAtVictim(Fault.CLOCK_JUMP::equals)
                                        .isEmpty()
                        ? 6
                        : 0;
            case OVERLAP -> overlapping(episode).isEmpty() ? 0 : episode.stage().isCluster() ? 2 : 1;
        };
    }

    Script script(Episode episode) {
        Stage stage = episode.stage();
        Waits waits = episode.waits();
        return switch (this) {
            case BRIEF -> waits.briefly();
            case UNTIL_NOTICED -> Stage.stopsNodes(episode.fault()) ? waits.reaction(8) : waits.trouble();
            case WORK -> waits.reaction(1).then(waits.work(MANY_WRITES));
            case TAKEOVER -> waits.takeover();
            case PEERS_RESTART -> restartPeers(episode);
            case SUCCESSOR_CRASHES ->
                waits.takeover()
                        .then(stage.demand(Demand.MAINTENANCE))
                        .then(waits.successes(stage.upTo(FEW_OPS), stage.pacing.beatNanos()))
                        .thenChoose(() -> crashSuccessor(episode));
            case LONG_OUTAGE ->
                stage.demand(Demand.SILENCE)
                        .thenRun(stage.pacing::beginOvertime)
                        .then(outage(episode, 0, stage.oneOf(OUTAGE_SECONDS)))
                        .thenRun(stage.pacing::endOvertime);
            case CLOCK_BACK ->
                stage.begin(Stage.op(Fault.CLOCK_JUMP, ClockJump.drawBack(stage.seed()), List.of(episode.victim())));
            case OVERLAP ->
                (stage.random.nextBoolean() ? waits.briefly() : waits.reaction(8)).thenChoose(() -> overlap(episode));
        };
    }

    private static List<Fault> crashesOfPeers(Episode episode) {
        return episode.furtherAtPeers(
                kind -> Stage.isCrash(kind) && episode.stage().canBegin(kind));
    }

    private static List<Fault> overlapping(Episode episode) {
        Stage stage = episode.stage();
        boolean isAllStopped = stage.nodes().stream().allMatch(stage::isStopped);
        // A machine without processes can still lose its power, or get a faulty disk for the next start.
        // Hardly any server promises to start on a full disk.
        return episode.further(kind -> stage.canBegin(kind)
                && (!isAllStopped || kind.has(FaultTrait.NEEDS_MACHINE) && kind != Fault.DISK_FULL));
    }

    private static Script restartPeers(Episode episode) {
        Stage stage = episode.stage();
        Waits waits = episode.waits();
        AimedOp kill = Stage.op(Fault.KILL, FaultParameters.NONE, episode.peers(Fault.KILL));
        return waits.takeover()
                .then(stage.demand(Demand.NO_READS.sparing(episode.op().nodes())))
                .then(waits.writes(stage.random.nextInt(MANY_WRITES / 3, MANY_WRITES), stage.pacing.intervalNanos()))
                .then(stage.begin(kill))
                .then(stage.end(kill))
                .then(waits.takeover());
    }

    private static Script crashSuccessor(Episode episode) {
        Stage stage = episode.stage();
        Fault kind = stage.oneOf(crashesOfPeers(episode));
        AimedOp crash = stage.aimNow(kind, stage.leader(kind, episode.op().nodes()));
        return stage.begin(crash).then(episode.waits().briefly()).then(stage.end(crash));
    }

    /**
     * Afterwards, the system gets as long to recover as the outage has lasted. Retries with an exponential backoff, such
     * as those of TCP, need that time, and a check must not take their delay for a loss.
     */
    private static Script outage(Episode episode, int pastSeconds, int seconds) {
        Stage stage = episode.stage();
        Waits waits = episode.waits();
        return Script.NOTHING.thenChoose(() -> {
            if (pastSeconds < seconds && stage.pacing.hasOvertimeLeft()) {
                return waits.time(Duration.ofSeconds(STEP_SECONDS).toNanos())
                        .then(outage(episode, pastSeconds + STEP_SECONDS, seconds));
            }
            return stage.demand(Demand.USUAL)
                    .then(episode.leavesPeers() ? waits.takeover() : Script.NOTHING)
                    .then(episode.end())
                    .then(stage.endAll(kind -> kind != Fault.CLOCK_JUMP))
                    .then(waits.successes(FEW_OPS, stage.pacing.beatNanos()))
                    .then(stage.demand(Demand.SILENCE))
                    .then(waits.time(Duration.ofSeconds(pastSeconds).toNanos()));
        });
    }

    private static Script overlap(Episode episode) {
        Stage stage = episode.stage();
        AimedOp other = stage.aim(stage.oneOf(overlapping(episode)), Optional.empty());
        return stage.begin(other)
                .then(
                        stage.isCluster()
                                ? episode.waits().reaction(8)
                                : episode.waits().briefly())
                .then(stage.random.nextBoolean() ? stage.end(other) : Script.NOTHING);
    }
}
