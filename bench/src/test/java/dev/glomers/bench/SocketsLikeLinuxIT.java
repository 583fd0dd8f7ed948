package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same probes between two network namespaces of Linux, and between two nodes. */
class SocketsLikeLinuxIT {
    private static final Path PROBE =
            Path.of("src/test/resources/nodes/socket-probe.py").toAbsolutePath();

    /** docs/machine.md and tracer/NETWORK.md list these as differences from Linux. */
    private static final List<String> DOCUMENTED_DIFFERENCES = List.of("received_ttl", "urgent_data");

    @TempDir
    Path directory;

    @Test
    void nodesDifferFromLinuxOnlyAsTheManualSays() throws Exception {
        needs(Need.program("ip"));
        List<String> onLinux = probeLinux();
        List<String> onNodes = probeNodes();

        assertEquals(onLinux.size(), onNodes.size(), onNodes::toString);
        List<String> differing = onLinux.stream()
                .filter(line -> !onNodes.contains(line))
                .map(line -> line.substring(0, line.indexOf(':')))
                .toList();
        assertEquals(DOCUMENTED_DIFFERENCES, differing, () -> "Linux: " + onLinux + "\nNodes: " + onNodes);
    }

    private static List<String> probeLinux() throws IOException, InterruptedException {
        Process probe = new ProcessBuilder(
                        "timeout", "300", "unshare", "--map-root-user", "--net", PROBE.toString(), "linux")
                .redirectErrorStream(true)
                .start();
        String output = new String(probe.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, probe.waitFor(), output);
        return output.lines().toList();
    }

    private List<String> probeNodes() throws IOException {
        Files.writeString(
                directory.resolve("scenario.txt"),
                "test -w echo --node-count 2 --concurrency 1 --bin " + PROBE + "\nseed 1\n\n1000 client 0 echo \"\"\n");
        BenchRun run = BenchRun.of(directory, "test --scenario scenario.txt");
        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(List.of(), run.warnings());
        return run.text("node-logs/n0.log").lines().toList();
    }
}
