package dev.glomers.bench.simulation;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ExecutableSimulationIT {
    private static final Path NODES = Path.of("src/test/resources/nodes");

    @BeforeAll
    static void needsVirtualTime() {
        needs(Need.VIRTUAL_TIME);
    }

    @Test
    void aSeedRepeatsATestOfAnExecutable() {
        Simulation echo = Simulation.of("echo", NODES.resolve("echo.sh")).nemesis("partition");
        Outcome first = echo.seed(3).run();

        first.assertValid();
        assertEquals(first.history().ops(), echo.seed(3).run().history().ops());
        assertFalse(first.history().ops().equals(echo.seed(4).run().history().ops()));
    }

    @Test
    void aFailureNamesTheCommandThatRepeatsIt() {
        Outcome wrong =
                Simulation.of("echo", NODES.resolve("wrong-echo.sh")).nodes(1).run();

        wrong.assertInvalid();
        assertTrue(
                wrong.toString().contains("test -w echo --bin src/test/resources/nodes/wrong-echo.sh"),
                wrong::toString);
    }
}
