package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TimingTest {
    private static final Map<String, String> OPTIONS = Map.of("rate", "1000", "time-limit", "20", "node-count", "2");

    /** How long a cell may take before it is killed. */
    private static Duration limit(NodeSpec node, boolean isVirtual) {
        return Timing.limit(
                Cells.of("5b", "kafka", node, OPTIONS),
                new FakeEngine(isVirtual, (task, attempt, store) -> new HarnessOutcome.Ended(0, Optional.of(store))));
    }

    @Test
    void aBusyMachineMayTakeLongerInVirtualTimeThanOnTheRealClock() {
        NodeSpec yours = new NodeSpec.Command(Path.of("/my-node"), List.of());
        NodeSpec ours = new NodeSpec.Program("kafka", List.of());
        assertTrue(limit(yours, true).compareTo(limit(yours, false)) > 0);
        assertTrue(limit(ours, true).compareTo(limit(ours, false)) > 0);
    }

    /** A message to a process takes about a millisecond, and one to a node in this JVM a few microseconds. */
    @Test
    void processesTakeLongerThanNodesInThisJvm() {
        Duration yours = estimate(new NodeSpec.Command(Path.of("/my-node"), List.of()));
        Duration ours = estimate(new NodeSpec.Program("kafka", List.of()));
        assertTrue(yours.compareTo(ours.multipliedBy(10)) > 0, yours + " and " + ours);
    }

    @Test
    void maelstromInVirtualTimeSkipsItsWaitsButKeepsItsLimit() {
        Cell idle = Cells.of(
                "idle",
                "broadcast",
                new NodeSpec.Program("broadcast", List.of()),
                Map.of("rate", "1", "time-limit", "3600", "node-count", "3"));
        FakeEngine traced = new FakeEngine(
                        false, (task, attempt, store) -> new HarnessOutcome.Ended(0, Optional.of(store)))
                .traced();

        assertTrue(Timing.estimate(idle, traced).compareTo(Duration.ofMinutes(1)) < 0);
        assertTrue(Timing.limit(idle, traced).compareTo(Duration.ofHours(1)) > 0);
    }

    private static Duration estimate(NodeSpec node) {
        return Timing.estimate(
                Cells.of("5b", "kafka", node, OPTIONS),
                new FakeEngine(true, (task, attempt, store) -> new HarnessOutcome.Ended(0, Optional.of(store))));
    }
}
