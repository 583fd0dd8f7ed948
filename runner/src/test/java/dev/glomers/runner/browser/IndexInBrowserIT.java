package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.serve.ArchiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

@NeedsChromium
@Tag("long")
final class IndexInBrowserIT {
    private static final String OLDER = "broadcast/20261123T103000Z";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void twoSelectedRunsGiveACommandInAFileAndTheirComparisonOnAServer() throws IOException, InterruptedException {
        Archive archive = Archive.open(directory.resolve("my results"));
        Reports.write(Archive.read(SampleRuns.broadcast(archive)));
        Reports.write(Archive.read(SampleRuns.broadcast(archive)));
        // No run can be compared with this one, so it gets no checkbox.
        SampleRuns.write(archive, "broadcast", "?", List.of(SampleCells.cell("other")), 1);
        try (ArchiveServer server = new ArchiveServer(archive, 0);
                Browser browser = Browser.start()) {
            browser.open(ArchiveReport.write(archive), 390);
            browser.all(".runs input").forEach(box -> box.sendKeys(Keys.SPACE));
            assertEquals(
                    List.of("glomers compare %s %s-2 --results '%s/' --output compare.html"
                            .formatted(OLDER, OLDER, archive.folder())),
                    browser.texts("#picked pre"));
            assertTrue(browser.the(".answer").getText().contains("glomers serve"));
            assertEquals(true, browser.script("""
                const words = [...document.querySelectorAll("#picked pre span")];
                return words.length > 4 && words.every(word => word.getClientRects().length === 1)"""));
            browser.picture("index-selected");

            browser.open(server.address(), 1280);
            browser.all(".runs input").forEach(box -> box.sendKeys(Keys.SPACE));
            browser.the("#picked a").click();
            browser.await("the comparison", () -> browser.title().equals("broadcast: runs compared"));
            browser.script("history.back(); return true");
            browser.await("the selection", () -> browser.all("#picked a").size() == 1);
            assertEquals(2, browser.all(".runs input:checked").size());
            browser.the("#picked a").click();
            browser.await("the comparison", () -> browser.title().equals("broadcast: runs compared"));
            browser.the("details summary").click();
            browser.all("details .tables p:last-of-type a").get(0).click();
            browser.await("the cell's page", () -> browser.address().endsWith("/cell.html"));
            assertTrue(browser.address().contains(OLDER + "-2/cells/"), browser.address());
            assertEquals(List.of(), browser.console());
        }
    }
}
