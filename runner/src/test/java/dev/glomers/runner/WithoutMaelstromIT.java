package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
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
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the script behind {@code ./mvnw verify} does if it gets no image. CompareEnginesIT tests it with one. */
@Tag("long")
final class WithoutMaelstromIT {
    private static final String ONE_CURVE = "g-counter,latency=10,*";

    @TempDir
    private Path folder = Path.of("");

    private Path results() {
        return folder.resolve("results");
    }

    private Path socket() {
        return folder.resolve("docker.sock");
    }

    /** Runs the script behind a proxy that refuses connections, and returns its output. */
    private String run(int exitCode, String... options) throws IOException, InterruptedException {
        List<String> line =
                new ArrayList<>(List.of("bin/verify-matrix", "--results=" + results(), "--only=" + ONE_CURVE));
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
    @Tag("release")
    void eachBuildAddsAPackedRunWhichTheIndexShowsWithItsComparison() throws Exception {
        String first = run(0);
        Path interrupted = SampleRuns.write(
                Archive.open(folder.resolve("other")),
                "matrix",
                "?",
                List.of(SampleCells.cell("ran"), SampleCells.cell("stopped")),
                1);
        // Its name makes it the newest of the earlier runs.
        Path late = Files.move(interrupted, results().resolve("matrix/29990101T000000Z"));
        String second = run(0, "--maelstrom=skip");
        PathUtils.deleteDirectory(late);

        assertTrue(first.contains("Skipped Maelstrom, because no Docker daemon answers"), first);
        List<Path> runs = Archive.open(results()).runs();
        assertEquals(2, runs.size());
        for (Path run : runs) {
            assertTrue(PackedCells.areIn(run));
            assertEquals(12, Archive.read(run).cells().size());
        }
        Path newest = runs.get(0);
        Path page = newest.resolve("comparison.html");
        assertTrue(second.contains("  " + page + "\n"), second);
        assertTrue(second.endsWith("  " + newest.resolve("report.html") + "\n"), second);
        for (String name : List.of("report.html", "cells.csv")) {
            assertTrue(Files.isRegularFile(newest.resolve(name)), name);
            assertTrue(Files.readString(page).contains("href=\"" + name + "\""), name);
        }
        assertTrue(second.contains("The matrix on the simulator: 12 of 12 tests"), second);
        assertTrue(Files.readString(newest.resolve("comparison.html"))
                .contains(runs.get(1).getFileName().toString()));
        assertTrue(
                Files.readString(results().resolve("index.html")).contains(newest.getFileName() + "/comparison.html"));
    }

    @Test
    void withoutDockerTheProfileFailsBeforeAnyCellRuns() throws Exception {
        String output = run(3, "--maelstrom=required");

        assertTrue(output.contains("no Docker daemon answers"), output);
        assertFalse(Files.exists(results().resolve("matrix")));
    }

    @Test
    void afterAFailedDownloadItPassesOnTheSimulator() throws Exception {
        try (FakeDaemon daemon = FakeDaemon.on(socket())) {
            daemon.start();
            // The checkout may have the usual release already.
            String output = run(0, "--maelstrom-version=0.0.0", "--sha256=" + "0".repeat(64));

            assertTrue(output.contains("Skipped Maelstrom, because Maelstrom's release can't be downloaded"), output);
            assertTrue(output.matches("(?s).*\nFindings from the simulator:\n  [^\n]*messages.*"), output);
        }
        assertEquals(1, Archive.open(results()).runs().size());
    }

    @Test
    void aWrongChecksumAndABuildThatTheDaemonRefusesFail() throws Exception {
        String tarball = "--maelstrom-tarball=" + Files.writeString(folder.resolve("maelstrom.tar.bz2"), "a release");
        try (FakeDaemon daemon = FakeDaemon.on(socket())) {
            daemon.start();
            run(2, tarball);
            run(3, tarball, "--sha256=" + DigestUtils.sha256Hex("a release"));
        }

        assertFalse(Files.exists(results().resolve("matrix")));
    }
}
