package dev.glomers.bench.session.output;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a test ended is a typed value. */
final class TestRunnerIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();

    @TempDir
    private Path directory = Path.of("");

    private TestResult run(String... flags) throws IOException, InterruptedException {
        List<String> argv = new ArrayList<>(List.of("test", "--seed", "1", "--time-limit", "10", "--node-count", "1"));
        argv.addAll(List.of(flags));
        return new TestRunner(directory, StoreDetail.FOR_HUNT, TestProgress.NONE)
                .run(SavedTests.fromCommandLine(argv, directory))
                .result();
    }

    private static String script(String name) {
        needs(Need.VIRTUAL_TIME);
        return NODES.resolve(name).toString();
    }

    @Test
    void aValidTestHasItsBasisAndItsMessageCounts() throws Exception {
        TestResult result = run("-w", "echo", "--program", "echo");

        long operations = result.history().orElseThrow().clientOps().count() / 2;
        assertEquals(Status.VALID, result.status());
        assertEquals(
                operations,
                result.basis().orElseThrow().checks().get(0).operations().ok());
        // Each operation has a request and a response, and so has init.
        assertEquals(2 * (operations + 1), result.metrics().messages().clients().sent());
    }

    @Test
    void anUnknownTestHasItsReason() throws Exception {
        TestResult idle = run("-w", "broadcast", "--program", "broadcast", "--rate", "0");
        TestResult alone = run("-w", "echo", "--program", "echo", "--nemesis", "partition");

        assertEquals(Status.UNKNOWN, idle.status());
        assertEquals(Explanation.Kind.VERDICT, idle.explanations().get(0).kind());
        assertEquals(Status.UNKNOWN, alone.status());
        assertEquals(Explanation.Kind.MISSED_FAULT, alone.explanations().get(0).kind());
    }

    @Test
    void aTestOfAHuntThatFindsNothingRunsOnlyOnce() throws Exception {
        int[] starts = {0};
        Launch silent = new Launch.InThisJvm(List.of(), () -> node -> {
            starts[0]++;
            // Only a partition that drops messages excuses the missing responses.
            node.every(Duration.ofMillis(10), () -> node.peers().forEach(peer -> node.send(peer, Json.body("noise"))));
            node.on("noise", message -> {});
            node.on("echo", request -> {});
        });
        TestPlan plan = TestPlan.builder(WorkloadFactory.find("echo").orElseThrow())
                .equalNodes(silent, List.of("n0", "n1"))
                .build()
                .with(TestOption.TIME_LIMIT, 2)
                .with(TestOption.NEMESIS, "partition")
                .with(TestOption.NEMESIS_INTERVAL, "0.2");

        FinishedTest test = new TestRunner(directory, StoreDetail.FOR_HUNT, TestProgress.NONE)
                .runForFailure(
                        PreparedTest.of(plan), result -> !result.hasGrounds(), () -> false, new SessionObserver() {});

        assertFalse(test.result().hasGrounds());
        assertEquals(Optional.empty(), test.store());
        assertEquals(2, starts[0]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clock", "messages", "episodes"})
    void aTestThatWindsDownIsCheckedAndItsPlanRepeatsIt(String timing) throws Exception {
        String flags =
                "test -w broadcast --program broadcast --seed 1 --node-count 3 --time-limit 60 --rate 10 --nemesis partition --nemesis-interval 1 --nemesis-timing ";
        PreparedTest whole = SavedTests.fromCommandLine(List.of((flags + timing).split(" ", -1)), directory);
        int[] questions = {0};

        FinishedTest test = new TestRunner(directory, StoreDetail.FOR_HUNT, TestProgress.NONE)
                .runForFailure(whole, result -> false, () -> ++questions[0] > 300, new SessionObserver() {});

        PreparedTest stored = SavedTests.load(test.store().orElseThrow().directory(), directory);
        assertEquals(Status.VALID, test.result().status());
        assertTrue(test.result().historyOrEmpty().clientOps().count() < 400, "The whole test has about 1,200.");
        assertTrue(test.replay().orElseThrow().isReproduced());
        assertEquals(test.plan().values(), stored.plan().values());
    }

    @Test
    void aCrashNamesItsNode() throws Exception {
        TestResult result = run("-w", "echo", "--bin", script("crashing-echo.sh"));

        Explanation crash = result.explanations().get(0);
        assertEquals(Status.CRASHED, result.status());
        assertEquals("n0", crash.node());
        assertEquals(Explanation.Kind.CRASH, crash.kind());
        assertEquals(Optional.empty(), result.verdict());
    }

    @Test
    void aFailedAssertionIsAnAnomaly() throws Exception {
        needs(Need.PYTHON);
        TestResult result = run("-w", "echo", "--bin", script("asserting.py"), "--", "breaks");

        assertEquals(Status.INVALID, result.status());
        assertEquals(
                List.of(ObservedKinds.FAILED_ASSERTION),
                result.verdict().orElseThrow().anomalies().stream()
                        .map(Anomaly::kind)
                        .toList());
    }

    @Test
    void aMutedNodeIsAWarningOfItsOwnKind() throws Exception {
        TestResult result = run("-w", "echo", "--bin", script("late-echo.sh"));

        List<Warning.Kind> kinds = result.warnings().stream().map(Warning::kind).toList();
        assertEquals(Warning.Kind.MUTED, kinds.get(0));
    }
}
