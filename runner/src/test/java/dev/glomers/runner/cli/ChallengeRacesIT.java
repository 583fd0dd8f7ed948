package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run of the challenges with a user's node also looks for races, in tests of their own. */
@Tag("long")
class ChallengeRacesIT {
    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();
    private static final Path SUITE =
            Path.of("../experiments/gossip-glomers.yaml").toAbsolutePath();

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void requireGoAndVirtualTime() {
        needs(Need.GO, Need.VIRTUAL_TIME);
    }

    private String build(String source) throws IOException, InterruptedException {
        String node = directory.resolve("node").toString();
        Process build = new ProcessBuilder(
                        "go", "build", "-o", node, NODES.resolve(source).toString())
                .inheritIO()
                .start();
        assertEquals(0, build.waitFor());
        return node;
    }

    private Printed run(String source, String challenge) throws IOException, InterruptedException {
        return run(SUITE, "--node", build(source), "--only", challenge);
    }

    private Printed run(Path experiment, String... flags) {
        List<String> line = new ArrayList<>(List.of("run", experiment.toString()));
        line.addAll(List.of("--results", directory.resolve("results").toString()));
        line.addAll(List.of("--summary", directory.resolve("summary.md").toString()));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    @Test
    void aClassIsTestedForRacesAsOneStudentIs() throws Exception {
        String text =
                "question: Who passes?\ncases: %s\nnodes: {student: %s}\n".formatted(SUITE, build("unguarded-map.go"));

        // The short search finds this race with most seeds, but not with all.
        Printed printed = run(Files.writeString(directory.resolve("class.yaml"), text), "--only", "3b", "--seed", "1");

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains("concurrent map"), printed::toString);
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"0", "1", "2", "3", "4"})
    void aLogWithoutAMutexFailsWithEverySeed(String seed) throws Exception {
        Printed printed = run(SUITE, "--node", build("unguarded-log.go"), "--only", "5a", "--seed", seed);

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertTrue(onlyCell().explanation().contains("test for races"), printed::toString);
    }

    @Test
    void aBudgetOfZeroSkipsTheSearch() throws Exception {
        Printed printed = run(SUITE, "--node", build("short-echo.go"), "--only", "1", "--race-budget", "0");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        assertFalse(printed.out().contains("Searching for races"), printed::toString);
        assertEquals(List.of(), onlyCell().warnings());
    }

    @Test
    void theBudgetEndsATestWhoseNodeNeverAnswers() throws Exception {
        Printed printed = run(SUITE, "--node", build("overloaded-echo.go"), "--only", "1", "--race-budget", "2s");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains("in the search for races)"), printed::toString);
        // Without the budget, the node would reach its compute limit, and get a warning.
        assertEquals(List.of(), onlyCell().warnings());
    }

    @Test
    void aSearchThatReachesTheTimeoutIsNoPass() throws Exception {
        String text = "question: Does it race?\nworkload: echo\nnode: %s\nrace-tests: true\ntimeout: 10s\n"
                + "options: {node-count: 1, time-limit: 2}\n";
        Path experiment = directory.resolve("gossip-glomers.yaml");

        Printed printed = run(Files.writeString(experiment, text.formatted(build("overloaded-echo.go"))));

        assertNotEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        assertEquals(CellStatus.TIMED_OUT, onlyCell().status());
        assertTrue(onlyCell().explanation().contains("test for races did not end"), printed::toString);
    }

    @Test
    void anInterruptedSearchKeepsTheVerdictOfItsChallenge() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> line = new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path")));
        line.addAll(List.of(Main.class.getName(), "run", SUITE.toString(), "--node", build("overloaded-echo.go")));
        line.addAll(List.of("--only=1", "--verbose", "--race-budget=10m", "--results=" + directory.resolve("results")));
        Process glomers = new ProcessBuilder(line).redirectErrorStream(true).start();
        try (BufferedReader screen = glomers.inputReader()) {
            assertTrue(screen.lines().anyMatch(text -> text.contains("Searching for races")));
            glomers.toHandle().destroy();
            screen.transferTo(Writer.nullWriter());
        } finally {
            glomers.destroyForcibly().waitFor();
        }

        CellRecord cell = onlyCell();
        assertEquals(CellStatus.VALID, cell.status());
        assertTrue(cell.warnings().get(0).text().contains("stopped before its search"), cell::toString);

        Printed resumed = run(
                SUITE,
                "--node",
                directory.resolve("node").toString(),
                "--only=1",
                "--resume",
                "--race-budget=1s",
                "--verbose");
        assertTrue(resumed.out().contains("in the search for races)"), resumed::toString);
        assertEquals(List.of(), onlyCell().warnings());

        String node = directory.resolve("node").toString();
        Printed grown = run(SUITE, "--node", node, "--only=1", "--resume", "--repeats=2", "--race-budget=2s");
        assertTrue(grown.err().contains("--race-budget: there 1.0 s"), grown::toString);
    }

    @Test
    void allChallengesHaveTheirOwnVerdictsBeforeTheFirstSearchEnds() throws Exception {
        String node = build("challenges.go");
        Printed printed =
                run(SUITE, "--node", node, "--only=1,3a", "--jobs=1", "--race-budget=1s", "--log-format=json");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        List<String> events = Pattern.compile("race-search-(\\w+)")
                .matcher(printed.out())
                .results()
                .map(event -> event.group(1))
                .toList();
        assertEquals(List.of("began", "began", "ended", "ended"), events);
    }

    @Test
    void aTestThatOnlyMissesALimitRunsOnce() throws Exception {
        String text = "question: Is it busy?\nworkload: echo\nnode: echo\nexpectations: {ops: '> 9999'}\n";
        Printed printed = run(Files.writeString(directory.resolve("gossip-glomers.yaml"), text));

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertNull(onlyCell().replay());
    }

    private CellRecord onlyCell() throws IOException {
        try (Stream<Path> runs = Files.list(directory.resolve("results/gossip-glomers"))) {
            Path run = runs.filter(path -> Files.isDirectory(path.resolve("cells")))
                    .findFirst()
                    .orElseThrow();
            List<CellRecord> cells = Archive.read(run).cells();
            assertEquals(1, cells.size());
            return cells.get(0);
        }
    }

    @Test
    void anUnguardedMapFailsChallengeThreeWithTheMetricsOfItsOwnTest() throws Exception {
        Printed printed = run("unguarded-map.go", "3b");

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        CellRecord cell = onlyCell();
        assertEquals(CellStatus.CRASHED, cell.status());
        assertTrue(cell.explanation().contains("fatal error: concurrent map"), cell::explanation);
        assertTrue(cell.explanation().contains("race between threads"), cell::explanation);
        assertTrue(printed.out().contains("3b-multi-node: valid so far"), printed::toString);
        assertTrue(printed.out().contains("in the search for races, which failed it)"), printed::toString);
        // The challenge sends ten requests per second for 20 s.
        assertEquals(200, cell.metrics().getOrDefault("ops", 0.0), 50);
    }

    @Test
    void aNodeThatFailsOnlyAtAHigherRateThanItsChallengeHasPassesWithAWarning() throws Exception {
        Printed printed = run("short-echo.go", "1");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains("in the search for races)"), printed::toString);
        String warning = onlyCell().warnings().get(0).text();
        assertTrue(warning.contains("failed: crashed"), warning);
        assertTrue(Files.readString(directory.resolve("summary.md")).contains("crashed"));
        String plan = warning.substring(warning.lastIndexOf(' ') + 1);
        Printed replay = Printed.by(
                List.of("replay", plan, "--results", directory.resolve("again").toString()));
        assertEquals(ExitCode.MISSED.code(), replay.exitCode(), replay::toString);
    }

    @Test
    void aWrongResponseUnderTheHigherLoadFailsWithoutBlamingARace() throws Exception {
        String node = build("wrong-echo.go");

        Printed printed = run(SUITE, "--node", node, "--only=1", "--seed=1", "--no-shrink");

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        CellRecord cell = onlyCell();
        assertEquals(CellStatus.INVALID, cell.status());
        assertTrue(cell.explanation().contains("fails even without preemptions"), cell::explanation);
        assertFalse(cell.explanation().contains("race"), cell::explanation);
        assertFalse(cell.argv().contains("--preempt"), cell::toString);
        assertEquals(50, cell.metrics().getOrDefault("ops", 0.0), 20);

        run(SUITE, "--node", node, "--only=1", "--seed=1", "--no-shrink");
        List<Path> runs = Archive.open(directory.resolve("results")).runs();
        assertEquals(2, runs.size());
        for (Path run : runs) {
            assertEquals(cell.explanation(), Archive.read(run).cells().get(0).explanation());
            String files = Archive.cellFolder(run, cell.id()).toString();
            Printed replay = Printed.by("replay", files, "--results=" + directory.resolve("again"));
            assertEquals(ExitCode.MISSED.code(), replay.exitCode(), replay::toString);
        }
    }

    @Test
    void aFailureThatDoesNotHappenAgainLeavesTheChallengeUndecided() throws Exception {
        Printed printed = run(SUITE, "--node", build("wrong-echo.go") + " " + directory.resolve("runs"), "--only=1");

        CellRecord cell = onlyCell();
        assertEquals(Outcome.UNDECIDED, cell.outcome(), printed::toString);
        assertEquals(ExitCode.NOT_JUDGED.code(), printed.exitCode(), printed::toString);
        assertTrue(cell.explanation().contains("wrong-echo. That failure did not happen again"), cell::explanation);
        assertFalse(printed.out().contains("which failed it"), printed::toString);
        // A second run of the valid test would only seem to confirm something.
        assertNull(cell.replay());
    }
}
