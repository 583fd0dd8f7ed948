package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.VictimGroup;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The course of a test with one partition after another, in the order of its {@link Divisions}. No node restarts, and a
 * partition begins as soon as the system has recovered from the last one. So one start of a cluster pays for many partitions.
 */
final class PartitionSweep {
    private final FaultInjector injector;
    private final Waits waits;
    private final Pacing pacing;

    /** One for each cluster and kind of partition. They take turns. */
    private final List<Divisions> divisions;

    private int partitions;

    PartitionSweep(FaultInjector injector, List<VictimGroup> clusters) {
        this.injector = injector;
        this.waits = new Waits(injector);
        this.pacing = injector.pacing;
        this.divisions = clusters.stream()
                .map(cluster -> new Divisions(cluster, injector.random))
                .toList();
    }

    /** Goes on until the test ends. */
    void play() {
        int successes = partitions == 0
                ? EpisodeScheduler.FIRST_SUCCESSES
                : injector.nodes().size();
        waits.successes(successes, pacing.lengthNanos() / 2)
                .thenChoose(waits::moment)
                .thenChoose(this::nextPartition)
                .play(this::play);
    }

    private Script nextPartition() {
        Divisions due = divisions.get(partitions++ % divisions.size());
        VictimGroup cluster = due.cluster();
        String leader = injector.leader(cluster.fault(), Aim.without(injector.nodes(), cluster.nodes()));
        Divisions.Drawn drawn = due.draw(leader);
        AimedOp op = drawn.op();
        boolean expectsTakeover = op.nodes().contains(leader);
        boolean isLong = drawn.isNew() || Tuning.SWEEP_STANDOFF_ONE_IN.happens(injector.random);
        return injector.begin(op)
                .thenChoose(() -> isLong ? waits.standoff(expectsTakeover) : untilNoticed(expectsTakeover))
                .thenChoose(() -> doBothSidesAnswer(op, cluster) ? confront(due, drawn) : Script.NOTHING)
                .then(injector.end(op));
    }

    private boolean doBothSidesAnswer(AimedOp op, VictimGroup cluster) {
        Set<String> answering = injector.triggers.nodesAnsweringSinceFault();
        return !Collections.disjoint(answering, op.nodes())
                && !Collections.disjoint(answering, Aim.without(cluster.nodes(), op.nodes()));
    }

    /**
     * Only two sides that both answer can contradict each other, so such a division lasts longer and comes again. A write that
     * cannot succeed blocks its client until the timeout, so only reads are sent until each side has served some.
     */
    private Script confront(Divisions divisions, Divisions.Drawn drawn) {
        if (drawn.mayRepeat()) {
            divisions.repeatLast();
        }
        int ops = Tuning.SWEEP_OPS_OF_CONFRONTATION.intValue();
        Predicate<Episodes.ClientOp> isCutOff = op -> drawn.op().nodes().contains(op.node());
        return waits.successes(ops, Episodes.ClientOp::mayWrite, pacing.intervalNanos())
                .then(injector.load(ClientLoad.READS))
                .then(waits.successes(ops, isCutOff, 2 * pacing.intervalNanos()))
                .then(waits.successes(ops, isCutOff.negate(), 2 * pacing.intervalNanos()))
                .then(injector.load(ClientLoad.USUAL));
    }

    /** Lasts for at least half an interval, which is about an election timeout. TCP would hide a shorter partition. */
    private Script untilNoticed(boolean expectsTakeover) {
        return waits.time(pacing.intervalNanos() / 2)
                .then(waits.writes(1, expectsTakeover ? 2 * pacing.intervalNanos() : pacing.beatNanos()));
    }
}
