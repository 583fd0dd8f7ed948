package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.serve.ArchiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only a browser tells: whether a page reloads itself, and whether the policies let our scripts run. */
@NeedsChromium
final class ServerInBrowserIT {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void aRunIsWatchedUntilItHasAReport() throws IOException, InterruptedException {
        Archive archive = Archive.open(folder);
        List<SampleCells> cells = List.of(SampleCells.cell("a"), SampleCells.cell("b"));
        RunWriter writer = archive.startRun(SampleRuns.manifest(
                "trial",
                "Does it hold?",
                cells.stream().map(SampleCells::planned).toList()));
        String run = "trial/" + writer.manifest().runId() + "/";
        try (ArchiveServer server = new ArchiveServer(archive, 0);
                Browser browser = Browser.start()) {
            browser.open(server.address().resolve(run), 390);
            browser.await("no cell", () -> headline(browser).equals("0 of 2 tests have ended."));
            writer.writeCell(cells.get(0).record());
            browser.await("a cell", () -> headline(browser).equals("1 of 2 tests have ended."));
            writer.writeCell(cells.get(1).record());
            writer.writeEnd(SampleCells.START.plusSeconds(9));
            Reports.write(Archive.read(writer.directory()));
            writer.release();
            browser.await("the report", () -> headline(browser).equals("Read the report"));

            browser.the(".headline a").click();
            browser.await("its table", () -> browser.all("#table tbody tr").size() == 2);
            assertTrue(browser.address().endsWith(run + "report.html"), browser.address());
            assertEquals(List.of(), browser.console());
        }
    }

    /** In one step, since the page is drawn anew meanwhile. */
    private static String headline(Browser browser) {
        return String.valueOf(browser.script("return document.querySelector('.headline')?.textContent ?? ''"));
    }
}
