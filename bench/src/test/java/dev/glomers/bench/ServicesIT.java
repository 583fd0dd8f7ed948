package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file with services runs as a system of roles. */
class ServicesIT {
    /** A node for echo. It logs the variable NOTE first. */
    private static final String ECHO = """
            #!/bin/sh
            echo "note: ${NOTE:-}" >&2
            exec sed -u -E 's/"src":/"to":/; s/"dest":/"src":/; s/"to":/"dest":/; s/"type":"([a-z]+)"/"type":"\\1_ok"/; s/"msg_id"/"in_reply_to"/'
            """;

    private static final String APP = "  app: {command: [./echo], count: 2, serves-clients: true}\n";

    @TempDir
    Path directory;

    @BeforeEach
    void writeNode() throws IOException {
        needs(Need.NAMESPACES);
        assertTrue(Files.writeString(directory.resolve("echo"), ECHO).toFile().setExecutable(true));
    }

    private BenchRun test(String services, String... flags) throws IOException {
        Files.writeString(directory.resolve("system.yaml"), "services:\n" + services);
        List<String> words = new ArrayList<>(
                List.of("test", "-w", "echo", "--system", "system.yaml", "--time-limit", "4", "--seed", "1"));
        words.addAll(List.of(flags));
        return BenchRun.of(directory, words);
    }

    @Test
    void servicesStartInOrderWithTheirFilesAndOnlyTheNamedOnesAreKilled() throws IOException {
        BenchRun run = test(
                """
                  app: {command: [./echo], count: 2, serves-clients: true, after: [cache]}
                  cache:
                    files: {name.txt: "I am $NODE; $(true)"}
                    init: echo initialized
                    command: [sh, -c, 'cat $STORAGE/name.txt; echo; sleep 1; touch /tmp/up; exec sleep 1000']
                    ready: {command: test -e /tmp/up}
                """,
                "--nemesis",
                "kill",
                "--nemesis-interval",
                "0.5",
                "--nemesis-targets",
                "kill: cache",
                "--",
                "--app.env.NOTE",
                "varied");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        List<String> log = run.text("node-logs/cache.log").lines().toList();
        assertEquals(1, log.stream().filter("initialized"::equals).count(), log::toString);
        assertTrue(log.stream().filter("I am cache; $(true)"::equals).count() > 1, log::toString);
        assertEquals("note: varied\n", run.text("node-logs/app-2.log"));
        String faults =
                Edn.write(run.history().nemesisOps().stream().map(Op::value).toList());
        assertTrue(faults.contains("\"cache\" :killed"), faults);
        assertFalse(faults.matches(".*\"app-.\" :killed.*"), faults);
    }

    @ParameterizedTest
    @ValueSource(strings = {"virtual", "real"})
    void theSupervisorNeedsNoProgramOfThePathAndAddsNoVariable(String clock) throws IOException {
        BenchRun run = test("""
                  app:
                    env: {PATH: /opt/store/bin}
                    files: {note: hello}
                    init: read -r text <$STORAGE/note || echo "$$text from init"
                    restart: on-failure
                    command: [sh, -c, '/usr/bin/env >&2; [ -e $STORAGE/again ] || { : >$STORAGE/again; exit 1; }; PATH=/usr/bin:/bin exec ./echo']
                """, "--clock", clock, "--time-limit", "1");

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        String log = run.text("node-logs/app.log");
        assertTrue(log.startsWith("hello from init\n"), log);
        assertFalse(log.contains("GLOMERS_INIT") || log.contains("not found"), log);
    }

    @Test
    @Tag("short")
    void aPartitionOfALinkCutsNoOtherLinkAndItsScenarioReplays() throws IOException {
        String others = "  db: {command: [sleep, 1000]}\n  cache: {command: [sleep, 1000]}\n";
        BenchRun run = test(
                APP + others,
                "--nemesis",
                "partition",
                "--nemesis-interval",
                "0.5",
                "--nemesis-targets",
                "partition: app -> cache",
                "--scenario-out",
                "recorded.txt");
        String history = run.text("history.edn");

        assertTrue(history.contains("\"cache\" #{\"app-"), history);
        assertFalse(history.contains("\"db\""), history);
        assertEquals(
                history, BenchRun.of(directory, "test --scenario recorded.txt").text("history.edn"));
    }

