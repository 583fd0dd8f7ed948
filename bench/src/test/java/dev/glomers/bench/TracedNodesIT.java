package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.TestThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same nodes in virtual time. */
class TracedNodesIT extends ProcessNodesIT {
    /** These tests compare all warnings, and a machine without namespaces adds one to each run. */
    @BeforeAll
    static void needsTheTracerAndNamespaces() {
        needs(Need.NAMESPACES);
    }

    @Override
    String clock() {
        return "virtual";
    }

    @Test
    void aWaitOutsideOfVirtualTimeIsReported(@TempDir Path directory) {
        String node = Path.of("src/test/resources/nodes/fifo-echo.sh")
                .toAbsolutePath()
                .toString();
        BenchRun run = BenchRun.of(
                directory,
                "test --clock virtual -w echo --node-count 1 --rate 2 --time-limit 1 --seed 1 --bin " + node);
        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(1, run.warnings().size(), run::toString);
        assertTrue(
                run.warnings().get(0).matches("Node n0 waited .* of cat, in the system call openat\\."), run::toString);
    }

    @Test
    void aTestCanBeEndedWhoseTracerDoesNotAnswer(@TempDir Path directory) throws InterruptedException, IOException {
        String node = Path.of("src/test/resources/nodes/stopped-tracer.sh")
                .toAbsolutePath()
                .toString();
        BenchRun[] runs = new BenchRun[1];
        Thread thread = new Thread(
                () -> runs[0] = BenchRun.of(directory, "test --clock virtual -w echo --node-count 1 --bin " + node));
        thread.start();
        while (TestThreads.busyNode(thread).isEmpty()) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        ProcessHandle tracer = ProcessHandle.current()
                // The children are the reapers of the tracers.
                .children()
                .flatMap(ProcessHandle::children)
                .filter(process ->
                        process.info().commandLine().orElse("").matches("\\S*virtual-time .*stopped-tracer.sh"))
                .findFirst()
                .orElseThrow();
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -STOP " + tracer.pid())
                        .start()
                        .waitFor());
        TestThreads.interrupt(thread);
        thread.join();
        assertEquals(255, runs[0].exitCode());
        assertFalse(runs[0].text("jepsen.log").contains("died"), "only the test killed it: " + runs[0]);
    }

    @Test
    void theEnvironmentHasTheSameLengthInAnyFolder(@TempDir Path directory) throws IOException {
        String node = Path.of("src/test/resources/nodes/environment-size.sh")
                .toAbsolutePath()
                .toString();
        Path deeper = Files.createDirectories(directory.resolve("another/folder"));
        String first = "";
        for (Path folder : List.of(directory, deeper)) {
            BenchRun run = BenchRun.of(
                    folder, "test --clock virtual -w echo --node-count 1 --rate 2 --time-limit 1 --bin " + node);
            String size = run.text("node-logs/n0.log").strip();
            assertTrue(size.matches("[1-9][0-9]+"), run::toString);
            assertEquals(first.isEmpty() ? size : first, size);
            first = size;
        }
    }

    @Test
    @Tag("long")
    void nodesThatTellEachOtherTheSameWithoutEndGetTheRealClock(@TempDir Path directory) {
        String node =
                Path.of("src/test/resources/nodes/storm.sh").toAbsolutePath().toString();
        BenchRun run =
                BenchRun.of(directory, "test -w echo --node-count 2 --rate 20 --time-limit 2 --seed 1 --bin " + node);
        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.warnings().get(0).startsWith("The nodes have sent each other 10000 messages"), run::toString);
        assertTrue(run.text("results.edn").contains(":clock :real"), run::toString);
        assertEquals(1, run.console().split("\nStore: ", -1).length - 1, run::toString);
    }

    @Override
    @Disabled("In virtual time, a paused process gets no signal.")
    void anInterruptEndsPausedProcessesToo(Path directory) {}
}
