package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StormWarningTest {
    private final List<String> warnings = new ArrayList<>();
    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final StormWarning log = new StormWarning(
            List.of("n0", "n1", "n2", "n3", "n4"),
            false,
            loop,
            storm -> warnings.add(String.valueOf(storm.getMessage())));

    private void send(String src, String dest, int times) {
        for (int i = 0; i < times; i++) {
            log.sent(new Packet(src, dest, "{}".getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void warnsOnceOfMessagesThatCircle() {
        send("c1", "n0", 1);
        send("n0", "n1", 9_999);
        assertEquals(List.of(), warnings);
        send("n1", "n0", 50_000);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).startsWith("The nodes have sent each other 10000 messages"), warnings.get(0));
    }

    @Test
    void serversGetNoAdviceThatIsMeantForGossip() {
        StormWarning ofServers = new StormWarning(
                List.of("app", "db"), true, loop, storm -> warnings.add(String.valueOf(storm.getMessage())));
        for (int i = 0; i < 10_000; i++) {
            ofServers.sent(new Packet("app", "db", "{}".getBytes(StandardCharsets.UTF_8)));
        }
        assertTrue(warnings.get(0).contains("polls or retries without a pause"), warnings.get(0));
    }

    @Test
    void endsATestWithMoreMessagesInASecondThanAnybodyNeeds() throws Exception {
        for (int second = 0; second < 10; second++) {
            send("n0", "n1", 99_999);
            int next = second + 1;
            loop.schedule(1_000_000_000, () -> {});
            loop.runUntil(() -> loop.nowNanos() == next * 1_000_000_000L);
        }
        send("n0", "n1", 100_000);
        assertThrows(EndlessNodes.class, () -> loop.runUntil(() -> false));
    }

    @Test
    void warnsOfAStormThatBeginsLate() {
        send("c1", "n0", 100_000);
        send("n0", "n1", 99_999);
        assertEquals(List.of(), warnings);
        send("n0", "n1", 1);
        assertEquals(1, warnings.size());
    }

    @Test
    void acceptsNodesThatSendAllRequestsToAll() {
        for (int request = 0; request < 1_000; request++) {
            send("c1", "n0", 1);
            send("n0", "c1", 1);
            send("n0", "n1", 2 * 5 * 5);
        }
        assertEquals(List.of(), warnings);
    }

    @Test
    void doesNotCountServices() {
        send("c1", "n0", 1);
        send("n0", "lin-kv", 20_000);
        assertEquals(List.of(), warnings);
    }
}
