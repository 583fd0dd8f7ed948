package dev.glomers.bench.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.replay.PreparedTest;
import dev.glomers.bench.run.FinishedTest;
import dev.glomers.bench.run.StoreDetail;
import dev.glomers.bench.screen.TestScreen;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Availability;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
class HangsIT {
    private static final int FIRST_LINES = 2;

    @TempDir
    static Path directory = Path.of("");

    /** @param firstLines the first lines of the output below its heading */
    private record Run(FinishedTest test, String firstLines) {
        Path stacks() {
            return test.store().orElseThrow().directory().resolve("stacks/n0.txt");
        }

        List<Explanation> hangs() {
            return test.result().explanations().stream()
                    .filter(each -> each.kind() == Explanation.Kind.HANG)
                    .toList();
        }

        void assertBeginsWith(String text) {
            assertTrue(firstLines.contains(text), firstLines);
        }
    }

    private static Run run(PlantedNode node, String bug, String flags) throws Exception {
        return run(node.test(directory, bug, flags), StoreDetail.FOR_HUNT);
    }

    private static Run run(PreparedTest test, StoreDetail detail) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        FinishedTest result = TestScreen.run(test, directory, detail, new PrintStream(output, true, UTF_8));
        return new Run(
                result,
                output.toString(UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("bench "))
                        .limit(FIRST_LINES)
                        .collect(Collectors.joining("\n")));
    }

    private static Run assertNamesBothSides(PlantedNode node, String lock) throws Exception {
        Run run = run(node, "deadlock", "");

        run.assertBeginsWith("Node n0 has not answered since 0.56 s.");
        run.assertBeginsWith("waits for a " + lock + " in " + node.place("deadlock"));
        run.assertBeginsWith("waits for a " + lock + " in " + node.place("other side"));
        assertFalse(run.firstLines.contains(node.place("idle")), run.firstLines);
        assertTrue(Files.readString(run.stacks()).contains(node.place("idle")));
        return run;
    }

    @ParameterizedTest
    @CsvSource({"C, mutex", "GO, mutex", "PYTHON, lock"})
    void aDeadlockIsNamedWithItsLinesAtTheStartOfTheOutput(PlantedNode node, String lock) throws Exception {
        assertNamesBothSides(node, lock);
    }

    @Tag("long")
    @Test
    void aDeadlockInRustIsNamedToo() throws Exception {
        assertNamesBothSides(PlantedNode.RUST, "mutex");
    }

    @Tag("long")
    @Test
    void aDeadlockInJavaAlsoNamesTheHoldersOfTheMonitors() throws Exception {
        Run run = assertNamesBothSides(PlantedNode.JAVA, "monitor");

        run.assertBeginsWith("(flusher) holds.");
        run.assertBeginsWith(PlantedNode.JAVA.place("other side") + ", which the main thread holds.");
    }

    @Test
    void nodesThatHangAtTheSameLinesShareAWarning() throws Exception {
        Run run = run(PlantedNode.C, "deadlock", "--node-count 3 --time-limit 3");

        assertEquals(1, run.hangs().size());
        run.assertBeginsWith("Nodes n1 and n2 stand at the same lines.");
    }

    @Test
    void aDeadlockBeforeInitIsNamedInTheCrash() throws Exception {
        run(PlantedNode.C, "start", "")
                .assertBeginsWith("waits for a mutex in " + PlantedNode.C.place("start") + ", which it holds itself.");
    }

    @Test
    void aWaitForAConditionIsNamedIfNoThreadCouldReceiveARequest() throws Exception {
        run(PlantedNode.PYTHON, "event", "")
                .assertBeginsWith("None of its threads waits for input. The main thread waits for a condition in "
                        + PlantedNode.PYTHON.place("event"));
    }

    @Tag("long")
    @Test
    void aBusyWaitIsNamedWithItsLine() throws Exception {
        run(PlantedNode.C, "spin", "").assertBeginsWith("The main thread is running in " + PlantedNode.C.place("spin"));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"C", "JAVA", "PYTHON", "NODE_JS"})
    void anEndlessComputationIsNamedWithItsLine(PlantedNode node) throws Exception {
        Run run = run(node, "loop", "--compute-limit 1");

        run.assertBeginsWith("The main thread is running in " + node.place("loop") + ".");
        assertTrue(Files.readString(run.stacks()).contains(node.place("calls")));
    }

    @ParameterizedTest
    @EnumSource(names = {"C", "GO", "PYTHON"})
    void idleWorkersAreNotBlamedForANodeThatIgnoresRequests(PlantedNode node) throws Exception {
        Run run = run(node, "silence", "");

        assertEquals(List.of(), run.hangs());
        assertTrue(Files.readString(run.stacks()).contains(node.place("idle")));
    }

    @Test
    void theMessageOfAFailedJunitTestBeginsWithTheHang() throws Exception {
        Outcome outcome = Simulation.of("unique-ids", PlantedNode.C.script(directory, "deadlock"))
                .nodes(1)
                .rate(20)
                .timeLimit(Duration.ofSeconds(2))
                .availability(new Availability.Total())
                .seed(1)
                .run();

        String second = outcome.toString().lines().toList().get(1);
        assertTrue(second.contains("waits for a mutex in " + PlantedNode.C.place("deadlock")), outcome::toString);
    }

    @Tag("long")
    @Test
    void aLoopIsAlsoNamedIfTheTestFallsBackToTheRealClock() throws Exception {
        PreparedTest test = PlantedNode.C.test(directory, "loop", "--compute-limit 1");

        Run run = run(
                new PreparedTest(test.plan(), Optional.empty(), Optional.empty(), true, List.of()), StoreDetail.ALL);

        run.assertBeginsWith("The main thread is running in " + PlantedNode.C.place("loop") + ".");
        assertEquals(TestPlan.Clock.REAL, run.test.plan().clock());
        assertTrue(Files.exists(run.stacks()));
    }

    @Test
    void aNodeThatAnswersIsNotInspected() throws Exception {
        Run run = run(PlantedNode.C, "none", "");

        assertTrue(run.test.result().isValid());
        assertFalse(Files.exists(run.stacks()));
    }
}
