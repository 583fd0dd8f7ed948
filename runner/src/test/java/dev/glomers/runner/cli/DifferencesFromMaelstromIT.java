package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.report.command.TestHints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a solver reads if a test could end in another way on the plain Maelstrom. */
class DifferencesFromMaelstromIT {
    private static final Path NODE =
            Path.of("src/test/resources/nodes/differences.py").toAbsolutePath();
    private static final String STRICTER = "Glomers is stricter here.";
    private static final String ECHO = "workload: echo\noptions: {node-count: 1, time-limit: 1}\n";

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void requirePythonAndVirtualTime() {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
    }

    private Printed run(String engine, String arguments, String experiment) throws IOException {
        String text = "question: Does it pass?\nnode: {command: [%s, %s]}\n%s".formatted(NODE, arguments, experiment);
        Path file = Files.writeString(folder.resolve("e.yaml"), text);
        if (!engine.equals("simulator")) {
            needs(Need.MAELSTROM);
        }
        return Printed.asTyped(List.of(
                "run",
                file.toString(),
                "--engine=" + engine,
                "--seed=7",
                "--no-shrink",
                "--results=" + folder.resolve("results")));
    }

    private Printed test(String flags) {
        List<String> line = new ArrayList<>(List.of("test", "--node=" + NODE, "--results=" + folder));
        line.addAll(List.of(flags.split(" ", -1)));
        return Printed.asTyped(line);
    }

    private CellRecord onlyCell() throws IOException {
        try (Stream<Path> manifests = Files.find(folder, 4, (path, attributes) -> path.endsWith("run.json"))) {
            return Archive.read(manifests.findFirst().orElseThrow().resolveSibling(""))
                    .cells()
                    .get(0);
        }
    }

    private void assertKinds(Warning.Kind... kinds) throws IOException {
        List<CellWarning> warnings = onlyCell().warnings();
        assertEquals(List.of(kinds), warnings.stream().map(CellWarning::kind).toList(), warnings::toString);
    }

    private static String unfolded(Printed printed) {
        return printed.out().replace("\\\n", "").replaceAll("\\s+", " ");
    }

    private static void assertSays(Printed printed, String words) {
        assertTrue(unfolded(printed).contains(words), printed::toString);
    }

    private static void assertCommands(int count, Printed printed) {
        assertEquals(count, unfolded(printed).split(TestHints.ON_PLAIN_MAELSTROM, -1).length - 1, printed::toString);
    }

    @Test
    void aKeyWithoutMessagesIsALimitOfMaelstromsChecker() {
        Printed printed = test(
                "kafka --node-count 1 --concurrency 2 --rate 300 --time-limit 1 --seed 414656204516046 -- correct");

        assertEquals(ExitCode.NOT_JUDGED.code(), printed.exitCode(), printed::toString);
        assertSays(printed, "This is a limit of that checker, and Maelstrom says unknown too.");
    }

    @Test
    void aChallengePassesWithANoteIfItsPartitionDropsNothing() throws IOException {
        Printed printed = run("simulator", "correct", """
                workload: unique-ids
                options: {node-count: 3, time-limit: 6, rate: 20, nemesis: partition, nemesis-interval: 2, nemesis-warmup: 1}
                """);

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        assertKinds();
        assertSays(printed, "the fault partition affected no message");
        assertSays(printed, "that dropped no messages");
        assertCommands(0, printed);
    }

    @Test
    void aCounterWithoutAFinalReadLearnsThatMaelstromAcceptsIt() throws IOException {
        Printed printed = run("simulator", "late", """
                workload: g-counter
                options: {node-count: 1, time-limit: 10, rate: 10}
                repeats: 2
                """);

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertSays(printed, STRICTER + " Maelstrom accepts a test without a successful final read");
        assertEquals(2, unfolded(printed).split(STRICTER, -1).length, printed::toString);
        assertCommands(1, printed);
        assertSays(printed, "--clock real --no-maelstrom-patch --cell");
    }

    @Test
    void aResponseThatThousandsOfRequestsToAServiceMakeLateMayBeInTimeOnMaelstrom() throws IOException {
        Printed printed = run("simulator", "many-reads", "workload: echo\noptions: {node-count: 1, time-limit: 8}\n");

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertSays(printed, STRICTER + " Each request to a service takes about 0.4 ms");
        assertCommands(1, printed);
    }

    @Test
    void aTestThatMaelstromRejectsTooIsNotCalledStricter() throws IOException {
        Printed printed = run("simulator", "correct", "workload: g-counter\noptions: {node-count: 2, time-limit: 3}\n");

        assertEquals(CellStatus.INVALID, onlyCell().status());
        assertFalse(unfolded(printed).contains(STRICTER), printed::toString);
        assertCommands(0, printed);
    }

    @Test
    void aMissedLimitIsStricterAndDoesNotCancelTheSearchForRaces() throws IOException {
        Printed printed =
                run("simulator", "threads", ECHO + "race-tests: true\nexpectations: {op-latency.max: < 0.01 ms}\n");

        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertKinds(Warning.Kind.STRICTER);
        assertSays(printed, "preemptions of threads");
    }

    @Test
    void maelstromListsRacesAsNotTested() throws IOException {
        assertSays(run("local", "threads", ECHO), "races between threads.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulator", "local"})
    void aSecondInitOkFails(String engine) throws IOException {
        Printed printed = run(engine, "second-init-ok", ECHO);

        assertEquals(Outcome.FAILED, onlyCell().outcome(), printed::toString);
        assertKinds(Warning.Kind.BREAKS_MAELSTROM);
        assertSays(printed, "n0 answered init twice");
        assertCommands(1, printed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simulator", "local"})
    void anEndlessRetryLoopIsUndecided(String engine) throws IOException {
        Printed printed = run(engine, "endless-retry", "workload: echo\noptions: {node-count: 1, time-limit: 7}\n");

        assertEquals(Outcome.UNDECIDED, onlyCell().outcome(), printed::toString);
        assertKinds(Warning.Kind.ENDLESS_RETRY, Warning.Kind.STRICTER);
        assertSays(printed, "kept retrying the same cas, which seq-kv refused");
        assertCommands(1, printed);
    }

    @Test
    void aStartThatComputesForLongerThanInitMayTakeIsUndecided() throws Exception {
        String script =
                "import hashlib, time; t = time.process_time(); hashlib.pbkdf2_hmac('sha256', b'a', b'b', 200000);"
                        + " print(int(2.5 * 200000 / (time.process_time() - t)))";
        Process python = new ProcessBuilder("/usr/bin/python3", "-c", script).start();
        String rounds = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();

        Printed printed = test("echo --node-count 1 --time-limit 1 --startup-timeout 1 -- slow-start " + rounds);

        assertEquals(4, printed.exitCode(), printed::toString);
        assertSays(printed, "of CPU time to start, but init must be answered within 1 s");
    }

    @Test
    void aSingleTestGivesMaelstromsOwnCommandWithQuotedArguments() {
        Printed printed = test("echo --node-count 1 --time-limit 1 -- second-init-ok a;b");

        assertSays(printed, "\"$MAELSTROM_HOME\"/maelstrom test -w echo --bin ");
        assertSays(printed, "--node-count 1 --time-limit 1 -- second-init-ok 'a;b'");
    }
}
