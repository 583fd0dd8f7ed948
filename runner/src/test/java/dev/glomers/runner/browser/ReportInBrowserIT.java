package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HostileTexts;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleDetails;
import dev.glomers.runner.archive.SampleNodes;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

@NeedsChromium
final class ReportInBrowserIT {
    private static final String CELL = "latency=0,nemesis=none,node-count=25,strategy=star";

    @TempDir
    private static Path folder = Path.of("");

    private static Path broadcast = Path.of("");
    private static Path cases = Path.of("");
    private static Path repeats = Path.of("");
    private static Path course = Path.of("");
    private static Browser browser;

    @BeforeAll
    static void writeReportsAndStartTheBrowser() {
        Archive archive = Archive.open(folder);
        broadcast = reported(SampleRuns.broadcast(archive));
        cases = reported(SampleRuns.gossipGlomers(archive));
        repeats = reported(SampleRuns.large(archive, 200));
        course = reported(SampleNodes.course(archive, SampleNodes.names()));
        browser = Browser.start();
    }

    private static Path reported(Path directory) {
        Run run = Archive.read(directory);
        for (CellRecord cell : run.cells()) {
            if (cell.status() == CellStatus.VALID) {
                Archive.addDetail(directory, cell.id(), SampleDetails.valid());
            }
        }
        Reports.write(run);
        return directory;
    }

    @AfterAll
    static void stopTheBrowser() {
        browser.close();
    }

    @AfterEach
    void nothingLeftThePageAndNothingWentWrongInIt() {
        assertEquals(List.of(), browser.console(), "said on the console");
        assertEquals(List.of(), browser.requestsThatLeft(), "requests that left the page");
    }

    private static Browser report(Path run, int width) {
        return browser.open(run.resolve("report.html"), width);
    }

    private static List<String> column(String name) {
        int index = browser.texts("#table thead th").stream()
                .map(heading -> heading.split("\\s", 2)[0])
                .toList()
                .indexOf(name);
        return browser.texts("#table tbody td:nth-child(" + (index + 1) + ")");
    }

    @Test
    void theFirstColumnsOfTheTableFitOnAScreen() {
        report(cases, 1280);
        assertEquals(
                Boolean.TRUE,
                browser.script("const shown = document.querySelector('#table').closest('.scroll');"
                        + "return shown.scrollWidth <= shown.clientWidth"));
    }

    @Test
    void theTableIsSortedByAColumnUpAndDown() {
        report(broadcast, 1280);
        browser.the("#table button[data-column='msgs-per-op']").click();
        List<Double> up = figures();
        assertEquals(up.stream().sorted().toList(), up);
        browser.the("#table button[data-column='msgs-per-op']").sendKeys(Keys.ENTER);
        List<Double> down = figures();
        assertEquals(down.stream().sorted(Comparator.reverseOrder()).toList(), down);
        assertTrue(down.size() > 10, "some figures");
    }

    @Test
    void nodesAreSortedByNameBySumAndByChallenge() {
        report(course, 1280);
        List<String> planned = browser.texts("#node-table tbody th");
        browser.the("#node-table th:nth-child(2) button").click();
        List<Integer> sums = browser.texts("#node-table tbody td:nth-child(2)").stream()
                .map(sum -> Integer.valueOf(sum.split("/", 2)[0]))
                .toList();
        assertEquals(sums.stream().sorted(Comparator.reverseOrder()).toList(), sums);
        browser.the("#node-table th:nth-child(19) button").click();
        List<String> signs = browser.texts("#node-table tbody td:nth-child(19) b");
        assertEquals(List.of("✓", "✗", "!", "∅", "·"), signs.stream().distinct().toList());
        browser.the("#node-table th:nth-child(19) button").click();
        assertEquals("·", browser.texts("#node-table tbody td:nth-child(19) b").get(0));
        browser.the("#node-table th:nth-child(19) button").click();
        assertEquals(planned, browser.texts("#node-table tbody th"));
        browser.the("#node-table th:nth-child(1) button").click();
        assertEquals("../../etc/passwd", browser.texts("#node-table tbody th").get(0));
    }

    private static List<Double> figures() {
        return column("msgs-per-op").stream()
                .filter(text -> !text.equals("–"))
                .map(Double::valueOf)
                .toList();
    }

