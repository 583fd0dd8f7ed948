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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
final class FaultCasesIT {
    private static final String TWO_CASES = """
            question: What breaks?
            workload: g-counter
            options: {node-count: 3, rate: 40, time-limit: 6, nemesis-timing: regular}
            matrix: {nemesis: [none, duplicate]}
            cases:
              - {name: sizes, node: g-counter, matrix: {node-count: [2, 3]}}
              - name: known
                node: {program: g-counter, args: {strategy: naive}}
                expectations: {when: {nemesis: duplicate}, verdict: invalid, failure: wrong-sum}
              - {name: rivals, node: g-counter, matrix: {strategy: [totals, naive]}}
            """;

    private static final String MORE_CASES = """
              - {name: hoped, node: g-counter, expectations: {when: {nemesis: duplicate}, verdict: invalid}}
              - {name: slowed, node: g-counter, matrix: {nemesis: [none, slow]}, repeats: 2}
              - {name: plain, node: g-counter}
            """;

    @TempDir
    private Path directory = Path.of("");

    private Path run(String experiment) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), experiment);
        Path results = directory.resolve("results");
        Printed printed = Printed.by("run", file.toString(), "--engine", "simulator", "--results", results.toString());
        assertEquals(1, printed.exitCode(), printed::toString);
        return Archive.open(results).runs().get(0);
    }

    @Test
    void casesThatVaryOnlyTheNemesisShareOneFinding() throws IOException {
        Path run = run(TWO_CASES + MORE_CASES);
        String markdown = Files.readString(run.resolve("report.md"));

        assertEquals(
                List.of("## rivals", "## sizes", "## faults"),
                markdown.lines()
                        .filter(line -> line.matches("## (rivals|sizes|faults|known|plain)"))
                        .toList());
        assertTrue(markdown.contains("known fails in the only test, as expected."), markdown);
        assertTrue(markdown.contains("| share of requests served | no faults | duplicate | slow |"), markdown);
        assertTrue(markdown.contains("- **hoped, duplicate**: verdict is valid, expected invalid"), markdown);
        String page = Files.readString(run.resolve("report.html"));
        assertTrue(page.contains("<a href=\"cells/known,nemesis=duplicate/cell.html\">⊗"), page);
        assertFalse(page.contains("<ol class=\"cases\">"), "cards would repeat its table");
    }

    @Test
    void aSingleSuchCaseKeepsItsOwnFindings() throws IOException {
        assertTrue(Files.readString(run(TWO_CASES).resolve("report.md")).contains("\n## known\n"));
    }

    @Test
    void aNoteNamesTheArgumentsOnWhichTheVerdictsOfACaseDepend() throws IOException {
        Path run = run(
                TWO_CASES + MORE_CASES
                        + "  - {name: stored, workload: broadcast, node: {program: broadcast, args: {strategy: gossip, keep-in: storage}}}");

        for (String file : List.of("report.md", "report.html")) {
            assertTrue(Files.readString(run.resolve(file)).contains("stored has keep-in: storage."), file);
        }
    }
}
