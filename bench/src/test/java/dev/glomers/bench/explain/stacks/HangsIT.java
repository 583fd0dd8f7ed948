package dev.glomers.bench.explain.stacks;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.screen.TestScreen;
import dev.glomers.bench.debug.Investigation;
import dev.glomers.bench.debug.Moments;
import dev.glomers.bench.debug.Reference;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.regression.RegressionDraft;
import dev.glomers.bench.regression.RegressionFile;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.text.Warning;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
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
        assertEquals(Status.HUNG, run.test.result().status());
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
    @Tag("short")
    void nodesThatHangAtTheSameLinesShareAnExplanation() throws Exception {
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
    void theUserOfAnInterpreterIsNotToldToRebuildIt() throws Exception {
        needs(Need.VIRTUAL_TIME);
        Path script = Files.writeString(directory.resolve("loop.sh"), "#!/bin/bash\nwhile :; do :; done\n");
        assertTrue(script.toFile().setExecutable(true));
        String line = "test -w echo --node-count 1 --seed 1 --clock virtual --compute-limit 1 --bin " + script;

        Run run = run(SavedTests.fromCommandLine(List.of(line.split(" ", -1)), directory), StoreDetail.FOR_HUNT);

        String stacks = Files.readString(run.stacks());
        assertTrue(stacks.contains("These are the native stacks of bash."), stacks);
    }

    @Tag("long")
    @Test
    void aBusyWaitIsNamedWithItsLine() throws Exception {
        run(PlantedNode.C, "spin", "").assertBeginsWith("The main thread is running in " + PlantedNode.C.place("spin"));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"C", "JAVA", "PYTHON", "NODE_JS", "BASELINE_NODE_JS"})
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
        assertNotEquals(Status.HUNG, run.test.result().status());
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

        assertEquals(Status.HUNG, outcome.status());
        String first = outcome.toString().lines().toList().get(0);
        assertTrue(first.contains("waits for a mutex in " + PlantedNode.C.place("deadlock")), outcome::toString);
    }

    @Tag("long")
    @Test
    void aLoopThatDoesNotEndOnTheRealClockEitherIsAHangInVirtualTime() throws Exception {
        PreparedTest test = PlantedNode.C.test(directory, "loop", "--compute-limit 1");

        Run run = run(
                new PreparedTest(test.plan(), Optional.empty(), Optional.empty(), true, List.of()), StoreDetail.ALL);

        assertEquals(Status.HUNG, run.test.result().status());
        assertTrue(run.hangs().get(0).text().contains(PlantedNode.C.place("loop")));
        assertEquals(TestPlan.Clock.VIRTUAL, run.test.plan().clock());
        assertTrue(Files.exists(run.stacks()));
    }

    private static PreparedTest lockedBroadcast(String bug) throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        Path node = Path.of("src/test/resources/nodes/hanging/broadcast.py").toAbsolutePath();
        String line = "test -w broadcast --node-count 2 --concurrency 8 --rate 10 --time-limit 1 --seed 1 --bin " + node
                + " -- " + bug;
        return SavedTests.fromCommandLine(List.of(line.split(" ", -1)), directory);
    }

    @Test
    void aLockThatIsNeverReleasedCanBeDebuggedShrunkAndKept() throws Exception {
        PreparedTest test = lockedBroadcast("leak");
        Reference reference = Reference.of(test);
        Explanation hang = reference.result().explanations().get(0);
        assertEquals(Status.HUNG, reference.result().status());

        try (Investigation investigation = new Investigation(reference)) {
            investigation.goTo(new Moments(reference).find(Moments.FAILURE, 0).moment());
            assertEquals(
                    hang.key(),
                    Suspects.blocked(Stacks.read(investigation.processes(hang.node())))
                            .place());
        }
        ShrinkResult.Shrunk shrunk = assertInstanceOf(
                ShrinkResult.Shrunk.class,
                Shrinker.shrink(
                        test.plan(),
                        test.scenario(),
                        ShrinkOptions.within(SearchBudget.ofTrials(4)),
                        ShrinkListener.NONE));
        ScenarioRun smallest = shrunk.smallest();
        assertTrue(shrunk.isSmaller());
        assertEquals(FailureKind.ofHang(hang.key()), FailureKind.of(smallest.play()));
        RegressionFile settings = new RegressionFile("hang", 0, "", new TreeSet<>(), Optional.empty());
        assertTrue(RegressionDraft.of(smallest.plan(), smallest.plan(), smallest.scenario(), settings, directory)
                .isPresent());
    }

    @Test
    void aLongQueueForALockIsNoHang() throws Exception {
        TestResult result =
                run(lockedBroadcast("slow"), StoreDetail.FOR_HUNT).test.result();

        assertNotEquals(Status.HUNG, result.status());
        assertTrue(
                result.warnings().stream().anyMatch(warning -> warning.kind() == Warning.Kind.SUSPECTED_HANG),
                result.warnings()::toString);
    }

    @Test
    void aSpinningNodeThatServesNoClientIsNamedButIsNoHang() throws Exception {
        needs(Need.NAMESPACES);
        Path system = Files.writeString(directory.resolve("spin.yaml"), """
                services:
                  db: {command: ["%s"]}
                  front: {command: ["%s"], serves-clients: true}
                """.formatted(
                        PlantedNode.C.script(directory, "spin-at-start"), PlantedNode.C.script(directory, "silence")));
        String line = "test -w unique-ids --rate 20 --time-limit 1 --seed 1 --availability total --system "
                + system.getFileName();

        TestResult result = run(
                        SavedTests.fromCommandLine(List.of(line.split(" ", -1)), directory), StoreDetail.FOR_HUNT)
                .test
                .result();

        String seen = "node db was spinning in a loop that cannot end by itself. The main thread is running in "
                + PlantedNode.C.place("spin at start");
        assertEquals(Status.INVALID, result.status());
        assertTrue(
                result.explanations().stream().anyMatch(each -> each.text().contains(seen)),
                result.explanations()::toString);
    }

    @Test
    void aNodeThatAnswersIsNotInspected() throws Exception {
        Run run = run(PlantedNode.C, "none", "");

        assertTrue(run.test.result().isValid());
        assertFalse(Files.exists(run.stacks()));
    }
}
