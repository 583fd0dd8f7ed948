package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.sim.Network.Blockade;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Segment.Kind;
import dev.glomers.bench.support.Seed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What kernels do without their programs. A packet takes 10 ms, and n0 has a connection to n1 from 1 s on. */
class TcpTimersTest {
    private static final long MILLI = 1_000_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final String CLIENT = "198.18.0.1:10000";
    private static final String SERVER = "198.18.0.2:80";

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = new Network(
            loop,
            new Latency(Latency.Distribution.CONSTANT, 10),
            HopDelay.NONE,
            DeliveryPolicy.drawn(new SplittableRandom(1)),
            NetworkLog.NONE);
    private final Blockade partition = network.addBlockade("partition");
    private final Connections connections = network.connections();
    /** Milliseconds, the receiver, and the kind of what it got. */
    private final List<String> received = new ArrayList<>();

    private final StringBuilder bytes = new StringBuilder();

    @BeforeEach
    void connect() throws InterruptedException {
        connections.add(new Addresses(List.of("n0", "n1"), false));
        List.of("n0", "n1").forEach(this::begin);
        connections.send(new Segment(CLIENT, SERVER, Kind.CONNECT));
        runUntil(1_000);
    }

    private void begin(String id) {
        connections.begin(id, new Receiver() {
            @Override
            public void receive(Packet packet) {}

            @Override
            public void receive(Segment segment) {
                String kind = segment.kind().name().toLowerCase(Locale.ROOT);
                received.add(loop.nowNanos() / MILLI + " " + id + " " + kind);
                bytes.append(segment.bytes());
                if (segment.kind() == Kind.CONNECT) {
                    connections.send(segment.answer(Kind.ACCEPTED));
                }
            }
        });
    }

    /** Returns what was received meanwhile. */
    private List<String> runUntil(long millis) throws InterruptedException {
        received.clear();
        boolean[] isDue = new boolean[1];
        loop.schedule(millis * MILLI - loop.nowNanos(), () -> isDue[0] = true);
        loop.runUntil(() -> isDue[0]);
        return List.copyOf(received);
    }

    private void setOptions(String text) {
        connections.send(new Segment(CLIENT, SERVER, Kind.OPTIONS, ConnectionsTest.base64(text)));
    }

    private void closeWindow() throws InterruptedException {
        connections.send(Segment.of(CLIENT, SERVER, "x".repeat(1 << 20)));
        assertEquals(List.of("1010 n1 bytes"), runUntil(1_100));
    }

    @Test
    void aConnectionWithoutAcknowledgementsStallsAndGoesOnAfterThePartition() throws Exception {
        partition.drop("n1", "n0");
        connections.send(Segment.of(CLIENT, SERVER, "a"));
        assertEquals(List.of("1010 n1 bytes"), runUntil(1_300));
        connections.send(Segment.of(CLIENT, SERVER, "b"));
        assertEquals(List.of(), runUntil(2_000));
        partition.heal();
        // The retransmissions are due after 200, 600 and 1,400 ms.
        assertEquals(List.of("2400 n1 bytes"), runUntil(HOUR_MILLIS));
    }

    @Test
    void aSenderWithoutAcknowledgementsTimesOutAlthoughItsDataHasArrived() throws Exception {
        setOptions("0 75 9 5000 6");
        partition.drop("n1", "n0");
        connections.send(Segment.of(CLIENT, SERVER, "a"));
        assertEquals(List.of("1010 n1 bytes", "6200 n0 timeout"), runUntil(HOUR_MILLIS));
    }

    @Test
    void keepaliveSurvivesAShortPartitionButNotALongOne() throws Exception {
        setOptions("10 1 3 0 6");
        partition.drop("n0", "n1");
        assertEquals(List.of(), runUntil(11_500));
        partition.heal();
        assertEquals(List.of(), runUntil(15_000));
        partition.drop("n0", "n1");
        assertEquals(List.of("25020 n0 timeout"), runUntil(HOUR_MILLIS));
    }

    @Test
    void aUserTimeoutReplacesTheCountOfKeepaliveProbes() throws Exception {
        setOptions("10 1 3 20000 6");
        partition.drop("n0", "n1");
        assertEquals(List.of("20020 n0 timeout"), runUntil(HOUR_MILLIS));
    }

    @Test
    void aClosedWindowLastsAsLongAsThePeerAnswersProbes() throws Exception {
        closeWindow();
        assertEquals(List.of(), runUntil(HOUR_MILLIS));
        partition.drop("n0", "n1");
        // The next probe is due at 3,685.6 s. Fifteen of them are two minutes apart.
        assertEquals(List.of("5485600 n0 timeout"), runUntil(2 * HOUR_MILLIS));
    }

    @Test
    void aProbeMakesUpForALostWindowUpdate() throws Exception {
        closeWindow();
        partition.drop("n1", "n0");
        connections.send(new Segment(SERVER, CLIENT, Kind.WINDOW));
        assertEquals(List.of(), runUntil(2_000));
        partition.heal();
        assertEquals(List.of("2400 n0 window"), runUntil(HOUR_MILLIS));
    }

    @Test
    void theKernelOfAKilledProgramGivesUpOnItsFinAfterAHundredSeconds() throws Exception {
        partition.drop("n0", "n1");
        connections.end("n0");
        runUntil(110_000);
        partition.heal();
        assertEquals(List.of(), runUntil(HOUR_MILLIS));
    }

    @Test
    void aMachineRefusesSixDatagramsAtOnceAndThenOneASecond() throws Exception {
        connections.end("n1");
        runUntil(2_000);
        for (int i = 0; i < 10; i++) {
            connections.send(new Segment(CLIENT, SERVER, Kind.DATAGRAM));
        }
        assertEquals(Collections.nCopies(6, "2020 n0 unreachable"), runUntil(3_000));
        connections.send(new Segment(CLIENT, SERVER, Kind.DATAGRAM));
        connections.send(new Segment(CLIENT, SERVER, Kind.DATAGRAM));
        assertEquals(List.of("3020 n0 unreachable"), runUntil(4_000));
    }

    @Test
    void piecesJoinWhatHasWaitedAndKeepTheBytesAndTheirTime() throws Exception {
        connections.changePieces(new SegmentSplitter(new Seed(1)));
        partition.drop("n0", "n1");
        List<String> words = List.of("one ", "two ", "three ", "four ", "five");
        words.forEach(word -> connections.send(Segment.of(CLIENT, SERVER, word)));
        runUntil(1_100);
        partition.heal();
        assertEquals(Collections.nCopies(3, "1210 n1 bytes"), runUntil(2_000));
        assertEquals(String.join("", words), bytes.toString());
    }
}
