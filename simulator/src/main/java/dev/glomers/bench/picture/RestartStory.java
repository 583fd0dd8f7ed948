package dev.glomers.bench.picture;

import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.ReplicaRestart;
import java.util.List;
import java.util.Optional;

/** Tells how the nodes of rolling restarts ended. It states facts, and does not say that they caused anything. */
final class RestartStory {
    private static final int MAX_STOPS = 3;

    private RestartStory() {}

    /** A sentence about the stops between the first and the last op of a finding. Empty if there was none. */
    static Optional<String> of(History history, Finding finding) {
        long from = finding.ops().stream()
                .mapToLong(op -> history.invocation(op).orElse(op).timeNanos())
                .min()
                .orElse(0);
        long to = finding.ops().stream().mapToLong(Op::timeNanos).max().orElse(Long.MAX_VALUE);
        List<String> stops = history.nemesisOps().stream()
                .flatMap(op -> ReplicaRestart.of(op).stream())
                .filter(restart -> restart.endNanos() >= from && restart.signalNanos() <= to)
                .map(restart -> restart.describe() + " at " + Seconds.hundredths(restart.endNanos()))
                .toList();
        if (stops.isEmpty()) {
            return Optional.empty();
        }
        int more = stops.size() - MAX_STOPS;
        return Optional.of("Rolling restarts in that time: "
                + String.join("; ", stops.subList(0, Math.min(stops.size(), MAX_STOPS)))
                + (more > 0 ? "; and " + more + " more." : "."));
    }
}
