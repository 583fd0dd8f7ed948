package dev.glomers.bench.programs;

import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nodes.ShippedNodes;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.simulation.SeedSeries;
import dev.glomers.bench.simulation.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests in which hunts have found something wrong with programs that are shipped. */
class FoundByHuntsIT {
    private static Simulation underFaults(String program) {
        return Simulation.of(program, ShippedNodes.of(program, "--strategy", "crdt"))
                .rate(40)
                .nemesis("partition", "partition-one-way", "loss", "duplicate", "slow", "pause");
    }

    @Test
    void whatIsLostJustBeforeAllBecomesQuietIsSentAgain() {
        // One of the six faults meets no message with this seed, which a series accepts.
        SeedSeries series = new SeedSeries();
        try (series) {
            underFaults("g-counter")
                    .nodes(2)
                    .timeLimit(Duration.ofSeconds(3))
                    .nemesisInterval(Duration.ofMillis(700))
                    .seed(128)
                    .run()
                    .assertValid();
        }
    }

    /** A node that wakes up tells what is new after a gap, and the hub rests again before it can know of the gap. */
    @Test
    void whatIsLostWhileTheHubRestsIsSentAgain() {
        underFaults("pn-counter")
                .nodes(4)
                .timeLimit(Duration.ofSeconds(8))
                .nemesisInterval(Duration.ofSeconds(1))
                .seed(77)
                .run()
                .assertValid();
    }

    /** A request came before the init of a node that was started again. */
    @Test
    void nothingOvertakesTheInitOfANewLife() {
        Simulation.of("echo", ShippedNodes.of("echo"))
                .nodes(3)
                .rate(127)
                .timeLimit(Duration.ofSeconds(10))
                .latency(new Latency(Latency.Distribution.CONSTANT, 0, true))
                .nemesis("loss", "duplicate", "kill")
                .nemesisInterval(Duration.ofSeconds(1))
                .nemesisTiming(FaultTiming.MESSAGES)
                .seed(802)
                .run()
                .assertValid();
    }
}
