package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Annotation;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.PageLinks;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.format.StatusMark;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ArchiveReportIT {
    @TempDir
    private Path folder;

    private Archive archive() {
        return Archive.open(folder);
    }

    private Path run(String experiment, String question, double messages, String... ids) {
        List<SampleCells> cells = List.of(ids).stream()
                .map(id ->
                        SampleCells.cell(id).with(Metric.MSGS_PER_OP, messages).expectValid())
                .toList();
        return SampleRuns.write(archive(), experiment, question, cells, cells.size());
    }

    private String page() throws IOException {
        return Files.readString(ArchiveReport.write(archive()));
    }

    @Test
    void aKilledRunIsIncompleteAndLinksToAReportOfWhatItHas() throws IOException {
        List<SampleCells> cells = List.of(SampleCells.cell("a").expectValid(), SampleCells.cell("b"));
        RunWriter writer = archive()
                .startRun(SampleRuns.manifest(
                        "trial",
                        "Does it hold?",
                        cells.stream().map(SampleCells::planned).toList()));
        writer.writeCell(cells.get(0).record());
        Path report = writer.directory().resolve("report.html");
        assertTrue(page().contains("</b> running</td>"));
        assertFalse(Files.exists(report), "a run in progress writes its own report");
        writer.release();

        String page = page();

        for (String part : List.of(
                "<b>–</b> incomplete</td>", "1 of 2 tests ran", "href=\"trial/20261123T103000Z/report.html\"")) {
            assertTrue(page.contains(part), part + " is not in " + page);
        }
        assertTrue(Files.readString(report).contains("This run is incomplete"));
    }

    @Test
    void aQuickRunIsMarkedAndStaysOutOfTheTrendOfFullRuns() throws IOException {
        Path manifest = run("trial", "Does it hold?", 9, "a").resolve("run.json");
        Files.writeString(manifest, Files.readString(manifest).replace("\"run\",", "\"run\", \"--quick\","));
        run("trial", "Does it hold?", 1, "a");
        run("trial", "Does it hold?", 2, "a");

        String page = page();

        assertEquals(2, page.split(">quick</span>", -1).length);
        assertEquals(List.of("1, 2"), trends());
    }

    @Test
    void everyRunIsThereWithItsDateGradeHarnessAndCommit() throws IOException {
        Path run = SampleRuns.gossipGlomers(archive());
        Reports.write(Archive.read(run));

        String page = page();

        for (String part : List.of(
                ">gossip-glomers</span></h2>",
                "Do our node programs pass the fly.io challenges within their limits?",
                "<a href=\"gossip-glomers/20261123T103000Z/report.html\">2026-11-23 10:30</a>",
                "<td class=\"over\"><b>▲</b> incomplete</td>",
                "<td>simulator 1.0.0</td>",
                "<td class=\"commit\">896a71c</td>",
                "7 of 8 tests ran, 1 missed")) {
            assertTrue(page.contains(part), part + " is not in " + page);
        }
    }

    @Test
    void aRunOfSomeTestsIsPartOfTheirHistory() throws IOException {
        run("trial", "?", 4, "a", "b");
        run("trial", "?", 99, "a");
        run("trial", "?", 3, "a", "b");
        run("trial", "?", 2, "a", "b");

        assertEquals(List.of("4, 99, 3, 2"), trends());
    }

    @Test
    void aRunSinceWhichACellIsWorseOrBetterSaysFromWhatToWhat() throws IOException {
        for (double messages : new double[] {24, 24, 24, 31.5, 31.5, 31.5, 31.5, 12}) {
            run("trial", "?", messages, "a", "b");
        }
        run("trial", "?", 12, "a");
        SampleRuns.write(
                archive(),
                "trial",
                "?",
                List.of(SampleCells.cell("a").expectValid().ended(CellStatus.INVALID, 1, "lost")),
                1);

        String page = page();

        for (String step : List.of(
                "<span class=\"step worse\">maybe worse: a, messages per operation 24 → 31.5 (1.31 ×)</span>",
                "<span class=\"step\">maybe better: a, messages per operation 31.5 → 12 (0.38 ×)</span>",
                "<span class=\"step worse\">worse: a fails since here</span>")) {
            assertEquals(page.indexOf(step), page.lastIndexOf(step), page);
            assertTrue(page.contains(step), page);
        }
    }

    @Test
    void eachQuestionComesFirstWithItsVerdictAndItsComparisons() throws IOException {
        run("trial", "Does it hold?", 1, "a", "b");
        Path newest = run("trial", "Does it hold?", 1, "a", "b", "c");
        Reports.write(Archive.read(newest));
        Files.writeString(folder.resolve("my comparison.html"), "trial/" + newest.getFileName());

        String page = page();

        String opening = page.substring(page.indexOf("<main>"), page.indexOf("class=\"runs\""));
        for (String part : List.of(
                "Does it hold?",
                "-2/report.html\">All 3 tests are valid and meet their expectations.</a>",
                "href=\"./my%20comparison.html\"")) {
            assertTrue(opening.contains(part), part + " is not in " + opening);
        }
    }

    private static Path movedToMaelstrom(Path run) throws IOException {
        Path manifest = run.resolve("run.json");
        String text = Files.readString(manifest);
        Files.writeString(
                manifest, text.replace("\"embedded\"", "\"docker\"").replace("bench 1.0.0", "maelstrom 0.2.4"));
        return run;
    }

    private void runOf(SampleCells... cells) {
        SampleRuns.write(archive(), "trial", "?", List.of(cells), cells.length);
    }

    private List<String> trends() throws IOException {
        return Pattern.compile("\"means\":\\[(.*?)]")
                .matcher(page())
                .results()
                .map(found -> Stream.of(found.group(1).split(",", -1))
                        .map(mean -> mean.equals("null") ? "–" : new BigDecimal(mean).toPlainString())
                        .collect(joining(", ")))
                .toList();
    }

    @Test
    void eachEngineHasItsOwnTrendWhichARunOfOneCellDoesNotHide() throws IOException {
        for (int messages = 1; messages <= 2; messages++) {
            movedToMaelstrom(run("trial", "?", 10 * messages, "a", "b"));
            run("trial", "?", messages, "a", "b");
        }
        run("trial", "?", 99, "a");

        assertEquals(List.of("1, 2, 99", "10, 20"), trends());
    }

    @Test
    void eachDesignHasItsOwnTrend() throws IOException {
        for (int messages = 1; messages <= 2; messages++) {
            runOf(
                    SampleCells.at(Map.of("strategy", "tree")).with(Metric.MSGS_PER_OP, 10 * messages),
                    SampleCells.at(Map.of("strategy", "epoch")).with(Metric.MSGS_PER_OP, messages));
        }

        assertEquals(List.of("10, 20, 1, 2"), trends());
    }

    @Test
    void aTrendShowsWhatFailedTestsMeasuredAndMarksThem() throws IOException {
        runOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 1));
        runOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 50).with(Map.of("rate", "7")));
        runOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 60).ended(CellStatus.INVALID, 1, "lost"));
        runOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 2));

        assertEquals(List.of("1, 50, 60, 2"), trends());
        assertTrue(Pattern.compile("\"steps\":\"[^x]{2}x[^x]\"").matcher(page()).find());
    }

    @Test
    void aRunLinksToTheComparisonsInItsDirectory() throws IOException {
        String run = "trial/" + run("trial", "?", 1, "a").getFileName();
        Files.writeString(folder.resolve(run + "/comparison-engines.html"), "");

        assertTrue(page().contains(run + "/comparison-engines.html\">comparison-engines.html<"), page());
    }

    @Test
    void anExperimentShowsTheAnswerOfItsRunOnMaelstrom() throws IOException {
        runOf(
                SampleCells.at(Map.of("strategy", "tree"))
                        .with(Metric.MSGS_PER_OP, 12.7)
                        .with(Metric.STABLE_P50, 174),
                SampleCells.at(Map.of("strategy", "epoch"))
                        .with(Metric.MSGS_PER_OP, 1.9)
                        .with(Metric.STABLE_P50, 229));
        String report = Files.readString(
                Reports.write(Archive.read(movedToMaelstrom(archive().runs().get(0)))));
        runOf(
                SampleCells.at(Map.of("strategy", "tree")).with(Metric.MSGS_PER_OP, 1),
                SampleCells.at(Map.of("strategy", "epoch")).with(Metric.MSGS_PER_OP, 9));

        String sentence = "epoch has the fewest messages per operation: 1.9, against 12.7 for tree";
        assertTrue(report.contains(sentence));
        assertTrue(page().contains(sentence));

        PageLinks.of(folder.resolve(ArchiveReport.FILE))
                .forEach(file -> assertTrue(Files.exists(file), file::toString));
    }

    private static SampleCells ofNode(String test, String command) {
        return SampleCells.cell(test).with(Map.of("command", command)).expectValid();
    }

    private List<String> sections() throws IOException {
        return List.of(page().split("<section class=\"experiment\"", -1)).stream()
                .skip(1)
                .toList();
    }

    @Test
    void theResultsOfANodeStandOnlyUnderItsOwnName() throws IOException {
        new KnownFiles(archive()).create();
        movedToMaelstrom(run("trial", "?", 1, "a", "b"));
        run("trial", "?", 1, "a", "b");
        ArchiveReport.update(archive());
        runOf(ofNode("a", "once.py").with(Metric.MSGS_PER_OP, 86).ended(CellStatus.INVALID, 1, "lost"));

        String updated = Files.readString(ArchiveReport.update(archive()));
        List<String> sections = sections();

        assertEquals(page(), updated);
        assertEquals(2, sections.size());
        assertTrue(
                sections.get(0).contains("trial (once.py)") && sections.get(0).contains("invalid"), sections::toString);
        for (String ofExamples : List.of("Maelstrom", "are valid", "worse")) {
            assertFalse(sections.get(0).contains(ofExamples), ofExamples);
        }
        assertTrue(sections.get(1).contains("trial (example nodes)")
                && sections.get(1).contains("on Maelstrom"));
    }

    @Test
    void newFailuresComeFirstAndAllOtherStepsCanBeOpened() throws IOException {
        for (int run = 0; run < 3; run++) {
            SampleCells cheap = SampleCells.cell("a").named("a").seeded(1).expectValid();
            List<SampleCells> cells = new ArrayList<>(List.of(cheap.with(Metric.MSGS_PER_OP, run == 2 ? 900 : 1)));
            for (String id : List.of("b", "c", "d")) {
                SampleCells cell = SampleCells.cell(id).named(id).expectValid().with(Metric.MSGS_PER_OP, 7);
                cells.add(run == 0 ? cell : cell.ended(CellStatus.INVALID, 1, "lost"));
            }
            runOf(cells.toArray(SampleCells[]::new));
        }

        String page = page();

        assertTrue(page.indexOf("worse: b fails since here") < page.indexOf("worse: a, messages"), page);
        assertTrue(page.contains("<summary>and 2 more changes, with 2 new failures</summary>"), page);
        assertTrue(page.contains("worse: d fails since here"), page);
    }

    @Test
    void aFlakyTestOfAnUnchangedNodeIsAStepOnlyWhileItFails() throws IOException {
        for (char verdict : "+++-+-+-".toCharArray()) {
            SampleCells cell = SampleCells.cell("a").expectValid();
            runOf(verdict == '+' ? cell : cell.ended(CellStatus.INVALID, 1, "lost"));
        }

        assertEquals(2, page().split(" since here", -1).length);
    }

    @Test
    void aRunShowsItsNoteAsTextAndNoMarkdownIsLinked() throws IOException {
        Path manifest = run("trial", "?", 1, "a").resolve("run.json");
        Files.writeString(
                manifest, Files.readString(manifest).replaceFirst("\"git-commit\"", "\"note\": \"Keep <this>.\", $0"));
        Files.writeString(folder.resolve("comparison.md"), "");

        assertTrue(page().contains("<span class=\"note\">Keep &lt;this&gt;.</span>"), page());
        assertFalse(page().contains(".md\""));
    }

    @Test
    void aLabelAndANoteAreAtTheTopOfTheReportAndBesideTheChangesOfTheRun() throws IOException {
        run("trial", "?", 1, "a");
        Path run = run("trial", "?", 90, "a");
        Annotation.write(run, Map.of(Annotation.LABEL, "no-timer", Annotation.NOTE, "Keep <this>."));

        String report = Files.readString(Reports.write(Archive.read(run)));

        String top = report.substring(report.indexOf("<h1>"), report.indexOf("</section>"));
        assertTrue(top.contains(">Label: no-timer<") && top.contains(">Note: Keep &lt;this&gt;.<"), top);
        assertTrue(
                Files.readString(run.resolve("report.md")).contains("\n\nLabel: no-timer. Note: Keep \\<this\\>.\n\n"));
        String changes = page().split("<div class=\"changes\">", -1)[1].split("</div>", -1)[0];
        assertTrue(changes.contains("no-timer") && changes.contains("Note: Keep &lt;this&gt;."), changes);
    }

    @Test
    void aRunWithoutAReportHasNoLink() throws IOException {
        run("trial", "?", 1, "a");
        assertFalse(page().contains("href="));
    }

    @Test
    void theSameArchiveGivesTheSameBytesUnderEveryLocale() throws IOException {
        SampleRuns.broadcast(archive());
        byte[] before = Files.readAllBytes(ArchiveReport.write(archive()));
        Locale locale = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG"));
            assertArrayEquals(before, Files.readAllBytes(ArchiveReport.write(archive())));
        } finally {
            Locale.setDefault(locale);
        }
    }

    @Test
    void textCantLeaveItsPlaceAndThePageAsksForNothing() throws IOException {
        SampleRuns.write(
                archive(),
                "trial",
                SampleRuns.HOSTILE,
                List.of(SampleCells.cell("a").ended(CellStatus.CRASHED, 255, SampleRuns.HOSTILE)),
                1);

        String page = page();

        assertFalse(page.contains("<script>alert"), page);
        assertFalse(page.contains("<img src=x"), page);
        assertFalse(Pattern.compile("(src|href)=\"?(https?:|//)").matcher(page).find(), page);
        assertTrue(page.contains("default-src 'none'"));
    }

    @Test
    void aRunThatCantBeReadIsToldAndTheOthersAreShown() throws IOException {
        Path broken = run("trial", "?", 1, "a");
        run("whole", "?", 1, "a");
        Files.writeString(broken.resolve("run.json"), "{");

        String page = page();

        assertTrue(page.contains("<p class=\"trouble\">"), page);
        assertTrue(page.contains(">whole</span></h2>"), page);
    }

    @Test
    void ofManyRunsTheNewestAreShownAndTheRestIsCounted() throws IOException {
        for (int i = 0; i < 53; i++) {
            run("trial", "?", 1, "a");
        }
        String page = page();
        assertTrue(page.contains("and 3 older; glomers list shows them all"), page);
        assertTrue(page.contains("<h1>53 runs</h1>"), page);
        assertTrue(page.length() < 100_000, "too large: " + page.length());
    }

    @Test
    void anUpdateReadsOnlyTheExperimentsThatHaveChanged() throws IOException {
        new KnownFiles(archive()).create();
        runOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 50));
        Path table = archive().runs().get(0).resolve("cells.csv");
        String whole = Files.readString(ArchiveReport.update(archive()));
        byte[] rows = Files.readAllBytes(table);
        FileTime time = Files.getLastModifiedTime(table);

        // Only a reader would notice this damage.
        Files.setLastModifiedTime(Files.write(table, new byte[rows.length]), time);
        assertEquals(whole, Files.readString(ArchiveReport.update(archive())));

        Files.write(table, rows);
        runOf(SampleCells.cell("a").with(Metric.MSGS_PER_OP, 90));
        String updated = Files.readString(ArchiveReport.update(archive()));
        assertEquals(Files.readString(ArchiveReport.write(archive())), updated);
    }

    @Test
    void anEmptyArchiveSaysSo() throws IOException {
        assertTrue(page().contains("No runs yet"));
    }

    @Test
    void aRunWhoseFailureIsExpectedHasTheMarkOfAGoodOne() {
        RunVerdict.Test expected = new RunVerdict.Test(CellStatus.INVALID, Grade.MET, Outcome.PASSED);
        RunVerdict.Test unexpected = new RunVerdict.Test(CellStatus.INVALID, Grade.MISSED, Outcome.FAILED);

        assertEquals(StatusMark.GOOD, new RunVerdict(List.of(expected)).mark());
        assertEquals(StatusMark.BAD, new RunVerdict(List.of(expected, unexpected)).mark());
    }

    @ParameterizedTest
    @ValueSource(strings = {".writing", "report-files/cell.css"})
    void aRunThatWasKilledAfterItsLastTestGetsItsReport(String leftover) throws IOException {
        Path run = run("trial", "?", 1, "a");
        Files.createDirectories(run.resolve(leftover).resolveSibling(""));
        Files.writeString(run.resolve(leftover), "");

        assertTrue(page().contains(run.getFileName() + "/report.html"));
        assertTrue(Files.exists(run.resolve("cells/a/cell.html")));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "60, 125"})
    void aStepAnywhereInTheHistoryNamesTheChangedOptionAndThenWhatGotWorse(int step, int runs) throws IOException {
        for (int run = 0; run < runs; run++) {
            boolean isBatched = run >= step;
            runOf(SampleCells.cell("a")
                    .seeded(1)
                    .with(Map.of("latency", isBatched ? "150" : "100"))
                    .with(Metric.MSGS_PER_OP, isBatched ? 1 : 40)
                    .with(Metric.STABLE_MAX, isBatched ? 980 : 140));
        }

        List<String> steps = Pattern.compile("<span class=\"step.*?>(.*?)<")
                .matcher(page())
                .results()
                .map(found -> found.group(1))
                .toList();

        assertEquals(
                List.of(
                        "changed: latency 100 ms → 150 ms",
                        "maybe worse: a, maximum stable latency 140 → 980 ms (7 ×)",
                        "maybe better: a, messages per operation 40 → 1 (0.025 ×)"),
                steps);
        assertTrue(page().contains(">20261123T103000Z-" + (step + 1) + ", commit"));
        assertTrue(trends().get(0).startsWith("140, "), "the chart opens on what got worse");
    }
}
