package dev.glomers.runner.report.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HostileTexts;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.Reports;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ArchiveServerIT {
    @TempDir
    private Path folder = Path.of("");

    private Archive archive = Archive.open(folder);
    private ArchiveServer server;

    @BeforeEach
    void start() throws IOException {
        archive = Archive.open(folder.resolve("results"));
        server = new ArchiveServer(archive, 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Asked read(String path) throws IOException {
        return Asked.reader(server.address(), path);
    }

    private Path file(String path) throws IOException {
        Path file = archive.folder().resolve(path);
        Files.createDirectories(file.resolveSibling(""));
        return file;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/index.html", "/trial/", "/trial/console.txt", "/?base=a&run=b", "/nothing"})
    void aRequestWithoutTheTokenOfThisServerIsRefused(String path) throws IOException {
        Files.writeString(file("trial/console.txt"), "private");
        String token = server.address().getPath().replace("/", "");

        try (ArchiveServer other = new ArchiveServer(archive, 0)) {
            for (String root : List.of("/", other.address().getPath(), "/" + token.substring(0, 31) + "/")) {
                Asked answer = Asked.reader(server.address().resolve(root), path);

                assertEquals(403, answer.status(), root);
                assertTrue(answer.body().contains("Open the address that glomers serve has printed"), answer.body());
                assertFalse(answer.toString().contains(token), answer::toString);
            }
        }
    }

    @Test
    void redirectsAndLinksKeepTheTokenAndNoOtherSiteLearnsIt() throws IOException {
        Files.writeString(file("trial/a:b/n0.log"), "found");
        URI directory = server.address().resolve("trial/a:b");

        URI moved = directory.resolve(read("/trial/a:b").header("Location"));
        Asked listed = read("/trial/a:b/");
        List<String> links = Pattern.compile("<a href=\"([^\"#]+)\"")
                .matcher(listed.body())
                .results()
                .map(link -> moved.resolve(link.group(1)).getPath())
                .toList();

        String root = server.address().getPath();
        assertEquals(List.of(root, root + "trial/", root + "trial/a:b/n0.log"), links);
        assertEquals("no-referrer", listed.header("Referrer-Policy"));
    }

    @Test
    void theIndexToWhichReportsLinkIsTheLiveOne() throws IOException {
        Files.writeString(file("index.html"), "outdated");

        assertEquals(read("/").body(), read("/index.html").body());
    }

    @Test
    void anArchiveThatIsNotThereYetIsEmpty() throws IOException {
        Asked start = read("/");

        assertEquals(200, start.status());
        assertTrue(start.body().contains("No runs yet"));
    }

    @Test
    void reportsAreServedAsTheyLieThereWithAllThatTheyLinkTo() throws IOException {
        Path run = SampleRuns.gossipGlomers(archive);
        Reports.write(Archive.read(run));
        String address = "/gossip-glomers/" + run.getFileName() + "/";

        assertTrue(read("/").body().contains("href=\"" + address.substring(1) + "report.html\""));
        assertEquals(
                Files.readString(run.resolve("report.html")),
                read(address + "report.html").body());
        assertEquals(
                "text/css; charset=utf-8",
                read(address + "report-files/cell.css").header("Content-Type"));
        assertEquals(200, read(address + "cells/3d/cell.html").status());
        assertTrue(read(address).body().contains("<a href=\"report.html\">"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/../secret.txt",
                "/%2e%2e/secret.txt",
                "/..%2fsecret.txt",
                "/trial/../../secret.txt",
                "/trial/%2e%2e%2f%2e%2e%2fsecret.txt",
                "//etc/passwd",
                "/%2fetc/passwd",
                "/trial/link.txt",
                "/trial/folder/secret.txt",
                "/trial/.hidden",
                "/trial/to-hidden",
                "/trial/circle",
                "/trial/%00",
                "/nothing"
            })
    void nothingIsServedThatIsOutsideOrHidden(String path) throws IOException {
        Files.writeString(folder.resolve("secret.txt"), "secret");
        Files.writeString(file("trial/.hidden"), "secret");
        Files.createSymbolicLink(file("trial/link.txt"), folder.resolve("secret.txt"));
        Files.createSymbolicLink(file("trial/folder"), folder);
        Files.createSymbolicLink(file("trial/to-hidden"), Path.of(".hidden"));
        Files.createSymbolicLink(file("trial/circle"), Path.of("circle"));

        Asked answer = read(path);

        assertEquals(404, answer.status(), answer.body());
        assertFalse(answer.body().contains("secret\n"), answer.body());
        assertFalse(read("/trial/").body().contains("<a href=\"link.txt\""));
    }

    @Test
    void aLinkWithinTheArchiveIsFollowed() throws IOException {
        Files.writeString(file("trial/store/20261123/jepsen.log"), "it began");
        Files.createSymbolicLink(file("trial/store/latest"), Path.of("20261123"));

        assertTrue(read("/trial/store/latest/jepsen.log").body().contains("it began"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"evil.example", "evil.example:8080", "localhost.evil.example", "127.0.0.1@evil.example", ""})
    void whoCallsItByAnotherNameIsRefused(String host) throws IOException {
        Asked answer = Asked.ask(server.address(), "GET", "/", "Host: " + host);

        assertEquals(403, answer.status());
        assertTrue(answer.body().contains("expected localhost or 127.0.0.1"), answer.body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LOCALHOST:9000", "127.0.0.1:8080", "[::1]:8080"})
    void itsOwnNamesAreAnsweredWhateverThePort(String host) throws IOException {
        assertEquals(
                200, Asked.ask(server.address(), "GET", "/", "Host: " + host).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS"})
    void nothingCanBeChanged(String method) throws IOException {
        Asked answer = Asked.ask(server.address(), method, "/", "Host: localhost");

        assertEquals(405, answer.status());
        assertEquals("GET, HEAD", answer.header("Allow"));
    }

    @Test
    void headIsAnsweredWithoutABody() throws IOException {
        Asked answer = Asked.ask(server.address(), "HEAD", "/", "Host: localhost");

        assertEquals(200, answer.status());
        assertEquals("text/html; charset=utf-8", answer.header("Content-Type"));
        assertEquals("", answer.body());
    }

    @Test
    void aBrowserUnpacksAndShowsAPackedHistory() throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file("trial/history.edn.gz")))) {
            out.write("{:f :read}".getBytes(StandardCharsets.UTF_8));
        }

        URLConnection answer =
                server.address().resolve("trial/history.edn.gz").toURL().openConnection();

        assertEquals("text/plain; charset=utf-8", answer.getContentType());
        assertEquals("gzip", answer.getContentEncoding());
        try (InputStream in = new GZIPInputStream(answer.getInputStream())) {
            assertEquals("{:f :read}", new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void aBinaryFileIsADownload() throws IOException {
        Files.write(file("trial/data.db"), new byte[] {1, 0, 2});

        assertEquals("application/octet-stream", read("/trial/data.db").header("Content-Type"));
    }

    @Test
    void aRunIsFollowedWhileItIsWritten() throws IOException {
        List<SampleCells> cells = List.of(
                SampleCells.cell("a"),
                SampleCells.cell("b").ended(CellStatus.INVALID, 1, "Lost 1 element: 17"),
                SampleCells.cell("c"));
        RunWriter writer = archive.startRun(SampleRuns.manifest(
                "trial",
                "Does it hold?",
                cells.stream().map(SampleCells::planned).toList()));
        String run = "/trial/" + writer.manifest().runId() + "/";

        writer.writeCell(cells.get(1).record());
        Path running = writer.cellDirectory("c");
        Files.writeString(Files.createDirectory(running.resolve(".work")).resolve("console.txt"), "still at it");
        Asked live = read(run);
        String console = read(run + "cells/c/.work/console.txt").body();
        writer.finish(SampleCells.START.plusSeconds(83));

        assertTrue(live.body().contains("1 of 3 tests have ended."), live.body());
        assertEquals("3", live.header("Refresh"));
        assertEquals("still at it", console);
        assertEquals("", read(run).header("Refresh"));
    }

    static Stream<String> hostileTexts() {
        return HostileTexts.all().values().stream();
    }

    @ParameterizedTest
    @MethodSource("hostileTexts")
    void whatNodesWroteStaysText(String text) throws IOException {
        Files.writeString(file("trial/n0.log"), text.replaceAll("\\p{Cs}", "?"));

        Asked log = read("/trial/n0.log");

        assertEquals("text/plain; charset=utf-8", log.header("Content-Type"));
        assertEquals("nosniff", log.header("X-Content-Type-Options"));
    }

    @Test
    void namesOfFilesAndWordsOfAddressesStayText() throws IOException {
        String name = "<img src=x onerror=hacked()>\" onfocus=\"hacked()&%2e?#.log";
        Files.writeString(file("trial/" + name), "found");

        Asked listed = read("/trial/");
        Matcher link = Pattern.compile("<a href=\"(%3Cimg[^\"]*)\"").matcher(listed.body());

        assertHarmless(listed);
        assertTrue(link.find(), listed.body());
        assertTrue(read("/trial/" + link.group(1)).body().contains("found"));
        assertEquals("text/plain; charset=utf-8", read("/%3Cscript%3E").header("Content-Type"));
    }

    /** The page has only our script, and its policy allows no other. */
    private static void assertHarmless(Asked page) {
        assertEquals(200, page.status());
        String body = page.body().replace("<script>" + Assets.DIRECTORY.script() + "</script>", "");
        for (String element : List.of("<script", "<img", "<iframe", "<base", "<svg")) {
            assertFalse(body.contains(element), element);
        }
        assertEquals(Response.DIRECTORY_POLICY, page.header("Content-Security-Policy"));
    }

    @Test
    void whatAHarnessLeftRunsNoScriptButThatOfTheBenchsPicture() throws IOException {
        Files.writeString(file("trial/run/cells/a/cell.html"), "<p>ours</p>");
        Files.writeString(file("trial/run/cells/a/store/timeline.html"), "<script>hacked()</script>");

        String ours = read("/trial/run/cells/a/cell.html").header("Content-Security-Policy");
        String theirs = read("/trial/run/cells/a/store/timeline.html").header("Content-Security-Policy");

        assertTrue(ours.contains("script-src 'self'"), ours);
        assertTrue(theirs.startsWith("sandbox allow-scripts; default-src 'none'"), theirs);
        assertTrue(theirs.matches(".*; script-src 'sha256-[^ ;]*';.*"), theirs);
    }
}
