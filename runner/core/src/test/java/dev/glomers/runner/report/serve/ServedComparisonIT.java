package dev.glomers.runner.report.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Reports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
final class ServedComparisonIT {
    @TempDir
    private Path directory = Path.of("");

    private static String run(Archive archive, double messages) {
        List<SampleCells> cells = List.of(SampleCells.cell("a").with(Metric.MSGS_PER_OP, messages));
        Path run = SampleRuns.write(archive, "trial", "Does it hold?", cells, 1);
        Reports.write(Archive.read(run));
        return "trial/" + run.getFileName();
    }

    @Test
    void twoRunsOfTheArchiveAreComparedWithLinksToBothCells() throws IOException {
        Archive archive = Archive.open(directory.resolve("results"));
        String base = run(archive, 1);
        String other = run(archive, 2);
        String outside = "../other/" + run(Archive.open(directory.resolve("other")), 3);
        try (ArchiveServer server = new ArchiveServer(archive, 0)) {
            String page = Asked.reader(server.address(), "/?base=" + base + "&run=" + other)
                    .body();
            assertTrue(page.contains("<b>2 ×</b>"), page);
            for (String run : List.of(base, other)) {
                assertTrue(page.contains("href=\"" + run + "/cells/a/cell.html\""), page);
            }
            for (String wrong : List.of("", "trial", "trial/nothing", outside)) {
                Asked refused = Asked.reader(server.address(), "/?base=" + base + "&run=" + wrong);
                assertEquals(404, refused.status());
                assertTrue(refused.body().contains("expected a run of this archive"), refused.body());
            }
        }
    }
}
