package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.PackedStore;
import dev.glomers.runner.archive.PackedStore.PackedPage;
import dev.glomers.runner.report.serve.ArchiveServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/**
 * The bench's picture of a run as the archive packs it, from a file and behind the policy that {@code glomers serve}
 * has for what harnesses left.
 */
@NeedsChromium
final class SpacetimeInBrowserIT {
    private static final List<String> INVALID = List.of(
            "test -w txn-rw-register --program txn-rw-register --node-count 2 --concurrency 4n --rate 50 --time-limit 5 --seed 1"
                    .split(" "));

    /** A node that sends each value once to every other node. */
    private static final String ONCE = """
        #!/usr/bin/env python3
        import json, sys
        seen = []
        def send(dest, body):
            print(json.dumps({"src": name, "dest": dest, "body": body}), flush=True)
        for line in sys.stdin:
            request = json.loads(line)
            body = request["body"]
            answer = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
            if body["type"] == "init":
                name, others = body["node_id"], [each for each in body["node_ids"] if each != body["node_id"]]
            elif body["type"] == "gossip":
                seen.append(body["value"])
                continue
            elif body["type"] == "broadcast":
                seen.append(body["message"])
                for other in others:
                    send(other, {"type": "gossip", "value": body["message"]})
            elif body["type"] == "read":
                answer["messages"] = seen
            send(request["src"], answer)
        """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void itOpensAtWhatIsBlamedAndTellsWhatACauseIs() throws IOException, InterruptedException {
        Bench.run(INVALID, folder, new PrintStream(OutputStream.nullOutputStream()));
        Path page = Files.createDirectories(folder.resolve("trial/run/cells/a/store"))
                .resolve("spacetime.html");
        Files.copy(folder.resolve("store/latest/spacetime.html"), page);
        PackedStore.pack(page.resolveSibling(""));
        assertTrue(PackedPage.is(page));
        try (ArchiveServer server = new ArchiveServer(Archive.open(folder), 0);
                Browser browser = Browser.start()) {
            look(browser, page.toUri());
            assertEquals(List.of(), browser.requestsThatLeft());
            // An earlier release has written another script.
            Files.writeString(
                    page,
                    Files.readString(folder.resolve("store/latest/spacetime.html"))
                            .replace("use strict", "old"));
            PackedStore.pack(page.resolveSibling(""));
            look(browser, server.address().resolve("trial/run/cells/a/store/spacetime.html"));
            for (String scheme : Browser.SCHEMES) {
                browser.system(scheme).open(page, 390).picture("spacetime-narrow-" + scheme);
                browser.open(page, 1280).picture("spacetime-" + scheme);
            }
        }
    }

    @Test
    void itFollowsALostValueToWhereItGotStuck() throws IOException, InterruptedException {
        Path node = folder.resolve("once.py");
        Files.writeString(node, ONCE);
        assertTrue(node.toFile().setExecutable(true));
        String test =
                "test -w broadcast --node-count 7 --rate 20 --time-limit 5 --nemesis partition --nemesis-interval 1"
                        + " --seed 1 --latency 20 --bin " + node;
        Bench.run(List.of(test.split(" ")), folder, new PrintStream(OutputStream.nullOutputStream()));
        Path page = folder.resolve("store/latest/spacetime.html");
        try (Browser browser = Browser.start()) {
            for (String scheme : Browser.SCHEMES) {
                browser.system(scheme)
                        .open(page, 1280)
                        .await("a story", () -> !browser.texts(".found li").isEmpty());
                browser.picture("spacetime-value-" + scheme);
            }
            String steps = String.join("\n", browser.texts(".found li"));
            assertTrue(steps.contains(" acknowledged it at ") && steps.contains(" (lost: n"), steps);
            assertEquals("Show all messages", browser.the(".found > button").getText());
            long few = (Long) browser.script("return messages.filter(each => each.shown).length");
            browser.the("body").sendKeys(Keys.ESCAPE);
            browser.await(
                    "all messages",
                    () -> browser.the(".found > button").getText().startsWith("Follow "));
            long all = (Long) browser.script("return messages.filter(each => each.shown).length");
            assertTrue(few > 0 && few < all, few + " of " + all);
            assertEquals(
                    true,
                    browser.script("return folded('12 '.repeat(400), 20).every(line => line.length <= 20)"),
                    "a long read stays within its lane");
            showsTheLostMessageOnAPhone(browser, page);
            keepsItsMoment(browser);
            findsALabel(browser);
            assertEquals(List.of(), browser.console());
        }
    }

