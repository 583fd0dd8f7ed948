package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What nodes can reach outside their test. The tracer's own tests cover each syscall and each kind of socket. */
class IsolationIT {
    private static final String CLIENT = "outside-client";

    @TempDir
    Path directory;

    @BeforeAll
    static void needsNamespaces() {
        needs(Need.NAMESPACES);
    }

    private static Path node(String name) {
        return Path.of("src/test/resources/verdicts", name, "node.py").toAbsolutePath();
    }

    private BenchRun run(String node, String flags, String arguments) {
        return run(directory, node, flags, arguments);
    }

    private static BenchRun run(Path directory, String node, String flags, String arguments) {
        return BenchRun.of(
                directory,
                "test -w echo --node-count 1 --time-limit 1 --seed 1 " + flags + " --bin " + node(node) + " -- "
                        + arguments);
    }

    private OutsideDatabase database(String transport) throws IOException {
        return transport.equals("tcp") ? OutsideDatabase.onLoopback() : OutsideDatabase.at(directory.resolve("db"));
    }

    private static void assertSays(BenchRun run, String text) {
        assertTrue(run.console().contains(text), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"node-reaches-this-machine, tcp", "outside-client, spinning"})
    void aNodeThatWaitsForItsOwnServerNeverReachesTheDevelopersServerOnThatPort(String node, String behaviour)
            throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun run = run(node, "", behaviour + " " + database.location());
            assertEquals(List.of(), database.requests());
            assertEquals(Bench.VALID, run.exitCode(), run::toString);
            assertEquals(List.of(), run.warnings());
        }
    }

    @Test
    void aNodeThatCrashesBeforeItsOwnServerListensIsToldToWaitForIt() throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun run = run(CLIENT, "", "hasty " + database.location());
            assertEquals(List.of(), database.requests());
            assertSays(run, "check that it has started, and wait for it");
        }
    }

    @Test
    void aServerCannotReachTheUnixSocketOfAnotherProgramUnlessTheUserAllowsIt() throws IOException {
        try (OutsideDatabase database = database("unix")) {
            BenchRun refused = run("node-reaches-this-machine", "", "unix " + database.location());
            assertEquals(List.of(), database.requests());
            assertSays(
                    refused, "tried to reach " + database.location() + ", which failed because the test is isolated");
            assertSays(refused, "set network: host");

            BenchRun allowed = run("node-reaches-this-machine", "--network host", "unix " + database.location());
            assertEquals(Bench.VALID, allowed.exitCode(), allowed::toString);
            assertEquals(List.of("FLUSHALL from 198.18.0.1"), database.requests());
            assertSays(allowed, "With network: host, this test is not isolated: node n0 used " + database.location());
        }
    }

    @Test
    void twoTestsWithTheSamePortDoNotMeet() throws IOException {
        // The port is taken on this machine, as it would be by a third test that was not isolated.
        try (OutsideDatabase database = database("tcp")) {
            String arguments = " " + database.location() + " " + directory.resolve("started");
            List<CompletableFuture<BenchRun>> tests = List.of("A", "B").stream()
                    .map(name -> CompletableFuture.supplyAsync(
                            () -> run(directory.resolve(name), "two-tests-meet", "", name + arguments)))
                    .toList();
            for (CompletableFuture<BenchRun> test : tests) {
                BenchRun run = test.join();
                assertEquals(List.of(), run.warnings(), run::toString);
                assertEquals("", run.text("node-logs/n0.log"));
            }
            assertEquals(List.of(), database.requests());
        }
    }

    @ParameterizedTest
    @CsvSource({"tcp, crashing", "tcp, polling", "unix, crashing"})
    void aClientReachesAnOutsideDatabaseOnlyWithTheOptionThatItsErrorNames(String transport, String behaviour)
            throws IOException {
        try (OutsideDatabase database = database(transport)) {
            BenchRun refused = run(CLIENT, "", behaviour + " " + database.location());
            assertEquals(List.of(), database.requests());
            assertNotEquals(Bench.VALID, refused.exitCode(), refused::toString);
            assertSays(refused, database.location() + ", which failed because the test is isolated");
            assertSays(refused, "set network: host");

            BenchRun allowed = run(CLIENT, "--network host", behaviour + " " + database.location());
            assertEquals(Bench.VALID, allowed.exitCode(), allowed::toString);
            assertEquals(List.of("SET"), database.requests());
        }
    }

    @Test
    void aClientStaysIsolatedIfTheUserSaysSo() throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun run = run(CLIENT, "--network isolated", "crashing " + database.location());
            assertEquals(List.of(), database.requests());
            assertSays(run, "Node n0 tried to reach 127.0.0.1:" + database.location() + ", which failed because");
        }
    }

    @Test
    void aTestThatFallsBackToTheRealClockStillReachesNothing() throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun run = run(CLIENT, "--clock auto --compute-limit 1", "late " + database.location());
            assertSays(run, "real clock, seed");
            assertEquals(List.of(), database.requests());
            assertSays(run, "ConnectionRefusedError");
            assertSays(run, "set network: host");
        }
    }

    @Test
    void theJavaApiIsolatesNodesToo() throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            Outcome outcome = Simulation.of("echo", node("node-reaches-this-machine"), "tcp", database.location())
                    .nodes(1)
                    .timeLimit(Duration.ofSeconds(1))
                    .run();
            outcome.assertValid();
            assertEquals(List.of(), database.requests());
        }
    }

    @Test
    void aScenarioKeepsTheOption() throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun first = run(CLIENT, "--network host --scenario-out run.txt", "crashing " + database.location());
            assertEquals(Bench.VALID, first.exitCode(), first::toString);
            assertSays(BenchRun.of(directory, "test --scenario run.txt"), "With network: host");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp", "unix"})
    void onTheRealClockANodeReachesAnOutsideDatabaseOnlyWithTheOptionThatItsErrorNames(String transport)
            throws IOException {
        try (OutsideDatabase database = database(transport)) {
            String arguments = "crashing " + database.location();
            assertSays(run(CLIENT, "--clock real", arguments), "set network: host");
            assertEquals(List.of(), database.requests());

            BenchRun allowed = run(CLIENT, "--clock real --network host", arguments);
            assertEquals(Bench.VALID, allowed.exitCode(), allowed::toString);
            assertEquals(List.of("SET"), database.requests());
        }
    }

    @Test
    void onTheRealClockANodeUsesItsOwnServerOnAPortThatIsTakenOutside() throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun run = run(CLIENT, "--clock real", "spinning " + database.location());
            assertEquals(Bench.VALID, run.exitCode(), run::toString);
            assertEquals(List.of(), database.requests());
        }
    }

    @Test
    void onTheRealClockTheNodesOfATestShareOneNetwork() throws IOException {
        BenchRun run = BenchRun.of(
                directory,
                List.of(
                        "test",
                        "-w",
                        "echo",
                        "--node-count",
                        "2",
                        "--time-limit",
                        "1",
                        "--clock",
                        "real",
                        "--bin",
                        "/bin/sh",
                        "--",
                        "-c",
                        "readlink /proc/self/ns/net >&2; exec " + node(CLIENT) + " idle 1"));
        String network = run.text("node-logs/n0.log").strip();
        assertEquals(network, run.text("node-logs/n1.log").strip());
        assertTrue(network.startsWith("net:"), network);
        assertNotEquals(Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString(), network);
    }

    @ParameterizedTest
    @CsvSource({"crashing, 'if its nodes need sockets, set network: host'", "idle, Everything looks good"})
    @Tag("long")
    void onTheRealClockWithoutNamespacesOrdinaryNodesRunAndNoneReachesOutside(String behaviour, String text)
            throws IOException, InterruptedException {
        try (OutsideDatabase database = database("tcp")) {
            String console = consoleBehind(List.of("unshare", "--user"), CLIENT, behaviour, database, "--clock=real");
            assumeFalse(console.startsWith("unshare:"), console);
            assertTrue(console.contains(text), console);
            assertEquals(List.of(), database.requests(), console);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "outside-client, crashing, 'which failed because the test is isolated'",
        "outside-client, idle, Everything looks good",
        "node-reaches-this-machine, tcp, 'To run the test without isolation, set network: host'"
    })
    @Tag("long")
    void whereNamespacesAreForbiddenOrdinaryNodesRunAndNoneReachesOutside(String node, String behaviour, String text)
            throws IOException, InterruptedException {
        try (OutsideDatabase database = database("tcp")) {
            // A user without an id in its namespace may not create another one.
            String console = consoleBehind(List.of("unshare", "--user"), node, behaviour, database);
            assumeFalse(console.startsWith("unshare:"), console);
            assertTrue(console.contains(text), console);
            assertEquals(List.of(), database.requests(), console);
        }
    }

    @ParameterizedTest
    @CsvSource({"crashing, 'set network: host'", "idle, Everything looks good"})
    @Tag("long")
    void wherePtraceIsForbiddenOrdinaryNodesRunAndNoneReachesOutside(String behaviour, String text)
            throws IOException, InterruptedException {
        needs(Need.program("strace"));
        try (OutsideDatabase database = database("tcp")) {
            // A process can have only one tracer.
            List<String> strace = List.of("strace", "-f", "--seccomp-bpf", "-e", "trace=ptrace", "-o", "/dev/null");
            String console = consoleBehind(strace, CLIENT, behaviour, database);
            assertTrue(console.contains("real clock, seed") && console.contains(text), console);
            assertEquals(List.of(), database.requests(), console);
        }
    }

    /** Runs the bench in a process of its own, behind a command that restricts it. */
    private String consoleBehind(
            List<String> prefix, String node, String behaviour, OutsideDatabase database, String... flags)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.add(Path.of("bin/bench").toAbsolutePath().toString());
        command.addAll(List.of("test", "-w", "echo", "--node-count", "1", "--time-limit", "1"));
        command.addAll(List.of(flags));
        command.addAll(List.of("--bin", node(node).toString(), "--", behaviour, database.location()));
        Process bench = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String console = new String(bench.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        bench.waitFor();
        return console;
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "isolated"})
    @Tag("long")
    void aBusyNodeWithAServerDoesNotFallBackToTheRealClock(String network) throws IOException {
        try (OutsideDatabase database = database("tcp")) {
            BenchRun run = run(CLIENT, "--compute-limit 2 --network " + network, "busy " + database.location());
            assertSays(run, "raise compute-limit");
            assertSays(run, "use --clock real");
            assertFalse(run.console().contains("real clock, seed"), run::toString);
        }
    }
}
