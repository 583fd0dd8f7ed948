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
import dev.glomers.runner.report.Reports;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ArchiveServerIT {
    private static final Pattern LINE = Pattern.compile("<li id=\"L(\\d+)\"");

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

    private static List<String> numbers(Pattern pattern, Asked page) {
        return pattern.matcher(page.body())
                .results()
                .map(match -> match.group(1))
                .toList();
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
    void aLogOfFiftyMegabytesIsShownInPieces() throws IOException {
        int count = 500_000;
        Path log = file("trial/jepsen.log");
        try (BufferedWriter out = Files.newBufferedWriter(log)) {
            for (int number = 1; number <= count; number++) {
                out.write("line " + number + (number % 100_000 == 0 ? " has a needle" : "") + " ".repeat(90) + "\n");
            }
        }
        assertTrue(Files.size(log) > 50_000_000);

        Asked piece = read("/trial/jepsen.log?from=400000");

        List<String> lines = numbers(LINE, piece);
        assertEquals(1_000, lines.size());
        assertEquals("400000", lines.get(0));
        assertTrue(piece.body().contains("lines 400,000 to 400,999 of 500,000"), piece.body());
        assertTrue(piece.body().contains("href=\"?from=399000\" rel=\"prev\""));
        assertTrue(piece.body().contains("href=\"?from=401000\" rel=\"next\""));
        assertTrue(piece.body().contains("href=\"?from=499001\">last"));
        assertEquals(
                List.of("100000", "200000", "300000", "400000", "500000"),
                numbers(LINE, read("/trial/jepsen.log?find=A+NEEDLE")));
    }

    private static String op(int index, int process, String type, String f) {
        return "{:index %d, :time %d, :type :%s, :process %d, :f :%s, :value %d}"
                .formatted(index, index * 1_000_000L, type, process, f, index * 10);
    }

    /** Two processes, which take turns; process 1 reads, process 0 writes; each op takes 2 ms. */
    private static List<String> ops(int count) {
        List<String> ops = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            ops.add(op(index, index % 2, index % 4 < 2 ? "invoke" : "ok", index % 2 == 0 ? "write" : "read"));
        }
        return ops;
    }

    private void writeHistory(String path, List<String> lines) throws IOException {
        Path file = file(path);
        try (OutputStream raw = Files.newOutputStream(file);
                OutputStream out = path.endsWith(".gz") ? new GZIPOutputStream(raw) : raw) {
            out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"history.edn", "history.edn.gz"})
    void aHistoryIsSearchedLikeALog(String name) throws IOException {
        writeHistory("trial/" + name, ops(8_000));

        Asked reads = read("/trial/" + name + "?find=%3Aok%2C+%3Aprocess+1&from=1000");

        assertEquals(List.of("1000", "1004", "1008"), numbers(LINE, reads).subList(0, 3));
        assertTrue(reads.body().contains("2,000 lines have this"), reads.body());
        assertTrue(reads.body().contains("href=\"?find=%3Aok%2C%20%3Aprocess%201&amp;from=5000\""), reads.body());
    }

    @Test
    void aProgramGetsTheFileItself() throws IOException {
        writeHistory("trial/history.edn", ops(2));
        String text = Files.readString(archive.folder().resolve("trial/history.edn"));

        Asked answer = Asked.program(server.address(), "/trial/history.edn");

        assertEquals(text, answer.body());
        assertEquals("text/plain; charset=utf-8", answer.header("Content-Type"));
        assertEquals("nosniff", answer.header("X-Content-Type-Options"));
        assertEquals(text, read("/trial/history.edn?raw").body());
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

        JsonNode atFirst = progress("/");
        writer.writeCell(cells.get(1).record());
        Path running = writer.cellDirectory("c");
        JsonNode later = progress(run);
        Files.writeString(Files.createDirectory(running.resolve(".work")).resolve("console.txt"), "still at it");
        String live = read(run).body();
        String console = read(run + "cells/c/.work/console.txt").body();
        writer.finish(SampleCells.START.plusSeconds(83));

        assertEquals(0, atFirst.get(0).get("ended").intValue());
        assertEquals(3, later.get(0).get("planned").intValue());
        assertEquals(1, later.get(0).get("ended").intValue());
        assertEquals("c", later.get(0).get("running").get(0).get("id").stringValue());
        assertEquals(
                "Lost 1 element: 17",
                later.get(0).get("newest").get(0).get("explanation").stringValue());
        assertTrue(live.contains("id=\"now\""));
        assertTrue(console.contains("still at it"));
        assertEquals(0, progress("/").size());
        assertEquals(0, progress(run).size());
        assertFalse(read(run).body().contains("id=\"now\""));
    }

    private JsonNode progress(String path) throws IOException {
        return new JsonMapper()
                .readTree(Asked.program(server.address(), path + "?progress").body());
    }

    static Stream<String> hostileTexts() {
        return HostileTexts.all().values().stream();
    }

    @ParameterizedTest
    @MethodSource("hostileTexts")
    void whatNodesWroteStaysText(String text) throws IOException {
        Files.write(file("trial/n0.log"), text.getBytes(StandardCharsets.UTF_8));
        String value = text.substring(0, Math.min(4_000, text.length())).replaceAll("[\\\\\"\r\n]", " ");
        writeHistory("trial/history.edn", List.of("{:type :info, :process 0, :f :x, :value \"" + value + "\"}"));
        writeHistory("trial/history.txt", List.of("0\t:info\t" + value + "\t" + value));

        for (String path : List.of("n0.log", "history.edn", "history.txt")) {
            assertHarmless(read("/trial/" + path));
        }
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
        Asked searched = read("/trial/" + link.group(1) + "?find=%22%20onfocus=%22hacked()");
        assertHarmless(searched);
        assertTrue(searched.body().contains("value=\"&#34; onfocus=&#34;hacked()\""), searched.body());
        assertEquals("text/plain; charset=utf-8", read("/%3Cscript%3E").header("Content-Type"));
    }

    /** The one script is ours; and whatever else there may be, the policy lets nothing but that run. */
    private static void assertHarmless(Asked page) {
        assertEquals(200, page.status());
        String body = page.body();
        assertEquals(1, body.split("<script", -1).length - 1, body);
        for (String element : List.of("<img", "<iframe", "<base", "<svg")) {
            assertFalse(body.contains(element), element);
        }
        assertTrue(page.header("Content-Security-Policy").contains("script-src 'sha256-"), page.toString());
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
