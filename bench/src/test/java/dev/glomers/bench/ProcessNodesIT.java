package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.AssertionFailedError;

/**
 * How the bench starts, kills, pauses and ends processes, and what it does with all that they print. On the real clock.
 */
@Execution(ExecutionMode.CONCURRENT)
class ProcessNodesIT {
    /** What a pipe of Linux holds. */
    private static final int PIPE_BYTES = 65_536;

    private static final Path NODES = Path.of("src/test/resources/nodes").toAbsolutePath();

    /** The value of {@code --clock}. */
    String clock() {
        return "real";
    }

    /** A test that may need more time on a busy machine. */
    @FunctionalInterface
    private interface TimedTest {
        /** Runs in this folder, and takes so many times as long as on a quiet machine. */
        void run(Path directory, int times) throws Exception;
    }

    /**
     * On a busy machine, a test on the real clock may be over before its node got that far. Then it begins again, and
     * takes four times as long.
     */
    private static void inTime(Path directory, TimedTest test) throws Exception {
        for (int times = 1; ; times *= 4) {
            try {
                test.run(Files.createDirectory(directory.resolve("times-" + times)), times);
                return;
            } catch (AssertionFailedError e) {
                if (times == 16) {
                    throw e;
                }
            }
        }
    }

    private BenchRun run(Path directory, String workload, String node, String options) {
        // Nodes share only their working directory with the test.
        String where = options.contains(directory.toString()) ? " --cwd " + directory : "";
        String program = " --bin " + NODES.resolve(node + ".sh");
        return test(directory, "-w " + workload + program + where + " --seed 1 " + options);
    }

    private BenchRun test(Path directory, String arguments) {
        return BenchRun.of(directory, "test --clock " + clock() + " " + arguments);
    }

    @Test
    @Tag("short")
    void aRightNodeIsValid(@TempDir Path directory) {
        BenchRun run = run(directory, "echo", "echo", "--node-count 3 --rate 50 --time-limit 1 --availability total");
        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
        assertEquals(":" + clock(), run.result("bench", "clock"));
        assertTrue(run.completions().size() > 10, run::toString);
    }

    @Test
    void theTestEndsWithACrashAsSoonAsNoNodeIsLeft(@TempDir Path directory) throws IOException {
        BenchRun run = run(directory, "echo", "crashing-echo", "--node-count 1 --rate 20 --time-limit 100000");
        assertEquals(255, run.exitCode(), run::toString);
        assertTrue(
                run.console()
                        .contains("Test crashed! Node n0 crashed with exit status 3. It said: out of luck.\n"
                                + "Its last lines on STDERR:\n  out of luck\nIts last lines on STDOUT:\n"
                                + "  {\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\""),
                run::toString);
        assertTrue(
                run.console()
                        .contains("Full STDERR logs are available in "
                                + directory
                                        .toRealPath()
                                        .relativize(run.file("node-logs").toRealPath()) + "/n0.log"),
                run::toString);
        assertEquals("out of luck\n", run.text("node-logs/n0.log"));
        assertEquals(
                List.of(OpType.OK, OpType.OK),
                run.completions().stream().map(Op::type).toList());
        assertTrue(Files.exists(run.file("history.txt")));
        assertFalse(Files.exists(run.file("results.edn")));
    }

    @Test
    void nothingIsLeftOfANodeWhoseChildrenIgnoreSigterm(@TempDir Path directory) throws Exception {
        Path pids = directory.resolve("pids");
        BenchRun run = run(directory, "echo", "forking-echo", "--node-count 2 --rate 20 --time-limit 1 -- " + pids);
        assertEquals(0, run.exitCode(), run::toString);
        List<String> children = Files.readAllLines(pids);
        assertEquals(4, children.size());
        assertNothingIsLeft(pids);
    }

    @Test
    void nothingIsLeftOfANodeThatLeavesADaemonBehind(@TempDir Path directory) throws Exception {
        Path pids = directory.resolve("pids");
        BenchRun run = run(
                directory,
                "echo",
                "daemon-echo",
                "--node-count 2 --rate 20 --time-limit 2 --nemesis kill --nemesis-interval 0.7 -- " + pids);
        assertTrue(run.exitCode() < 3, run::toString);
        List<String> daemons = Files.readAllLines(pids);
        assertTrue(daemons.size() >= 2, run::toString);
        assertNothingIsLeft(pids);
    }

