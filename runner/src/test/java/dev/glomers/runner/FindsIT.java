package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages in results/studies/finds have the experiments that they name. */
final class FindsIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final String PYTHON = "/usr/bin/python3";

    private record Ended(int exitCode, String output) {}

    private static Ended finds(Path project, String action) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(PYTHON, project + "/experiments/hunts/finds/finds.py", action)
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ended(process.waitFor(), output);
    }

    @BeforeEach
    void needsPython() {
        needs(Need.PYTHON);
    }

    @Test
    void theDirectoriesThePagesAndTheTableAgree() throws Exception {
        Ended check = finds(PROJECT, "check");

        assertEquals(0, check.exitCode(), check.output());
    }

    @Test
    void theCheckNoticesAMissingScenarioAStrayPageAndAnOldTable(@TempDir Path copy) throws Exception {
        for (String directory :
                List.of("experiments/hunts/finds", "experiments/hunts/servers/corpus", "results/studies/finds")) {
            Path target = Files.createDirectories(copy.resolve(directory));
            PathUtils.copyDirectory(PROJECT.resolve(directory), target, LinkOption.NOFOLLOW_LINKS);
        }
        Files.createFile(copy.resolve("glomers"));
        Files.delete(copy.resolve("experiments/hunts/finds/jgroups-raft/jgroups-raft-read-commits.txt"));
        Files.delete(copy.resolve("experiments/hunts/finds/turso/system.json"));
        Files.createFile(copy.resolve("results/studies/finds/stray.md"));

        Ended check = finds(copy, "check");

        assertEquals(1, check.exitCode(), check.output());
        for (String subject : List.of("jgroups-raft-read-commits.txt", "stray.md", "finds.py table")) {
            assertTrue(check.output().contains(subject), check.output());
        }
    }
}
