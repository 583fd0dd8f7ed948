package dev.glomers.runner.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The site of the documentation, as {@code docs/site/build} makes it and GitHub Pages serves it. */
@NeedsChromium
@Tag("release")
final class SiteIT {
    private static final Path SITE = Path.of("../target/site").toAbsolutePath().normalize();
    private static final String BASE = "/glomers/";
    private static final int PHONE = 390;
    private static final int COULD_NOT_INSTALL = 3;
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    /**
     * What the browser made of a page.
     *
     * @param links the addresses that it leads to, whole
     * @param anchors where it can be entered
     * @param width of what it shows, in CSS pixels
     * @param complaints what was said on the console
     */
    private record Page(List<String> links, List<String> anchors, long width, List<String> complaints) {}

    private static final Map<String, Page> PAGES = new TreeMap<>();

    private static HttpServer server;
    private static Browser browser;

    @BeforeAll
    static void buildTheSiteAndOpenEachPage() throws IOException, InterruptedException {
        Path log = Files.createDirectories(Path.of("target")).resolve("site.log");
        int exitCode = new ProcessBuilder("../docs/site/build")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        String said = Files.readString(log);
        assumeTrue(exitCode != COULD_NOT_INSTALL || System.getenv("CI") != null, said);
        assertEquals(0, exitCode, said);

        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(BASE, SiteIT::answer);
        // For a page that names no icon, the browser asks for that of the host, which is outside the site.
        server.createContext("/favicon.ico", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        browser = Browser.start();
        try (Stream<Path> files = Files.walk(SITE)) {
            for (Path file : files.filter(SiteIT::isOfTheDocumentation).toList()) {
                String address = address(SITE.relativize(file).toString()).toString();
                browser.open(URI.create(address), PHONE);
                PAGES.put(
                        address,
                        new Page(
                                strings("[...document.querySelectorAll('a[href]')].map(link => link.href)"),
                                strings("[...document.querySelectorAll('[id]')].map(element => element.id)"),
                                (Long) browser.script("return document.documentElement.scrollWidth"),
                                browser.console()));
            }
        }
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
            server.stop(0);
        }
    }

    /** Reports have tests of their own. */
    private static boolean isOfTheDocumentation(Path file) {
        boolean isReport = SITE.relativize(file).getNameCount() > 2
                && file.startsWith(SITE.resolve("results"))
                && !file.startsWith(SITE.resolve("results/studies"));
        return file.toString().endsWith(".html") && !isReport && !file.endsWith("404.html");
    }

    private static void answer(HttpExchange exchange) throws IOException {
        Path file = file(exchange.getRequestURI());
        boolean isThere = Files.isRegularFile(file);
        byte[] body = isThere ? Files.readAllBytes(file) : "not found".getBytes(StandardCharsets.UTF_8);
        String ending = file.toString().replaceFirst(".*\\.", "");
        exchange.getResponseHeaders().set("Content-Type", TYPES.getOrDefault(ending, "application/octet-stream"));
        exchange.sendResponseHeaders(isThere ? 200 : 404, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static Path file(URI address) {
        String path = address.getPath().substring(BASE.length());
        return SITE.resolve(path.isEmpty() || path.endsWith("/") ? path + "index.html" : path);
    }

    private static URI address(String path) {
        return URI.create("http://localhost:" + server.getAddress().getPort() + BASE + path);
    }

    private static List<String> strings(String expression) {
        return ((List<?>) browser.script("return " + expression))
                .stream().map(String::valueOf).toList();
    }

    private static boolean leadsSomewhere(String link) {
        URI address = URI.create(link);
        Path file = file(address);
        Page page = PAGES.get(address(SITE.relativize(file).toString()).toString());
        String anchor = Objects.requireNonNullElse(address.getFragment(), "");
        // A report's script opens the test with this number, so no element has the id.
        boolean opensTest = file.endsWith("report.html") && anchor.matches("c[0-9]+");
        return Files.isRegularFile(file)
                && (anchor.isEmpty()
                        || opensTest
                        || page != null && page.anchors().contains(anchor));
    }

    @Test
    void everyLinkLeadsToAPageOrAHeadingThatIsThere() {
        String here = address("").toString();
        TreeSet<String> dead = new TreeSet<>();
        PAGES.forEach((address, page) -> page.links().stream()
                .filter(link -> link.startsWith("http://localhost"))
                .filter(link -> !link.startsWith(here) || !leadsSomewhere(link))
                .forEach(link -> dead.add(address + " -> " + link)));
        assertEquals(new TreeSet<>(), dead);
        assertTrue(PAGES.size() > 25, PAGES.keySet()::toString);
    }

    @Test
    void everyPageFitsOnAPhoneAndHasNothingToComplainAbout() {
        assertAll(PAGES.entrySet().stream().map(each -> () -> {
            Page page = each.getValue();
            assertEquals(List.of(), page.complaints(), each.getKey());
            assertTrue(page.width() <= PHONE, () -> each.getKey() + " is " + page.width() + " pixels wide");
        }));
    }

    @Test
    void nothingIsAskedOfOtherMachines() {
        browser.open(address(""), 1280);
        assertEquals(
                List.of(),
                browser.requestsThatLeft().stream()
                        .filter(request -> !request.startsWith("http://localhost"))
                        .toList());
    }

    @Test
    void theSearchLeadsToWhereAWordStands() throws InterruptedException, IOException {
        browser.system("light").open(address(""), 1280);
        browser.picture("site-light");
        browser.system("dark").open(address(""), PHONE).picture("site-phone-dark");

        browser.system("light").open(address(""), 1280);
        browser.the("#local-search button").click();
        browser.await("the search", () -> !browser.all("#localsearch-input").isEmpty());
        browser.the("#localsearch-input").sendKeys("stable latency");
        browser.await(
                "a find",
                () -> browser.texts(".VPLocalSearchBox .result").stream().anyMatch(find -> find.contains("Metrics")));
        browser.picture("site-search");
        browser.the("#localsearch-input").sendKeys(Keys.ENTER);
        browser.await("its page", () -> !browser.address().equals(address("").toString()));
        assertEquals(List.of(), browser.console());
    }

    @Test
    void theSidebarLeadsToTheEntriesOfHelp() {
        String faults = address("help/faults.html").toString();
        Page manual =
                Objects.requireNonNull(PAGES.get(address("docs/index.html").toString()));
        assertTrue(manual.links().contains(faults), manual.links()::toString);
        assertTrue(leadsSomewhere(faults + "#partition-one-way"));
    }

    @Test
    void sequencesAreDrawn() throws InterruptedException, IOException {
        browser.system("dark").open(address("node/examples/broadcast.html"), 1280);
        browser.await(
                "a diagram",
                () -> !browser.all(".language-mermaid svg .messageText").isEmpty());
        browser.picture("site-diagram");
        assertEquals(List.of(), browser.console());
    }

    @Test
    void thePublishedReportsOpenWithTheirCharts() throws InterruptedException {
        browser.open(address("results/"), 1280);
        browser.the(".vp-doc td + td a").click();
        browser.await("the report", () -> browser.address().endsWith("/report.html"));
        browser.await("its table", () -> !browser.all("#table tbody tr").isEmpty());
        String cell = strings("[document.querySelector('#table tbody a').href]").get(0);
        assertTrue(cell.endsWith("/cell.html") && leadsSomewhere(cell), cell);
        assertEquals(List.of(), browser.console());
    }
}
