package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Golden;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ReportsIT {
    private static final int LARGEST_PAGE = 1_500_000;
    private static final Pattern DATA =
            Pattern.compile("<script type=\"application/json\" id=\"run\">(.*?)</script>", Pattern.DOTALL);

    @TempDir
    private Path folder;

    private Archive archive() {
        return Archive.open(folder);
    }

    private static Path reported(Path run) {
        Reports.write(Archive.read(run));
        return run;
    }

    private String pageOf(SampleCells... cells) throws IOException {
        Path run = reported(SampleRuns.write(archive(), "trial", "Does it hold?", List.of(cells), cells.length));
        return Files.readString(run.resolve("report.html"));
    }

    private static JsonNode dataOf(String page) {
        Matcher data = DATA.matcher(page);
        assertTrue(data.find(), "the page carries the run");
        return JsonMapper.builder().build().readTree(data.group(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "tr-TR", "de-DE", "ar-EG"})
    void theReportsAreTheSameUnderEveryLocaleAndTimeZone(String tag) throws IOException {
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag(tag));
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
            Path matrix = reported(SampleRuns.broadcast(archive()));
            Golden.check("broadcast-report.md", matrix.resolve("report.md"));

            Path cases = reported(SampleRuns.gossipGlomers(archive()));
            Golden.check("gossip-glomers-report.md", cases.resolve("report.md"));
            Path repeated = reported(SampleRuns.repeated(archive()));
            Golden.check("repeated-report.md", repeated.resolve("report.md"));
            Golden.check("broadcast-dots.svg", matrix.resolve("report-1-msgs-per-op.svg"));
            Golden.check("repeated-groups.csv", repeated.resolve("groups.csv"));
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    @Test
    void aReportMadeAgainHasTheSameBytes() throws IOException {
        Path run = reported(SampleRuns.broadcast(archive()));
        byte[] first = Files.readAllBytes(run.resolve("report.html"));
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("tr-TR"));
            reported(run);
        } finally {
            Locale.setDefault(before);
        }
        assertArrayEquals(first, Files.readAllBytes(run.resolve("report.html")));
    }

    @Test
    void thePageAsksForNothingFromANetwork() throws IOException {
        String page =
                Files.readString(reported(SampleRuns.gossipGlomers(archive())).resolve("report.html"));
        String withoutLinks = page.replace("<a href=\"https:", "").replace("createElementNS(\"http:", "");
        assertFalse(withoutLinks.contains("http:"), "an address that is no link to a record");
        assertFalse(withoutLinks.contains("https:"), "an address that is no link to a record");
        assertFalse(
                Pattern.compile("\\bsrc=|@import|url\\(|<link").matcher(page).find(), "something to load");
        assertTrue(page.contains("default-src 'none'"), "and a browser holds it to that");
    }

    @Test
    void textFromNodesIsOnlyText() throws IOException {
        SampleCells cell = SampleCells.cell("a")
                .named(SampleRuns.HOSTILE)
                .with(Map.of("workload", SampleRuns.HOSTILE, SampleRuns.HOSTILE, "1"))
                .ended(CellStatus.CRASHED, 255, SampleRuns.HOSTILE)
                .warned(SampleRuns.HOSTILE)
                .expectValid();
        Path run = reported(SampleRuns.write(archive(), "trial", SampleRuns.HOSTILE, List.of(cell), 1));
        String own = Files.readString(run.resolve("report.html"));

        assertFalse(own.contains("<script>alert"), "a script of a node's");
        assertFalse(own.contains("<img"), "an element of a node's");
        assertEquals(2, own.split("</script>", -1).length - 1, "only our own scripts end");
        assertTrue(own.contains("&lt;script>alert") || own.contains("&lt;script&gt;alert"), "the text itself is there");
        assertTrue(
                dataOf(own).at("/cells/explanation/0").asString().contains("</script><script>alert('x')</script>"),
                "and reaches the scripts whole");

        String markdown = Files.readString(run.resolve("report.md"));
        assertFalse(Pattern.compile("(?<!\\\\)<(script|img)").matcher(markdown).find(), markdown);
        assertFalse(Pattern.compile("(?<!\\\\)\\]\\(http").matcher(markdown).find(), "a link of a node's");
        assertFalse(markdown.contains("\u001b"), "an escape sequence");
    }

    @Test
    @Tag("long")
    void aLineOfMegabytesDoesNotSwellTheReports() throws IOException {
        SampleCells cell = SampleCells.cell("a")
                .warned("x".repeat(2_000_000))
                .ended(CellStatus.CRASHED, 255, "y".repeat(2_000_000));
        String page = pageOf(cell);
        assertTrue(page.length() < LARGEST_PAGE, page.length() + " characters");
        assertTrue(page.contains("2,000,000 characters, see cell.json"), "it says that it was cut");
    }

    @Test
    void aRunOfWhichNothingEndedHasAReportWithoutCharts() throws IOException {
        SampleCells cell = SampleCells.cell("a").with(Map.of("strategy", "star"));
        Path run = reported(SampleRuns.write(archive(), "trial", "Does it hold?", List.of(cell), 0));
        String page = Files.readString(run.resolve("report.html"));
        assertFalse(page.contains("class=\"chart"), "an empty chart");
        assertFalse(Files.exists(run.resolve("report-1-msgs-per-op.svg")), "an empty picture");
        assertTrue(page.contains("The test was not run."), "what there is");
    }

    @Test
    void aPictureOfAnEarlierReportDoesNotOutliveIt() throws IOException {
        Path run = reported(SampleRuns.write(
                archive(),
                "trial",
                "Does it hold?",
                Stream.of("1", "2")
                        .map(rate -> SampleCells.at(Map.of("rate", rate)).with(Metric.OP_P50, 30))
                        .toList(),
                2));
        Files.writeString(run.resolve("report-growth-msgs-per-op.svg"), "of an earlier report");
        Files.writeString(run.resolve("mine.svg"), "somebody's own");
        reported(run);
        assertFalse(Files.exists(run.resolve("report-growth-msgs-per-op.svg")), "nothing grows here");
        assertTrue(Files.exists(run.resolve("report-1-op-latency.p50.svg")), "this there is");
        assertTrue(Files.exists(run.resolve("mine.svg")), "not ours to delete");
    }

    @Test
    void thePagesPicturesAndLinksInMarkdownAreThere() throws IOException {
        for (Path run : List.of(SampleRuns.broadcast(archive()), SampleRuns.repeated(archive()))) {
            String markdown = Files.readString(reported(run).resolve("report.md"));
            Matcher link = Pattern.compile("\\]\\(([^)h][^)]*)\\)").matcher(markdown);
            int links = 0;
            while (link.find()) {
                Path target = run.resolve(link.group(1).replace("%25", "%"));
                assertTrue(Files.exists(target), link.group());
                links++;
            }
            assertTrue(links >= 3, links + " links");
        }
    }

    @Test
    void aRunInterruptedHalfwayHasAReportOfWhatThereIs() throws IOException {
        List<SampleCells> cells = List.of(
                SampleCells.cell("a").named("a").expectValid(),
                SampleCells.cell("b").named("b").expectValid(),
                SampleCells.cell("c").named("c").expectValid());
        RunWriter writer = archive()
                .startRun(SampleRuns.manifest(
                        "trial",
                        "Does it hold?",
                        cells.stream().map(SampleCells::planned).toList()));
        writer.writeCell(cells.get(0).record());
        writer.writeCell(cells.get(1).record());
        // The third was in flight: its folder is there, its record is not.
        Files.createDirectories(writer.cellDirectory("c").resolve(".work"));
        Path run = reported(writer.directory());

        String page = Files.readString(run.resolve("report.html"));
        assertTrue(page.contains("This run is incomplete: it was interrupted, or is still running."), "it says so");
        assertTrue(page.contains("Of 3 tests, 1 was not run, and 2 are valid."), "what there is");
        assertTrue(page.contains("href=\"cells/b/cell.html\"") && page.contains("href=\"#c2\""), "where to look");
        assertFalse(Files.exists(run.resolve("cells/c/cell.html")), "a page of nothing");
    }

    @Test
    void aRunWithoutCellsHasAReportToo() throws IOException {
        Path run = reported(SampleRuns.write(archive(), "trial", "Does it hold?", List.of(), 0));
        assertTrue(Files.readString(run.resolve("report.md")).contains("This run has no tests."));
    }

    @Test
    void aSingleTestGetsNoChart() throws IOException {
        String page = pageOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 1));
        assertFalse(page.contains("id=\"overview\""));
    }

    @Test
    void aSingleTestHasACardWithItsLimitsButRepeatsHaveNone() throws IOException {
        String cases =
                Files.readString(reported(SampleRuns.gossipGlomers(archive())).resolve("report.html"));
        assertTrue(cases.contains("<span>stable-latency.max &lt; 600 ms</span>"), "a limit");
        assertTrue(cases.contains("<td class=\"published\">7.75</td>"), "a record");
        String repeats =
                Files.readString(reported(SampleRuns.repeated(archive())).resolve("report.html"));
        assertTrue(repeats.contains("<strong>3e</strong>"), "the case without repeats");
        assertFalse(repeats.contains("<strong>3d"), "a repeat");
    }

    @Test
    void aPageHasTheSamePicturesThatLieBesideTheReportInMarkdown() throws IOException {
        Path run = reported(SampleRuns.broadcast(archive()));
        Pattern mark = Pattern.compile("href=\"#\\w+\" x=\"[\\d.%]+\" y=\"[\\d.]+\"");
        String page = Files.readString(run.resolve("report.html"));
        String picture = "1-msgs-per-op";
        String svg = Files.readString(run.resolve("report-" + picture + ".svg"));
        List<String> marks = mark.matcher(svg.substring(svg.lastIndexOf("</defs>") + 1))
                .results()
                .map(MatchResult::group)
                .filter(location -> location.contains("%"))
                .toList();
        assertTrue(marks.size() >= 4, picture + " has " + marks.size() + " marks");
        assertEquals(
                List.of(),
                marks.stream().filter(location -> !page.contains(location)).toList(),
                picture);
    }

    @Test
    void everyCellIsInThePage() throws IOException {
        Path run = reported(SampleRuns.broadcast(archive()));
        String page = Files.readString(run.resolve("report.html"));
        JsonNode data = dataOf(page);
        assertEquals(32, data.at("/cells/id").size());
        for (int index = 0; index < 32; index++) {
            boolean ran = data.at("/cells/page/" + index).asInt() == 1;
            String link =
                    "cells/%s/cell.html".formatted(data.at("/cells/id/" + index).asString());
            assertEquals(ran, Files.exists(run.resolve(link)), link);
        }
    }
}
