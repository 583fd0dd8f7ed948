package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleDetails;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

final class CellPagesIT {
    @TempDir
    private Path folder = Path.of("");

    private Archive archive() {
        return Archive.open(folder);
    }

    private static Path reported(Path run) {
        Reports.write(Archive.read(run));
        return run;
    }

    private static String page(Path run, String cell) throws IOException {
        return Files.readString(run.resolve("cells").resolve(cell).resolve("cell.html"));
    }

    @Test
    void everyLinkOfAReportAndItsCellsLeadsToAFile() throws IOException {
        Path run = reported(SampleRuns.broadcast(archive()));
        ArchiveReport.write(archive());
        List<Path> pages;
        try (var files = Files.walk(run)) {
            pages = files.filter(file -> file.toString().endsWith(".html")).toList();
        }
        assertTrue(pages.size() > 20, pages::toString);
        Pattern link = Pattern.compile("(?:href|src)=\"([^\"#:]+)\"");
        for (Path page : pages) {
            Matcher links = link.matcher(Files.readString(page));
            while (links.find()) {
                Path target = page.resolveSibling(links.group(1).replace("%25", "%"));
                assertTrue(Files.exists(target), page + " links to " + target);
            }
        }
    }

    @Test
    void aPageShowsThePlotsThatJepsenDrewAlsoInAPackedStore() throws IOException {
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a"), SampleCells.cell("b")), 2);
        Path store = Files.createDirectories(run.resolve("cells/a/store"));
        Files.write(store.resolve("rate.png"), new byte[100_000]);
        Files.write(store.resolve("latency-raw.png"), new byte[0]);
        PackedStore.pack(store);

        reported(run);

        assertTrue(page(run, "a").contains("<img src=\"store/rate.png\""));
        assertFalse(page(run, "a").contains("<img src=\"store/latency"), "an empty file, and a missing one");
        assertFalse(page(run, "b").contains("id=\"plots\""));
    }

    @Test
    void aCellThatWasNotRunHasNoPageAndItsLinkStaysInTheReport() throws IOException {
        SampleCells ran = SampleCells.cell("ran").named("ran");
        SampleCells absent = SampleCells.cell("absent").named("absent");
        Path run = reported(SampleRuns.write(archive(), "trial", "?", List.of(ran, absent), 1));
        String report = Files.readString(run.resolve("report.html"));
        assertTrue(report.contains("href=\"cells/ran/cell.html\""), "a link to the page");
        assertTrue(report.contains("href=\"#c1\""), "a link within");
        assertFalse(Files.exists(run.resolve("cells/absent")), "a page of nothing");
    }

