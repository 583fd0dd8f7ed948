package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The screen tells a failure once, and names no cause that the evidence does not show. */
class FalseLeadsIT {
    private static final Path CASES = Path.of("src/test/resources/false-leads").toAbsolutePath();

    @TempDir
    private Path folder = Path.of("");

    private static String file(String name) {
        return CASES.resolve(name).toString();
    }

    private Printed simulate(String... arguments) {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of("--results", folder.resolve("results").toString()));
        return Printed.by(line);
    }

    private String run(String workload, String node, String options) throws IOException {
        Path experiment = Files.writeString(
                folder.resolve("test.yaml"),
                "question: What is said?\nworkload: %s\nnode: %s\noptions: %s\n".formatted(workload, node, options));
        return simulate("run", experiment.toString(), "--seed", "1").out();
    }

    private static void assertOnce(String part, String screen) {
        assertEquals(1, Pattern.compile(part).matcher(screen).results().count(), () -> part + " in\n" + screen);
    }

    @Test
    void aLostWriteIsToldOnceAndNotBlamedOnAPartitionThatDroppedNothing() {
        String screen = simulate("replay", file("lost-write.txt")).out();

        assertOnce("read nil", screen);
        assertOnce("process 1 read nil on n1 at 3\\.0", screen);
        assertOnce("the write of 1 by process 0 had been acknowledged by n0 at 0\\.2", screen);
        assertFalse(screen.contains("Faults in between"), screen);
    }

    @Test
    void theSummaryOfLostElementsDoesNotRepeatTheFirstOne() {
        String screen = simulate(
                        "test", file("set.yaml"), "--node", file("alone.py"), "--node-count", "2", "--time-limit", "3")
                .out();

        assertOnce("acknowledged and then lost", screen);
        assertOnce("but is missing in", screen);
    }

    @Test
    void anExcerptOfAHistoryKeepsItsIndices() {
        assertOnce("index 129 at", Printed.by("check", file("excerpt.edn")).out());
        String json =
                Printed.by("check", file("excerpt.edn"), "--format", "json").out();
        assertOnce("\"ops\" ?: ?\\[\\s*129,\\s*103,\\s*115\\s*]", json);
    }

    @Test
    void aPollWithReversedPairsIsTheFaultOfTheNode() throws IOException {
        String screen = run("kafka", file("reversed_pairs.py"), "{node-count: 1, time-limit: 1, rate: 100}");

        assertOnce("A node returned a message that no client had sent.* the poll_ok .* the send_ok ", screen);
        assertFalse(screen.contains("checker failed"), screen);
    }

    @Test
    void aScenarioReadsTheEffectsOfItsMockByItself() {
        Printed replay = simulate("replay", file("retried-charge.txt"));

        assertEquals(0, replay.exitCode(), replay::toString);
    }

    @Test
    void theFaultsOfAScenarioEndBeforeTheEffectsAreRead() throws IOException {
        Printed replay = simulate("replay", file("unhealed.txt"));

        assertEquals(0, replay.exitCode(), replay::toString);
        String history = Files.readString(folder.resolve("results/tests/store/latest/history.edn"));
        assertOnce("(?s):f :start,.*:type :ok, :process 0, :f :charge", history);
    }

    @Test
    @Tag("long")
    void aBugThatNeedsNoPreemptionIsNotCalledARace() throws Exception {
        needs(Need.GO);
        String node = folder.resolve("node").toString();
        Process build = new ProcessBuilder("go", "build", "-o", node, file("counts-under-a-mutex.go"))
                .inheritIO()
                .start();
        assertEquals(0, build.waitFor());

        String screen = run("unique-ids", node, "{node-count: 3, time-limit: 2, rate: 200, preempt: true}");

        assertTrue(screen.contains("given out more than once"), screen);
        assertFalse(screen.contains("race between") || screen.contains("was paused"), screen);
    }
}
