package dev.glomers.bench.session.output;

import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.TestThreads.BusyNode;
import dev.glomers.bench.sim.Seconds;
import java.time.Duration;
import java.util.Optional;

/**
 * How far a running test has come. If its time advances, the test is slow. If one node stays busy, that node computes
 * or hangs.
 *
 * @param elapsedNanos the time on the test's clock since the nodes were started, as in jepsen.log
 */
public record TestStatus(Phase phase, Clock clock, long elapsedNanos, Optional<BusyNode> busyNode) {
    /** How often a log, unlike a terminal, gets the status of a running test. */
    public static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

    public enum Phase {
        STARTING,
        RUNNING,
        /** The final reads have failed or missed something, and are being repeated. Only a search reports this phase. */
        RECOVERING,
        CHECKING
    }

    /** For example {@code 2.5 s of virtual time, starting the nodes, n0 has been busy for 8 s}. */
    public String text() {
        if (phase == Phase.CHECKING) {
            return "checking the history";
        }
        return Seconds.shown(elapsedNanos)
                + (clock == Clock.VIRTUAL ? " of virtual time" : " of real time")
                + (phase == Phase.STARTING ? ", starting the nodes" : "")
                + (phase == Phase.RECOVERING ? ", repeating the final reads" : "")
                + busyNode.map(busy -> ", " + busy.node() + " has been busy for " + busy.seconds() + " s")
                        .orElse("");
    }
}
