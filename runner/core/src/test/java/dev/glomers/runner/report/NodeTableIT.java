package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleNodes;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that compare nodes of several people. */
final class NodeTableIT {
    @TempDir
    private Path folder = Path.of("");

    private Run run(List<SampleCells> cells, int ended) {
        return Archive.read(SampleRuns.write(Archive.open(folder), "trial", "Whose holds?", cells, ended));
    }

    private static SampleCells cell(String challenge, String node) {
        return SampleCells.cell(challenge + ",node=" + node)
                .named(challenge)
                .with(Map.of("node", node, "command", "./" + node))
                .expectValid();
    }

    /** Two challenges and three nodes, of which one was not built, and one handed in nothing for the second. */
    private Run small() {
        return run(
                List.of(
                        cell("3a-single", "ada"),
                        cell("3a-single", "bob").ended(CellStatus.INVALID, 1, "Lost 1 element: 17"),
                        cell("3a-single", "eve").ended(CellStatus.NOT_BUILT, null, "make: no rule"),
                        cell("3d-fast", "ada").with(Metric.MSGS_PER_OP, 2.5).expectBelow(Metric.MSGS_PER_OP, 3, "< 3"),
                        SampleCells.cell("3d-fast,node=bob")
                                .named("3d-fast")
                                .with(Map.of("node", "bob"))
                                .ended(CellStatus.NOT_HANDED_IN, null, ""),
                        cell("3d-fast", "eve").ended(CellStatus.NOT_BUILT, null, "make: no rule")),
                6);
    }

    private static String grades(Run run) throws IOException {
        Reports.write(run);
        String text = Files.readString(run.directory().resolve("grades.csv"));
        assertTrue(text.startsWith("\ufeff"), "Excel needs the mark to read accents");
        return text.substring(1);
    }

    @Test
    void gradesHaveARowForEachNodeAColumnForEachChallengeAndSums() throws IOException {
        assertEquals("""
            node,3a-single,3d-fast,passed,judged
            ada,passed,passed,2,2
            bob,invalid,not-handed-in,0,1
            eve,not-built,not-built,0,2
            all nodes,1,1,2,5
            """, grades(small()).replace("\r\n", "\n"));
    }

    @Test
    void aCellThatWasNotPlannedIsEmptyAndOneThatWasNotRunIsCalledThat() throws IOException {
        Run run = run(
                List.of(cell("3a", "ada"), cell("3a", "bob"), cell("3b", "bob").disturbed(), cell("3c", "ada")), 3);
        assertEquals("""
            node,3a,3b,3c,passed,judged
            ada,passed,,not-run,1,1
            bob,passed,passed,,2,2
            all nodes,2,1,0,3,3
            """, grades(run).replace("\r\n", "\n"));
    }

    @Test
    void repetitionsOfACellAreOneGrade() throws IOException {
        List<SampleCells> cells = new ArrayList<>();
        for (String node : List.of("ada", "bob")) {
            for (int seed = 1; seed <= 5; seed++) {
                SampleCells cell = SampleCells.cell("3a,node=" + node + ",seed=" + seed)
                        .named("3a")
                        .with(Map.of("node", node, "seed", Integer.toString(seed)))
                        .expectValid();
                cells.add(node.equals("bob") && seed > 3 ? cell.ended(CellStatus.INVALID, 1, "Lost") : cell);
            }
        }
        assertEquals("""
            node,3a,passed,judged
            ada,passed,1,1
            bob,3 of 5,0,1
            all nodes,1,1,2
            """, grades(run(cells, 10)).replace("\r\n", "\n"));
    }

    @Test
    void withoutCasesTheOtherParametersAreTheColumnsAndANodesOwnOnesAreNot() throws IOException {
        List<SampleCells> cells = new ArrayList<>();
        for (String node : List.of("ada", "bob")) {
            for (String latency : List.of("0", "100")) {
                cells.add(SampleCells.at(Map.of("node", node, "latency", latency))
                        .with(Map.of("command", "./" + node, "workload", "echo")));
            }
        }
        assertTrue(grades(run(cells, 4)).startsWith("node,latency 0,latency 100,passed,judged\r\n"));
    }

    @Test
    void aRunWithOneNodeLooksAsEver() throws IOException {
        Run run = run(List.of(cell("3a", "ada"), cell("3b", "ada")), 2);
        Path report = Reports.write(run);
        assertFalse(Files.exists(run.directory().resolve("grades.csv")));
        assertFalse(Files.exists(run.directory().resolve("nodes")));
        assertTrue(Files.readString(report).contains("<ol class=\"cases\">"));
    }

    @Test
    void theReportHasTheTableInPlaceOfACardForEachCell() throws IOException {
        Run run = small();
        String html = Files.readString(Reports.write(run));
        assertFalse(html.contains("<ol class=\"cases\">"));
        assertTrue(html.contains("1 of 3 nodes passed all that they handed in."));
        assertTrue(html.contains("<b class=\"sign unbuilt\">∅</b> not built"));
        assertTrue(html.contains("<b class=\"sign missing\">·</b> not handed in"));
        assertTrue(Files.readString(run.directory().resolve("report.md")).contains("""
            | node | passed | 3a-single | 3d-fast |
            | --- | --- | --- | --- |
            | **ada** | 2/2 | [✓](cells/3a-single,node=ada/cell.html) | [✓ 2.5](cells/3d-fast,node=ada/cell.html) |
            | **bob** | 0/1 | [✗](cells/3a-single,node=bob/cell.html) | · |
            | **eve** | 0/2 | [∅](cells/3a-single,node=eve/cell.html) | [∅](cells/3d-fast,node=eve/cell.html) |
            | all nodes | 1/3 | 1/3 | 1/2 |
            """));
    }

