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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
final class FaultGridIT {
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

    private static final Pattern LINK = Pattern.compile("\\[([^]]*)]\\(cells/[^)]*\\)");

    @TempDir
    private Path directory = Path.of("");

    private Path run(String experiment) throws IOException {
        Path file = Files.writeString(directory.resolve("x.yaml"), experiment);
        Path results = directory.resolve("results");
        Printed printed = Printed.by("run", file.toString(), "--engine", "embedded", "--results", results.toString());
        assertEquals(1, printed.exitCode(), printed::toString);
        return Archive.open(results).runs().get(0);
    }

    /** The rows of the grid, without links and the names of the programs. */
    private static List<String> grid(String markdown) {
        return markdown.lines()
                .dropWhile(line -> !line.startsWith("| design |"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("| ---"))
                .map(line -> LINK.matcher(line).replaceAll("$1").replaceAll("<br>[^|]*", " "))
                .toList();
    }

    @Test
    void manyCasesThatVaryOnlyTheNemesisShareAGridInPlaceOfTheirCharts() throws IOException {
        Path run = run(TWO_CASES + MORE_CASES);
        String markdown = Files.readString(run.resolve("report.md"));

        assertEquals(
                List.of(
                        "| design | none | duplicate | slow |",
                        "| **known** | ✓ passes | ⊗ wrong-sum | – |",
                        "| **rivals, totals** | ✓ passes | ✓ passes | – |",
                        "| **rivals, naive** | ✓ passes | ✗ invalid, not as expected | – |",
                        "| **hoped** | ✓ passes | ▲ valid, not as expected | – |",
                        "| **slowed** | ✓ passes | – | ✓ passes |",
                        "| **plain** | ✓ passes | ✓ passes | – |"),
                grid(markdown));
        assertTrue(markdown.contains("\n## sizes\n") && markdown.contains("\n## rivals\n"), markdown);
        assertFalse(markdown.contains("\n## known\n"), markdown);
        String page = Files.readString(run.resolve("report.html"));
        assertTrue(page.contains("<a class=\"chip expected\" href=\"cells/known,nemesis=duplicate/cell.html\">"));
        assertTrue(page.contains("<h2>sizes "), "the case with two axes has its own table");
        assertFalse(page.contains("<ol class=\"cases\">"), "cards would repeat its table");
    }

    @Test
    void fewCasesAlsoKeepTheirCharts() throws IOException {
        String markdown = Files.readString(run(TWO_CASES).resolve("report.md"));

        assertEquals(4, grid(markdown).size(), markdown);
        assertTrue(markdown.contains("\n## known\n"), markdown);
    }

    @Test
    void aRowNamesTheArgumentsOnWhichItsVerdictsDepend() throws IOException {
        Path run = run(
                TWO_CASES + MORE_CASES
                        + "  - {name: stored, workload: broadcast, node: {program: broadcast, args: {strategy: gossip, keep-in: storage}}}");

        for (String file : List.of("report.md", "report.html")) {
            assertTrue(Files.readString(run.resolve(file)).contains("broadcast (gossip) with keep-in: storage"), file);
        }
        assertTrue(Printed.by("show", run.toString()).out().contains("stored has keep-in: storage."));
    }
}
