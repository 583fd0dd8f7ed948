package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** What a CI is given of a run. */
final class CiReportsIT {
    @TempDir
    private Path folder = Path.of("");

    private Run run(String question, List<SampleCells> cells, int ended) {
        return Archive.read(SampleRuns.write(Archive.open(folder), "trial", question, cells, ended));
    }

    private Run oneOfEach() {
        return run(
                "Does it hold?",
                List.of(
                        SampleCells.cell("good").named("good").expectValid(),
                        SampleCells.cell("slow")
                                .named("slow")
                                .with(Metric.STABLE_MAX, 2140)
                                .expectValid()
                                .expectBelow(Metric.STABLE_MAX, 2000, "< 2 s"),
                        SampleCells.cell("wrong")
                                .named("wrong")
                                .expectValid()
                                .ended(CellStatus.INVALID, 1, "Lost 1 element: 17 <b>&\u0000")
                                .warned("node n0 was muted"),
                        SampleCells.cell("broken")
                                .named("broken")
                                .expectValid()
                                .ended(CellStatus.CRASHED, 255, "node n0 died"),
                        SampleCells.cell("busy")
                                .named("busy")
                                .with(Metric.STABLE_MAX, 2140)
                                .expectBelow(Metric.STABLE_MAX, 2000, "< 2 s")
                                .disturbed(),
                        SampleCells.cell("absent").named("absent").expectValid()),
                5);
    }

    private Element suite(Run run) throws Exception {
        Path file = folder.resolve("junit.xml");
        Reports.writeJUnitXml(run, file);
        Document document =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        return (Element) document.getElementsByTagName("testsuite").item(0);
    }

    @Test
    void aCellIsATestThatFailsBreaksOrIsSkipped() throws Exception {
        Element suite = suite(oneOfEach());
        assertEquals("trial", suite.getAttribute("name"));
        assertFalse(((Element) suite.getParentNode()).hasAttribute("skipped"), "Jenkins would refuse the file");
        assertEquals(
                "6 tests, 2 failures, 2 errors, 1 skipped",
                "%s tests, %s failures, %s errors, %s skipped"
                        .formatted(
                                suite.getAttribute("tests"),
                                suite.getAttribute("failures"),
                                suite.getAttribute("errors"),
                                suite.getAttribute("skipped")));
        StringBuilder outcomes = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            Element test = (Element) suite.getElementsByTagName("testcase").item(i);
            outcomes.append(test.getAttribute("name")).append(':');
            for (String kind : List.of("failure", "error", "skipped")) {
                if (test.getElementsByTagName(kind).item(0) instanceof Element outcome) {
                    outcomes.append(' ')
                            .append(kind)
                            .append(" (")
                            .append(outcome.getAttribute("message"))
                            .append(')');
                }
            }
            outcomes.append('\n');
        }
        assertEquals("""
            good:
            slow: failure (stable-latency.max is 2,140 ms, expected < 2 s: 7 % above)
            wrong: failure (verdict is invalid, expected valid)
            broken: error (verdict is crashed, expected valid)
            busy: error (not judged, because other programs kept the machine busy: stable-latency.max is 2,140 ms, expected < 2 s: 7 % above)
            absent: skipped (not run)
            """, outcomes.toString());
        assertTrue(suite.getTextContent().contains("Lost 1 element: 17 <b>&\uFFFD"), suite.getTextContent());
        assertTrue(suite.getTextContent().contains("warning: node n0 was muted"), suite.getTextContent());
    }

    @Test
    void whatAHostileNodeSaysIsStillXml() throws Exception {
        Element suite = suite(run(SampleRuns.HOSTILE, List.of(SampleCells.cell("x")), 1));
        assertEquals("1", suite.getAttribute("tests"));
    }

    @Test
    void aCommentBeginsWithWhatWentWrong() throws Exception {
        Path file = folder.resolve("summary.md");
        Reports.writeSummary(Variation.of(oneOfEach()), file);
        assertEquals(
                """
                ### ✗ trial: Of 6 tests, 1 is invalid, 1 crashed, 1 was not run, and 3 are valid, but 1 of them misses an expectation, and 1 of them is undecided.

                Does it hold?

                |   | test | status | limits | why |
                | --- | --- | --- | --- | --- |
                | ▲ | slow | valid | ✗ stable-latency.max \\< 2 s: 2,140 ms, 7 % above |  |
                """,
                Files.readString(file).lines().limit(7).map(line -> line + "\n").reduce("", String::concat));
    }

    @Test
    @Tag("long")
    void aThousandCellsFitIntoAComment() throws Exception {
        List<SampleCells> cells = IntStream.range(0, 1000)
                .mapToObj(i ->
                        SampleCells.cell("cell-" + i).expectValid().ended(CellStatus.INVALID, 1, "Lost ".repeat(1000)))
                .toList();
        Path file = folder.resolve("summary.md");
        Reports.writeSummary(Variation.of(run("Does it hold?", cells, 1000)), file);
        String text = Files.readString(file);
        assertTrue(text.length() < 65_536, "characters: " + text.length());
        assertTrue(text.contains("And 950 tests more, in the report."), text);
        assertFalse(text.contains("cell-50 "), text);
    }
}
