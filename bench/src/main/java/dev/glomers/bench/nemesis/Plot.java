package dev.glomers.bench.nemesis;

import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * An episode of random steps. It draws how many faults it has, whether they overlap, and what each step waits for. Most
 * choices are independent, except in two cases:
 *
 * <ul>
 *   <li>In a <em>failover</em>, a fault of the leader lasts until the other nodes have taken over.
 *   <li>In a <em>relay</em>, the next failover begins as soon as the last fault has ended. Each new majority then
 *       depends on a node that is still catching up, and that node soon leads.
 * </ul>
 */
final class Plot implements Episode {
    private static final int MAX_FAULTS = 4;

    /** After three failovers, the first leader has missed writes, caught up and led again. */
    private static final int MIN_FAULTS_OF_RELAY = 3;

    /** The pace of an episode is the interval, or a half, a quarter, an eighth or a sixteenth of it. */
    private static final int PACES = 5;

    /** About as long as a message takes. */
    private static final long SOON_NANOS = 2_000_000;

    private final Stage stage;
    private final List<Fault> kinds;
    private final List<Fault> failoverKinds;
    private final long intervalNanos;
    private final Cues cues;
    private final RandomGenerator random;
    private final boolean isRelay;

    /** The scale of the waits that do not depend on the system's timeouts. */
    private final long paceNanos;

    private int faultsLeft;
    private LastStep last = LastStep.NONE;

    /** The nodes whose fault has ended last. */
    private List<String> recovering = List.of();

    private enum LastStep {
        NONE,
        BEGAN_FAILOVER,
        BEGAN_OTHER_FAULT,
        ENDED_FAULT
    }

    /** @param failoverKinds the faults that can begin the episode with a failover; empty for an episode without one */
    Plot(Stage stage, List<Fault> kinds, List<Fault> failoverKinds) {
        this.stage = stage;
        this.kinds = kinds;
        this.failoverKinds = failoverKinds;
        this.intervalNanos = stage.intervalNanos;
        this.cues = stage.cues;
        this.random = stage.random;
        this.isRelay = !failoverKinds.isEmpty() && random.nextBoolean();
        this.paceNanos = intervalNanos >> random.nextInt(PACES);
        this.faultsLeft = random.nextInt(isRelay ? MIN_FAULTS_OF_RELAY : 1, MAX_FAULTS + 1);
    }

    /** Draws a number from 1 to this one. Each order of magnitude is equally likely. */
    static int upTo(int max, RandomGenerator random) {
        return (int) StrictMath.pow(max + 1.0, random.nextDouble());
    }

    @Override
    public boolean isOver() {
        return faultsLeft == 0 && !stage.hasFaults();
    }

    @Override
    public void awaitStep(Consumer<AimedOp> chosen) {
        Runnable done = soon(() -> chosen.accept(choose()));
        switch (last) {
            case NONE -> awaitOpening(done);
            case BEGAN_FAILOVER -> stage.awaitTakeover(done);
            case BEGAN_OTHER_FAULT -> awaitReaction(done);
            case ENDED_FAULT -> awaitRecovery(done);
        }
    }

    private AimedOp choose() {
        boolean isFailover = isRelay || last == LastStep.NONE && !failoverKinds.isEmpty();
        List<Fault> possible = (isFailover ? failoverKinds : kinds)
                .stream().filter(stage::canBegin).toList();
        boolean mayOverlap = faultsLeft > 0 && !isRelay && !possible.isEmpty();
        if (stage.hasFaults() && !(mayOverlap && random.nextBoolean())) {
            last = LastStep.ENDED_FAULT;
            AimedOp end = stage.endAny();
            recovering = end.nodes();
            return end;
        }
        faultsLeft--;
        last = isFailover ? LastStep.BEGAN_FAILOVER : LastStep.BEGAN_OTHER_FAULT;
        Fault fault = stage.deck.draw(possible);
        return isFailover ? stage.beginAt(stage.leader(fault, recovering), fault) : stage.begin(fault);
    }

    /** Waits for a moment in the work of a healthy system. The last thing that has happened is an acknowledgement. */
    private void awaitOpening(Runnable done) {
        switch (random.nextInt(8)) {
            case 0, 1 -> done.run();
            case 2, 3, 4 -> cues.awaitOpInFlight(intervalNanos / 2, done);
            case 5, 6 -> cues.awaitAnyKind(paceNanos, done);
            default -> cues.awaitRareKinds(1, paceNanos, done);
        }
    }

    private Runnable soon(Runnable step) {
        return () -> cues.later(random.nextBoolean() ? 0 : random.nextLong(SOON_NANOS), step);
    }

    /** Waits until the system reacts to a fault or has got over it, or not that long. */
    private void awaitReaction(Runnable done) {
        List<String> nodes = stage.test.victims().all();
        long stopped = nodes.stream().filter(stage::isStopped).count();
        if (stopped == nodes.size()) {
            // No node can react, so most of these outages are short.
            cues.awaitTime(random.nextLong(paceNanos + 1), done);
            return;
        }
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> {
                if (stopped > 0 && 2 * stopped <= nodes.size()) {
                    stage.awaitTakeover(done);
                } else {
                    cues.awaitRareKinds(1, paceNanos, done);
                }
            }
            case 3, 4 -> cues.awaitRareKinds(upTo(8, random), intervalNanos / 2, done);
            default -> awaitAnything(done);
        }
    }

    /** Mostly waits for some point within a recovery, such as catching up. A relay mostly goes on before it. */
    private void awaitRecovery(Runnable done) {
        if (isRelay && random.nextInt(4) > 0) {
            cues.awaitTime(0, done);
        } else if (isRelay || random.nextBoolean()) {
            cues.awaitRareKinds(upTo(32, random), intervalNanos / 2, done);
        } else {
            awaitAnything(done);
        }
    }

    private void awaitAnything(Runnable done) {
        switch (random.nextInt(5)) {
            case 0 -> cues.awaitTime(0, done);
            case 1 -> cues.awaitAnyKind(paceNanos, done);
            case 2 -> cues.awaitOpInFlight(paceNanos, done);
            case 3 -> cues.awaitSuccesses(upTo(8, random), op -> true, 2 * paceNanos, done);
            default -> cues.awaitTime(random.nextLong(2 * paceNanos + 1), done);
        }
    }
}
