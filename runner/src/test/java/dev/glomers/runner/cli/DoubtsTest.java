package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An option of the harness that only the node was told, wherever somebody may look for the reason. */
final class DoubtsTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void areToldBeforeARunInTheCellAndInTheReport() throws IOException {
        Path node = Files.writeString(folder.resolve("node"), "#!/bin/sh\nexit 1\n");
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path file = Files.writeString(folder.resolve("x.yaml"), """
            question: Where did my partition go?
            workload: echo
            node: {command: [./node, –-nemesis, partition]}
            options: {node-count: 1, time-limit: 1}
            """);
        Path results = folder.resolve("results");

        Printed run = Printed.by("run", file.toString(), "--engine", "simulator", "--results", results.toString());

        assertEquals(
                "! " + file
                        + ":3:26: node.command[1]: found \"–-nemesis\" among the node's arguments, where the engine"
                        + " does not see it; write options: {nemesis: partition} for the engine",
                run.err().lines().findFirst().orElse(""));
        Run archived = Archive.read(Archive.open(results).runs().get(0));
        String warning = "the node's argument –-nemesis reached only the node, not the engine; write"
                + " options: {nemesis: partition} for the engine";
        List<String> warnings = CellWarning.texts(archived.cells().get(0).warnings());
        assertEquals(warning, warnings.get(0));
        assertTrue(
                Files.readString(archived.directory().resolve("report.md")).contains("reached only the node"),
                "the report's text");
    }
}
