package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script behind {@code ./mvnw verify}. */
@NeedsDocker
final class CompareEnginesIT {
    private static final String SCRIPT =
            Command.project().resolve("runner/bin/verify-matrix").toString();
    private static final String ONE_CELL = "g-counter,latency=10,nemesis=none,node-count=3,repeat=1";

    @TempDir
    private Path results = Path.of("");

    @Test
    void aCellRunsOnBothEnginesAndIsCompared() throws Exception {
        MaelstromImage.context();
        String release = "--maelstrom-tarball=" + MaelstromImage.release();
        try {
            String output = Command.of(
                            SCRIPT,
                            "--results=" + results,
                            "--only=" + ONE_CELL,
                            "--both-engines",
                            release,
                            "--sha256=" + MaelstromImage.sha256())
                    .run()
                    .expect(0)
                    .output();
            assertTrue(output.contains("They give the same verdict in 1 of 1 test that ran on both."), output);
            assertTrue(output.contains("/comparison-engines.html"), output);
            assertTrue(output.contains("The report from Maelstrom") && output.endsWith("/report.html\n"), output);
        } finally {
            Command.docker("rmi", "--no-prune", "glomers:compare-engines").run();
        }

        List<String> engines = Archive.open(results).runs().stream()
                .map(run -> Archive.manifest(run).engine())
                .toList();
        assertEquals(List.of("embedded", "docker"), engines, "the newest run comes first");
        assertTrue(Files.isRegularFile(Archive.open(results).runs().get(0).resolve("comparison-engines.html")));
    }
}
