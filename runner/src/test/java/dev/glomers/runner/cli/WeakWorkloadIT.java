package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the user reads that a workload cannot detect lost or stale data. */
final class WeakWorkloadIT {
    private static final String WARNING = "This workload cannot detect stale data";

    @TempDir
    private Path folder = Path.of("");

    private Printed glomers(String command, String written, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("store.yaml"), """
                question: Is the store linearizable?
                node: {program: lin-kv}
                workload:
                  requests:
                    write: {value: %s, send: {type: write, key: 0, value: $value}}
                    read: {read-only: true, send: {type: read, key: 0}, reply: {value: any}}
                  check: {linearizable: register}
                options: {node-count: 1, rate: 10, time-limit: 3}
                matrix: {latency: [0, 10]}
                """.formatted(written));
        Stream<String> line = Stream.of(
                command, file.toString(), "--results", folder.resolve("results").toString());
        return Printed.by(Stream.concat(line, Stream.of(flags)).toList());
    }

    @Test
    void aRunWarnsOnceBeforeItsTestsAndEachCellKeepsTheWarning() throws IOException {
        Printed run = glomers("run", "5", "--seed", "1");

        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(1, run.err().lines().filter(line -> line.contains(WARNING)).count(), run::toString);
        assertFalse(run.out().contains(WARNING), run::toString);
        Path stored;
        try (Stream<Path> manifests = Files.find(folder, 4, (path, attributes) -> path.endsWith("run.json"))) {
            stored = manifests.findFirst().orElseThrow().resolveSibling("");
        }
        List<CellRecord> cells = Archive.read(stored).cells();
        assertEquals(2, cells.size());
        cells.forEach(cell ->
                assertEquals(1, cell.warnings(Warning.Kind.WEAK_WORKLOAD).size(), cell::toString));
    }

    @Test
    void aHuntWarnsToo() throws IOException {
        Printed hunt = glomers("hunt", "5", "--seeds", "1");

        assertTrue(hunt.err().contains(WARNING), hunt::toString);
    }

    @Test
    void aWorkloadThatDetectsBothGetsNoWarning() throws IOException {
        Printed plan = glomers("run", "$unique", "--dry-run");

        assertEquals(0, plan.exitCode(), plan::toString);
        assertEquals("", plan.err());
    }
}
