package dev.glomers.bench.result;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.Outage;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the nodes that never responded again after a kill or a pause. Checkers take each timeout for an indeterminate op,
 * so they accept such a history.
 */
final class DeadNodes {
    /** Most clients of Maelstrom wait this long for a response. An election or a recovery may take some of it. */
    private static final long MIN_WAIT_NANOS = Duration.ofSeconds(5).toNanos();

    /** A node may drop one request while it recovers. */
    private static final int MIN_REQUESTS = 2;

    private final List<FaultInterval> faults;
    private final List<Silence> silences = new ArrayList<>();

    /** @param waitedNanos for how long the requests waited while no fault was in force */
    private record Silence(Outage outage, int requests, long waitedNanos) {
        boolean isLasting() {
            return requests >= MIN_REQUESTS && waitedNanos >= MIN_WAIT_NANOS;
        }

        String sentence() {
            return "Node %s never responded again after it was %s at %s: %s timed out, and clients waited for %s while no fault was in force."
                    .formatted(
                            outage.node(),
                            outage.what(),
                            Seconds.hundredths(outage.fromNanos()),
                            Plural.of(requests, "request"),
                            Seconds.gap(waitedNanos));
        }
    }

    /** @param judged the nodes whose silence has no other explanation */
    DeadNodes(Scene scene, List<String> judged) {
        this.faults = scene.effectiveFaults();
        List<Outage> outages = Outage.of(scene);
        if (outages.isEmpty() || Fault.mayNeedOperator(scene.history())) {
            return;
        }
        List<Operation> requests = scene.requests();
        for (String node : judged) {
            List<Operation> toNode = requests.stream()
                    .filter(request ->
                            scene.node(request.invocation().process()).equals(Optional.of(node)))
                    .toList();
            long lastAnswerNanos = toNode.stream()
                    .filter(request -> request.completion().isPresent() && !Timeouts.timedOut(request.last()))
                    .mapToLong(request -> request.invocation().timeNanos())
                    .max()
                    .orElse(0);
            outages.stream()
                    .filter(outage -> outage.node().equals(node) && outage.fromNanos() >= lastAnswerNanos)
                    .min(Comparator.comparingLong(Outage::fromNanos))
                    .ifPresent(outage -> silences.add(silenceAfter(outage, toNode)));
        }
    }

    private Silence silenceAfter(Outage outage, List<Operation> toNode) {
        List<Operation> unanswered = toNode.stream()
                .filter(request -> request.invocation().timeNanos() > outage.fromNanos())
                .toList();
        long waitedNanos = 0;
        long countedUntil = 0;
        for (Operation request : unanswered) {
            long sentNanos = request.invocation().timeNanos();
            // Any fault may lose the request, or a message on which it depends.
            long undisturbedUntil = faults.stream()
                    .filter(fault -> fault.stopNanos(Long.MAX_VALUE) >= sentNanos)
                    .mapToLong(FaultInterval::startNanos)
                    .reduce(request.last().timeNanos(), Math::min);
            long from = Math.max(countedUntil, sentNanos);
            countedUntil = Math.max(from, undisturbedUntil);
            waitedNanos += countedUntil - from;
        }
        return new Silence(outage, unanswered.size(), waitedNanos);
    }

    Optional<EvidenceGap> gap() {
        return silences.stream()
                .filter(Silence::isLasting)
                .findFirst()
                .map(silence -> new EvidenceGap(EvidenceGap.Kind.NO_RECOVERY, silence.sentence()));
    }

    /** Names a node that had too little time to tell whether it is dead or only slow. */
    Optional<String> warning() {
        return silences.stream()
                .filter(silence -> !silence.isLasting() && silence.waitedNanos() > 0)
                .findFirst()
                .map(Silence::sentence);
    }
}
