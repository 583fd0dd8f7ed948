package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workloads that are shell scripts. */
class ClientProgramsIT {
    private static final String SET = ", operations: [add, read], check: set";

    private static final String FUNCTIONS = """
            invoke() { echo "{\\"type\\": \\"invoke\\", \\"f\\": \\"$1\\", \\"value\\": ${2:-null}$3}"; }
            ok() { echo "{\\"type\\": \\"ok\\", \\"value\\": ${1:-null}$2}"; }
            heal() { echo '{"type": "heal"}'; read -r line; }
            """;

    @TempDir
    Path directory;

    @BeforeAll
    static void needsTheTracer() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private void write(String script, String keys) throws IOException {
        Files.writeString(directory.resolve("client.sh"), FUNCTIONS + script + "\n");
        Files.writeString(directory.resolve("system.yaml"), """
                services:
                  test: {command: [bash, client.sh]}
                  db: {command: [sleep, 1000]}
                workload: {client: test%s}
                """.formatted(keys));
    }

    private BenchRun bench(String command, String... flags) {
        List<String> words = new ArrayList<>(
                List.of(command, "-w", "system.yaml", "--system", "system.yaml", "--time-limit", "4", "--seed", "1"));
        words.addAll(List.of(flags));
        return BenchRun.of(directory, words);
    }

    private BenchRun test(String script, String keys, String... flags) throws IOException {
        write(script, keys);
        return bench("test", flags);
    }

    private static void assertEnds(int exitCode, String text, BenchRun run) {
        assertEquals(exitCode, run.exitCode(), run::toString);
        assertTrue(run.console().contains(text), run::toString);
    }

    private static List<Op> completions(BenchRun run, String f) {
        return run.completions().stream().filter(op -> op.f().equals(f)).toList();
    }

    @Test
    void theExitStatusIsTheVerdictAndFaultsOfNodesSpareTheClient() throws IOException {
        String script = "echo '{\"level\": 30}'; sleep $GLOMERS_TIME_LIMIT; echo done";
        BenchRun passed = test(script, "", "--nemesis", "kill", "--nemesis-interval", "0.5");
        assertEnds(Bench.VALID, "exit status", passed);
        assertEquals("{\"level\": 30}\ndone\n", passed.text("node-logs/test.log"));

        BenchRun failed = test("seq 1 30; echo expected 3 >&2; exit 7", "");
        assertEnds(Bench.INVALID, "The client test exited with status 7", failed);
        assertTrue(failed.console().contains("30 | expected 3"), failed::toString);
    }

    @Test
    void aClientThatDoesNotEndIsInvalidAndItsOpenOperationIsIndeterminate() throws IOException {
        BenchRun run = test("invoke add 1; ok; invoke read; ok [1]; invoke add 2; sleep 10", SET + ", within: 5 s");

        assertEnds(Bench.INVALID, "did not exit in time", run);
        Op open = completions(run, "add").get(1);
        assertEquals(List.of(OpType.INFO, 9_000_000_000L), List.of(open.type(), open.timeNanos()));
    }

    @Test
    void operationsHaveVirtualTimesAndThoseAfterTheHealingAreFinal() throws IOException {
        String adds = "invoke add 1; invoke add 2 ', \"process\": \"b\"'; sleep 1; ok; ok 2 ', \"process\": \"b\"'; ";
        BenchRun run = test(adds + "heal; invoke read; ok [1,2]", SET, "--nemesis", "partition");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        Op add = completions(run, "add").get(0);
        Op read = completions(run, "read").get(0);
        assertEquals(List.of(1L, 11L), List.of(add.timeNanos() / 1_000_000_000, read.timeNanos() / 1_000_000_000));
        assertTrue(read.isFinal() && !add.isFinal());
        assertEquals(
                "stop-partition",
                run.history().nemesisOps().stream()
                        .reduce((one, last) -> last)
                        .orElseThrow()
                        .f());

        assertEnds(Bench.INVALID, "lost", test(adds + "heal; invoke read; ok [1]", SET));
    }

    @Test
    void aSystemThatStaysDeadBehindItsClientDoesNotPass() throws IOException {
        Files.writeString(directory.resolve("kill.txt"), "1500 kill db\n2500 start db\n");
        String keys = ", operations: [generate], check: unique-ids, within: 60 s";
        String script = "for i in 1 2; do invoke generate; sleep 0.5; ok $i; done; "
                + "for i in 1 2 3; do invoke generate; sleep 12; echo '{\"type\": \"fail\"}'; done";
        BenchRun dead = test(script, keys, "--scenario", "kill.txt");
        assertNotEquals(Bench.VALID, dead.exitCode(), dead::toString);
        assertEquals(
                List.of(new Obligation(Obligation.Kind.FAULT, "kill"), Obligation.VERDICT),
                Observation.allIn(Edn.at(dead.results(), "workload")).stream()
                        .map(Observation::obligation)
                        .toList(),
                dead::toString);
        BenchRun slow = test(script + "; invoke generate; sleep 0.5; ok 3", keys, "--scenario", "kill.txt");
        assertEquals(Bench.VALID, slow.exitCode(), slow::toString);
    }

