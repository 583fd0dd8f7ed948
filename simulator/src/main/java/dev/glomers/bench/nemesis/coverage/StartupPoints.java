package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.DiskMoments;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Kill;
import dev.glomers.bench.nemesis.coverage.PointCoverage.FaultAtPoint;
import dev.glomers.bench.nemesis.point.Visit;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The points that a node passes before the op that starts it is complete, so that no wait can end there. A kill reaches
 * them by restarting the node itself, and counting its changes.
 */
final class StartupPoints {
    private static final int MAX_CHANGES = 200;

    record Change(String node, int number, FaultAtPoint candidate) {}

    /** Those of each node's last start. */
    private final List<Change> changes = new ArrayList<>();

    private @Nullable Change aimedAt;

    void see(Visit visit, List<FaultAtPoint> candidates) {
        int number = visit.changeInStart();
        if (number == 1) {
            changes.removeIf(change -> change.node.equals(visit.node()));
        } else if (number > 1 && number <= MAX_CHANGES && visit.delayNanos() == Visit.TOO_LATE) {
            candidates.stream()
                    .filter(candidate -> candidate.fault == Fault.KILL)
                    .forEach(candidate -> add(new Change(visit.node(), number, candidate)));
        }
    }

    private void add(Change change) {
        changes.add(change);
        // A start may differ from the one before, so the kill counts only where it happens.
        if (aimedAt != null && aimedAt.node.equals(change.node) && aimedAt.number == change.number) {
            change.candidate.countInjection();
            aimedAt = null;
        }
    }

    Optional<Change> leastTried(List<String> nodes) {
        return changes.stream()
                .filter(change -> nodes.contains(change.node))
                .min(Comparator.comparingDouble(change -> change.candidate.rank()));
    }

    AimedOp killAt(Change change, EventLoop loop) {
        aimedAt = change;
        loop.schedule(
                Duration.ofMillis(DiskMoments.DEFAULT_WAIT_MS).toNanos(),
                () -> aimedAt = change.equals(aimedAt) ? null : aimedAt);
        List<String> nodes = List.of(change.node);
        return AimedOp.of(
                Fault.KILL, Kill.inStart(change.number).valueFor(Targets.ONE), new FaultTarget.Nodes(nodes), nodes);
    }
}
