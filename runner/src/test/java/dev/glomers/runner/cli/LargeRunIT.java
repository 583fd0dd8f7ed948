package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.PageLinks;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.serve.ArchiveServer;
import dev.glomers.runner.report.serve.Asked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large run keeps few files of the tests that pass. */
final class LargeRunIT {
    @TempDir
    private Path folder = Path.of("");

    private Printed glomers(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--results=" + folder.resolve("results"));
        Printed printed = Printed.by(line);
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed;
    }

    private Run newestRun() {
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    @Test
    void linksAndCommandsWorkWithoutTheFilesOfPassingTests() throws IOException {
        Path file = Files.writeString(folder.resolve("large.yaml"), """
                question: Are the ids unique?
                workload: unique-ids
                node: unique-ids
                options: {node-count: 2, time-limit: 2, nemesis: partition, nemesis-interval: 0.5}
                cases:
                  - {name: sound, repeats: 100}
                  - name: naive
                    node: {program: unique-ids, args: {strategy: naive}}
                    options: {rate: 30, time-limit: 10, concurrency: 30, nemesis: kill}
                    expectations: {verdict: invalid}
                """);
        glomers("run", file.toString(), "--engine=simulator");
        Path run = newestRun().directory();
        Path passed = Archive.cellFolder(run, "sound,repeat=1");
        Path failed = Archive.cellFolder(run, "naive");

        assertFalse(Files.exists(passed.resolve("store")) || Files.exists(passed.resolve("cell.html")));
        assertTrue(Files.exists(failed.resolve("store/spacetime.html")));
        for (Path page : List.of(run.resolve("report.html"), run.resolve("report.md"), failed.resolve("cell.html"))) {
            PageLinks.of(page).forEach(link -> assertTrue(Files.exists(link), link::toString));
        }
        assertEquals(0, Archive.cellsLeft(run, Archive.manifest(run)));
        try (ArchiveServer server = new ArchiveServer(Archive.open(folder.resolve("results")), 0)) {
            String address = "/large/" + run.getFileName() + "/";
            assertTrue(Asked.reader(server.address(), address + "report.html")
                    .body()
                    .contains("\"page\":[1,1,"));
            assertTrue(Asked.reader(server.address(), address + "cells/sound,repeat=1/cell.html")
                    .body()
                    .contains("id=\"charts\""));
        }
        glomers("replay", passed.toString());
        assertTrue(glomers("logs", passed.toString()).out().contains("generate"));

        glomers("run", file.toString(), "--engine=simulator", "--cell=sound,repeat=1", "--faults-from=" + run);
        assertTrue(PlayedFaults.script(newestRun().cells().get(0)).orElseThrow().contains("start-partition"));
    }

    @Test
    void aValidTestThatMissesALimitKeepsItsDiagram() throws IOException {
        Path file = Files.writeString(folder.resolve("large.yaml"), """
                question: Are there enough operations?
                workload: unique-ids
                node: unique-ids
                options: {node-count: 2, time-limit: 2}
                cases:
                  - {name: sound, repeats: 100}
                  - {name: missed, expectations: {ops: "> 100000"}}
                """);
        Printed printed = Printed.by(List.of("run", file.toString(), "--results=" + folder.resolve("results")));

        assertEquals(1, printed.exitCode(), printed::toString);
        Path run = newestRun().directory();
        assertFalse(Files.exists(Archive.cellFolder(run, "sound,repeat=1").resolve("store")));
        assertTrue(Files.exists(Archive.cellFolder(run, "missed").resolve("store/spacetime.html")));
    }
}