    private static List<String> filtered(String filter) {
        browser.the("#table-controls input[type=search]").sendKeys(Keys.chord(Keys.CONTROL, "a"), filter);
        return column("test");
    }

    @Test
    void theFilterComparesWholeValuesAndSaysWhatItDoesNotUnderstand() {
        List<SampleCells> cells = List.of(
                SampleCells.at(Map.of("nemesis", "none")).with(Metric.STABLE_P95, 300),
                SampleCells.at(Map.of("nemesis", "partition")).with(Metric.STABLE_P95, 2_584),
                SampleCells.at(Map.of("nemesis", "partition-one-way"))
                        .ended(CellStatus.INVALID, 1, "A value was lost."));
        report(reported(SampleRuns.write(Archive.open(folder), "filtered", "Which?", cells, 3)), 1280);
        List<String> all = column("test");

        assertEquals(all.subList(0, 2), filtered("status=valid"));
        assertEquals(all.subList(1, 2), filtered("nemesis=partition"));
        assertEquals(List.of(all.get(0), all.get(2)), filtered("-partition"));
        assertEquals(all.subList(1, 2), filtered("stable-latency.p95>2,000"));
        assertEquals(all.subList(0, 1), filtered("status != invalid stable-latency.p95 < 1s"));
        assertEquals(all.subList(2, 3), filtered("explanation~\"was lost\""));
        assertEquals("", browser.the("#filter-remark").getText());

        Map<String, String> remarks = new TreeMap<>(Map.of(
                "p95>2", "There is no column \"p95\". Try stable-latency.p95",
                "stable-latency.p95>2,5", "needs a number",
                "status>valid", "status has no numbers",
                "status=>1", "is no comparison",
                "status=vaild", "Its values are valid, invalid.",
                "part", "Try partition, partition-one-way."));
        remarks.forEach((filter, remark) -> {
            assertEquals(List.of(), filtered(filter), filter);
            String shown = browser.the("#filter-remark").getText();
            assertTrue(shown.contains(remark), shown);
        });
    }