    @Test
    void aLostValueLeadsToThePictureOfItsMessages() throws IOException {
        String why = "1 element was acknowledged and then lost: 13. What happened to 13: n2 acknowledged it at 4.21 s.";
        SampleCells cell = SampleCells.cell("a").ended(CellStatus.INVALID, 1, why);
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(cell), 1);
        assertFalse(page(reported(run), "a").contains("spacetime.html"), "a link without a picture");
        Files.createDirectories(run.resolve("cells/a/store"));
        Files.writeString(run.resolve("cells/a/store/spacetime.html"), "");
        String page = page(reported(run), "a");
        assertTrue(page.replace("</b>", "").contains(">" + why + "</p>"), page);
        assertTrue(page.contains("<a href=\"store/spacetime.html?test=a#value\" target=\"_blank\""), page);
    }

    @Test
    void aPageTellsTheVerdictTheOpsTheMessagesAndTheLastWords() throws IOException {
        SampleCells cell = SampleCells.cell("a")
                .with(Map.of("workload", "echo"))
                .ended(CellStatus.CRASHED, 255, "The node panicked.")
                .warned("node n1 died");
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(cell), 1);
        Archive.addDetail(run, "a", SampleDetails.crashed());
        String page = page(reported(run), "a");
        for (String told : List.of(
                "There is no verdict: the test crashed.",
                "The node panicked.",
                "warning: node n1 died",
                "<td>1,987</td>",
                "<th scope=\"col\">ok</th><th scope=\"col\">precondition-failed</th>",
                "lin-kv cas</th><td>400</td><td>300 (75 %)</td><td>100 (25 %)</td>",
                "panic: out of luck",
                "id=\"latency\"",
                "./glomers run")) {
            assertTrue(page.contains(told), told);
        }
    }

    @Test
    void theCommandThatRepeatsATestComesBeforeItsMetricsAndExplainsBothSeeds() throws IOException {
        SampleCells cell =
                SampleCells.cell("a").with(Map.of("workload", "echo")).seeded(9).with(Metric.MSGS_PER_OP, 2);
        Path run = reported(SampleRuns.write(archive(), "trial", "?", List.of(cell), 1));

        String page = page(run, "a");

        String aboveMetrics = page.substring(0, page.indexOf("<h2>Metrics</h2>"));
        long seed = Archive.manifest(run).seed();
        assertTrue(aboveMetrics.contains("--seed " + seed + " --fresh"), page);
        assertTrue(aboveMetrics.contains("the seed of the whole run, which is " + seed + "."), page);
        assertTrue(page.contains("<dt>the test's seed</dt><dd>9</dd>"), page);
    }

    @Test
    void aCrashLinksToItsLogAndLogsAreInTheOrderOfTheirNodes() throws IOException {
        SampleCells cell = SampleCells.cell("a").ended(CellStatus.CRASHED, 255, "The node panicked.");
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(cell), 1);
        Archive.addDetail(run, "a", SampleDetails.crashed());
        Path logs = Files.createDirectories(run.resolve("cells/a/store/node-logs"));
        for (String file : List.of("n10.log", "n1.log", "n2.log", "../timeline.txt")) {
            Files.writeString(logs.resolve(file), "");
        }

        String page = page(reported(run), "a");

        String top = page.substring(0, page.indexOf("</section>"));
        assertTrue(top.contains("<a href=\"store/node-logs/n1.log\">The log of n1</a>"), top);
        assertTrue(top.contains("<a href=\"store/timeline.txt\">"), top);
        assertTrue(page.replaceAll("<[^>]*>", "").contains("The log of each node: n1 n2 n10"), page);
    }

    @Test
    void aReusedTestSaysSoAtTheTopAndLinksToTheTestThatRan() throws IOException {
        Path first = reported(SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1));
        Path second = SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1);
        String name = "trial/" + first.getFileName();
        Path record = second.resolve("cells/a/cell.json");
        Files.writeString(
                record,
                ((ObjectNode) Json.parse(Files.readString(record)))
                        .put("reusedFrom", name)
                        .toString());

        String page = page(reported(second), "a");

        String link = "<a href=\"../../../../" + name + "/cells/a/cell.html\">" + name + "</a>";
        assertTrue(page.substring(0, page.indexOf("</section>")).contains(link), page);
    }

    @Test
    void picturesOfWhatIsWrongAreOnThePageTheFirstOneWhole() throws IOException {
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1);
        Path store = run.resolve("cells/a/store");
        for (String file : List.of(
                "independent/10/linear.svg",
                "independent/9/linear.svg",
                "independent/9/linear.html",
                "independent/<b>/linear.svg",
                "elle/G1c/0.svg",
                "orders/007.svg")) {
            Files.createDirectories(store.resolve(file).getParent());
            Files.writeString(store.resolve(file), "");
        }
        String page = page(reported(run), "a");
        assertTrue(
                page.contains(
                        "<a href=\"store/independent/9/linear.html\"><img src=\"store/independent/9/linear.svg\""),
                page);
        for (String link : List.of("independent/10/linear.svg", "elle/G1c/0.svg", "orders/007.svg")) {
            assertTrue(page.contains("<li><a href=\"store/" + link + "\">"), link);
        }
        assertFalse(page.contains("independent/&lt;b"), "a name that no harness gives");
    }

    @Test
    void aCellWhoseDetailWasNotKeptHasAPageWithoutCharts() throws IOException {
        Path run = reported(SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1));
        String page = page(run, "a");
        assertFalse(page.contains("class=\"chart\""), "an empty chart");
        assertTrue(page.contains("Valid: the checkers found nothing wrong."), page);
    }

    @Test
    void aDetailThatWasCutIsLeftOut() throws IOException {
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1);
        Archive.addDetail(run, "a", SampleDetails.valid());
        Path file = run.resolve("cells/a/detail.json");
        Files.writeString(file, Files.readString(file).substring(0, 100));
        assertFalse(page(reported(run), "a").contains("class=\"chart\""), "a chart of half a file");
    }

    @Test
    void aPageMadeAgainHasTheSameBytes() throws IOException {
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1);
        Archive.addDetail(run, "a", SampleDetails.valid());
        String first = page(reported(run), "a");
        byte[] report = Files.readAllBytes(run.resolve("report.html"));
        assertEquals(first, page(reported(run), "a"));
        assertArrayEquals(report, Files.readAllBytes(run.resolve("report.html")));
    }

    @Test
    void aDetailIsReadAsItWasWritten() {
        Path run = SampleRuns.write(archive(), "trial", "?", List.of(SampleCells.cell("a")), 1);
        Archive.addDetail(run, "a", SampleDetails.crashed());
        assertEquals(SampleDetails.crashed(), Archive.detail(run, "a").orElseThrow());
    }
}
