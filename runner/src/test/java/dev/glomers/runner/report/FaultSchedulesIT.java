package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the reports of real runs say about their fault schedules. */
final class FaultSchedulesIT {
    private static final String EXPERIMENT = """
            question: Which design spreads values fastest under partitions?
            workload: broadcast
            node: broadcast
            options: {rate: 5, time-limit: 20, latency: 100}
            matrix:
              strategy: [star, epoch]
              node-count: [5, 10, 25]
              nemesis: [none, partition]
            """;

    @TempDir
    private Path directory = Path.of("");

    private Run run(String experiment) throws IOException {
        Path file = Files.writeString(directory.resolve("shapes.yaml"), experiment);
        Path results = directory.resolve("results");
        Printed printed = Printed.by(
                "run", file.toString(), "--seed", "7", "--engine", "simulator", "--results", results.toString());
        assertEquals(0, printed.exitCode(), printed::toString);
        return Archive.read(Archive.open(results).runs().get(0));
    }

    private static String read(Run run, String file) throws IOException {
        return Files.readString(run.directory().resolve(file));
    }

    @Test
    void aReportSaysThatAllItsTestsShareOnePartition() throws IOException {
        Run run = run(EXPERIMENT);

        for (String report : List.of(read(run, "report.md"), read(run, "report.html"))) {
            assertTrue(report.contains("had only one fault schedule"), report);
        }
    }

    @Test
    void eachRepeatAddsASchedule() throws IOException {
        String report = read(run(EXPERIMENT.replace("none, ", "") + "repeats: 2"), "report.html");

        assertFalse(report.contains("only one fault schedule"), report);
    }

    @Test
    void aCellsPageNamesTheVictimsUnlessItsArchiveIsTooOld() throws IOException {
        Run run = run(EXPERIMENT.replace("none, ", "").replace(", 10, 25", ""));
        CellRecord cell = run.cells().get(0);
        assertTrue(read(run, CellPage.href(cell)).contains(">n0, n1, n2, n3, n4</td>"));

        Path detail = Archive.cellFolder(run.directory(), cell.id()).resolve("detail.json");
        String ofSchema1 = Files.readString(detail).replace("\"schema\":2", "\"schema\":1");
        Files.writeString(detail, ofSchema1.replaceAll("\"nodes\":\\[.*?],", ""));
        Reports.write(run);

        String page = read(run, CellPage.href(cell));
        assertTrue(page.contains("partition: ring</th>"), page);
        assertFalse(page.contains("nodes hit"), page);
    }
}
