package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultKind;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessagesPictureIT {
    private long now;
    private final MessageJournal journal = new MessageJournal(() -> now);

    private static Packet packet(String src, String dest, String body) {
        String json = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}";
        return new Packet(src, dest, json.getBytes(StandardCharsets.UTF_8));
    }

    private Packet send(String src, String dest, String body) {
        Packet packet = packet(src, dest, body);
        now += 1_000_000;
        journal.sent(packet);
        return packet;
    }

    private void receive(Packet packet) {
        now += 1_000_000;
        journal.received(packet);
    }

    private String draw() {
        return Spacetime.messages(new Script().scene(), journal);
    }

    private static List<String> titles(String svg) {
        return Script.texts(Script.parsed(svg), "title");
    }

    @Test
    void anArrowNamesSenderReceiverTypeAndTimes() {
        journal.begin();
        receive(send("c7", "n1", "{\"type\":\"write\",\"msg_id\":3,\"key\":\"<k>\",\"value\":4}"));
        String svg = draw();
        assertTrue(
                titles(svg)
                        .contains("c7 → n1\n"
                                + "{\"src\":\"c7\",\"dest\":\"n1\",\"body\":{\"type\":\"write\",\"msg_id\":3,\"key\":\"<k>\","
                                + "\"value\":4}}\n"
                                + "sent at 0.0010 s\nreceived at 0.0020 s, after 1 ms"),
                svg);
        List<String> texts = Script.texts(Script.parsed(svg), "text");
        assertTrue(
                texts.containsAll(List.of("write", "client 1 (c7)", "n0", "n1")), "a lane for each, silent ones too");
    }

    @Test
    void kindsOfMessagesLookDifferent() {
        journal.begin();
        receive(send("n0", "n1", "{\"type\":\"gossip\"}"));
        receive(send("n0", "seq-kv", "{\"type\":\"read\"}"));
        receive(send("n0", "c1", "{\"type\":\"error\",\"code\":20}"));
        String svg = draw();
        for (String kind : List.of("", "service", "error")) {
            assertTrue(svg.contains("<path class='a " + kind + "' d="), svg);
        }
    }

    @Test
    void aMessageThatNeverArrivesIsMarkedAndOneThatArrivesTwiceHasTwoArrows() {
        journal.begin();
        send("n0", "n1", "{\"type\":\"lost\"}");
        Packet twice = send("n0", "n1", "{\"type\":\"twice\"}");
        receive(twice);
        receive(twice);
        String svg = draw();
        List<String> titles = titles(svg);
        assertEquals(
                1,
                titles.stream()
                        .filter(title -> title.contains("\"lost\"") && title.endsWith("never received"))
                        .count());
        assertEquals(
                2, titles.stream().filter(title -> title.contains("\"twice\"")).count());
        assertTrue(svg.contains("<path class='a lost' d='M"), svg);
    }

    @Test
    void messagesFromBeforeTheTestAreLeftOut() {
        Packet before = send("c0", "n0", "{\"type\":\"init\"}");
        journal.begin();
        receive(before);
        String svg = draw();
        assertTrue(svg.contains("No message was sent."), svg);
        assertFalse(svg.contains("<path class='a "), svg);
    }

    @Test
    void onlyTheFirstMessagesAreShownAndThePictureSaysSo() {
        journal.begin();
        for (int i = 0; i < 20_000; i++) {
            receive(send("n0", "n1", "{\"type\":\"gossip\",\"values\":" + "[" + "7,".repeat(300) + i + "]}"));
        }
        Scene scene = new Script()
                .call(1, 2, OpType.OK, 0, "read", 7L)
                .call(30_000, 2, OpType.OK, 0, "late", 7L)
                .nemesis(30_000, "start-partition", "cut")
                .scene(new FaultKind("partition", "start-partition", "stop-partition"));
        String svg = Spacetime.messages(scene, journal);
        List<String> texts = Script.texts(Script.parsed(svg), "text");
        assertTrue(texts.contains("3,000 of 20,000 messages are shown: those from 0.0010 s to 5.9990 s."), "says so");
        assertTrue(texts.contains("read 7"), "the ops of this time");
        assertTrue(texts.stream().noneMatch(text -> text.startsWith("late") || text.startsWith("partition")), "only");
        assertTrue(svg.length() < 5_000_000, "has " + svg.length() + " characters");
    }

    @Test
    void hugeMessagesAreNotKept() {
        journal.begin();
        String body = "{\"type\":\"huge\",\"text\":\"" + "x".repeat(1 << 20) + "\"}";
        for (int i = 0; i < 100; i++) {
            send("n0", "n1", body);
        }
        assertTrue(journal.events().size() < 20, () -> journal.events().size() + " of a megabyte each");
        assertTrue(draw().length() < 100_000);
    }

    @Test
    void messagesToTheSenderAndInvalidJsonAreDrawn() {
        journal.begin();
        receive(send("n0", "n0", "{\"type\":\"note\"}"));
        Packet broken = new Packet("n0", "n1", new byte[] {'<', 0, (byte) 0xff});
        journal.sent(broken);
        receive(broken);
        assertEquals(
                2,
                titles(draw()).stream()
                        .filter(title -> title.startsWith("n0 → "))
                        .count());
    }

    @Test
    void faultsAreBetweenTheMessages() {
        journal.begin();
        for (int i = 0; i < 10; i++) {
            receive(send("n0", "n1", "{\"type\":\"gossip\"}"));
        }
        Scene scene = new Script()
                .nemesis(5, "start-partition", "cut")
                .nemesis(9, "stop-partition", "healed")
                .scene(new FaultKind("partition", "start-partition", "stop-partition"));
        List<String> texts = Script.texts(Script.parsed(Spacetime.messages(scene, journal)), "text");
        assertTrue(texts.stream().anyMatch(text -> text.startsWith("partition ")), texts::toString);
    }
}
