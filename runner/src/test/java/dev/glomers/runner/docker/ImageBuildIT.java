package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./glomers image build}, and what a run says of an image. */
@NeedsDocker
final class ImageBuildIT {
    private static final String TAG = "glomers-it:made";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    @AfterEach
    void removeIt() throws IOException, InterruptedException {
        Command.docker("rmi", TAG).run();
    }

    private static Command.Ended build() throws IOException, InterruptedException {
        return Command.glomers("image", "build", "--target", "bench", "--tag", TAG)
                .run()
                .expect(0);
    }

    /** An image that says that it has another bench.jar, made of the one that there is. */
    private void makeAnotherOne() throws IOException, InterruptedException {
        Path dockerfile = Files.writeString(
                folder.resolve("Dockerfile"),
                "FROM " + BenchImage.name() + "\nLABEL glomers.bench-jar-sha256=another\n");
        Command.docker("build", "--tag", TAG, "--file", dockerfile.toString(), folder.toString())
                .run()
                .expect(0);
    }

    private Command run(String image) throws IOException {
        Path file = Files.writeString(folder.resolve("echo.yaml"), """
                question: Does it echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 2}
                """);
        String results = folder.resolve("results").toString();
        return Command.glomers("run", file.toString(), "--engine", "docker", "--image", image, "--results", results);
    }

    private static String id() throws IOException, InterruptedException {
        return Command.docker("inspect", "--format", "{{.Id}}", TAG)
                .run()
                .expect(0)
                .output()
                .strip();
    }

    @Test
    @Tag("release")
    void itBuildsTheImageAndRemovesTheOneThatItReplaces() throws Exception {
        makeAnotherOne();
        String before = id();

        Command.Ended built = build();

        String harness = "bench " + System.getProperty("glomers.version");
        assertNotEquals(before, id());
        assertTrue(built.output().contains(TAG + ": " + harness + ", "), built.output());
        assertTrue(built.output().contains(" MB, id " + id().substring(7, 19)), built.output());
        assertTrue(built.output().contains("Replaced " + before.substring(7, 19)), built.output());
        assertNotEquals(0, Command.docker("inspect", before).run().exitCode(), "it is still there");
        Command.Ended shown = Command.glomers("image").run().expect(0);
        assertTrue(
                shown.output()
                        .lines()
                        .anyMatch(line -> line.contains(TAG) && line.endsWith("the jars of this checkout")),
                shown.output());
    }

    @Test
    @Tag("release")
    void anImageThatAContainerUsesIsKept() throws Exception {
        makeAnotherOne();
        String before = id();
        String container =
                Command.docker("create", TAG).run().expect(0).output().strip();
        try {
            Command.Ended built = build();

            assertTrue(built.output().contains("and kept it"), built.output());
            Command.docker("inspect", before).run().expect(0);
        } finally {
            Command.docker("rm", container).run();
            Command.docker("rmi", before).run();
        }
    }

    @Test
    @Tag("release")
    void aRunOnAnImageWithAnotherBenchSaysSoAndARunOnAFreshOneDoesNot() throws Exception {
        makeAnotherOne();
        String warning = "Warning: the image " + TAG + " has an older or newer bench.jar than this checkout; "
                + "rebuild it with ./glomers image build --tag " + TAG + " --target bench";

        Command.Ended stale = run(TAG).run().expect(0);
        build();
        Command.Ended fresh = run(TAG).run().expect(0);

        assertEquals(1, stale.output().lines().filter(warning::equals).count(), stale.output());
        assertFalse(fresh.output().contains("Warning"), fresh.output());
    }

    @Test
    @Tag("release")
    void theBuildSaysThatThePatchDoesNotFit() throws Exception {
        Path tarball = folder.resolve("maelstrom.tar.bz2");
        // The stand-in has no Clojure, so it brings the result of docker/check-patch with it.
        MaelstromImage.writeRelease(tarball, Map.of("PATCH_PROBLEM", "a has no b\n"));
        String sha256 = DigestUtils.sha256Hex(Files.readAllBytes(tarball));

        String output = Command.glomers(
                        "image", "build", "--tag", TAG, "--maelstrom-tarball=" + tarball, "--sha256=" + sha256)
                .run()
                .expect(0)
                .output();

        assertTrue(output.contains("without the patch of Glomers, because a has no b"), output);
    }

    @Test
    void aMirrorThatLimitsItsRateIsAFailedDownload() throws Exception {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
        });
        proxy.start();
        String address = "http://127.0.0.1:" + proxy.getAddress().getPort();
        Path reason = folder.resolve("reason");
        try {
            Command.glomers(
                            "image",
                            "build",
                            "--target=bench",
                            "--tag",
                            TAG,
                            "--no-cache",
                            "--unreachable-to=" + reason)
                    .with("http_proxy", address)
                    .with("https_proxy", address)
                    .run()
                    .expect(3);
        } finally {
            proxy.stop(0);
        }

        assertTrue(Files.readString(reason).contains("download Debian's packages"), Files.readString(reason));
    }

    @Test
    void aPackageThatDoesNotExistIsNoFailedDownload() throws Exception {
        Command.docker("run", "--rm", "--entrypoint", "install-packages", BenchImage.name(), "no-such-package")
                .run()
                .expect(100);
    }

    @Test
    void aNameThatIsNoneIsRefused() throws Exception {
        Command.Ended refused = Command.glomers("image", "build", "--target", "bench", "--tag", "No Name")
                .run()
                .expect(2);

        assertTrue(refused.output().startsWith("--tag: found \"No Name\""), refused.output());
    }

    @Test
    void aTarballWithAnotherHashIsRefusedBeforeAnythingIsBuilt() throws Exception {
        Path tarball = Files.writeString(folder.resolve("maelstrom.tar.bz2"), "not what was released");

        Command.Ended refused = Command.glomers(
                        "image", "build", "--tag", TAG, "--maelstrom-tarball", tarball.toString())
                .run()
                .expect(2);

        assertTrue(refused.output().startsWith(tarball + " is not the release that was expected:"), refused.output());
        assertFalse(refused.output().contains("FROM"), refused.output());
    }

    @Test
    void withoutADaemonItIsAnError() throws Exception {
        Command.Ended failed = Command.glomers("image", "build", "--target", "bench", "--tag", TAG)
                .with("DOCKER_HOST", "tcp://localhost:1")
                .run()
                .expect(3);

        assertEquals(
                "no image can be built: no Docker daemon answers at DOCKER_HOST=tcp://localhost:1 (Connection refused);"
                        + " start it, or unset DOCKER_HOST",
                failed.output().strip());
    }
}
