package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.SampleDetails;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.compare.ComparisonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What a report is to somebody without a mouse, without eyes, or with paper. */
@NeedsChromium
final class KeyboardIT {
    @TempDir
    private static Path folder = Path.of("");

    private static Path report = Path.of("");
    private static Path comparison = Path.of("");
    private static Path cellPage = Path.of("");
    private static Browser browser;

    @BeforeAll
    static void writeReportsAndStartTheBrowser() throws IOException {
        Archive archive = Archive.open(folder);
        Path broadcast = SampleRuns.broadcast(archive);
        String first = Archive.read(broadcast).cells().get(0).id();
        Archive.addDetail(broadcast, first, SampleDetails.valid());
        cellPage = Archive.cellFolder(broadcast, first).resolve("cell.html");
        report = Reports.write(Archive.read(broadcast));
        Path again = SampleRuns.broadcast(archive);
        for (CellRecord cell : Archive.read(again).cells()) {
            Path file = Archive.cellFolder(again, cell.id()).resolve("cell.json");
            if (cell.status() == CellStatus.VALID) {
                Files.writeString(file, Files.readString(file).replaceFirst("(\"msgs-per-op\" : )", "$11"));
            }
        }
        ComparisonReport compared = ComparisonReport.of(
                Archive.read(broadcast), "base", List.of(Archive.read(again)), Metric.key(), OptionalDouble.empty());
        comparison = folder.resolve("comparison.html");
        Files.writeString(comparison, compared.as(ComparisonReport.Format.HTML));
        browser = Browser.start();
    }

    @AfterAll
    static void stopTheBrowser() {
        browser.close();
    }

    @AfterEach
    void nothingLeftThePageAndNothingWentWrongInIt() {
        assertEquals(List.of(), browser.console(), "said on the console");
        assertEquals(List.of(), browser.requestsThatLeft(), "requests that left the page");
    }

    /** Whether whoever looks can see where the focus is. */
    private static boolean focusIsVisible() {
        return (Boolean) browser.script("const style = getComputedStyle(document.activeElement);"
                + "return style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0");
    }

    private static String focused(String property) {
        return String.valueOf(browser.script("return document.activeElement." + property));
    }

    /** Goes on by the tab key until this selector has the focus. Twenty presses take no longer than a single one. */
    private static void tabTo(String selector) {
        browser.script("came = false;"
                + "look = () => { came ||= document.activeElement.matches(\"" + selector + "\"); };"
                + "stay = event => { if (came && event.key === 'Tab') event.preventDefault(); };"
                + "document.addEventListener('focusin', look);"
                + "document.addEventListener('keydown', stay, true);"
                + "return true;");
        boolean came = false;
        for (int presses = 0; presses < 200 && !came; presses += 20) {
            browser.focused().sendKeys(Keys.TAB.toString().repeat(20));
            came = (Boolean) browser.script("return came");
        }
        browser.script("document.removeEventListener('focusin', look);"
                + "document.removeEventListener('keydown', stay, true);"
                + "return true;");
        assertTrue(came, () -> "the tab key never comes to " + selector);
        assertTrue(focusIsVisible(), selector + " has the focus, and nobody can see it");
    }

    @Test
    void theFirstTabOffersToSkipToTheTable() {
        browser.open(report, 1280);
        browser.focused().sendKeys(Keys.TAB);
        assertEquals("skip", focused("className"));
        browser.focused().sendKeys(Keys.ENTER);
        assertEquals("tests", focused("id"));
    }