    private static void showsTheLostMessageOnAPhone(Browser browser, Path page) {
        browser.open(URI.create(page.toUri() + "?test=my+test&theme=dark#value"), 390);
        assertEquals(true, browser.script("""
            look();
            const lost = story.steps.find(step => step.isStuck).item, {from, to} = ends(lost);
            return [from, to].every(({x, y}) => x > LEFT && x < seen.width && y > HEAD && y < seen.height)
              && Math.abs(to.x - laneX(lost.b)) <= LOST_GAP"""));
        assertEquals("‹ my test", browser.the("h1 a").getText());
        assertEquals("rgba(13, 17, 23, 1)", browser.the("body").getCssValue("background-color"));
        WebElement step = browser.all(".found li button").get(1);
        String words = step.getText();
        step.sendKeys(Keys.ENTER);
        assertEquals(words, browser.focused().getText());
    }

    private static void keepsItsMoment(Browser browser) throws InterruptedException {
        String isAtThreeSeconds =
                "return Math.abs(rowTimes[Math.round((view.scrollTop + view.clientHeight * ANCHOR - HEAD) / ROW - 0.8)] - 3e9) < 3e8";
        browser.the("#time").sendKeys(Keys.chord(Keys.CONTROL, "a"), "3", Keys.ENTER);
        assertEquals(true, browser.script("""
            draw();
            const pixels = pen.getImageData(1, 0, 1, canvas.height).data;
            const colourAt = y => "#" + [0, 1, 2].map(part => pixels[4 * y + part].toString(16).padStart(2, "0")).join("");
            return Array.from({length: canvas.height}, (_, y) => colourAt(y)).includes(colours.value)"""), "a mark at that time");
        assertEquals(true, browser.script(isAtThreeSeconds));
        browser.the("#type option[value='=gossip']").click();
        assertEquals(true, browser.script(isAtThreeSeconds));
        assertTrue(browser.address().contains("#t=3&type=gossip"), browser.address());
        browser.script("history.back(); return true");
        browser.await("all types", () -> "".equals(browser.the("#type").getDomProperty("value")));
        assertEquals(true, browser.script(isAtThreeSeconds));
    }

    private static void findsALabel(Browser browser) {
        browser.the("#text").sendKeys("gossip value=40");
        assertTrue(
                browser.the("#matches").getText().matches("\\d of 6"),
                browser.the("#matches").getText());
        assertEquals(true, browser.script("look(); return isInView(matches[match])"));
    }

    private static void look(Browser browser, URI address) throws InterruptedException {
        browser.open(address, 1280);
        browser.await("the checker's words", () -> !browser.texts(".found p").isEmpty());
        assertTrue(
                browser.texts(".found p").get(0).startsWith("G-single-item-realtime: "),
                () -> browser.texts(".found p").toString());
        assertTrue(browser.the(".found nav").getText().contains("1 of "), "the first op");
        browser.the("body").sendKeys("n");
        browser.await("the next op", () -> browser.the(".found nav").getText().contains("2 of "));
        browser.the("#text").sendKeys("txn_ok", Keys.ESCAPE);
        assertEquals("", browser.the("#text").getDomProperty("value"), "Esc shows all again");
        assertEquals(List.of(), browser.console());
    }
}
