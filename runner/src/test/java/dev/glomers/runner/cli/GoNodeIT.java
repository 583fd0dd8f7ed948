package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All Gossip Glomers challenges for a node in Go. */
@Tag("long")
@Tag("release")
final class GoNodeIT {
    private static final Path SOURCE =
            Path.of("src", "test", "resources", "nodes", "challenges.go").toAbsolutePath();
    private static final Path SUITE =
            Path.of("..", "experiments", "gossip-glomers.yaml").toAbsolutePath();

    @Test
    void meetsAllLimitsInVirtualTime(@TempDir Path folder) throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME, Need.GO);
        String node = folder.resolve("node").toString();
        Process build = new ProcessBuilder("go", "build", "-o", node, SOURCE.toString())
                .inheritIO()
                .start();
        assertEquals(0, build.waitFor());

        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(new PrintWriter(out), new PrintWriter(out))
                .execute(
                        "run",
                        SUITE.toString(),
                        "--node",
                        node,
                        "--engine",
                        "simulator",
                        "--results",
                        folder.resolve("results").toString());
        String said = out.toString();
        assertEquals(ExitCode.MET.code(), exitCode, said);
        assertTrue(said.contains(", in virtual time. "), said);
        assertTrue(said.contains("All 17 tests meet their expectations."), said);
    }
}
