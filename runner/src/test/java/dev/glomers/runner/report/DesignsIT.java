package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports of real runs with several nodes. */
final class DesignsIT {
    @TempDir
    private Path results = Path.of("");

    private Printed run(String file) {
        return Printed.by("run", file, "--seed", "1", "--engine", "simulator", "--results", results.toString());
    }

    private String read(String file) throws IOException {
        return Files.readString(Archive.open(results).runs().get(0).resolve(file));
    }

    @Test
    void aTreeAndGossipAreComparedAndNotGraded() throws IOException {
        Printed printed = run("src/test/resources/verdicts/designs-not-compared/designs.yaml");
        assertEquals(0, printed.exitCode(), printed::toString);
        Pattern table = Pattern.compile("(?s)no faults.*?partition.*?tree.*?\\d.*?gossip.*?\\d");
        for (String text : List.of(printed.out(), read("report.md"), read("report.html"))) {
            assertTrue(table.matcher(text).find(), text);
            assertTrue(text.replaceAll("\\s+", " ").matches(".*(gossip|tree) has .*"), text);
            assertFalse(text.contains("they handed in") || text.contains(Reports.GRADES), text);
        }
        assertTrue(read("effects.csv").lines().anyMatch(row -> row.matches(".*tree.*gossip.*")));
        assertTrue(read(Reports.GRADES).contains("tree,passed"), "scripts still find the file");
    }

    @Test
    void evenTwoSubmissionsForOneWorkloadAreGraded(@TempDir Path directory) throws IOException {
        Files.createDirectories(directory.resolve("students/ada"));
        Files.createDirectories(directory.resolve("students/bob"));
        Path file = Files.writeString(directory.resolve("class.yaml"), """
                question: Who passes?
                workload: echo
                nodes: {from: students/*/, build: exit 1, command: ./node}
                """);
        Printed printed = run(file.toString());
        assertTrue(printed.out().contains(Reports.GRADES), printed::toString);
        assertTrue(read("report.md").contains("0 of 2 nodes passed all that they handed in."));
    }
}
