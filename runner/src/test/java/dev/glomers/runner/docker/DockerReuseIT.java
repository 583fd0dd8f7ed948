package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A result from Maelstrom is reused as long as the image has the same content. */
@NeedsDocker
final class DockerReuseIT {
    private static final String IMAGE = "glomers-it:reuse";

    @TempDir
    private Path folder = Path.of("");

    private void buildImage(String edition) throws IOException, InterruptedException {
        Path context = Files.createDirectories(folder.resolve("image"));
        Files.writeString(
                context.resolve("Dockerfile"), "FROM " + MaelstromImage.name() + "\nENV EDITION=" + edition + "\n");
        Command.docker("build", "--force-rm", "--tag", IMAGE, context.toString())
                .run()
                .expect(0);
    }

    private CellRecord run() throws IOException, InterruptedException {
        Path experiment = Files.writeString(folder.resolve("echo.yaml"), """
                question: Does it echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 1}
                """);
        Path results = folder.resolve("results");
        Command.glomers("run", experiment.toString(), "--image", IMAGE, "--results", results.toString())
                .run()
                .expect(0);
        return Archive.read(Archive.open(results).runs().get(0)).cells().get(0);
    }

    @Test
    void anotherImageOfTheSameNameRunsTheTestAgain() throws Exception {
        buildImage("first");
        CellRecord first = run();

        CellRecord again = run();
        assertNotNull(again.reusedFrom());
        assertEquals(first.metrics(), again.metrics());

        buildImage("second");
        assertNull(run().reusedFrom());
    }
}
