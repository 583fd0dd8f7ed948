package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.engine.FakeDaemon;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the script behind {@code ./mvnw verify} does if it gets no image. CompareEnginesIT tests it with one. */
@Tag("long")
final class WithoutMaelstromIT {
    private static final String ONE_CELL = "g-counter,latency=10,nemesis=none,node-count=3,repeat=1";

    @TempDir
    private Path folder = Path.of("");

    private Path results() {
        return folder.resolve("results");
    }

    private Path reason() {
        return results().resolve("without-maelstrom.txt");
    }

    private Path socket() {
        return folder.resolve("docker.sock");
    }

    /** Runs the script behind a proxy that refuses connections, and returns its output. */
    private String run(int exitCode, boolean mayFallBack, String... options) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("bin/compare-engines"));
        if (mayFallBack) {
            line.add("--if-possible");
        }
        line.addAll(List.of(results().toString(), ONE_CELL));
        line.addAll(List.of(options));
        try (Socket proxy = new Socket()) {
            proxy.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
            builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy|DOCKER_.*"));
            builder.environment().put("https_proxy", "http://localhost:" + proxy.getLocalPort());
            builder.environment().put("DOCKER_HOST", "unix://" + socket());
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(exitCode, process.waitFor(), output);
            return output;
        }
    }

    @Test
    void withoutDockerTheSimulatorRunsAllRepeatsAndTheReasonIsKept() throws Exception {
        run(0, true);

        assertTrue(Files.readString(reason()).contains("no Docker daemon answers"));
        assertEquals(
                3, Archive.read(Archive.open(results()).runs().get(0)).cells().size());
    }

    @Test
    void withoutDockerTheProfileFailsBeforeAnyCellRuns() throws Exception {
        String output = run(3, false);

        assertTrue(output.contains("no Docker daemon answers"), output);
        assertFalse(Files.exists(results().resolve("matrix")));
    }

    @Test
    void withoutANetworkItPassesAndDoesNotRunTheMatrixAgain() throws Exception {
        Files.createDirectories(results().resolve("matrix"));
        try (FakeDaemon daemon = FakeDaemon.on(socket())) {
            daemon.start();
            // The checkout may have the usual release already.
            run(0, true, "--maelstrom-version=0.0.0", "--sha256=" + "0".repeat(64));
        }

        assertTrue(Files.readString(reason()).contains("can't be downloaded"));
        assertEquals(List.of(), Archive.open(results()).runs());
    }

    @Test
    void aBuildThatTheDaemonRefusesFailsEvenAfterAnEarlierFallback() throws Exception {
        Files.createDirectories(results());
        Files.writeString(reason(), "no Docker daemon answers");
        Path tarball = Files.writeString(folder.resolve("maelstrom.tar.bz2"), "a release");
        try (FakeDaemon daemon = FakeDaemon.on(socket())) {
            daemon.start();
            run(3, true, "--maelstrom-tarball=" + tarball, "--sha256=" + DigestUtils.sha256Hex("a release"));
        }

        assertFalse(Files.exists(reason()));
        assertFalse(Files.exists(results().resolve("matrix")));
    }
}
