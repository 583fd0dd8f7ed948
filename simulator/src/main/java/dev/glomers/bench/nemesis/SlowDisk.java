package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The syncs of some nodes take much longer. */
public final class SlowDisk implements NodeFault {
    public static final Parameter DELAY_MS = Parameter.number("delay-ms", 1, 600_000);

    /** A busy disk, a throttled volume, and a stall that is longer than most election timeouts. */
    private static final List<Long> DELAYS_MS = List.of(50L, 500L, 3000L);

    private static final long DEFAULT_DELAY_MS = 500;

    @Override
    public List<Parameter> parameters() {
        return List.of(DELAY_MS);
    }

    @Override
    public FaultParameters drawParameters(Seed seed) {
        return FaultParameters.NONE.with(DELAY_MS, seed.fork("first").oneOf(DELAYS_MS));
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        Duration delay = Duration.ofMillis(parameters.number(DELAY_MS).orElse(DEFAULT_DELAY_MS));
        if (!slowDown(test.node(id), delay)) {
            return NodeResults.NOT_SUPPORTED;
        }
        // Any node may wait for this disk, and its backlog outlasts the fault.
        test.network().allowAllLateReplies();
        return NodeResults.BEGUN;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        done.accept(slowDown(test.node(id), Duration.ZERO) ? NodeResults.ENDED : NodeResults.NOT_SUPPORTED);
    }

    private static boolean slowDown(TestNode node, Duration delay) {
        node.disk().ifPresent(disk -> disk.setSlowdownNanos(delay.toNanos()));
        return node.disk().isPresent();
    }
}
