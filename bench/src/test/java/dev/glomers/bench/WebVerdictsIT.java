package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.RepeatedReads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Server errors, late effects and limits of an ordinary HTTP application. */
class WebVerdictsIT {
    private static final Path APP =
            Path.of("src/test/resources/nodes/web_jobs.py").toAbsolutePath();

    private static final String JOBS = """
              requests:
                submit: {value: $unique, http: POST /jobs, send: $value}
                done: {read-only: true, at-end: only, http: GET /jobs, reply: [int]}
              check: {once: {request: submit, effects: done}}
            """;
    private static final String STRICT_JOBS = JOBS + "  server-errors: fail\n";
    private static final String RESTART = """
            100 client 0 submit 3
            200 kill app
            300 start
            2000 client 0 submit 1
            2100 client 0 submit 2
            12000 client 0 done nil {:final? true}
            """;
    private static final String FLAGS = " -w w.yaml --system w.yaml --time-limit 2 --rate 20 --seed 1 ";

    @TempDir
    Path directory;

    private BenchRun run(String command, String traits, String workload, String flags) throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Files.writeString(
                directory.resolve("w.yaml"),
                "services: {app: {command: [/usr/bin/python3, \"%s\", %s]}}\nworkload:\n%s"
                        .formatted(APP, traits, workload));
        return BenchRun.of(directory, (command + FLAGS + flags).strip());
    }

    private BenchRun test(String traits, String workload) throws IOException {
        return run("test", traits, workload, "");
    }

    private BenchRun restart(String traits, String workload) throws IOException {
        Files.writeString(directory.resolve("restart.txt"), RESTART);
        return run("test", traits, workload, "--scenario restart.txt");
    }

    private List<Event> shrink(String traits, String workload) throws IOException {
        run("shrink", traits, workload, "--scenario-out small.txt");
        return Scenario.read(directory.resolve("small.txt")).events();
    }

    private static void assertShows(BenchRun run, int exitCode, String... texts) {
        assertEquals(exitCode, run.exitCode(), run::toString);
        String screen = run.console().replaceAll("\\s+", " ");
        for (String text : texts) {
            assertTrue(screen.contains(text), () -> text + " is missing in " + run);
        }
    }

    @Test
    void serverErrorsWithoutAFaultFailTheTestAndAreGroupedByCause() throws IOException {
        assertShows(
                test("deadlocks, overflows", STRICT_JOBS),
                Bench.INVALID,
                "4 of ",
                "got the status 500 without any fault",
                "app: ERROR: deadlock detected in transaction 1003",
                "1 of ",
                "app: ERROR: integer out of range");
    }

    @Test
    void serverErrorsAreOnlyAWarningByDefault() throws IOException {
        assertShows(
                test("deadlocks, traces", JOBS), Bench.VALID, "app: ERROR: deadlock detected", "server-errors: fail");
    }

    @Test
    void aStatusThatTheWorkloadExpectsIsNoServerError() throws IOException {
        assertShows(test("deadlocks", STRICT_JOBS.replace("send: $value", "send: $value, refused: 500")), Bench.VALID);
    }

    @Test
    @Tag("long")
    void aServerErrorShrinksToItsRequest() throws IOException {
        assertEquals(1, shrink("deadlocks", STRICT_JOBS).size());
    }

    @Test
    void staleConnectionsAfterARestartAreNoFinding() throws IOException {
        assertShows(restart("stale-pool", STRICT_JOBS), Bench.VALID);
    }

    @Test
    void errorsThatGoOnAfterAFaultFailTheTestEvenIfOtherRequestsSucceed() throws IOException {
        assertShows(
                restart("broken-worker", STRICT_JOBS),
                Bench.INVALID,
                "The system did not recover",
                "app: ERROR: connection already closed");
    }

    @Test
    void errorsThatNeverEndFailTheTestUnlessTheWorkloadIgnoresThem() throws IOException {
        Files.writeString(directory.resolve("killed.txt"), RESTART + "13000 kill app\n");

        BenchRun usual = run("test", "broken-worker", JOBS, "--scenario killed.txt");
        assertShows(usual, Bench.INVALID, "The system did not recover");

        String ignoring = JOBS + "  server-errors: ignore\n";
        assertShows(run("test", "broken-worker", ignoring, "--scenario killed.txt"), Bench.VALID);
    }

    @Test
    void aJobThatIsRetriedAfterHalfAMinuteIsNotLost() throws IOException {
        assertShows(test("late", JOBS), Bench.VALID, "The system needed between 24 s and 40 s");
    }

    @Test
    void aJobIsLostIfItIsLaterThanTheLimit() throws IOException {
        assertShows(
                test("late", JOBS + "  recovery-limit: 20 s\n"),
                Bench.INVALID,
                "had no effect",
                "20 s after the last request or fault");
    }

    @Test
    void aBacklogThatShrinksIsNotLostButAJobThatIsMissingAfterItIs() throws IOException {
        String workload = JOBS + "  recovery-limit: 20 s\n";

        assertShows(test("backlog", workload), Bench.VALID, "The system needed between");
        assertShows(test("backlog, loses", workload), Bench.INVALID, "value 6", "had last changed at");
    }

    @Test
    void aQueryMayBecomeEmptyLateOnlyIfItIsOnlySentAtTheEnd() throws IOException {
        String pending = """
                  requests:
                    submit: {value: $unique, http: POST /jobs, send: $value}
                    pending: {read-only: true, at-end: %s, http: GET /pending, reply: int}
                  check: {none: {read: pending, write: submit}}
                """;
        assertShows(test("late", pending.formatted("only")), Bench.VALID, "The system needed");

        BenchRun always = test("late", pending.formatted("also"));
        assertShows(always, Bench.INVALID, "must come back empty");
        assertFalse(always.completions().stream().anyMatch(RepeatedReads::isRepetition));
    }

    @Test
    void aSystemThatHasSettledIsReadOnce() throws IOException {
        BenchRun run = test("correct", STRICT_JOBS);
        assertShows(run, Bench.VALID);
        assertFalse(run.completions().stream().anyMatch(RepeatedReads::isRepetition));
    }

    @Test
    void aLostJobIsReadFewTimesInFiveMinutes() throws IOException {
        BenchRun run = test("loses", JOBS);
        assertShows(run, Bench.INVALID, "300 s after the last request or fault");
        List<Op> reads =
                run.completions().stream().filter(op -> op.isOk("done")).toList();
        assertEquals(10, reads.size());
        assertEquals(List.of(reads.get(9)), reads.stream().filter(Op::isFinal).toList());
    }

    @Test
    @Tag("long")
    void shrinkingKeepsTheJobThatIsLostAndNotOneThatIsLate() throws IOException {
        assertEquals(
                List.of("submit 6", "done null"),
                shrink("late, loses", JOBS).stream()
                        .map(event -> event.f() + " " + event.value())
                        .toList());
    }

    @Test
    void theExplanationOfALostJobNamesTheKillOfItsNode() throws IOException {
        assertShows(restart("late", JOBS), Bench.INVALID, "The fault kill hit app at 0.20 s", "begins job 3");
    }

    @Test
    void aLimiterIsJudgedByItsAcceptedRequestsAlone() throws IOException {
        String limiter = """
                  requests:
                    add: {value: 1, http: POST /jobs, send: $value, refused: 429}
                  check: {counter: {%s}}
                """;
        assertShows(test("limited", limiter.formatted("at-most: 20")), Bench.INVALID, "brought the counter to 21");
        assertShows(test("limited", limiter.formatted("at-most: 25")), Bench.VALID);
        assertShows(test("limited", limiter.formatted("at-most: 500")), Bench.UNKNOWN, "never asked for more");
        assertShows(test("limited", limiter.formatted("at-most: 10, per: 1 min")), Bench.INVALID, "add up to 21");
        assertShows(test("limited", limiter.formatted("at-most: 25, per: 1 min, sliding: true")), Bench.VALID);
    }

    @Test
    void theStoryOfALostValueSaysOnlyThatTheProgramsCallSucceeded() throws IOException {
        needs(Need.NAMESPACES, Need.PYTHON);
        Files.writeString(directory.resolve("client.py"), """
                import json, urllib.request
                def perform(f, value, data):
                    print(json.dumps({"type": "invoke", "process": 0, "f": f, "value": value}), flush=True)
                    reply = json.load(urllib.request.urlopen("http://app:8080/jobs", data))
                    print(json.dumps({"type": "ok", "process": 0, "value": value or reply}), flush=True)
                perform("add", 5, b"5")
                perform("add", 6, b"6")
                perform("read", None, None)
                """);
        Files.writeString(directory.resolve("w.yaml"), """
                services:
                  app: {command: [/usr/bin/python3, "%s", loses], ready: 8080}
                  publisher: {command: [/usr/bin/python3, client.py]}
                workload: {client: publisher, operations: [add, read], check: set}
                """.formatted(APP));
        BenchRun run = BenchRun.of(directory, "test -w w.yaml --system w.yaml --time-limit 2 --seed 1");
        assertShows(run, Bench.INVALID, "What happened to 6: publisher's call succeeded at");
        assertFalse(run.console().contains("publisher acknowledged")
                || run.console().contains("publisher's reads"));
    }
}
