package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.Optional;

/** A way in which the harness, and not the system under test, can cause an effect. */
public enum HarnessEffect {
    /**
     * A request waits behind a slower message to the same node. The evidence is that the latency of ops changes, and yet
     * stays too short for a round trip between nodes.
     */
    HELD_REQUESTS,
    /** The test has clients for each node, so more nodes get more requests at a time. */
    MORE_CLIENTS,
    /** Throughput rises because the test asks for more, and the system keeps up. */
    REQUESTED_RATE;

    /** Shorter latencies of ops consist mostly of the delay that the harness gives each message. */
    public static final double OWN_DELAY_MS = 5;

    /** A held request waits for at most one network latency, and a round trip takes two. */
    private static final double BELOW_ROUND_TRIP = 1.5;

    private static final double SHARE_OF_RATE = 0.9;

    /** Empty if the cells show no sign of the harness. */
    public static Optional<HarnessEffect> of(Variant variant, Effect effect) {
        TestOption option = effect.condition().option();
        List<CellRecord> after = variant.measured(effect.condition(), effect.to());
        if (effect.metric() == Metric.OP_P50 || effect.metric() == Metric.OP_P95) {
            return areRequestsHeld(variant, effect) ? Optional.of(HELD_REQUESTS) : Optional.empty();
        }
        if (effect.metric() != Metric.THROUGHPUT || !effect.largest().isRise()) {
            return Optional.empty();
        }
        if (option == TestOption.NODE_COUNT && after.stream().allMatch(HarnessEffect::hasClientsPerNode)) {
            return Optional.of(MORE_CLIENTS);
        }
        boolean keepsUp = option == TestOption.RATE
                && effect.condition().isNumeric()
                && effect.change().after() >= SHARE_OF_RATE * Double.parseDouble(effect.to());
        return keepsUp ? Optional.of(REQUESTED_RATE) : Optional.empty();
    }

    private static boolean hasClientsPerNode(CellRecord cell) {
        return Condition.valueOf(cell, TestOption.CONCURRENCY).endsWith("n");
    }

    private static boolean areRequestsHeld(Variant variant, Effect effect) {
        Change change = effect.largest();
        List<CellRecord> faster = variant.measured(effect.condition(), change.isRise() ? effect.from() : effect.to());
        List<CellRecord> slower = variant.measured(effect.condition(), change.isRise() ? effect.to() : effect.from());
        // Unless the wait grows with the network latency, a timer of the node would explain it as well.
        boolean hasNoOtherCause = effect.condition().option() == TestOption.LATENCY
                ? change.isRise()
                : new CellGroup(slower).figures(Metric.OP_P50).stream().anyMatch(median -> median < OWN_DELAY_MS);
        return hasNoOtherCause
                && Math.max(change.before(), change.after()) >= OWN_DELAY_MS
                && slower.stream().allMatch(cell -> holdsRequests(cell) && isBelowRoundTrip(cell))
                && faster.stream().allMatch(HarnessEffect::isBelowRoundTrip);
    }

    /** Requests over TCP never wait for other connections, and the workloads that send them are not built in. */
    private static boolean holdsRequests(CellRecord cell) {
        return Condition.valueOf(cell, TestOption.OVERTAKING).equals("false")
                && Workloads.names().contains(cell.parameters().getOrDefault("workload", ""));
    }

    private static boolean isBelowRoundTrip(CellRecord cell) {
        Double tail = cell.metric(Metric.OP_P95);
        String latency = Condition.valueOf(cell, TestOption.LATENCY);
        return tail != null
                && Condition.isNumber(latency)
                && tail < Math.max(OWN_DELAY_MS, BELOW_ROUND_TRIP * Double.parseDouble(latency));
    }
}