    @Test
    void aCiSkipsWhatWasNotHandedInAndCallsWhatWasNotBuiltAnError() throws IOException {
        Path file = folder.resolve("junit.xml");
        Reports.writeJUnitXml(small(), file);
        String xml = Files.readString(file);
        assertTrue(xml.contains("tests=\"6\" failures=\"1\" errors=\"2\" skipped=\"1\""), xml);
        assertTrue(xml.contains("<skipped message=\"not handed in\"/>"), xml);
        assertTrue(xml.contains("<error type=\"not-built\""), xml);
    }

    @Test
    void aCommentHasTheTableWithoutLinksAndThenWhatWentWrong() throws IOException {
        Path file = folder.resolve("summary.md");
        Reports.writeSummary(Variation.of(small()), file);
        String summary = Files.readString(file);
        assertTrue(summary.contains("| **bob** | 0/1 | ✗ | · |"), summary);
        assertTrue(summary.contains("| ✗ | 3a-single, bob | invalid |"), summary);
        assertFalse(summary.contains("]("), summary);
        assertFalse(summary.contains("3d-fast, bob"), summary);
    }

    @ParameterizedTest
    @CsvSource({
        "ada, ada",
        "\u5f20\u4f1f, \u5f20\u4f1f",
        "\u05d3\u05e0\u05d4, \u05d3\u05e0\u05d4",
        "zo\u00eb, zo\u00eb",
        "zoe\u0308, zo\u00eb-HASH",
        "Zo\u00eb Li, zo\u00eb-li-HASH",
        "..\u002f\u200b, node-HASH"
    })
    void aPageHasTheNameOfItsNodeInAnyScript(String node, String page) {
        assertEquals("nodes/" + page + ".html", NodePage.href(node).replaceAll("-[0-9a-f]{8}\\.", "-HASH."));
    }

    @Test
    void aClassWithHostileNamesHasAPageForEachThatNamesNobodyElse() throws IOException {
        List<String> names = SampleNodes.names();
        Run run = Archive.read(SampleNodes.course(Archive.open(folder), names));
        Reports.write(run);
        TreeSet<String> pages = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String name : names) {
            String href = NodePage.href(name);
            assertTrue(href.matches("nodes/[\\p{Ll}\\p{Lo}\\p{N}_][\\p{Ll}\\p{Lo}\\p{M}\\p{N}_-]*\\.html"), href);
            pages.add(href);
            String page = Files.readString(run.directory().resolve(href))
                    .replace("<script>" + Assets.NODE.script() + "</script>", "");
            assertFalse(page.contains("<script"), name);
            assertFalse(page.contains("<img"), name);
            assertFalse(page.replaceAll("href=\"#p\\d+\"", "").contains("href="), name);
            for (int other = 11; other <= 30; other++) {
                assertTrue(name.equals("student-" + other) || !page.contains("student-" + other), name);
            }
        }
        assertEquals(names.size(), pages.size());
        try (Stream<Path> files = Files.list(run.directory().resolve("nodes"))) {
            assertEquals(names.size(), files.count());
        }
    }

    @Test
    @Tag("long")
    void gradesOfAClassAreTheSameUnderEveryLocaleAndNoFormulas() throws IOException {
        Locale before = Locale.getDefault();
        Run run = Archive.read(SampleNodes.course(Archive.open(folder), SampleNodes.names()));
        try {
            String grades = grades(run);
            Path page = run.directory().resolve(NodePage.href("student-15"));
            String before15 = Files.readString(page);
            Locale.setDefault(Locale.forLanguageTag("ar-EG"));
            assertEquals(grades, grades(run));
            assertEquals(before15, Files.readString(page));
            List<CSVRecord> rows = CSVParser.parse(grades, CSVFormat.RFC4180).getRecords();
            assertEquals(32, rows.size());
            for (CSVRecord row : rows) {
                assertEquals(20, row.size());
                assertFalse(row.get(0).matches("[=+@|%-].*"), row.get(0));
            }
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void aNodesPageSaysWhereItStandsAndTellsABuildOnce() throws IOException {
        Run run = run(
                List.of(
                        limited("ada", 2),
                        limited("bob", 4),
                        limited("eve", 1),
                        cell("3a", "dan").ended(CellStatus.NOT_BUILT, null, "make: no rule"),
                        cell("3d", "dan").ended(CellStatus.NOT_BUILT, null, "make: no rule")),
                5);
        Reports.write(run);
        String ada = Files.readString(run.directory().resolve("nodes/ada.html"));
        assertTrue(ada.contains("Better than 1 of 2 others."), ada);
        assertTrue(ada.contains("2 of 4 nodes passed this."), ada);
        String dan = Files.readString(run.directory().resolve("nodes/dan.html"));
        assertEquals(2, dan.split("make: no rule", -1).length, "told once");
        assertTrue(dan.contains("The same as in 3"), dan);
    }

    private static SampleCells limited(String node, double messages) {
        return cell("3d", node).with(Metric.MSGS_PER_OP, messages).expectBelow(Metric.MSGS_PER_OP, 3, "< 3");
    }
}
