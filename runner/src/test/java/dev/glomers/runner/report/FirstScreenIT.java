package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Schemas;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the reports of real runs show first. */
final class FirstScreenIT {
    @TempDir
    private Path results = Path.of("");

    private Printed glomers(String... arguments) {
        Printed printed = Printed.by(Stream.concat(Stream.of(arguments), Stream.of("--results", results.toString()))
                .toList());
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed;
    }

    private Path run() {
        return Archive.open(results).runs().get(0);
    }

    private String read(String file) throws IOException {
        return Files.readString(run().resolve(file));
    }

    private static void assertFinds(String regex, String text) {
        assertTrue(Pattern.compile(regex).matcher(text).find(), () -> regex + " is not in " + text);
    }

    @Test
    @Tag("long")
    void anExpectedLossIsShownAsALoss() throws IOException {
        Printed printed = glomers(
                "run",
                "src/test/resources/verdicts/expected-loss-reads-as-pass/losses.yaml",
                "--seed",
                "7",
                "--engine",
                "simulator");
        String markdown = read("report.md");

        for (String text : List.of(printed.out(), markdown.substring(0, markdown.indexOf("![")), read("report.html"))) {
            assertFinds("once\\S*: 2 of 2 tests are invalid, as expected\\..* (lost|never)", text);
        }
        assertFinds("2/2 +invalid, as expected", printed.out());
        assertFinds(
                "<use href=\"#" + MarkStyle.Shape.RED_CROSS.id() + "\" x=\"[\\d.]+%", read("report-1-lost-count.svg"));
        assertFinds("2 are invalid, as expected", Files.readString(results.resolve(ArchiveReport.FILE)));
    }

    @Test
    void theReportSaysWhatWasTestedAndThatRingsStopThreeNodesOfRaft(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("raft.yaml"), """
                question: What stops Raft?
                workload: lin-kv
                node: {program: lin-kv, args: {strategy: raft}}
                options: {rate: 25, time-limit: 15, nemesis: partition, nemesis-interval: 3, concurrency: 2n, latency: 10}
                matrix: {node-count: [3, 5]}
                seeds: 1..6
                """);
        glomers("run", file.toString(), "--engine", "simulator");
        String markdown = read("report.md");

        assertFinds("raft.*25 requests.*15 s.*every 3 s.*3 or 5 nodes.*same 6 seeds.*simulator", markdown);
        assertSomePageShowsAnOutageInARing();

        // An older archive gets the impacts from its stores, and keeps them without the stores.
        for (CellRecord cell : Archive.read(run()).cells()) {
            Path detail = Archive.cellFolder(run(), cell.id()).resolve("detail.json");
            Files.writeString(
                    detail, Schemas.asSchema1(Files.readString(detail)).replaceFirst("\"impacts\":\\[.*?}],", ""));
            assertEquals(
                    List.of(), Archive.detail(run(), cell.id()).orElseThrow().impacts());
        }
        String name = "raft/" + run().getFileName();
        glomers("report", name);
        glomers("clean", "--stores", "--yes", name);
        glomers("report", name);
        assertEquals(markdown, read("report.md"));
        assertSomePageShowsAnOutageInARing();
    }

    private void assertSomePageShowsAnOutageInARing() throws IOException {
        StringBuilder pages = new StringBuilder();
        for (CellRecord cell : Archive.read(run()).cells()) {
            pages.append(read("cells/" + cell.id() + "/cell.html"));
        }
        assertFinds("partition: ring</th>.*<td>no</td><td>[\\d.]+ s", pages.toString());
    }
}
