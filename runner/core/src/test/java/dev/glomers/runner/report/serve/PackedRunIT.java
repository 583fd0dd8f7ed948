package dev.glomers.runner.report.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.PageLinks;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run whose cells are packed, as {@code runner/bin/publish} packs them. */
final class PackedRunIT {
    @TempDir
    private Path results = Path.of("");

    private Path run = Path.of("");
    private List<CellRecord> cells = List.of();

    @BeforeEach
    void packARun() {
        List<SampleCells> samples = List.of(
                SampleCells.cell("a").with(Metric.MSGS_PER_OP, 1),
                SampleCells.cell("b").with(Metric.MSGS_PER_OP, 2));
        run = SampleRuns.write(Archive.open(results), "trial", "Does it hold?", samples, 2);
        cells = Archive.read(run).cells();
        String zip = run.resolve(PackedCells.FILE).toString();
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        assertEquals(0, jar.run(System.out, System.err, "-cMf", zip, "-C", run.toString(), "cells"));
        Removal.remove(run.resolve("cells"));
    }

    @Test
    void itHasTheSameCellsAndCannotBeResumed() {
        assertEquals(cells, Archive.read(run).cells());
        assertTrue(Archive.isCell(Archive.cellFolder(run, "a")));
        assertFalse(Archive.isCell(Archive.cellFolder(run, "c")));
        assertFalse(Archive.isUnfinished(run, Archive.manifest(run)));
        assertThrows(
                ArchiveException.class,
                () -> RunWriter.resume(run, new RunManifest.Resumption(Instant.EPOCH, List.of())));
    }

    @Test
    void itsOwnReportsLinkToNoCellAndAreNotWrittenAgain() throws IOException {
        Reports.write(Archive.read(run));
        List<Path> published = List.of(run.resolve("report.html"), run.resolve("report.md"));
        assertTrue(Files.readString(published.get(0)).contains("\"page\":[0,0]"), "scripts make links, too");
        for (Path report : published) {
            assertTrue(PageLinks.of(report).stream().noneMatch(link -> link.startsWith(run.resolve("cells"))));
            Files.writeString(report, "of an earlier template");
        }

        Path withCells = Reports.write(Archive.read(run));

        assertTrue(Files.readString(withCells).contains("\"page\":[1,1]"));
        for (Path report : published) {
            assertEquals("of an earlier template", Files.readString(report));
        }
    }

    @Test
    void aServerRendersWhatAReportWritesAndLeavesNoFile() throws IOException {
        Path report = Reports.write(Archive.read(run));
        ArchiveReport.write(Archive.open(results));
        Path page = run.resolve("cells/a/cell.html");
        String written = Files.readString(page);
        Set<Path> links = PageLinks.of(page);
        assertTrue(links.containsAll(List.of(report, page.resolveSibling("cell.json"))), links::toString);
        links.forEach(link -> assertTrue(Files.exists(link), link::toString));
        List<Path> rendered = List.of(report, run.resolve("cells"), run.resolve("report-files"));
        rendered.forEach(Removal::remove);

        try (ArchiveServer server = new ArchiveServer(Archive.open(results), 0)) {
            assertEquals(written, ask(server, page).body());
            assertTrue(ask(server, run.resolve("report.html")).body().contains("\"page\":[1,1]"));
            for (Path link : links) {
                assertEquals(200, ask(server, link).status(), link::toString);
            }
            for (String wrong :
                    List.of("cells/c/cell.html", "cell.html", "cells/a/%00", "cells/b/%2e%2e/a/cell.json")) {
                assertEquals(404, ask(server, run.resolve(wrong)).status(), wrong);
            }
        }
        assertFalse(rendered.stream().anyMatch(Files::exists));
    }

    private Asked ask(ArchiveServer server, Path file) throws IOException {
        return Asked.reader(server.address(), "/" + results.relativize(file));
    }

    @Test
    void aDamagedZipIsNamed() throws IOException {
        Path zip = Files.writeString(run.resolve(PackedCells.FILE), "truncated");

        ArchiveException error = assertThrows(ArchiveException.class, () -> Archive.read(run));

        assertTrue(String.valueOf(error.getMessage()).startsWith(zip + ": "), error::getMessage);
    }
}
