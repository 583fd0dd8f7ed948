package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without a budget in time, the seed decides how far a search for races gets. */
@Tag("long")
class RaceSearchExtentIT {
    private static final String SOURCE = "src/test/resources/nodes/late-race.c";
    private static final int NEVER = 1_000_000;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void buildNode() throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME);
        String node = directory.resolve("ids").toString();
        Process build = new ProcessBuilder("cc", "-g", "-O0", "-pthread", "-o", node, SOURCE)
                .inheritIO()
                .start();
        assertEquals(0, build.waitFor());
    }

    /** The time limit allows ten tests, so the budget is what ends the search. */
    private Printed run(int firstRacingRequest, int megabytes) throws IOException {
        Path experiment =
                Files.writeString(directory.resolve("race.yaml"), """
                question: Do the handlers race?
                workload: unique-ids
                node: {command: [./ids], env: {FROM: %d, MEGABYTES: %d}}
                options: {node-count: 1, rate: 5, time-limit: 60}
                race-tests: true
                """.formatted(firstRacingRequest, megabytes));
        String results = directory.resolve("results").toString();
        return Printed.by(List.of(
                "run", experiment.toString(), "--seed=7", "--no-shrink", "--log-format=json", "--results", results));
    }

    private static long preemptions(Printed printed) {
        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        String event = printed.out()
                .lines()
                .filter(line -> line.contains("race-search-ended"))
                .findFirst()
                .orElseThrow();
        return ArchiveAsJson.MAPPER.readTree(event).get("preemptions").asLong();
    }

    @Test
    void aNodeThatNeedsMoreCpuTimeForTheSameStepsGetsTheSameSearch() throws IOException {
        long ofFastNode = preemptions(run(NEVER, 1));

        assertTrue(ofFastNode > 0);
        assertEquals(ofFastNode, preemptions(run(NEVER, 5)));
    }

    @Test
    void aRaceThatOnlyTheHigherRateReachesIsFound() throws IOException {
        Printed printed = run(350, 1);

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains("test for races"), printed::toString);
    }
}