    @Test
    void anExitIsACrashUnlessTheServiceRestarts() throws IOException {
        String worker = "  worker: {command: [sh, -c, 'echo no database; sleep 1; exit 3']";
        BenchRun crashed = test(APP + worker + "}\n");
        assertTrue(crashed.console().matches("(?s).*Node worker crashed.*no database.*"), crashed::toString);

        BenchRun restarted = test(APP + worker + ", restart: on-failure}\n");
        assertEquals(Bench.VALID, restarted.exitCode(), restarted::toString);
        assertTrue(restarted.text("node-logs/worker.log").lines().count() > 1);
    }

    @Test
    void aRestartLoopBacksOff() throws IOException {
        String system = APP + "  worker: {command: [sh, -c, 'echo started; exit 3'], restart: on-failure}\n"
                + "  slow: {command: [sh, -c, 'sleep 50; echo up; exec sleep 999'], ready: {log: up}}\n";

        long starts = countStarts(test(system, "--startup-timeout", "60"));
        assertTrue(starts > 15 && starts < 25, starts + " starts");
    }

    private static long countStarts(BenchRun run) throws IOException {
        return run.text("node-logs/worker.log")
                .lines()
                .filter(line -> line.endsWith("started"))
                .count();
    }

    @Test
    void aJobMayExitWithZeroAndItsNamesMayHaveDots() throws IOException {
        String job =
                "  shop.job: {command: [sh, -c, 'echo $NODES(shop.job); exit $$CODE'], may-exit: true, env: {a.b-c: d}}\n";

        BenchRun finished = test(job + APP, "--", "--shop.job.env.CODE", "0");
        assertEquals(Bench.VALID, finished.exitCode(), finished::toString);
        assertTrue(finished.text("node-logs/shop.job.log").startsWith("198.18."));

        BenchRun failed = test(job + APP, "--", "--shop.job.env.CODE", "3");
        assertTrue(failed.console().contains("Node shop.job crashed"), failed::toString);
    }

    @Test
    void aRestartEndsTheProcessesThatTheCommandHasLeftBehind() throws IOException {
        BenchRun run = test(APP + """
                  worker:
                    command: [sh, -c, '[ -e /tmp/again ] && exec sleep 99; : >/tmp/again; setsid sh -c "sleep 2; echo survived" & echo first; exit 1']
                    ready: {command: sleep 3}
                    restart: on-failure
                """);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertTrue(run.text("node-logs/worker.log").contains("first"));
        assertFalse(run.text("node-logs/worker.log").contains("survived"));
    }

    @Test
    void aServiceThatIsNeverReadyIsNamedWithTheEndOfItsLog() throws IOException {
        BenchRun run =
                test(APP + "  db: {command: [sh, -c, 'echo recovering; exec sleep 1000'], ready: {log: ready}}\n");

        assertTrue(run.console().matches("(?s).*Node db of the role db was not ready.*recovering.*"), run::toString);
    }

    @Test
    void aServiceThatKeepsExitingIsNotReadyAndItsLogIsQuotedWithoutColours() throws IOException {
        BenchRun run = test(APP + """
                  db:
                    command: [sh, -c, 'printf "\\033[33mstarting\\033[m\\n"; printf "\\033[31mno module\\033[m\\n" >&2; sleep 12; exit 1']
                    ready: {log: ready}
                    restart: always
                """, "--startup-timeout", "30");

        for (String text : List.of("exited with an error 2 times", "    starting\n", "    no module\n")) {
            assertTrue(run.console().contains(text), run::toString);
        }
    }

