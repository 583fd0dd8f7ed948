package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that print 1 GB, against a bench in a JVM of its own whose memory is a sixth of that. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
@Tag("release")
class FloodIT {
    private static final Path NODE =
            Path.of("src/test/resources/nodes/flood.sh").toAbsolutePath();
    private static final int HEAP_MB = 320;
    private static final long MAX_ON_DISK = 70L << 20;

    private record Ended(int exitCode, String console) {}

    /** A flood for as long as it takes: a busy machine writes less than what is too much in ten seconds. */
    private static Ended flood(Path directory, String kind, String expected) throws IOException, InterruptedException {
        Ended ended = flood(directory, kind, 10);
        return ended.console().contains(expected) ? ended : flood(directory, kind, 60);
    }

    private static Ended flood(Path directory, String kind, int seconds) throws IOException, InterruptedException {
        Path console = directory.resolve("console.txt");
        Process bench = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx" + HEAP_MB + "m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.glomers.bench.cli.Main",
                        "test",
                        "-w",
                        "echo",
                        "--bin",
                        NODE.toString(),
                        "--node-count",
                        "1",
                        "--rate",
                        "5",
                        "--time-limit",
                        Integer.toString(seconds),
                        "--",
                        kind)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();
        try {
            return new Ended(bench.waitFor(), Files.readString(console));
        } finally {
            bench.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "text, 0, 'Warning: Node n0 was muted: it printed \"'",
        "endless-line, 0, Warning: Node n0 was muted: it printed 16 MiB without a line break",
        "messages, 255, 'Node n0 crashed with exit status 137. The simulator stopped it, because more than 64 MiB of messages waited'",
        "stderr, 0, Everything looks good",
        "endless-log-line, 0, Everything looks good"
    })
    void aFloodEndsWithAClearWordAndFillsNeitherTheMemoryNorTheDisk(
            String kind, int exitCode, String said, @TempDir Path directory) throws Exception {
        Ended ended = flood(directory, kind, said);

        assertEquals(exitCode, ended.exitCode(), ended::console);
        assertTrue(ended.console().contains(said), ended::console);
        assertFalse(ended.console().contains("OutOfMemory"), ended::console);
        Path store = directory.resolve("store/latest");
        Path log = store.resolve("node-logs/n0.log");
        assertTrue(Files.size(log) < MAX_ON_DISK, () -> log + " is too large");
        if (kind.contains("log") || kind.equals("stderr")) {
            String end = "more than 64 MiB were written to stderr, and the rest is not kept";
            assertTrue(Files.readString(store.resolve("jepsen.log"))
                    .contains("\tWARN\t[test runner] Node n0 filled its log: " + end));
            try (var lines = Files.lines(log)) {
                assertEquals(
                        List.of("The log ends here: " + end),
                        lines.filter(line -> line.startsWith("The log")).toList());
            }
        }
    }
}
