package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Exported variables on Maelstrom in Docker. */
@NeedsDocker
final class DockerVariablesIT {
    private static final String LOG = "echo \"${SETTING-unset}, ${SLURM_JOB_ID-unset}, ${FILE-unset}\" >&2";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    @BeforeEach
    void createProject() throws IOException {
        Path examples = Command.project().resolve("bench/src/test/resources/nodes");
        Path nodes = Files.createDirectory(folder.resolve("nodes"));
        Files.copy(examples.resolve("node.sh"), nodes.resolve("node.sh"));
        String script = Files.readString(examples.resolve("echo.sh")).replace("# A right echo.", LOG);
        assertTrue(Files.writeString(nodes.resolve("echo.sh"), script).toFile().setExecutable(true, false));
        Files.writeString(folder.resolve("echo.yaml"), """
                question: Does it echo?
                workload: echo
                node: ./nodes/echo.sh
                options: {node-count: 1, time-limit: 2}
                """);
    }

    private Command run(String clock) throws IOException, InterruptedException {
        String image = MaelstromImage.name();
        return Command.glomers("run", "echo.yaml", "--seed", "7", "--image", image, "--clock", clock)
                .with("GLOMERS_RESULTS", "results")
                .in(folder);
    }

    /** A file in the store of the newest run's only test. */
    private String stored(String name) throws IOException {
        Path run = Archive.open(folder.resolve("results")).runs().get(0);
        Path test = Archive.cellFolder(run, Archive.read(run).cells().get(0).id());
        return Files.readString(test.resolve("store").resolve(name));
    }

    @Test
    void aNodeGetsThemOnBothClocksWithItsOwnPaths() throws Exception {
        for (String clock : List.of("virtual", "real")) {
            run(clock)
                    .with("SETTING", "it's on")
                    .with("SLURM_JOB_ID", "7")
                    .with("FILE", folder.toRealPath().resolve("nodes/node.sh").toString())
                    .run()
                    .expect(0);

            assertEquals("it's on, unset, /node/node.sh\n", stored("node-logs/n0.log"), clock);
        }
    }

    @Test
    void aNewVariableRunsTheTestAgainAndLeavesMaelstromsStepsAsTheyWere() throws Exception {
        run("virtual").run().expect(0);
        String history = stored("history.edn");

        // Maelstrom reads the node's log, so the logged value is as long as "unset".
        run("virtual")
                .with("SETTING", "xxxxx")
                .with("PADDING", "x".repeat(20_000))
                .run()
                .expect(0);

        assertTrue(stored("node-logs/n0.log").startsWith("xxx"));
        assertEquals(history, stored("history.edn"));
    }
}
