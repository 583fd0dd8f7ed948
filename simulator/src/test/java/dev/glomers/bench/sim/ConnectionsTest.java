package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.sim.Network.Blockade;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Segment.Kind;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Programs connect over a network in which each packet takes 10 ms. */
class ConnectionsTest {
    private static final long MILLI = 1_000_000;
    private static final String CLIENT = "198.18.0.1:10000";
    private static final String SERVER = "198.18.0.2:80";

    private final VirtualEventLoop loop = new VirtualEventLoop();
    /** The types of all packets between nodes. */
    private final List<String> packets = new ArrayList<>();
    /** Whether to lose the next packets of this type. */
    private String lost = "";

    private int losses;
    private final Network network = new Network(
            loop,
            new Latency(Latency.Distribution.CONSTANT, 10),
            HopDelay.NONE,
            DeliveryPolicy.drawn(new SplittableRandom(1)),
            new NetworkLog() {
                @Override
                public void sent(Packet packet) {
                    packets.add(packet.type());
                }
            });
    private final Blockade partition = network.addBlockade("partition");
    private final Connections connections = network.connections();
    /** Milliseconds, the receiver, and what it got. */
    private final List<String> received = new ArrayList<>();

    @BeforeEach
    void begin() {
        connections.add(new Addresses(List.of("n0", "n1", "n2"), false));
        network.addFault((packet, delays) -> {
            boolean isLost = packet.type().equals(lost) && losses > 0;
            losses -= isLost ? 1 : 0;
            return isLost ? List.of() : delays;
        });
        List.of("n0", "n1", "n2").forEach(this::begin);
    }

    private void begin(String id) {
        connections.begin(id, program(id));
    }

    /** A program that accepts every connection. */
    private Receiver program(String id) {
        return new Receiver() {
            @Override
            public void receive(Packet packet) {}

            @Override
            public void receive(Segment segment) {
                String text = new String(segment.beginning(100), UTF_8);
                String kind = segment.kind().name().toLowerCase(Locale.ROOT);
                received.add(loop.nowNanos() / MILLI + " " + id + " " + (text.isEmpty() ? kind : text));
                if (segment.kind() == Kind.CONNECT) {
                    connections.send(segment.answer(Kind.ACCEPTED));
                }
            }
        };
    }

    private void send(String from, String to, Kind kind) {
        connections.send(new Segment(from, to, kind));
    }

