package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceCallsTest {
    private static final List<String> NODES = List.of("redis", "producer", "worker");

    private long now;
    private final MessageJournal journal = new MessageJournal(() -> now);
    private final History history = new Script()
            .call(1000, 10, OpType.OK, 0, "enqueue", 7L)
            .nemesis(2000, "kill", Edn.read("{\"worker\" :killed}"))
            .nemesis(3000, "start", Edn.read("{\"worker\" :started}"))
            .history();
    private final Finding finding =
            new Finding("7 was lost.", "", List.of(history.ops().get(1)));

    @BeforeEach
    void sendTooManyMessagesForOnePicture() {
        journal.begin();
        send(500, "producer", "BEFORE");
        send(1002, "producer", "LPUSH");
        send(1990, "worker", "BLMOVE");
        for (int i = 0; i < 2 * SpacetimeSheet.MAX_MESSAGES; i++) {
            send(4000 + 10 * i, "worker", "LATER" + i);
        }
    }

    private void send(long millis, String src, String type) {
        now = millis * 1_000_000;
        String json = "{\"src\":\"" + src + "\",\"dest\":\"redis\",\"body\":{\"type\":\"" + type + "\"}}";
        Packet packet = new Packet(src, "redis", json.getBytes(StandardCharsets.UTF_8));
        journal.sent(packet);
        now += 1_000_000;
        journal.received(packet);
    }

    private Scene scene(List<String> servingClients) {
        return new Scene("demo", "", NODES, new ClientAssignment(servingClients, 3), Fault.kinds(), history);
    }

    @Test
    void aPictureKeepsTheDatabaseWithTheCallsOfTheBlamedOpAndOfTheKilledNode() {
        String svg = new Spacetime(scene(List.of("producer")), journal, List.of(), List.of(finding))
                .svg()
                .orElseThrow();

        assertTrue(svg.contains(">redis<") && svg.contains("LPUSH") && svg.contains("BLMOVE"), svg);
        assertFalse(svg.contains("BEFORE") || svg.contains("LATER"), svg);
    }

    @Test
    void theMessagesOfAClusterAreNoCallsOfServices() {
        assertEquals(List.of(), ServiceCalls.near(finding, scene(NODES), journal));
    }
}
