package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

@NeedsChromium
final class ExplorerIT {
    @TempDir
    private static Path folder = Path.of("");

    private static Path report = Path.of("");
    private static Browser browser;

    @BeforeAll
    static void writeTwoRunsAndStartTheBrowser() {
        report = report(1);
        report(3);
        browser = Browser.start();
    }

    /** Messages grow with the nodes, twice as fast for the second design. Partitions make latencies longer and noisy. */
    private static Path report(double factor) {
        List<SampleCells> cells = new ArrayList<>();
        for (int test = 0; test < 24; test++) {
            int seed = test % 3;
            int nodes = test % 6 < 3 ? 5 : 10;
            boolean isCut = test % 12 >= 6;
            cells.add(SampleCells.cell("c" + test / 3 + ",seed=" + seed)
                    .with(Map.of(
                            "strategy",
                            test < 12 ? "star" : "</script><img>",
                            "node-count",
                            "" + nodes,
                            "nemesis",
                            isCut ? "partition" : "none",
                            "seed",
                            "" + seed))
                    .seeded(seed)
                    .with(Metric.MSGS_PER_OP, factor * nodes * (test < 12 ? 1 : 2) + 0.1 * (seed - 1))
                    .with(Metric.STABLE_P50, 70 + seed)
                    .with(Metric.STABLE_MAX, isCut ? 100 + 100 * seed : 100)
                    .expectBelow(Metric.MSGS_PER_OP, 25, "< 25"));
        }
        return Reports.write(
                Archive.read(SampleRuns.write(Archive.open(folder), "trial", "Which?", cells, cells.size())));
    }

    @AfterAll
    static void stopTheBrowser() {
        browser.close();
    }

    @AfterEach
    void nothingLeftThePageAndNothingWentWrongInIt() {
        assertEquals(List.of(), browser.console());
        assertEquals(List.of(), browser.requestsThatLeft());
        assertEquals(List.of(), browser.all("img"));
    }

    private static void choose(String menu, String value) {
        browser.the(".explorer select[name='" + menu + "'] option[value='" + value + "']")
                .click();
    }

    private static List<String> firstColumn() {
        return browser.texts(".explorer tbody td:nth-child(2)");
    }

    @Test
    void aChoiceShowsTheMeansOfOneSettingOrOverAllWithTheirRatios() {
        browser.open(report, 1280);
        choose("by", "node-count");
        assertEquals(List.of("5", "10 2 ×"), firstColumn());

        choose("by", "nemesis");
        choose("metric", "stable-latency.max");
        assertEquals(List.of("100", "200 2 ×"), firstColumn());

        choose("metric", "msgs-per-op");
        choose("lines", "");
        choose("panels", "");
        choose("at.strategy", "mean");
        choose("at.node-count", "mean");
        assertEquals(List.of("11.3", "11.3 1 ×"), firstColumn());
    }

    @Test
    void aSecondMetricPlacesTheConfigurationsByItsMeans() {
        browser.open(report, 1280);
        choose("metric", "stable-latency.max");
        choose("by", "node-count");
        choose("panels", "");
        choose("against", "msgs-per-op");

        // The first dots of the configurations with 5, 10, 10 and 20 messages.
        List<Integer> x = Stream.of(0, 3, 6, 9)
                .map(dot -> browser.all(".explorer svg a").get(dot).getRect().getX())
                .toList();
        assertTrue(x.get(1) > x.get(0) + 20, x::toString);
        assertEquals(x.get(1), x.get(2), 2);
        assertEquals(2.0 * (x.get(1) - x.get(0)), x.get(3) - x.get(2), 4);
        assertEquals(4, browser.all(".explorer .name").size());
        assertEquals(
                false,
                browser.script(
                        "const boxes = [...document.querySelectorAll('.explorer .name')].map(name => name.getBBox());"
                                + "return boxes.some((one, place) => boxes.slice(0, place).some(other =>"
                                + " one.x < other.x + other.width && other.x < one.x + one.width && Math.abs(one.y - other.y) < 12))"),
                "names overlap");
    }

    @Test
    void anAxisWithoutLinesOrPanelsIsPinnedAndItsMenuKeepsTheFocus() {
        browser.open(report, 1280);
        assertEquals(24, browser.all(".explorer svg a").size());

        choose("lines", "");
        browser.the("select[name='at.node-count']").sendKeys(Keys.ARROW_DOWN);
        assertEquals(12, browser.all(".explorer svg a").size());
        assertEquals(List.of("10", "20 2 ×"), firstColumn());
        assertEquals("at.node-count", browser.focused().getDomAttribute("name"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"by=node-count", "by=nemesis&scale=log", "by=gone&metric=gone&lines=gone&at.nemesis=gone"})
    void theChartFitsOnAPhoneWithItsLimits(String choice) {
        String address = report.toUri() + "#explorer" + ("&" + choice).replace("&", "&explorer.");
        browser.open(URI.create("data:,"), 390).open(URI.create(address), 390);

        assertEquals(8, browser.all(".explorer .limit").size());
        assertEquals(390L, browser.script("return document.documentElement.scrollWidth"));
        assertEquals(
                true,
                browser.script(
                        "return [...document.querySelectorAll('.explorer text')]"
                                + ".map(text => text.getBoundingClientRect()).every(box => box.left >= 0 && box.right <= 390)"));
    }

    @ParameterizedTest
    @CsvSource({"dark, 'rgb(230, 237, 243)'", "light, 'rgb(31, 35, 40)'"})
    void theSavedChartStandsAloneInTheColoursOfTheTheme(String theme, String ink) throws IOException {
        browser.system(theme).open(report, 1280);
        Object saved = browser.promised("HTMLAnchorElement.prototype.click = (done => function () {"
                + " done(decodeURIComponent(this.href.split(',')[1])); })(arguments[0]);"
                + "document.querySelector('.explorer button').click();");

        browser.open(Files.writeString(folder.resolve(theme + ".svg"), saved.toString()), 1280);
        assertEquals(24, browser.all("a").size());
        assertEquals(ink, browser.script("return getComputedStyle(document.querySelector('text')).fill"));
    }

    @Test
    void withoutScriptsThePageHasTheSentenceTheTableAndAChart() throws IOException {
        String page = Files.readString(report).replace("<script>", "<script type=text/plain>");
        browser.open(Files.writeString(report.resolveSibling("plain.html"), page), 1280);

        String claim = browser.texts(".finding .claim").get(0);
        assertTrue(claim.startsWith("star has") && claim.contains("messages"), claim);
        assertEquals(10, browser.all("#finding-1-msgs-per-op .figures tbody td").size());
        assertEquals(10, browser.all("#finding-1-msgs-per-op .plot use").size());
    }

    @Test
    void theIndexHasTheRunsAsAnAxisAndADotOpensItsRun() throws InterruptedException {
        browser.open(ArchiveReport.write(Archive.open(folder)), 1280);
        choose("at.node-count", "10 nodes");
        browser.the(".explorer details summary").click();
        assertEquals(List.of("10", "30 3 ×"), firstColumn());

        browser.all(".explorer svg a path").get(1).click();
        browser.await("the second run", () -> browser.address().endsWith("-2/report.html"));
    }
}