    private void send(String from, String to, String text) {
        connections.send(Segment.read(from + " " + to + " bytes " + base64(text)));
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private void runUntil(long millis) throws InterruptedException {
        boolean[] there = new boolean[1];
        loop.schedule(millis * MILLI - loop.nowNanos(), () -> there[0] = true);
        loop.runUntil(() -> there[0]);
    }

    /** What was received since the last call. */
    private List<String> news() {
        List<String> news = List.copyOf(received);
        received.clear();
        return news;
    }

    private void connect() throws InterruptedException {
        send(CLIENT, SERVER, Kind.CONNECT);
        runUntil(loop.nowNanos() / MILLI + 50);
        news();
    }

    @Test
    void aConnectionTakesALatencyInEachDirection() throws Exception {
        send(CLIENT, SERVER, Kind.CONNECT);
        runUntil(50);
        send(CLIENT, SERVER, "PUT /items/7 HTTP/1.1\r\n\r\n");
        send(SERVER, CLIENT, Kind.END);
        runUntil(100);
        assertEquals(
                List.of("10 n1 connect", "20 n0 accepted", "60 n1 PUT /items/7 HTTP/1.1\r\n\r\n", "60 n0 end"), news());
        assertEquals(List.of("tcp connect", "tcp accepted", "tcp 25 bytes", "tcp end"), packets);
        assertEquals(new NetworkStats.Count(4, 4), network.stats().servers());
    }

    @Test
    void whatIsLostIsSentAgainLaterAndLaterAndTheRestWaitsForIt() throws Exception {
        connect();
        lost = "tcp 1 bytes";
        losses = 3;
        send(CLIENT, SERVER, "a");
        runUntil(60);
        send(CLIENT, SERVER, "bc");
        runUntil(5_000);
        // After 200, 400 and 800 ms.
        assertEquals(List.of("1460 n1 a", "1460 n1 bc"), news());
        assertEquals(4, network.stats().servers().sent(), "what is sent again counts once");
        assertEquals(
                Collections.nCopies(4, "tcp 1 bytes"),
                packets.stream().filter(lost::equals).toList());
    }

    @Test
    void aLostConnectIsTriedAgainAfterOneTwoAndFourSeconds() throws Exception {
        lost = "tcp connect";
        losses = 3;
        send(CLIENT, SERVER, Kind.CONNECT);
        runUntil(10_000);
        assertEquals(List.of("7010 n1 connect", "7020 n0 accepted"), news());
    }

    @Test
    void aPartitionLosesWhatWouldArriveInIt() throws Exception {
        connect();
        send(CLIENT, SERVER, "a");
        partition.drop("n0", "n1");
        runUntil(55);
        partition.heal();
        send(CLIENT, SERVER, "b");
        runUntil(68);
        partition.drop("n0", "n1");
        send(CLIENT, SERVER, "c");
        send(SERVER, CLIENT, "d");
        runUntil(400);
        partition.heal();
        runUntil(1_000);
        assertEquals(List.of("60 n1 a", "65 n1 b", "78 n0 d", "678 n1 c"), news());
    }

    @Test
    void aKernelEndsTheConnectionsOfAProgramThatWasKilledAndRefusesNewOnes() throws Exception {
        connect();
        send(SERVER, CLIENT, "last words");
        connections.end("n1");
        runUntil(70);
        assertEquals(List.of("60 n0 last words", "60 n0 end"), news());
        send(CLIENT, SERVER, "anybody?");
        send("198.18.0.3:10000", SERVER, Kind.CONNECT);
        runUntil(100);
        assertEquals(List.of("90 n0 reset", "90 n2 refused"), news());
        begin("n1");
        connect();
        send(CLIENT, SERVER, "again");
        runUntil(200);
        assertEquals(List.of("160 n1 again"), news(), "its next life accepts connections");
    }

    @Test
    void aProgramThatWasStartedAgainCanUseThePortOfAConnectionWhoseEndIsStillLost() throws Exception {
        connect();
        partition.drop("n0", "n1");
        connections.end("n0");
        begin("n0");
        runUntil(500);
        partition.heal();
        send(CLIENT, SERVER, Kind.CONNECT);
        send(SERVER, CLIENT, "to the old one");
        runUntil(600);
        send(CLIENT, SERVER, "new");
        runUntil(2_000);
        assertEquals(List.of("510 n1 reset", "510 n1 connect", "520 n0 accepted", "610 n1 new"), news());
    }

    @Test
    void aResetReachesBothSidesAtOnceAlsoInAPartition() throws Exception {
        connect();
        partition.drop("n0", "n1");
        partition.drop("n1", "n0");
        send(CLIENT, SERVER, "lost");
        send("198.18.0.3:10000", SERVER, Kind.CONNECT);
        runUntil(75);
        assertEquals(List.of("60 n1 connect", "70 n2 accepted"), news());
        assertEquals(
                "[n0, n1]",
                connections.reset((a, b) -> a.equals("n0") || b.equals("n0")).toString());
        assertEquals(List.of("75 n0 reset", "75 n1 reset"), news());
        partition.heal();
        send(CLIENT, SERVER, "to nobody");
        send("198.18.0.3:10000", SERVER, "still there");
        runUntil(1_000);
        assertEquals(List.of("85 n1 still there"), news());
    }

    @Test
    void thePeerLearnsOfAOneSidedResetOnlyWhenItSends() throws Exception {
        connect();
        send(CLIENT, SERVER, "in flight");
        assertEquals("[n0]", connections.reset((own, peer) -> own.equals("n0")).toString());
        runUntil(1_000);
        assertEquals(List.of("50 n0 reset", "60 n1 in flight"), news());
        send(SERVER, CLIENT, "to nobody");
        runUntil(2_000);
        assertEquals(List.of("1020 n1 reset"), news());
    }

    @Test
    void whoWaitsForAConnectionIsRefusedAtAReset() throws Exception {
        partition.drop("n0", "n1");
        send(CLIENT, SERVER, Kind.CONNECT);
        runUntil(20);
        assertEquals("[n0]", connections.reset((a, b) -> true).toString());
        partition.heal();
        runUntil(5_000);
        assertEquals(List.of("20 n0 refused"), news());
    }

    @Test
    void nobodyAnswersAtAnUnknownAddress() throws Exception {
        send(CLIENT, "198.18.0.9:80", Kind.CONNECT);
        send("[2001:2::1]:5", "[2001:2::9]:5", Kind.DATAGRAM);
        runUntil(100);
        assertEquals(List.of("1 n0 refused"), news());
        assertEquals(List.of(), packets);
    }

    @Test
    void multicastsAndBroadcastsReachEachOtherNode() throws Exception {
        connections.join("c1", "198.18.200.1", program("c1"));
        for (String group : List.of("224.0.0.1", "239.1.2.3", "[ff02::1]", "198.18.255.255", "255.255.255.255")) {
            connections.send(Segment.read("198.18.0.2:5 " + group + ":5 datagram " + base64("a")));
        }
        connections.send(Segment.read("198.18.0.2:5 198.18.0.255:5 datagram " + base64("b")));
        runUntil(100);
        assertEquals(Collections.nCopies(5, "10 n0 a, 10 n2 a").toString(), news().toString());
    }

    @Test
    void faultsHitEachCopyOfAMulticastAndNobodyAnswersWithAnError() throws Exception {
        Segment multicast = Segment.read("198.18.0.1:5 239.1.2.3:5 datagram " + base64("a"));
        partition.drop("n0", "n1");
        connections.send(multicast);
        runUntil(100);
        partition.heal();
        lost = "udp 1 bytes";
        losses = 1;
        connections.send(multicast);
        runUntil(200);
        connections.end("n2");
        connections.send(multicast);
        runUntil(300);
        assertEquals(List.of("10 n2 a", "110 n2 a", "210 n1 a"), news());
    }

    @Test
    void datagramsAreLostAndDoubledAsMessagesAre() throws Exception {
        network.addFault(
                (packet, delays) -> packet.type().equals("udp 1 bytes") ? List.of(30 * MILLI, 5 * MILLI) : delays);
        connections.send(Segment.read("[2001:2::1]:5 [2001:2::2]:5 datagram " + base64("a")));
        connections.send(Segment.read("[2001:2::1]:5 [2001:2::2]:5 datagram " + base64("bc")));
        lost = "udp 3 bytes";
        losses = 1;
        connections.send(Segment.read("[2001:2::1]:5 [2001:2::2]:5 datagram " + base64("def")));
        runUntil(1_000);
        assertEquals(List.of("5 n1 a", "10 n1 bc", "30 n1 a"), news());
    }
}
