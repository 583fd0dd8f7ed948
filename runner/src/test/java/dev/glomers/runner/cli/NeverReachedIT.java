package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hunt lists what the nodes say must happen sometimes, and never did. */
class NeverReachedIT {
    private static final Path NODE = Path.of("../bench/src/test/resources/nodes/asserting.py")
            .toAbsolutePath()
            .normalize();

    @Test
    void whatNeverHappensInAHuntIsListed(@TempDir Path folder) throws IOException {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        Path file = Files.writeString(folder.resolve("hunt.yaml"), """
                question: Does everything happen?
                workload: echo
                node: {command: [%s, holds]}
                options: {node-count: 1, time-limit: 2, rate: 10}
                """.formatted(NODE));
        Printed hunt = Printed.by(
                "hunt",
                file.toString(),
                "--seeds",
                "3",
                "--results",
                folder.resolve("results").toString());
        assertEquals(0, hunt.exitCode(), hunt::toString);
        assertTrue(
                hunt.out().contains("Never reached in any test: \"a request asks for the moon\" (asserting.py:21)\n"),
                hunt::toString);
        assertFalse(hunt.out().contains("a second request comes"), hunt::toString);
    }
}