    @Test
    void aKilledClientStartsAgainAndItsScenarioReplays() throws IOException {
        String script =
                "for i in 1 2 3; do n=$SRANDOM; echo $n >>$GLOMERS_STORAGE/set; invoke add $n; sleep 1; ok; done; "
                        + "heal; invoke read; ok [$(paste -sd, $GLOMERS_STORAGE/set)]";
        BenchRun run = test(
                script,
                SET,
                "--nemesis",
                "kill",
                "--nemesis-interval",
                "0.5",
                "--nemesis-targets",
                "kill: test",
                "--scenario-out",
                "recorded.txt");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        String history = run.text("history.edn");
        assertTrue(
                completions(run, "add").stream().anyMatch(op -> "the client was killed".equals(BenchRun.error(op))),
                history);
        assertEquals(
                history, BenchRun.of(directory, "test --scenario recorded.txt").text("history.edn"));
    }

    @Test
    void shrinkingKeepsOnlyTheFaultThatTheClientNotices() throws IOException {
        write("[ -e $GLOMERS_STORAGE/mark ] && exit 1; touch $GLOMERS_STORAGE/mark; sleep $GLOMERS_TIME_LIMIT", "");
        BenchRun run = bench(
                "shrink",
                "--nemesis",
                "kill,partition",
                "--nemesis-interval",
                "0.5",
                "--nemesis-targets",
                "kill: test",
                "--trials",
                "24",
                "--budget",
                "600");

        assertEquals(0, run.exitCode(), run::toString);
        String scenario = Files.readString(directory.resolve("shrunk.txt"));
        assertFalse(scenario.contains("start-partition"), scenario);
        assertEnds(Bench.INVALID, "status 1", BenchRun.of(directory, "test --scenario shrunk.txt"));
    }

    @Test
    void aScenarioCanHaveRulesForTheMessagesOfAClientCalledTest() throws IOException {
        BenchRun run = test("! (: </dev/tcp/db/1)", "", "--scenario-out", "recorded.txt");

        assertTrue(Files.readString(directory.resolve("recorded.txt")).contains("\ntest -> db "));
        String history = run.text("history.edn");
        BenchRun replayed = BenchRun.of(directory, "test --scenario recorded.txt");
        assertEquals(Bench.VALID, replayed.exitCode(), replayed::toString);
        assertEquals(history, replayed.text("history.edn"));
    }

    @Test
    void aClientThatReportsItsRequestsOnlyAfterwardsHasNoVerdict() throws IOException {
        assertEnds(Bench.CRASHED, "flush stdout", test("(: </dev/tcp/db/1); invoke add 1; ok", SET));
    }

    @Test
    void keysAreJudgedSeparately() throws IOException {
        String keys = ", operations: [write, read], keyed: true, check: {linearizable: register}";
        String write = "invoke write 1 ', \"key\": \"a\"'; ok; invoke read null ', \"key\": \"b\"'; ok; ";
        String read = "invoke read null ', \"key\": \"a\"'; ok ";

        assertEnds(Bench.VALID, "linearizability", test(write + read + "1", keys));
        assertEquals(Bench.INVALID, test(write + read + "null", keys).exitCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            echo "{'type': 'ok'}"              | it is not one JSON object
            echo '{"type": "done"}'            | its type is "done"
            invoke add 1 ', "val": 1'          | it has an unknown field
            invoke put 1                       | its f is "put"
            invoke add 1; invoke add 2         | the add that its process invoked before has not completed
            ok                                 | its process has no open operation
            invoke add 1 ', "key": 1'          | write keyed: true
            heal; heal                         | it has asked to heal before
            """)
    void aMalformedLineEndsTheTest(String script, String message) throws IOException {
        assertEnds(Bench.CRASHED, message, test(script, SET));
    }

    @Test
    void operationsThatNoCheckWouldSeeAreAnErrorAndMissingOnesAreUnknown() throws IOException {
        assertEnds(Bench.CRASHED, "the workload has no operations", test("invoke add 1", ""));
        assertEnds(Bench.UNKNOWN, "reported no operation", test("true", SET));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            , check: set                      | no operations
            , operations: [add]               | no check
            , operations: [exit], check: set  | other than run and exit
            , keys: 5                         | write keyed: true
            """)
    void aMistakeInTheWorkloadIsReportedWithItsPlace(String keys, String message) throws IOException {
        BenchRun run = test("true", keys);
        assertTrue(run.console().contains("system.yaml:4:") && run.console().contains(message), run::toString);
    }
}
