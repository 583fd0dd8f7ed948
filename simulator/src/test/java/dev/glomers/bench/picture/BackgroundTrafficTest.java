package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Script;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class BackgroundTrafficTest {
    private long nowMs;
    private final MessageJournal journal = new MessageJournal(() -> nowMs * 1_000_000);

    private void send(long timeMs, String bytes) {
        nowMs = timeMs;
        Segment segment = Segment.of("198.18.0.1:7800", "198.18.0.2:7800", bytes);
        Packet packet = Packet.ofSegment("n0", "n1", segment, UnaryOperator.identity());
        journal.sent(packet);
        nowMs++;
        journal.received(packet);
    }

    /** A write that sends 3 bytes, a readable message, a lost SYN, heartbeats, and a read that is blamed. */
    private Spacetime failure(int heartbeats) {
        journal.begin();
        send(1, "\0\0\0");
        send(5, "SET x 5");
        Segment syn = new Segment("198.18.0.1:7801", "198.18.0.2:7800", Segment.Kind.CONNECT);
        journal.sent(Packet.ofSegment("n0", "n1", syn, UnaryOperator.identity()));
        for (int beat = 0; beat < heartbeats; beat++) {
            send(10 + 2 * beat, "\0".repeat(100 + beat));
        }
        Script script = new Script().call(0, 2, OpType.OK, 0, "write", 5L).call(4_000, 1, OpType.OK, 1, "read", null);
        Finding stale = new Finding("stale", "", script.history().ops().subList(3, 4));
        return new Spacetime(script.scene(), journal, List.of(), List.of(stale));
    }

    private static List<String> segments(String svg) {
        return Script.texts(Script.parsed(svg), "text").stream()
                .filter(text -> text.startsWith("tcp ") || text.startsWith("SET "))
                .toList();
    }

    @Test
    void theStillPictureLeavesOutHeartbeatsBetweenOpsAndSaysSo() {
        Spacetime run = failure(60);

        String svg = run.svg().orElseThrow();

        assertEquals(List.of("tcp 3 bytes", "SET x 5"), segments(svg));
        assertTrue(svg.contains("the nodes sent 61 more messages"), svg);
        assertTrue(run.html().contains("tcp 159 bytes"), "the interactive page has them all");
    }

    @Test
    void aFewMessagesBetweenOpsAreDrawn() {
        assertEquals(8, segments(failure(5).svg().orElseThrow()).size());
    }
}