    @Test
    void theTableIsSortedFilteredAndItsColumnsChosenByKeysAlone() {
        browser.open(report, 1280);
        tabTo("#table-controls input[type=search]");
        browser.focused().sendKeys("star");
        assertEquals("8 of 32 tests", browser.the("#row-count").getText());
        tabTo(".columns summary");
        browser.focused().sendKeys(Keys.ENTER);
        tabTo(".columns input[type=checkbox]");
        int before = browser.all("#table thead th").size();
        browser.focused().sendKeys(Keys.SPACE);
        assertEquals(1, Math.abs(before - browser.all("#table thead th").size()), "one column came or went");
        browser.focused().sendKeys(Keys.ESCAPE);
        assertEquals("summary", focused("tagName.toLowerCase()"), "the focus is where it came from");
        tabTo("#table button[data-column='msgs-per-op']");
        browser.focused().sendKeys(Keys.ENTER);
        assertEquals("ascending", sorting());
        browser.focused().sendKeys(Keys.ENTER);
        assertEquals("descending", sorting(), "the focus stayed on the column");
    }

    private static String sorting() {
        return String.valueOf(browser.script("return document.querySelector("
                + "\"#table button[data-column='msgs-per-op']\").closest('th').getAttribute('aria-sort')"));
    }

    @Test
    void theThemeAndTheTestsAreReachedByKeysAlone() throws InterruptedException {
        browser.open(report, 1280);
        tabTo("#theme");
        browser.focused().sendKeys(Keys.SPACE);
        assertEquals("theme: light", browser.the("#theme").getText());
        tabTo("#table a[href$='cell.html']");
        browser.focused().sendKeys(Keys.ENTER);
        browser.await("the cell's page", () -> browser.address().endsWith("/cell.html"));
    }

    @Test
    void theMarksOfAChartAreReadOneAfterTheOther() {
        browser.open(comparison, 1280);
        tabTo(".panels");
        String first = browser.the(".tip").getText();
        assertFalse(first.isEmpty());
        browser.focused().sendKeys(Keys.ARROW_RIGHT);
        assertNotEquals(first, browser.the(".tip").getText());
        browser.focused().sendKeys(Keys.ESCAPE);
        assertFalse(browser.the(".tip").isDisplayed());
    }

    @Test
    void aDotIsReadAndOpenedByKeysAlone() throws InterruptedException {
        browser.open(report, 1280);
        tabTo(".explorer a");
        String first = browser.the(".explorer [role=status]").getText();
        assertTrue(first.contains("flood"), first);
        browser.focused().sendKeys(Keys.ARROW_RIGHT);
        assertNotEquals(first, browser.the(".explorer [role=status]").getText());
        browser.focused().sendKeys(Keys.HOME);
        browser.focused().sendKeys(Keys.ENTER);
        browser.await("the cell's page", () -> browser.address().endsWith("flood/cell.html"));
    }

    @Test
    void aKeyOfALegendHidesItsMarksAndShowsThemAgain() {
        browser.open(cellPage, 1280);
        tabTo(".keys [role=button]");
        int before = seen();
        browser.focused().sendKeys(Keys.SPACE);
        assertEquals("false", focused("getAttribute('aria-pressed')"));
        assertTrue(seen() < before, "marks that are hidden");
        browser.focused().sendKeys(Keys.ENTER);
        assertEquals(before, seen());
    }

    private static int seen() {
        return ((Long) browser.script("return [...document.querySelectorAll('.plot [data-s] > *')]"
                        + ".filter(mark => mark.getClientRects().length).length"))
                .intValue();
    }

    @Test
    void onPaperEverythingIsDarkOnLightWhateverTheTheme() {
        browser.system("dark");
        List<String> papers = new ArrayList<>();
        for (Path page : List.of(report, comparison)) {
            browser.open(page, 1280);
            browser.medium("print");
            papers.add(String.valueOf(browser.script("return getComputedStyle(document.body).backgroundColor")));
            assertFalse(
                    (Boolean) browser.script("return [...document.querySelectorAll('button, .controls')]"
                            + ".some(control => control.checkVisibility() && !control.closest('th'))"),
                    "buttons on paper");
            browser.medium("");
        }
        browser.system("light");
        assertEquals(List.of("rgb(255, 255, 255)", "rgb(255, 255, 255)"), papers);
    }
}
