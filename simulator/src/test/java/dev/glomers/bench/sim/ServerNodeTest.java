package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.sim.Segment.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes over a network in which each packet takes 10 ms. Each accepts every connection. */
class ServerNodeTest {
    private static final long MILLI = 1_000_000;
    private static final String CLIENT = "198.18.0.1:10000";
    private static final String SERVER = "198.18.0.2:80";

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(10, loop);
    private final List<String> received = new ArrayList<>();
    private final TestNode client = node("n0");
    private final TestNode server = node("n1");

    private TestNode node(String id) {
        return new TestNode(id, loop, network, NodeTime.IDEAL, line -> {}, warning -> {}, life -> new RunningNode() {
            @Override
            public void receive(Packet message) {}

            @Override
            public void receive(Segment segment) {
                received.add(loop.nowNanos() / MILLI + " " + id + " "
                        + segment.kind().name().toLowerCase(Locale.ROOT));
                if (segment.kind() == Kind.CONNECT) {
                    life.send(segment.answer(Kind.ACCEPTED));
                }
            }

            @Override
            public boolean losesUnsyncedChanges() {
                return true;
            }

            @Override
            public void kill() {}
        });
    }

    @BeforeEach
    void start() throws Exception {
        network.connections().add(new Addresses(List.of("n0", "n1"), false));
        client.start();
        server.start();
    }

    private void runUntil(long millis) throws InterruptedException {
        boolean[] there = new boolean[1];
        loop.schedule(millis * MILLI - loop.nowNanos(), () -> there[0] = true);
        loop.runUntil(() -> there[0]);
    }

    @Test
    void aPausedNodeAcceptsAConnectionWhenItGoesOn() throws Exception {
        server.setPaused(true);
        network.connections().send(new Segment(CLIENT, SERVER, Kind.CONNECT));
        runUntil(5_000);
        assertEquals(List.of(), received);
        server.setPaused(false);
        runUntil(5_100);
        assertEquals(List.of("5000 n1 connect", "5010 n0 accepted"), received);
    }

    @Test
    void aNodeThatIsKilledDuringAPauseRefusesWhoWaitsForIt() throws Exception {
        server.setPaused(true);
        network.connections().send(new Segment(CLIENT, SERVER, Kind.CONNECT));
        runUntil(100);
        server.kill();
        runUntil(200);
        assertEquals(List.of("110 n0 refused"), received);
    }

    @Test
    void nobodyIsToldOfAPowerFailureUntilTheMachineRunsAgain() throws Exception {
        network.connections().send(new Segment(CLIENT, SERVER, Kind.CONNECT));
        runUntil(50);
        server.cutPower(NodeDisk.Loss.EVERYTHING);
        server.kill();
        network.connections().send(new Segment(CLIENT, SERVER, Kind.BYTES, "aGVsbG8="));
        network.connections().send(new Segment("198.18.0.1:10001", SERVER, Kind.CONNECT));
        runUntil(900);
        server.start();
        runUntil(2_000);
        // After 200, 400 and 800 ms, and after a second.
        assertEquals(
                List.of("10 n1 connect", "20 n0 accepted", "1060 n1 connect", "1070 n0 accepted", "1470 n0 reset"),
                received);
    }

    @Test
    void dataThatLeftBeforeAPowerFailureArrives() throws Exception {
        sendAndLosePower();
        runUntil(5_000);
        assertEquals(List.of("10 n1 connect", "20 n0 accepted", "60 n0 bytes", "63 n0 bytes"), received);
    }

    @Test
    void nothingArrivesAfterALostSegmentOfAMachineWithoutPower() throws Exception {
        sendAndLosePower();
        Network.Blockade partition = network.addBlockade("partition");
        partition.drop("n1", "n0");
        runUntil(61);
        partition.heal();
        server.start();
        runUntil(5_000);
        assertEquals(List.of("10 n1 connect", "20 n0 accepted"), received);
    }

    private void sendAndLosePower() throws InterruptedException {
        network.connections().send(new Segment(CLIENT, SERVER, Kind.CONNECT));
        for (long millis : List.of(50L, 53L)) {
            runUntil(millis);
            network.connections().send(new Segment(SERVER, CLIENT, Kind.BYTES, "aGVsbG8="));
        }
        server.cutPower(NodeDisk.Loss.EVERYTHING);
        server.kill();
    }

    @Test
    void aKillEndsConnectionsAndTheNextLifeHasNone() throws Exception {
        network.connections().send(new Segment(CLIENT, SERVER, Kind.CONNECT));
        runUntil(50);
        server.kill();
        server.start();
        network.connections().send(new Segment(CLIENT, SERVER, Kind.BYTES, "aGVsbG8="));
        runUntil(100);
        assertEquals(List.of("10 n1 connect", "20 n0 accepted", "60 n0 end", "70 n0 reset"), received);
    }
}