    @Test
    void theChartOfAFindingStandsBesideItsTableBelowTheBoldestLine() {
        report(repeats, 1280);
        var chart = browser.the(".finding .chart").getRect();
        var table = browser.the(".finding table").getRect();
        assertTrue(table.getX() >= chart.getX() + chart.getWidth());
        assertTrue(chart.getWidth() > 450, () -> chart.getWidth() + " px");
        assertEquals(
                true,
                browser.script(
                        "const size = name => parseFloat(getComputedStyle(document.querySelector(name)).fontSize);"
                                + "return size('.claim') > Math.max(size('h1'), size('.headline'))"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1280, 390})
    void aDotOpensThePageOfItsTest(int width) throws InterruptedException {
        report(cases, width);
        String page = String.valueOf(browser.the(".explorer a").getDomAttribute("href"));
        browser.the(".explorer a path").click();
        browser.await("the cell's page", () -> browser.address().endsWith(page));
        assertEquals(List.of("partition: ring"), browser.texts("#faults tbody th"));
    }

    @Test
    void theListOfFindingsIsOnTheFirstScreenAndTheTestsFollow() {
        // In the second run, four failures come before the list.
        for (Path run : List.of(repeats, broadcast)) {
            var list = report(run, 1280).the(".contents").getRect();
            assertTrue(list.getY() + list.getHeight() < 600, () -> list.getY() + " px");
        }
        assertEquals(
                List.of("overview", "tests", "provenance"),
                browser.script("return [...document.querySelectorAll('main > [id]')].slice(0, 3).map(it => it.id)"));
    }

    @Test
    void theThemeGoesFromTheSystemsToLightToDarkAndIsRemembered() {
        browser.system("light");
        report(broadcast, 1280);
        String light = background();
        browser.the("#theme").click();
        browser.the("#theme").click();
        assertEquals("theme: dark", browser.the("#theme").getText());
        assertNotEquals(light, background());
        browser.open(broadcast.resolve("cells").resolve(CELL).resolve("cell.html"), 1280);
        assertEquals("theme: dark", browser.the("#theme").getText());
        browser.the("#theme").click();
        assertEquals(light, background());
    }

    private static String background() {
        return String.valueOf(browser.script("return getComputedStyle(document.body).backgroundColor"));
    }

    @Test
    void theCsvHasNoFormulasAndTheMarkdownNoMarkup() throws IOException {
        Path run = hostile();
        report(run, 1280);
        String csv = String.valueOf(browser.promised("HTMLAnchorElement.prototype.click = (done => function () {"
                + " done(decodeURIComponent(this.href.split(',')[1])); })(arguments[0]);"
                + "document.querySelector('#tests .csv').click();"));
        try (CSVParser parser = CSVParser.parse(csv, CSVFormat.RFC4180)) {
            List<CSVRecord> rows = parser.getRecords();
            assertEquals(List.of("test", "status"), rows.get(0).toList());
            assertEquals(1 + HostileTexts.all().size(), rows.size(), "a header and a row for each cell");
            for (CSVRecord row : rows) {
                assertTrue(row.stream().noneMatch(field -> field.matches("(?s)\\s*[=@+|%-].*")), row::toString);
            }
        }
        String markdown = copied("Copy as Markdown");
        assertTrue(markdown.startsWith("| test | status |"), markdown);
        assertFalse(markdown.matches("(?s).*(?<!\\\\)<script.*"), markdown);
    }

    private static String copied(String button) {
        return String.valueOf(browser.promised("const done = arguments[arguments.length - 1];"
                + "navigator.clipboard.writeText = async text => done(text);"
                + "[...document.querySelectorAll('#table-controls button')].find(each => each.textContent === '"
                + button + "').click();"));
    }

    /** A run in which each hostile text is what a cell of its own left. */
    private static Path hostile() {
        List<SampleCells> cells = new ArrayList<>();
        HostileTexts.all()
                .forEach((name, text) -> cells.add(SampleCells.cell(name.replace(' ', '-'))
                        .named(text.substring(0, Math.min(100, text.length())))
                        .with(Map.of("workload", "echo", "note", text.substring(0, Math.min(500, text.length()))))
                        .ended(CellStatus.CRASHED, 255, text)
                        .warned(text)
                        .expectValid()));
        Path run = SampleRuns.write(Archive.open(folder), "hostile", "<script>hacked()</script>?", cells, cells.size());
        HostileTexts.all()
                .forEach((name, text) -> Archive.addDetail(
                        run,
                        name.replace(' ', '-'),
                        SampleDetails.of(List.of(new CellDetail.LastWords("n1", List.of(text))))));
        Reports.write(Archive.read(run));
        return run;
    }

    @Test
    void noTextOfANodeRunsAsAScript() throws IOException, InterruptedException {
        Path run = hostile();
        List<Path> pages = new ArrayList<>(List.of(run.resolve("report.html")));
        try (var folders = Files.list(run.resolve("cells"))) {
            folders.sorted().map(cell -> cell.resolve("cell.html")).forEach(pages::add);
        }
        for (Path page : pages) {
            browser.open(page, 1280);
            assertEquals(
                    0L,
                    browser.script("return document.querySelectorAll('img, iframe, base, [onload], [onerror],"
                            + " [onfocus], [onmouseover], a[href^=javascript]').length"),
                    page::toString);
            assertEquals(List.of(), browser.console(), page::toString);
        }
        report(run, 1280);
        browser.the(".glance").click();
        browser.await("the page still works", () -> browser.the("#detail").isDisplayed());
    }

    @Test
    void aPhoneShowsAWideDiagramWhole() throws IOException {
        Path run = SampleRuns.broadcast(Archive.open(folder.resolve("with-diagram")));
        Path cell = Archive.cellFolder(run, CELL);
        Files.writeString(
                Files.createDirectories(cell.resolve("store/independent/0")).resolve("linear.svg"),
                "<svg xmlns='http://www.w3.org/2000/svg' width='1500' height='300'/>");
        Reports.write(Archive.read(run));

        browser.open(cell.resolve("cell.html"), 390);

        int width = browser.the(".drawing img").getRect().getWidth();
        assertTrue(width > 300 && width <= 390, () -> "the diagram is " + width + " px wide");
    }
}