    private static void assumePython() {
        needs(Need.PYTHON);
    }

    /** Each of the two is ready only once the other one listens. */
    private static String peer(String name, String other, String keys) {
        assumePython();
        return "  %s: {command: [python3, -m, http.server, 80], ready: {command: \"bash -c '</dev/tcp/%s/80'\"}%s}\n"
                .formatted(name, other, keys);
    }

    @Tag("long")
    @Test
    void servicesWithoutADependencyStartTogether() throws IOException {
        BenchRun run = test(peer("a", "b", "") + peer("b", "a", ", after: []") + APP);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }

    @Test
    void aServiceThatNeedsALaterOneIsToldTheKeyThatOrdersThem() throws IOException {
        BenchRun run = test(peer("a", "b", "") + peer("b", "a", "") + APP, "--startup-timeout", "1");

        String console = run.console().replaceAll("\\s+", " ");
        assertTrue(console.matches(".*Node a .*Not started yet: b, app.*the key after.*"), run::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anApplicationMayWaitForADatabaseBelowIt(boolean isCompose) throws IOException {
        assumePython();
        Files.writeString(directory.resolve("compose.yaml"), "services:\n  app: {image: app}\n  db: {image: db}\n");
        Files.writeString(directory.resolve("read.yaml"), """
                workload:
                  port: 80
                  requests:
                    read: {read-only: true, http: GET /, reply: text, result: $status}
                  check: convergence
                """);
        String services = """
                services:
                  app:
                    image: none
                    command: [bash, -c, 'for try in $$(seq TRIES); do sleep 1; (</dev/tcp/db/80) && exec python3 -m http.server 80; done']
                    serves-clients: true
                  db:
                    image: none
                    command: [python3, -m, http.server, 80]
                """;
        // Only in a Compose file does the database start before the application has used up its time.
        Files.writeString(
                directory.resolve("system.yaml"),
                isCompose
                        ? "compose: compose.yaml\n" + services.replace("TRIES", "3")
                        : services.replace("    image: none\n", "").replace("TRIES", "9"));

        BenchRun run =
                BenchRun.of(directory, "test -w read.yaml --system system.yaml --time-limit 1 --startup-timeout 5");

        assertTrue(run.history().clientOps().anyMatch(op -> op.type() == OpType.OK), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db: {use: postgress}                          | system.yaml:3:13: services.db.use: found "postgress"; did you mean postgres?
            db: {command: [sh], after: [db]}              | services.db.after: found a cycle
            db: {command: [sh], environment: {A: b}}      | write env
            db: {command: sleep 5}                        | write a list: [sleep, 5]
            db: {command: [sh], files: {../x: y}}         | a file name without a directory
            db: {command: [sh], ready: {log: a, port: 1}} | both log and port
            c1: {command: [sh]}                           | another meaning
            """)
    void aMistakeIsReportedWithItsPlaceAndItsFix(String service, String message) throws IOException {
        BenchRun run = test(APP + "  " + service + "\n");

        assertTrue(run.console().contains(message), run::toString);
    }

    @Test
    void aMisspelledCommandIsOneMistake() throws IOException {
        BenchRun run = test(APP + "  db: {comand: [sh]}\n");

        assertTrue(run.console().contains("did you mean command?"), run::toString);
        assertFalse(run.console().contains("no command"), run::toString);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"postgres, 5432", "redis, 6379", "etcd, 2379"})
    @Tag("release")
    void aReadyMadeServiceAcceptsConnectionsUnderItsName(String use, int port) throws IOException {
        needs(Need.POSTGRESQL, Need.REDIS, Need.program("etcd"));
        String probe = "  probe: {command: [sleep, 1000], ready: {command: \"bash -c '</dev/tcp/db/" + port + "'\"}}\n";
        BenchRun run = test("  db: {use: " + use + "}\n" + probe + APP);

        assertEquals(Bench.VALID, run.exitCode(), run::toString);
    }
}
