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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
final class MatrixReportIT {
    private static final String MATRIX = "src/test/resources/verdicts/report-ranks-nemeses/matrix.yaml";

    @TempDir
    private Path results = Path.of("");

    @Test
    void theConditionsOfOneProgramAreExplainedAndNotRanked() throws IOException {
        Printed printed =
                Printed.by("run", MATRIX, "--seed", "7", "--engine", "simulator", "--results", results.toString());
        assertEquals(0, printed.exitCode(), printed::toString);
        Path run = Archive.open(results).runs().get(0);
        String markdown = Files.readString(run.resolve("report.md"));
        String page = Files.readString(run.resolve("report.html"));

        Pattern effects = Pattern.compile("Under partition, the number of messages per operation");
        for (String text : List.of(printed.out(), markdown, page)) {
            assertTrue(effects.matcher(text).find(), text);
            assertFalse(text.contains("has the fewest") || text.contains("has the lowest"), text);
        }
        assertTrue(
                Files.readString(run.resolve("effects.csv")).contains(",msgs-per-op,node-count,3,5,nemesis=none,2,"));
    }
}
