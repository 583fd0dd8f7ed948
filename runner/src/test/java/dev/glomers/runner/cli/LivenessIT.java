package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that never connects again, and has no wrong answer: only the limit {@code recovers} finds it. */
class LivenessIT {
    private static final Path NODE =
            Path.of("src/test/resources/nodes/forgets-its-neighbour.py").toAbsolutePath();

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void needsPython() {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
    }

    private Printed glomers(String command, String arguments, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("liveness.yaml"), """
            question: Do the nodes answer again after a partition?
            workload: unique-ids
            node: {command: [%s%s]}
            options: {node-count: 3, rate: 10, time-limit: 30, nemesis: partition, nemesis-interval: 5}
            expectations: {recovers: "< 5 s"}
            """.formatted(NODE, arguments));
        List<String> line = new ArrayList<>(List.of(
                command,
                file.toString(),
                "--clock",
                "virtual",
                "--results",
                folder.resolve("results").toString()));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    @Test
    @Tag("long")
    void aHuntFindsANodeThatNeverConnectsAgainAndMakesTheFailureSmall() throws IOException {
        Printed hunt = glomers("hunt", "", "--seeds", "8", "--failures", "1", "--jobs", "1", "--shrink-budget", "5s");
        assertEquals(1, hunt.exitCode(), hunt::toString);
        assertTrue(hunt.out().contains("misses recovers < 5 s"), hunt::toString);
        assertTrue(hunt.out().matches("(?s).*\\n    Shrunk to \\d+ ops?, \\d+ fault events?.*"), hunt::toString);
    }

    @Test
    void aNodeThatConnectsAgainMeetsTheLimit() throws IOException {
        Printed run = glomers("run", ", retry", "--seed", "1");
        assertEquals(0, run.exitCode(), run::toString);
    }
}
