package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultKind;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class SpacetimeTest {
    private static final String SCRIPT = "</script><script>alert('<!--')</script>";

    private long now;
    private final MessageJournal journal = new MessageJournal(() -> now);

    @BeforeEach
    void begin() {
        journal.begin();
    }

    private Packet send(long millis, String src, String dest, String body) {
        now = millis * 1_000_000;
        String json = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}";
        Packet packet = new Packet(src, dest, json.getBytes(StandardCharsets.UTF_8));
        journal.sent(packet);
        return packet;
    }

    private void receive(long millis, Packet packet) {
        now = millis * 1_000_000;
        journal.received(packet);
    }

    private static JsonNode data(Spacetime run) {
        String html = run.html();
        int from = html.indexOf("id='data'>") + "id='data'>".length();
        return Json.parse(html.substring(from, html.indexOf("</script>", from)));
    }

    private static List<String> texts(JsonNode items) {
        List<String> texts = new ArrayList<>();
        items.forEach(item -> texts.add(Json.text(item)));
        return texts;
    }

    @Test
    void anOpBeginsWithItsRequestAndEndsWithItsAnswer() {
        Packet request = send(0, "c9", "n0", "{\"type\":\"read\",\"msg_id\":1}");
        receive(1, request);
        Packet answer = send(1, "n0", "c9", "{\"type\":\"read_ok\",\"value\":7}");
        receive(2, answer);
        Script script = new Script().call(0, 2, OpType.OK, 0, "read", 7L);
        List<LogLine> lines = List.of(new LogLine("n0", 1_000_000, "read", false));
        JsonNode data = data(new Spacetime(script.scene(), journal, lines, List.of()));
        assertEquals(
                List.of("[\"client 0\",\"client\",\"n0\"]", "[\"n0\",\"node\",\"\"]", "[\"n1\",\"node\",\"\"]"),
                texts(data.get("lanes")));
        assertEquals(List.of("[\"c9\",0]", "[\"n0\",1]"), texts(data.get("parties")));
        // Invoked, sent, received, logged, sent, received, completed.
        assertEquals("[0,0,1000,0,0,1000,0]", Json.text(data.get("times")), "µs since the one before");
        assertEquals(List.of("[0,0,\"read\",\"ok\",0,6,\"read 7\",\"\",\"\"]"), texts(data.get("ops")));
        assertEquals(
                List.of("[0,1,1,1,{\"type\":\"read\",\"msg_id\":1}]", "[1,0,3,1,{\"type\":\"read_ok\",\"value\":7}]"),
                texts(data.get("messages")),
                "each so far behind the one before, and so long");
        assertEquals(List.of("[1,3,\"read\",0]"), texts(data.get("logs")));
    }

    @Test
    void itsFilesAreRecognizedAndAUsersFileWithTheSameTitleIsNot(@TempDir Path directory) throws IOException {
        receive(1, send(0, "n0", "n1", "{\"type\":\"gossip\"}"));
        Script script = new Script().call(0, 2, OpType.OK, 0, "read", 7L);
        Spacetime run = new Spacetime(script.scene(), journal, List.of(), List.of());
        Path file = directory.resolve("picture");

        assertTrue(PictureFile.PAGE.recognizes(Files.writeString(file, run.html())));
        assertTrue(
                PictureFile.SHEET.recognizes(Files.writeString(file, run.svg().orElseThrow())));
        assertFalse(PictureFile.PAGE.recognizes(Files.writeString(file, "<title>Notes: space and time</title>")));
        assertFalse(PictureFile.SHEET.recognizes(Files.writeString(file, "<svg class=\"drawn\"></svg>")));
    }

    @Test
    void clientsOfANodeAreMatchedByTheOrderOfTheirRequests() {
        send(0, "c1", "n1", "{\"type\":\"topology\"}");
        send(5, "c4", "n1", "{\"type\":\"read\"}");
        send(5, "c3", "n1", "{\"type\":\"read\"}");
        Scene two = new Script()
                .client(5, OpType.INVOKE, 3, "read", null)
                .client(5, OpType.INVOKE, 1, "read", null)
                .scene();
        Scene scene = new Scene("demo", "", two.nodes(), 4, List.of(), two.history());
        JsonNode data = data(new Spacetime(scene, journal, List.of(), List.of()));
        assertEquals("client 1", data.at("/lanes/1/0").stringValue());
        assertEquals("client 3", data.at("/lanes/3/0").stringValue(), "n1 stands between them");
        assertEquals(List.of("[\"c1\",1]", "[\"n1\",2]", "[\"c4\",3]", "[\"c3\",1]"), texts(data.get("parties")));
    }

    @Test
    void lostMessagesNeverArriveAndDuplicatesArriveTwice() {
        send(0, "n0", "n1", "{\"type\":\"lost\"}");
        Packet twice = send(1, "n0", "n1", "{\"type\":\"twice\"}");
        receive(2, twice);
        receive(3, twice);
        JsonNode messages = data(new Spacetime(new Script().scene(), journal, List.of(), List.of()))
                .get("messages");
        assertEquals(3, messages.size());
        assertEquals(0, messages.at("/0/3").intValue());
        int again = messages.at("/2/2").intValue() + messages.at("/2/3").intValue();
        assertTrue(messages.at("/1/3").intValue() < again, messages::toString);
    }

    @Test
    void aNodeIsDownFromItsKillToItsStart() {
        Script script = new Script()
                .nemesis(5, "kill", Map.of("n1", Keyword.of("killed")))
                .nemesis(9, "start", Map.of("n0", Keyword.of("already-running"), "n1", Keyword.of("started")));
        Scene scene = script.scene(new FaultKind("kill", "kill", "start"));
        JsonNode data = data(new Spacetime(scene, journal, List.of(), List.of()));
        assertEquals(1, data.get("faults").size());
        assertEquals(1, data.get("outages").size());
        assertEquals("killed", data.at("/outages/0/1").stringValue());
        assertTrue(data.at("/outages/0/3").intValue() > data.at("/outages/0/2").intValue(), data::toString);
    }

    @Test
    void opsAndPartitionsHaveShortTexts() {
        Keyword read = Keyword.of("r");
        Script script = new Script()
                .call(1, 1, OpType.OK, 0, "txn", List.of(List.of(read, 8, List.of(1, 2)), List.of(read, 9, 3)))
                .call(3, 1, OpType.OK, 0, "poll", List.of(List.of(Keyword.of("poll"))))
                .nemesis(5, "cut", List.of(Keyword.of("isolated"), Map.of("n0", List.of("n1"), "n1", List.of("n0"))))
                .nemesis(6, "cut", List.of(Keyword.of("isolated"), Map.of("n0", List.of("n1"))));
        JsonNode data = data(
                new Spacetime(script.scene(new FaultKind("partition", "cut", "heal")), journal, List.of(), List.of()));
        assertEquals("r 8 [1 2], r 9 3", data.at("/ops/0/6").stringValue());
        assertEquals("poll", data.at("/ops/1/6").stringValue());
        assertTrue(List.of("n0 | n1", "n1 | n0").contains(data.at("/faults/0/3").stringValue()), data::toString);
    }

    @Test
    void textOfNodesAndClientsIsNeverMarkup() {
        receive(1, send(0, "n0", "n1", "{\"type\":\"" + SCRIPT + "\"}"));
        Script script =
                new Script().error(1, OpType.INVOKE, 0, SCRIPT, SCRIPT, SCRIPT).nemesis(2, "start", SCRIPT);
        List<Finding> blames =
                List.of(new Finding(SCRIPT, SCRIPT, script.history().ops().subList(0, 1)));
        Spacetime run = new Spacetime(
                script.scene(new FaultKind(SCRIPT, "start", "stop")),
                journal,
                List.of(new LogLine("n0", 0, SCRIPT, true)),
                blames);
        String html = run.html();
        assertFalse(html.contains("<script>alert"), html);
        assertFalse(html.contains("<!--"), html);
        assertEquals(SCRIPT, data(run).at("/found/0/0").stringValue());
        String svg = run.svg().orElseThrow();
        assertTrue(Script.texts(Script.parsed(svg), "title").get(0).contains("alert"), svg);
        assertEquals(0, Script.texts(Script.parsed(svg), "script").size(), svg);
    }

    @Test
    void aVeryLargeRunShowsThePartAroundTheFirstFinding() {
        for (int i = 0; i < 50_000; i++) {
            receive(i, send(i, "n0", "n1", "{\"type\":\"gossip\",\"number\":" + i + "}"));
        }
        Script script = new Script().call(30_000, 1, OpType.OK, 0, "read", null);
        List<Finding> blames =
                List.of(new Finding("stale", "", script.history().ops().subList(1, 2)));
        Spacetime run = new Spacetime(script.scene(), journal, List.of(), blames);
        JsonNode data = data(run);
        assertEquals(20_000, data.get("messages").size());
        assertTrue(data.at("/messages/0/4/number").intValue() == 20_001, "ten thousand before it");
        assertEquals(
                "20,000 of 50,000 messages are shown: those from 20.0010 s to 40.0000 s.",
                data.at("/notes/0").stringValue());
        assertFalse(run.svg().orElseThrow().contains("gossip"), "no sheet is large enough");
    }

    @Test
    @Tag("long")
    void hugeMessagesAreCutButKeepTheirType() {
        String text = "x".repeat(60_000);
        for (int i = 0; i < 200; i++) {
            send(i, "n0", "n1", "{\"text\":\"" + text + "\",\"type\":\"huge\"}");
        }
        Spacetime run = new Spacetime(new Script().scene(), journal, List.of(), List.of());
        assertTrue(run.html().length() < 10_000_000, "a browser can open it");
        assertEquals("huge", data(run).at("/messages/0/4/type").stringValue());
    }

    @Test
    void theStillPictureShowsTheFindingAndItsOps() {
        receive(1, send(0, "c1", "n0", "{\"type\":\"txn\",\"msg_id\":1}"));
        Script script =
                new Script().call(0, 2, OpType.OK, 0, "txn", List.of()).call(3, 1, OpType.OK, 1, "txn", List.of());
        List<Finding> blames = List.of(new Finding(
                "G0: T1 < T2. But T2 < T1",
                "",
                List.of(script.history().ops().get(3), script.history().ops().get(1))));
        String svg =
                new Spacetime(script.scene(), journal, List.of(), blames).svg().orElseThrow();
        List<String> texts = Script.texts(Script.parsed(svg), "text");
        assertTrue(texts.containsAll(List.of("✗ G0: T1 < T2. But T2 < T1", "T2 []", "T1 []", "txn", "n0")), svg);
    }

    @Test
    void theStillPictureOfServersShowsOnlyWhatHappenedToTheValue() {
        receive(1, send(0, "c1", "n0", "{\"type\":\"add\",\"element\":5,\"msg_id\":1}"));
        receive(2, send(1, "n0", "c1", "{\"type\":\"add_ok\",\"in_reply_to\":1}"));
        Packet lost = send(2, "n0", "n1", "{\"type\":\"SADD numbers 5\"}");
        for (int beat = 3; beat < 3_000; beat++) {
            receive(beat, send(beat, "n1", "n0", "{\"type\":\"PING " + beat * beat + "\"}"));
        }
        Script script =
                new Script().call(0, 2, OpType.OK, 0, "add", 5L).call(4_000, 1, OpType.OK, 1, "read", List.of());
        Op added = script.history().ops().get(1);
        Op read = script.history().ops().get(3);
        List<Finding> blames = List.of(new Finding(
                "5 is lost",
                "",
                List.of(added, read),
                Optional.of(new MissingValue(null, 5L, added, Optional.of(read)))));
        List<LogLine> lines = List.of(
                new LogLine("n1", 1_000_000_000, "ready", false),
                new LogLine("n1", 2_000_000_000, "raft: n1 became leader at term 2", false));
        Spacetime run = new Spacetime(script.scene(), journal, lines, blames);
        String svg = run.svg().orElseThrow();
        List<String> texts = Script.texts(Script.parsed(svg), "text");
        assertTrue(texts.containsAll(List.of("add", "add_ok", lost.type(), "n1 took over at 2.00 s")), svg);
        assertFalse(svg.contains("PING") || svg.contains("ready"), svg);
        assertEquals(1, data(run).at("/found/0/3/steps/3/4").intValue(), "the place of the log line");
    }

    @Test
    void theStillPictureOfALongTestShowsOnlyTheOpsOfItsFinding() {
        Script script = new Script();
        for (long element = 0; element < 300; element++) {
            script.call(10 * element, 5, OpType.OK, 0, "add", 1000 + element);
        }
        script.call(3_000, 5, OpType.OK, 1, "read", null);
        List<Op> ops = script.history().ops();
        List<Finding> blames = List.of(new Finding("lost", "", List.of(ops.get(2 * 70 + 1), ops.get(601))));

        String svg =
                new Spacetime(script.scene(), journal, List.of(), blames).svg().orElseThrow();

        assertTrue(svg.contains("add 1070") && svg.contains("This shows 2 of 301 ops"), svg);
        assertFalse(svg.contains("add 1069") || svg.contains("add 1071"), svg);
    }

    private void gossip(long millis, int value) {
        Packet one = send(millis, "n0", "n1", "{\"type\":\"gossip\",\"values\":[" + value + "]}");
        Packet other = send(millis, "n1", "n0", "{\"type\":\"gossip\",\"values\":[]}");
        receive(millis + 1, one);
        receive(millis + 1, other);
    }

    @Test
    void repeatedRoundsAreDrawnOnce() {
        for (int second = 0; second < 100; second++) {
            gossip(second * 1_000L, second == 40 ? 7 : 0);
        }
        String svg = new Spacetime(new Script().scene(), journal, List.of(), List.of())
                .svg()
                .orElseThrow();
        List<String> texts = Script.texts(Script.parsed(svg), "text");
        assertEquals(
                List.of("⋯ 39 more rounds like this, until 39,001 ms", "⋯ 58 more rounds like this, until 99,001 ms"),
                texts.stream().filter(text -> text.startsWith("⋯")).toList());
        assertEquals(1, texts.stream().filter("gossip values=[7]"::equals).count(), svg);
        assertEquals(2, texts.stream().filter("gossip values=[0]"::equals).count(), svg);
        assertTrue(texts.containsAll(List.of("0 ms", "40,000 ms", "41,000 ms")), svg);
    }

    @Test
    void roundsThatDifferOnlyInACounterAreRepeats() {
        String rest = "x".repeat(60);
        for (int beat = 0; beat < 50; beat++) {
            String body = "{\"type\":\"beat\",\"round\":%d,\"text\":\"%s\",\"last\":%d}";
            String told = body.formatted(beat, rest, beat < 30 ? 1 : beat * beat);
            receive(beat * 10 + 1, send(beat * 10, "n0", "n1", told));
            receive(beat * 10 + 2, send(beat * 10 + 1, "n1", "n0", "{\"type\":\"ack\"}"));
        }
        String svg = new Spacetime(new Script().scene(), journal, List.of(), List.of())
                .svg()
                .orElseThrow();
        assertEquals(
                List.of("⋯ 28 more rounds like this, until 291 ms"),
                Script.texts(Script.parsed(svg), "text").stream()
                        .filter(text -> text.startsWith("⋯"))
                        .toList());
    }

    @Test
    void aRoundDoesNotEndWhileItsMessagesAreInTransit() {
        // Each is sent before the one before it arrives.
        Packet before = send(0, "n0", "n1", "{\"type\":\"beat\"}");
        for (int beat = 1; beat < 20; beat++) {
            Packet next = send(beat * 10, "n0", "n1", "{\"type\":\"beat\"}");
            receive(beat * 10 + 1, before);
            before = next;
        }
        String svg = new Spacetime(new Script().scene(), journal, List.of(), List.of())
                .svg()
                .orElseThrow();
        assertEquals(
                20,
                Script.texts(Script.parsed(svg), "text").stream()
                        .filter("beat"::equals)
                        .count(),
                svg);
    }
}
