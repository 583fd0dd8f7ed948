package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.SampleDetails;
import dev.glomers.runner.archive.SampleRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("long")
final class LargeReportIT {
    private static final int CELLS = 1000;

    @Test
    @Tag("release")
    void aThousandCellsMakeAPageThatHasThemAllAndCanBeMailed(@TempDir Path folder) throws IOException {
        Path run = SampleRuns.large(Archive.open(folder), CELLS);
        List<CellRecord> cells = Archive.read(run).cells();
        cells.forEach(cell -> Archive.addDetail(run, cell.id(), SampleDetails.valid()));

        Reports.write(Archive.read(run));

        Path report = run.resolve("report.html");
        assertTrue(Files.size(report) < 1_500_000, Files.size(report) + " bytes");
        Document page = Jsoup.parse(report);
        assertEquals(
                "How does each strategy fare over many seeds?",
                page.select("h1").text());
        assertFalse(page.select(".finding .plot").isEmpty(), "the page has no chart");

        // The page's script draws the table from these columns.
        JsonNode data =
                JsonMapper.shared().readTree(page.expectFirst("script#run").data());
        List<String> ids =
                data.at("/cells/id").valueStream().map(JsonNode::asString).toList();
        int column = data.path("metrics").findValuesAsString("name").indexOf(Metric.STABLE_P50.label());
        JsonNode latencies = data.at("/cells/figures").path(column);
        assertEquals(CELLS, ids.size());
        for (CellRecord cell : cells) {
            assertEquals(
                    cell.metric(Metric.STABLE_P50),
                    latencies.path(ids.indexOf(cell.id())).doubleValue(),
                    cell.id());
        }
    }
}
