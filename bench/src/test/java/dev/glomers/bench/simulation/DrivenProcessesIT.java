package dev.glomers.bench.simulation;

import static dev.glomers.bench.needs.Need.needs;
import static dev.glomers.bench.simulation.RunningSimulationIT.assertReplays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.OpType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts whose nodes are processes under the tracer. */
class DrivenProcessesIT {
    private static final Path NODES = Path.of("src/test/resources/nodes");

    @BeforeAll
    static void needsVirtualTimeAndPython() {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
    }

    @Test
    void aPowerFailureLosesOnlyWhatWasNotSynced() {
        Consumer<RunningSimulation> script = sim -> {
            for (int element = 0; element < 5; element++) {
                assertEquals(OpType.OK, sim.client("n0").call("add", element).type());
            }
            // The node logs one line for each request, including init. An abandoned attempt must have left none.
            assertEquals(6, sim.log("n0").size());
            sim.cutPower("n0");
            sim.recoverAndFinish();
        };
        Path program = NODES.resolve("file-set.py");
        Simulation.of("g-set", program, "sync").nodes(1).drive(script).assertValid();
        Outcome lost = Simulation.of("g-set", program).nodes(1).drive(script);
        lost.assertInvalid();
        assertReplays(lost);
    }

    @Test
    void theBootIdSurvivesAKillAndChangesWithAPowerFailure() {
        Consumer<RunningSimulation> script = sim -> {
            Object first = sim.client("n0").call("echo", "id").value();
            sim.crash("n0");
            sim.restart("n0");
            assertEquals(
                    bootId(first), bootId(sim.client("n0").call("echo", "id").value()));
            sim.cutPower("n0");
            sim.restart("n0");
            assertNotEquals(
                    bootId(first), bootId(sim.client("n0").call("echo", "id").value()));
        };
        Simulation.of("echo", NODES.resolve("boot-id.py"))
                .nodes(1)
                .drive(script)
                .assertInvalid();
    }

    private static String bootId(@Nullable Object response) {
        return Pattern.compile("[0-9a-f-]{36}")
                .matcher(String.valueOf(response))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    /** These nodes open their first socket in the middle of the script. */
    @Test
    @Tag("long")
    void nodesCanOpenTheirFirstSocketDuringAScript() {
        Outcome outcome = Simulation.of("g-set", NODES.resolve("http-set.py"))
                .nodes(2)
                .drive(sim -> {
                    sim.isolate("n0");
                    for (int element = 0; element < 4; element++) {
                        sim.client("n0").call("add", element);
                    }
                    sim.runFor(Duration.ofSeconds(2));
                    assertEquals(List.of(), sim.client("n1").call("read").value());
                    // A node listens only from its own third element on.
                    for (int element = 4; element < 7; element++) {
                        sim.client("n1").call("add", element);
                    }
                    sim.resetConnections("n0");
                    sim.recoverAndFinish();
                });
        outcome.assertValid();
        assertReplays(outcome);
    }

    @Test
    @Tag("long")
    void randomFaultsOfProcessesWithThreadsAndSocketsReplayExactly() {
        for (int seed = 0; seed < 3; seed++) {
            assertReplays(Simulation.of("g-set", NODES.resolve("gossip-set.py"))
                    .seed(seed)
                    .drive(sim -> RunningSimulationIT.injectRandomFaults(sim, 10)));
        }
    }

    @Test
    void aProcessThatExitsDuringAScriptCrashesTheRunAndItsReplay() {
        Outcome outcome = Simulation.of("echo", NODES.resolve("crashing-echo.sh"))
                .nodes(1)
                .drive(sim -> sim.runWorkload(Duration.ofSeconds(1)));
        assertInstanceOf(Outcome.Crashed.class, outcome);
        assertInstanceOf(
                Outcome.Crashed.class,
                Simulation.of(outcome.plan()).scenario(outcome.scenario()).run());
    }

    @Test
    void aScriptRefusesTheRealClock() {
        Simulation test = Simulation.of("echo", NODES.resolve("echo.sh")).realClock();
        assertThrows(IllegalStateException.class, () -> test.drive(sim -> {}));
    }
}
