package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.serve.ArchiveServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;

/** Walks over every kind of page in two browsers, as files and under {@code glomers serve}. */
@NeedsChromium
final class PagesIT {
    private static final List<String> KINDS = List.of(
            "index.html",
            "comparison.html",
            "designs/report.html",
            "designs/cell.html",
            "failure/report.html",
            "failure/cell.html",
            "failure/spacetime.html",
            "matrix/report.html",
            "matrix/cell.html",
            "course/report.html",
            "course/node.html",
            "hunted/report.html");

    private static SampleArchive sample;

    @BeforeAll
    static void writeTheArchive(@TempDir Path directory) throws IOException {
        sample = SampleArchive.writeIn(directory);
    }

    @Test
    void inChromium() throws IOException {
        try (Browser chromium = Browser.start()) {
            check(chromium);
        }
    }

    @Tag("long")
    @Tag("release")
    @Test
    void inFirefox(@TempDir Path home) throws IOException {
        assumeTrue(Firefox.PROGRAM.isPresent(), "Firefox is missing; on Debian: apt-get install firefox-esr");
        try (Firefox firefox = new Firefox(home)) {
            check(firefox);
        }
    }

    private static void check(Tab tab) throws IOException {
        URI files = sample.archive().folder().toUri();
        String matrix = "matrix/" + sample.matrix().getFileName() + "/";
        String comparison = "./?base=%s&run=%s".formatted(sample.designs().toArray());
        try (ArchiveServer server = new ArchiveServer(sample.archive(), 0)) {
            assertAll(
                    // The published report has no links to the pages of its tests, and no page links to the one that
                    // has them.
                    () -> assertSound(new Walk(tab, files).from(matrix + "report-with-cells.html?theme=dark")),
                    () -> assertSound(new Walk(tab, server.address()).from("designs/", comparison)),
                    () -> backRestoresEachChoice(tab, files.resolve(matrix + "report-with-cells.html")),
                    () -> backRestoresEachChoice(
                            tab, server.address().resolve(sample.designs().get(0) + "/report.html")),
                    () -> exploreWorksTwiceAndTakesTheFocus(tab, files.resolve(matrix + "report.html")),
                    () -> aTestWithoutAPageHasItsCommand(tab, files.resolve(matrix + "report.html")));
        }
    }

    private static void assertSound(Walk walk) {
        assertEquals("", String.join("\n", walk.problems()));
        assertTrue(walk.kinds().containsAll(KINDS), () -> "The links lead only to " + walk.kinds());
    }

    private static String view(Tab tab) {
        return Walk.call(tab, "controlsAndView()").get(0);
    }

    private static void pressOn(Tab tab, String selector, CharSequence keys) {
        Walk.call(tab, "moveFocus(`" + selector + "`)");
        tab.press(keys);
    }

    /** A browser refuses scripts while it changes pages. */
    private static void awaitAcrossPages(Tab tab, String what, BooleanSupplier holds) throws InterruptedException {
        tab.await(what, () -> {
            try {
                return holds.getAsBoolean();
            } catch (WebDriverException betweenPages) {
                return false;
            }
        });
    }

    private static void backRestoresEachChoice(Tab tab, URI report) throws InterruptedException {
        List<Runnable> choices = List.of(
                () -> pressOn(tab, ".finding footer a", Keys.ENTER),
                () -> Walk.call(tab, "choose('.explorer [name=metric]', 'op-latency.max')"),
                () -> pressOn(tab, "#table-controls [type=search]", "nemesis=partition"),
                () -> pressOn(tab, "#table [data-column=msgs-per-op]", Keys.ENTER),
                () -> Walk.call(tab, "all('.columns input').at(-1).click()"));
        List<String> views = new ArrayList<>(List.of(view(tab.open(report, 1280))));
        for (Runnable choice : choices) {
            choice.run();
            assertNotEquals(views.get(views.size() - 1), view(tab));
            views.add(view(tab));
        }
        String shared = tab.evaluate("location.href");

        pressOn(tab, "#table a[href*='cell.html']", Keys.ENTER);
        awaitAcrossPages(
                tab, "the test's page", () -> tab.evaluate("location.pathname").endsWith("/cell.html"));
        for (int step = views.size() - 1; step >= 0; step--) {
            go(tab, -1, views.get(step));
        }
        go(tab, 1, views.get(1));

        tab.open(URI.create("about:blank"), 1280).open(URI.create(shared), 1280);
        assertEquals(views.get(views.size() - 1), view(tab), "the shared address");
        assertEquals(List.of(), tab.console());
    }

    private static void go(Tab tab, int steps, String expected) throws InterruptedException {
        String before = tab.evaluate("location.href");
        tab.evaluate("setTimeout(() => history.go(" + steps + "))");
        awaitAcrossPages(
                tab,
                "another address than " + before,
                () -> tab.evaluate("location.href !== `" + before + "` && document.readyState")
                        .equals("complete"));
        assertEquals(expected, view(tab));
    }

    private static void exploreWorksTwiceAndTakesTheFocus(Tab tab, URI report) {
        tab.open(report, Walk.PHONE);
        for (int click = 1; click <= 2; click++) {
            pressOn(tab, ".finding footer a", Keys.ENTER);
            assertEquals(List.of("true"), Walk.call(tab, "isInView('.explorer')"), "after click " + click);
            tab.press(Keys.TAB);
            assertEquals("case", tab.evaluate("document.activeElement.name"), "the focus after click " + click);
        }
    }

    private static void aTestWithoutAPageHasItsCommand(Tab tab, URI report) throws InterruptedException {
        CellRecord first = Archive.read(sample.matrix()).cells().get(0);
        long seed = Archive.read(sample.matrix()).manifest().seed();
        pressOn(tab.open(URI.create("about:blank"), Walk.PHONE).open(report, Walk.PHONE), "#table a", Keys.ENTER);

        String command = tab.evaluate("document.querySelector('dialog[open] .command')?.textContent");
        assertTrue(
                command.contains("glomers run ") && command.contains(first.id()) && command.contains("--seed " + seed),
                command);
        tab.press(Keys.ESCAPE);
        tab.await("the closed dialog", () -> tab.evaluate("location.hash").isEmpty());
        assertEquals("#c0", tab.evaluate("document.activeElement.hash"), "the focus is where it came from");
    }
}