    /**
     * A process that was killed is there a little longer, until its parent has taken note. The processes have this
     * argument: in virtual time, they don't know their ids.
     */
    private static void assertNothingIsLeft(Path argument) throws InterruptedException {
        List<ProcessHandle> left = List.of();
        for (int i = 0; i < 100; i++) {
            left = ProcessHandle.allProcesses()
                    .filter(process -> process.info()
                            .arguments()
                            .filter(all -> List.of(all).contains(argument.toString()))
                            .isPresent())
                    .toList();
            if (left.isEmpty()) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        assertEquals(List.of(), left);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stdout", "stderr"})
    void aGiantLineDoesNotTakeTheBenchDown(String where, @TempDir Path folder) throws Exception {
        inTime(folder, (directory, times) -> {
            BenchRun run = run(
                    directory,
                    "echo",
                    "giant-line",
                    "--strict --node-count 1 --rate 5 --time-limit " + 2 * times + " -- " + where);
            assertEquals(where.equals("stdout") ? 2 : 0, run.exitCode(), run::toString);
            assertEquals(
                    where.equals("stdout"),
                    run.console()
                            .contains("Warning: Node n0 was muted: it printed 16 MiB without a line break.\n"
                                    + "  Fix: end each message with \\n."),
                    run::toString);
            assertTrue(run.console().length() < 10_000, "the line itself is not printed");
        });
    }

    @Test
    void aNodeThatReadsNothingDoesNotBlockTheBench(@TempDir Path folder) throws Exception {
        inTime(folder, (directory, times) -> {
            // Its id, and so each request, is long: what is asked of it is more than a pipe holds.
            int idLength = 200;
            String id = "n".repeat(idLength);
            BenchRun run = run(
                    directory,
                    "unique-ids",
                    "not-reading",
                    "--nodes " + id + " --concurrency 600 --rate 1000 --time-limit " + 6 * times);
            assertEquals(1, run.exitCode(), run::toString);
            assertEquals("0", run.result("stats", "ok-count"));
            assertTrue(run.completions().size() * idLength > PIPE_BYTES, run::toString);
        });
    }

    @Test
    void anInterruptStopsTheNodesToo(@TempDir Path directory) throws Exception {
        Path pids = directory.resolve("pids");
        BenchRun[] runs = new BenchRun[1];
        Thread thread = new Thread(
                () -> runs[0] = run(directory, "echo", "forking-echo", "--node-count 1 --time-limit 1000 -- " + pids));
        thread.start();
        while (!Files.exists(pids) || Files.readAllLines(pids).size() < 2) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        thread.interrupt();
        thread.join(20_000);
        assertFalse(thread.isAlive());
        assertEquals(255, runs[0].exitCode());
        assertNothingIsLeft(pids);
    }

    private static List<Op> nemesisOps(BenchRun run) {
        return run.history().ops().stream().filter(op -> !op.isClient()).toList();
    }

    @Test
    void aKilledProcessIsStartedAgainWithNothingLeftOfTheFirstButItsLogAndItsStorage(@TempDir Path folder)
            throws Exception {
        inTime(folder, (directory, times) -> {
            Path pids = directory.resolve("pids");
            BenchRun run = run(
                    directory,
                    "unique-ids",
                    "counting-lives",
                    "--node-count 3 --rate 60 --time-limit " + 8 * times + " --nemesis kill --nemesis-interval "
                            + 0.7 * times + " -- " + pids);
            // Whether a killed process's ids come again in so short a time decides between 0 and 1; that it was killed
            // is no crash.
            assertTrue(run.exitCode() < 2, run::toString);
            // On a busy machine, a node may never live for long enough to answer, which is told.
            assertEquals(
                    List.of(),
                    run.warnings().stream()
                            .filter(warning -> !warning.contains("served no client"))
                            .toList());
            List<Op> kills =
                    nemesisOps(run).stream().filter(op -> op.f().equals("kill")).toList();
            long killed = kills.stream()
                    .flatMap(op -> op.value() instanceof Map<?, ?> nodes ? nodes.values().stream() : Stream.empty())
                    .filter(Keyword.of("killed")::equals)
                    .count();
            assertTrue(killed > 2, run::toString);
            List<String> started = Files.readAllLines(pids);
            long startedAgain = nemesisOps(run).stream()
                    .filter(op -> op.f().equals("start"))
                    .flatMap(op -> op.value() instanceof Map<?, ?> nodes ? nodes.values().stream() : Stream.empty())
                    .filter(Keyword.of("started")::equals)
                    .count();
            assertEquals(2 * (3 + startedAgain), started.size(), "each life wrote down itself and its child");
            assertNothingIsLeft(pids);
            long lines = 0;
            long kept = 0;
            for (String node : List.of("n0", "n1", "n2")) {
                lines += run.text("node-logs/" + node + ".log").lines().count();
                kept += run.text("node-storage/" + node + "/lives").lines().count();
            }
            assertEquals(3 + startedAgain, lines, "each life wrote a line into the same log");
            assertEquals(3 + startedAgain, kept, "and one into the same storage");
            assertTrue(run.completions().stream().anyMatch(op -> ":net-timeout".equals(Edn.write(BenchRun.error(op)))));
        });
    }

    @Test
    void aPausedProcessAnswersWhenItIsResumedAndIsNotLeftBehindStopped(@TempDir Path folder) throws Exception {
        inTime(folder, (directory, times) -> {
            Path pids = directory.resolve("pids");
            BenchRun run = run(
                    directory,
                    "echo",
                    "forking-echo",
                    "--node-count 3 --rate 60 --time-limit " + 6 * times + " --nemesis pause --nemesis-interval "
                            + 0.7 * times + " -- " + pids);
            assertTrue(run.exitCode() < 2, run::toString);
            List<Op> ops = nemesisOps(run);
            assertTrue(ops.stream().anyMatch(op -> Edn.write(op.value()).contains(":paused")), run::toString);
            assertTrue(ops.stream().anyMatch(op -> Edn.write(op.value()).contains(":resumed")), run::toString);
            // On the real clock of a busy machine, no answer may come in time.
            if (clock().equals("virtual")) {
                assertEquals(0, run.exitCode(), run::toString);
                assertEquals(List.of(), run.warnings());
                assertTrue(
                        run.completions().stream()
                                .anyMatch(op -> op.type() == OpType.OK
                                        && op.timeNanos()
                                                        - run.history()
                                                                .invocation(op)
                                                                .orElseThrow()
                                                                .timeNanos()
                                                > 200_000_000),
                        "some echo waited for a resume: " + run);
            }
            assertNothingIsLeft(pids);
        });
    }

    @Test
    void anInterruptEndsPausedProcessesToo(@TempDir Path directory) throws Exception {
        Path pids = directory.resolve("pids");
        BenchRun[] runs = new BenchRun[1];
        Thread thread = new Thread(() -> runs[0] = run(
                directory,
                "echo",
                "forking-echo",
                "--node-count 1 --time-limit 1000 --nemesis pause --nemesis-interval 1000 --seed 3 -- " + pids));
        thread.start();
        while (!Files.exists(pids)
                || Files.readAllLines(pids).size() < 2
                || !isStopped(Files.readAllLines(pids).get(0))) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        thread.interrupt();
        thread.join(20_000);
        assertFalse(thread.isAlive());
        assertEquals(255, runs[0].exitCode());
        assertNothingIsLeft(pids);
    }

    /** The child of the paused node: the signal is for the whole family. */
    private static boolean isStopped(String pid) throws IOException {
        return Files.readString(Path.of("/proc", pid, "stat")).contains(") T ");
    }

    @Test
    void aProcessThatCannotGoOnAfterAKillIsACrashInTheEnd(@TempDir Path folder) throws Exception {
        inTime(folder, (directory, times) -> {
            BenchRun run = run(
                    directory,
                    "echo",
                    "once-only",
                    "--node-count 1 --rate 20 --time-limit " + 3 * times + " --nemesis kill --nemesis-interval "
                            + 0.5 * times + " -- " + directory.resolve("ran"));
            assertEquals(255, run.exitCode(), run::toString);
            assertTrue(run.console().contains("Test crashed! Node n0 crashed with exit status 9."), run::toString);
            assertTrue(run.console().contains("my lock is still there"), run::toString);
            assertTrue(
                    nemesisOps(run).stream()
                            .anyMatch(op -> Edn.write(op.value()).contains("{\"n0\" :init-failed}")),
                    run::toString);
        });
    }
}
