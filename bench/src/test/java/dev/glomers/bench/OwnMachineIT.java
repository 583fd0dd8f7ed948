package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node sees of its machine. The tracer's own tests cover each file and each syscall. */
class OwnMachineIT {
    private static final Path NODE =
            Path.of("src/test/resources/machine/node.py").toAbsolutePath();
    private static final String TEST = "test -w echo --time-limit 1 --seed 1 --clock virtual --bin ";

    @TempDir
    Path directory;

    @BeforeAll
    static void needsNamespaces() {
        needs(Need.NAMESPACES);
    }

    private static BenchRun valid(Path directory, String flagsAndArguments) {
        BenchRun run = BenchRun.of(directory, TEST + NODE + " " + flagsAndArguments);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        return run;
    }

    /** Starts the bench in a process of its own, behind a command such as {@code env}. */
    private BenchRun started(List<String> prefix, String flagsAndArguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.add(Path.of("bin/bench").toAbsolutePath().toString());
        command.addAll(List.of((TEST + NODE + " " + flagsAndArguments).split(" ", -1)));
        Process bench = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String console = new String(bench.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new BenchRun(bench.waitFor(), console, directory);
    }

    private static List<String> log(BenchRun run, String node) {
        return run.text("node-logs/" + node + ".log").lines().toList();
    }

    @Test
    void aNodeHasItsAddressAndItsNameBeforeItUsesASocket() {
        BenchRun run = valid(directory, "--node-count 2 -- interfaces host_name");
        assertEquals(List.of("lo 127.0.0.1", "net0 198.18.0.2", "n1 198.18.0.2"), log(run, "n1"));
    }

    @Test
    void nodesShareNoTemporaryFilesWithEachOtherOrWithThisMachine() {
        String name = directory.getFileName() + ".own";
        BenchRun run = valid(directory, "--node-count 2 -- temporary_files:" + name);
        assertEquals(List.of("198.18.0.1"), log(run, "n0"));
        assertEquals(List.of("198.18.0.2"), log(run, "n1"));
        assertFalse(Files.exists(Path.of("/tmp", name)));
    }

    @Test
    void aNodeThatListensIsStartedOnlyOnce() throws IOException {
        Path starts = Files.createFile(directory.resolve("starts"));
        valid(directory, "--node-count 1 --cwd " + directory + " -- count_start=" + starts);
        assertEquals(List.of("started"), Files.readAllLines(starts));
    }

    @Test
    void aNodeCannotTellInWhichDirectoryItsTestRuns() throws IOException {
        Path other = Files.createDirectories(directory.resolve("another/directory"));
        BenchRun first = valid(directory, "--node-count 1 -- paths");
        assertEquals(log(first, "n0"), log(valid(other, "--node-count 1 -- paths"), "n0"));
    }

    @Test
    void nodesThatRunAheadCanBeginToUseSockets() {
        BenchRun run = valid(directory, "--node-count 2 --latency 40 --rate 20 -- late_sockets");
        assertEquals(List.of("refused", "hello"), log(run, "n0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--node-count 2 -- read_and_write=", "--node-count 2 -- read_and_write:"})
    void aDirectoryInTmpIsCopiedForEachNodeWhetherOrNotItsPathIsRecognized(String flags) throws IOException {
        assumeTrue(directory.startsWith("/tmp"));
        Files.writeString(directory.resolve("input"), "of the user");
        BenchRun run = valid(directory, flags + directory);
        assertEquals(List.of("of the user"), log(run, "n0"));
        assertEquals(List.of(), run.warnings());
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(
                    List.of(directory.resolve("input"), directory.resolve("store")),
                    files.sorted().toList());
        }
    }

    @Test
    void aNodeRunsAsAnotherUser() {
        BenchRun run = valid(directory, "--node-count 1 --user 4321:4322 -- user");
        assertEquals(List.of("4321 4322 4321 4 True"), log(run, "n0"));
    }

    @Test
    void anUnknownUserAndAUserOnTheRealClockAreRefused() {
        for (String flags : List.of(" --user no-such-user", " --user a/b")) {
            BenchRun run = BenchRun.of(directory, TEST + NODE + flags);
            assertTrue(run.console().contains("--user"), run::toString);
            assertFalse(Files.exists(directory.resolve("store")));
        }
        BenchRun real = BenchRun.of(directory, TEST.replace("virtual", "real") + NODE + " --user 4321");
        assertTrue(real.console().contains("needs virtual time"), real::toString);
    }

    @Test
    @Tag("long")
    void aNodeInheritsTheUsersVariablesAndNoneOfTheTerminal() throws IOException, InterruptedException {
        String flags = "--node-count 1 -- environment";
        List<String> seen = log(started(List.of("env", "FAN_OUT=3", "TZ=UTC"), flags), "n0");
        assertTrue(seen.get(0).startsWith("3 "), seen::toString);
        assertEquals(seen, log(started(List.of("env", "WINDOWID=1", "TZ=UTC", "FAN_OUT=3"), flags), "n0"));
    }

    @Test
    @Tag("long")
    void whereNamespacesAreForbiddenAPlainNodeRunsWithOneWarning() throws IOException, InterruptedException {
        // A user without an id in its namespace may not create another one.
        BenchRun run = started(List.of("unshare", "--user"), "--node-count 2 -- host_name");
        assumeFalse(run.console().startsWith("unshare:"), run::toString);
        assertEquals(Bench.VALID, run.exitCode(), run::toString);
        assertEquals(List.of("n1 198.18.0.2"), log(run, "n1"));
        assertEquals(1, run.warnings().size(), run::toString);
    }
}
