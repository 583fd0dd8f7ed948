package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.Outage;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Scene;
import java.util.List;

/** The times at which faults are no excuse for what a node does. */
final class CalmPeriods {
    /** Nodes get so long without faults to share a write. */
    static final long PATIENCE_NANOS = 3_000_000_000L;

    private final List<FaultInterval> faults;
    private final long firstRestartNanos;

    CalmPeriods(Scene scene) {
        faults = scene.effectiveFaults();
        // A restarted node may lack data for good.
        firstRestartNanos = Outage.of(scene).stream()
                .filter(Outage::hasEndedNode)
                .mapToLong(Outage::fromNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    boolean contain(Span request) {
        return precedesRestarts(request)
                && faults.stream()
                        .noneMatch(fault -> fault.startNanos() <= request.toNanos()
                                && fault.stopNanos(Long.MAX_VALUE) > request.fromNanos() - PATIENCE_NANOS);
    }

    boolean precedesRestarts(Span request) {
        return request.toNanos() < firstRestartNanos;
    }
}
