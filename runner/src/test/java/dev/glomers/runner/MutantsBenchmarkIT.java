package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code measurements/mutants/run}. The tracer's own tests cover the mutations. */
final class MutantsBenchmarkIT {
    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(new File(".."))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @Test
    void theStatisticsAndTheScreeningPassTheirTests() throws Exception {
        needs(Need.PYTHON);
        run("/usr/bin/python3", "-B", "measurements/mutants/test_mutants.py");
    }

    @Test
    @Tag("long")
    @Tag("release")
    void aHuntFindsAnEasyMutantAndIsNotRepeated(@TempDir Path directory) throws Exception {
        needs(Need.NAMESPACES, Need.PYTHON, Need.program("cc"), Need.program("make"));
        Path list = Files.writeString(
                directory.resolve("list.csv"),
                "target,mutation,group\nraft,sync:log after sync:log sync:log,development\n");
        Path results = directory.resolve("hunts.jsonl");
        String[] command = {
            "measurements/mutants/run",
            "this",
            "--starts=1",
            "--budget=60",
            "--each",
            "--list=" + list,
            "--results=" + results
        };

        String first = run(command);
        List<String> stored = Files.readAllLines(results);

        assertTrue(first.contains("| 1/1 in "), first);
        assertTrue(first.endsWith(run(command)));
        assertEquals(stored, Files.readAllLines(results));
    }
}
