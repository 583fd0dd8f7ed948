package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.Network.Blockade;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The network against maelstrom.net's send! and recv!, with a constant latency of 100 ms. */
class NetworkTest {
    private static final long MILLI = 1_000_000;

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(100, loop);
    private final Blockade blockade = network.addBlockade("partition");
    /** Milliseconds and texts of what arrived at n0. */
    private final List<String> arrived = new ArrayList<>();

    @BeforeEach
    void attach() {
        network.attach("n0", this::arrive);
        for (String other : List.of("n1", "n2", "c1", "lin-kv")) {
            network.attach(other, packet -> {});
        }
    }

    private void arrive(Packet packet) {
        arrived.add(loop.nowNanos() / MILLI + " " + new String(packet.json(), StandardCharsets.UTF_8));
    }

    private static Packet packet(String src, String dest, String text) {
        return new Packet(src, dest, text.getBytes(StandardCharsets.UTF_8));
    }

    private void send(String src, String text) throws NodeMistake {
        network.send(packet(src, "n0", text));
    }

    private void runUntil(long millis) throws InterruptedException {
        boolean[] there = new boolean[1];
        loop.schedule(millis * MILLI - loop.nowNanos(), () -> there[0] = true);
        loop.runUntil(() -> there[0]);
    }

    @Test
    void atEqualLatenciesTheMessagesOfOneSenderKeepTheirOrder() throws Exception {
        Latency latency = new Latency(Latency.Distribution.CONSTANT, 0);
        Network piped = new Network(
                loop, latency, HopDelay.PIPES, DeliveryPolicy.drawn(new SplittableRandom(1)), NetworkLog.NONE);
        List<Packet> sent = new ArrayList<>();
        List<Packet> received = new ArrayList<>();
        piped.attach("n0", received::add);
        piped.attach("n1", packet -> {});
        // So many that some hops take more than a millisecond.
        for (int i = 0; i < 20_000; i++) {
            Packet packet = packet("n1", "n0", "{}");
            sent.add(packet);
            loop.schedule(i * MILLI / 10, () -> assertDoesNotThrow(() -> piped.send(packet)));
        }
        runUntil(2_100);

        assertEquals(sent.size(), received.size());
        assertEquals(sent, received);
    }

    @ParameterizedTest
    @CsvSource({"lin-kv, 40, 60", "n2, 40, 60"})
    void ofTwoMessagesThatAreSentTogetherEitherCanArriveFirst(String second, int least, int most) throws Exception {
        Latency latency = new Latency(Latency.Distribution.CONSTANT, 0);
        Network piped = new Network(
                loop, latency, HopDelay.PIPES, DeliveryPolicy.drawn(new SplittableRandom(1)), NetworkLog.NONE);
        List<String> senders = new ArrayList<>();
        piped.attach("n0", packet -> senders.add(packet.src()));
        piped.attach("n1", packet -> {});
        piped.attach(second, packet -> {});
        int overtaken = 0;
        for (int round = 1; round <= 100; round++) {
            senders.clear();
            piped.send(packet("n1", "n0", "{}"));
            piped.send(packet(second, "n0", "{}"));
            runUntil(10L * round);
            overtaken += senders.equals(List.of(second, "n1")) ? 1 : 0;
        }

        assertTrue(least <= overtaken && overtaken <= most, overtaken + " of 100");
    }

    @Test
    void aReaderThatSleepsWholeMillisDeliversUpToOneMillisecondEarly() throws Exception {
        List<Long> micros = new ArrayList<>();
        network.sleepWholeMillis();
        network.attach("n3", packet -> micros.add(loop.nowNanos() / 1000));
        for (long sentMicros : List.of(0L, 2_300L, 200_400L)) {
            loop.schedule(sentMicros * 1000, () -> assertDoesNotThrow(() -> network.send(packet("n1", "n3", "{}"))));
        }
        runUntil(400);

        // The reader takes the second message at 99 ms, when 3.3 ms of its latency are left, and sleeps for 3.
        assertEquals(List.of(99_000L, 102_000L, 299_400L), micros);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "2, 1"})
    void aReaderThatSleepsWholeMillisIgnoresALatencyOfOne(int latencyMillis, long millis) {
        Network early = Networks.withLatency(latencyMillis, loop);
        early.sleepWholeMillis();

        assertEquals(millis * MILLI, early.drawDelayNanos(packet("n1", "n0", "{}"), new SplittableRandom(1)));
    }

    @Test
    void serversAndServicesHaveLatencyAndClientsHaveNone() throws Exception {
        send("c1", "client");
        runUntil(1);
        send("n1", "server");
        runUntil(200);
        send("lin-kv", "service");
        runUntil(400);
        assertEquals(List.of("0 client", "101 server", "300 service"), arrived);
    }

    @Test
    void eachTypeOfMessageHasLatecomersEvenRareOnes() {
        SplittableRandom random = new SplittableRandom(1);
        Latency latency = new Latency(Latency.Distribution.LATECOMERS, 10);
        Network late = new Network(loop, latency, HopDelay.NONE, DeliveryPolicy.drawn(random), NetworkLog.NONE);
        assertEquals(5, latecomers(late, "rare", 20, random), 3);
        assertEquals(22, latecomers(late, "common", 2000, random), 9);
    }

    private static long latecomers(Network network, String type, int sent, RandomGenerator random) {
        Packet packet = packet("n1", "n0", "{\"body\":{\"type\":\"" + type + "\"}}");
        return IntStream.range(0, sent)
                .filter(i -> network.drawDelayNanos(packet, random) >= 20 * MILLI)
                .count();
    }

    @Test
    void aClientsRequestWaitsBehindAMessageThatTheReaderHasTaken() throws Exception {
        send("n1", "under way");
        runUntil(10);
        send("c1", "request");
        send("n2", "later");
        runUntil(50);
        send("c1", "second request");
        runUntil(300);
        assertEquals(List.of("100 under way", "100 request", "100 second request", "110 later"), arrived);
    }

    @Test
    void aMessageToItselfWaitsBehindTheNextOne() throws Exception {
        network.addFault(
                (packet, delays) -> List.of(Long.parseLong(new String(packet.json(), StandardCharsets.UTF_8)) * MILLI));
        network.detach("n0");
        network.attach("n0", packet -> {
            arrive(packet);
            if (arrived.size() == 1) {
                assertDoesNotThrow(() -> send("n0", "5"));
            }
        });
        send("n1", "10");
        send("n2", "60");
        runUntil(100);
        assertEquals(List.of("10 10", "60 60", "60 5"), arrived);
    }

    @Test
    void aReceiverGetsEachMessageWhenItExpectsIt() throws Exception {
        List<String> expected = new ArrayList<>();
        network.detach("n0");
        network.attach("n0", new Network.Receiver() {
            @Override
            public void receive(Packet packet) {
                arrive(packet);
            }

            @Override
            public void expect(Packet packet, long dueNanos) {
                expected.add(dueNanos / MILLI + " " + new String(packet.json(), StandardCharsets.UTF_8));
            }
        });
        send("n1", "under way");
        runUntil(10);
        send("c1", "waits behind it");
        send("n2", "later");
        assertEquals(List.of("100 under way"), expected);
        runUntil(300);
        assertEquals(List.of("100 under way", "100 waits behind it", "110 later"), arrived);
        assertEquals(arrived, expected);
    }

    @Test
    void withOvertakingTheMessageThatIsDueFirstArrivesFirst() throws Exception {
        String init = "{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"init\"}}";
        Network overtaking = new Network(
                loop,
                new Latency(Latency.Distribution.CONSTANT, 100, true),
                HopDelay.NONE,
                DeliveryPolicy.drawn(new SplittableRandom(1)),
                NetworkLog.NONE);
        overtaking.attach("n0", this::arrive);
        overtaking.attach("n1", packet -> {});
        overtaking.attach("c1", packet -> {});
        overtaking.send(packet("n1", "n0", init));
        overtaking.send(packet("c1", "n0", "behind init"));
        runUntil(110);
        overtaking.send(packet("n1", "n0", "under way"));
        runUntil(120);
        overtaking.send(packet("c1", "n0", "request"));
        overtaking.send(packet("n1", "n0", "later"));
        runUntil(300);
        assertEquals(List.of("100 " + init, "100 behind init", "120 request", "210 under way", "220 later"), arrived);
    }

    @Test
    void theReaderTakesTheMessageThatIsDueFirst() throws Exception {
        network.attachClosed("n3", this::arrive);
        network.send(packet("n1", "n3", "server"));
        network.send(packet("c1", "n3", "client"));
        network.setReading("n3", true);
        runUntil(200);
        assertEquals(List.of("0 client", "100 server"), arrived);
    }

    @Test
    void aPartitionDropsOnTheReceiversSideAndInOneDirectionOnly() throws Exception {
        blockade.drop("n1", "n0");
        List<String> other = new ArrayList<>();
        network.attach("n3", packet -> other.add(new String(packet.json(), StandardCharsets.UTF_8)));
        send("n1", "dropped");
        send("n2", "from elsewhere");
        network.send(packet("n1", "n3", "to elsewhere"));
        network.send(packet("n0", "n1", "back"));
        runUntil(200);
        assertEquals(List.of("100 from elsewhere"), arrived);
        assertEquals(List.of("to elsewhere"), other);
        assertEquals(4, network.stats().servers().sent());
        assertEquals(3, network.stats().servers().received());
        blockade.heal();
        send("n1", "healed");
        runUntil(400);
        assertEquals(List.of("100 from elsewhere", "300 healed"), arrived);
    }

    @Test
    void aPartitionDropsMessagesWhenTheyAreTakenNotWhenTheyAreDue() throws Exception {
        send("n1", "taken before the partition");
        runUntil(10);
        send("n1", "waiting behind it");
        blockade.drop("n1", "n0");
        runUntil(50);
        assertEquals(List.of(), arrived);
        runUntil(150);
        assertEquals(List.of("100 taken before the partition"), arrived);
        send("n1", "taken in the partition");
        blockade.heal();
        runUntil(400);
        assertEquals(List.of("100 taken before the partition"), arrived, "healed before it was due, but too late");
    }

    @Test
    void aMessageThatWaitsThroughAPartitionArrives() throws Exception {
        send("n2", "first");
        runUntil(10);
        send("n1", "second");
        blockade.drop("n1", "n0");
        runUntil(90);
        blockade.heal();
        runUntil(300);
        assertEquals(List.of("100 first", "110 second"), arrived);
    }

    @Test
    void messagesOfClientsAndOfServersAreCountedApart() throws Exception {
        send("c1", "request");
        network.send(packet("n0", "c1", "reply"));
        send("n1", "server");
        network.send(packet("n0", "lin-kv", "to a service"));
        runUntil(50);
        NetworkStats stats = network.stats();
        assertEquals("4 2", stats.all().sent() + " " + stats.all().received());
        assertEquals("2 2", stats.clients().sent() + " " + stats.clients().received());
        assertEquals("2 0", stats.servers().sent() + " " + stats.servers().received(), "under way, but sent");
        runUntil(200);
        assertEquals("2 2", stats.servers().sent() + " " + stats.servers().received());
    }

    private static Packet answer(long inReplyTo) {
        return packet(
                "n0",
                "c1",
                "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"echo_ok\",\"in_reply_to\":" + inReplyTo + "}}");
    }

    @Test
    void aLateReplyIsRecognized() throws Exception {
        List<String> late = new ArrayList<>();
        network.onLateReply(answer -> late.add(answer.describe()));
        runUntil(5_000);
        network.giveUp("c1", 7, "echo", 0, 5_000 * MILLI);
        runUntil(6_250);
        network.send(answer(6));
        network.send(answer(7));
        assertEquals(List.of("it answered c1's echo 1.25 s after the client's timeout of 5 s"), late);
        assertEquals(2, network.stats().all().sent(), "it is sent as any other");
        network.detach("c1");
        NodeMistake lost = assertThrows(NodeMistake.class, () -> network.send(answer(7)));
        assertEquals(
                "it answered c1's echo 1.25 s after the client's timeout of 5 s.\n"
                        + "Fix: answer within that time, if only with an error.",
                lost.getMessage());
        NodeMistake stray = assertThrows(NodeMistake.class, () -> network.send(answer(6)));
        assertEquals(
                "it sent a message to c1, a client that has left.\n"
                        + "Fix: answer each request once, and in time.\n"
                        + "It sent: "
                        + new String(answer(6).json(), StandardCharsets.UTF_8),
                stray.getMessage());
    }

    @Test
    void aLateReplyIsExcusedIfItIsATimeoutOrFollowsAPartition() throws Exception {
        List<Boolean> excused = new ArrayList<>();
        network.onLateReply(answer -> excused.add(answer.isExcused()));
        blockade.drop("n1", "n0");
        send("n1", "dropped");
        runUntil(7_000);
        network.giveUp("c1", 7, "echo", 0, 5_000 * MILLI);
        network.giveUp("c1", 8, "echo", 1_000 * MILLI, 5_000 * MILLI);
        network.send(answer(7));
        network.send(answer(8));
        network.send(packet(
                "n0",
                "c1",
                "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"error\",\"code\":0,\"in_reply_to\":8}}"));
        assertEquals(List.of(true, false, true), excused);
    }

    @Test
    void aPausedNodeMayReplyToClientsThatHaveLeft() throws Exception {
        List<String> late = new ArrayList<>();
        network.onLateReply(answer -> late.add(answer.describe()));
        runUntil(5_000);
        network.giveUp("c1", 7, "echo", 0, 5_000 * MILLI);
        network.detach("c1");
        network.allowLateReplies("n0");
        network.send(answer(7));
        assertEquals(1, late.size());
        assertThrows(NodeMistake.class, () -> network.send(answer(6)), "nobody asked for that");
        network.detach("n0");
        network.attach("n0", this::arrive);
        assertThrows(NodeMistake.class, () -> network.send(answer(7)), "started again, it is late by itself");
    }

    @Test
    void aDeadNodeLosesItsMessagesUnlessTheNetworkKeepsSome() throws Exception {
        send("c1", "lost");
        network.markDead("n0");
        restart();
        assertEquals(0, network.redeliver("n0"));

        network.keepForDead(3);
        send("n1", "taken by the reader");
        send("n1", "on its way");
        network.markDead("n0");
        for (int i = 1; i <= 5; i++) {
            send("c1", "waits " + i);
        }
        runUntil(2_000);
        restart();
        send("c1", "init");
        runUntil(2_010);
        assertEquals(3, network.redeliver("n0"));
        runUntil(3_000);
        assertEquals(List.of("2000 init", "2010 waits 1", "2010 waits 2", "2010 on its way"), arrived);
    }

    @Test
    void theReaderOfADeadNodeTakesOneMoreMessageWithinASecond() throws Exception {
        network.keepForDead(10);
        runUntil(2_500);
        network.markDead("n0");
        send("c1", "taken");
        send("c1", "kept");
        restart();
        assertEquals(1, network.redeliver("n0"));
        runUntil(4_000);
        network.markDead("n0");
        runUntil(5_100);
        send("c1", "kept, too");
        restart();
        assertEquals(1, network.redeliver("n0"));
    }

    private void restart() {
        network.attach("n0", this::arrive);
    }

    @Test
    void anUnknownIdCanNeitherSendNorReceive() throws Exception {
        assertEquals(
                "it sent a message to \"n9\", but nobody of that name is on the network.\n"
                        + "Fix: send only to clients that have sent a request, and to lin-kv, n0, n1, n2.\n"
                        + "It sent: x",
                assertThrows(NodeMistake.class, () -> network.send(packet("n0", "n9", "x")))
                        .getMessage());
        assertEquals(
                "it sent a message as \"n9\", but nobody of that name is on the network.\n"
                        + "Fix: \"src\" must be its own id.\n"
                        + "It sent: x",
                assertThrows(NodeMistake.class, () -> network.send(packet("n9", "n0", "x")))
                        .getMessage());
        assertEquals(0, network.stats().all().sent());
        assertThrows(IllegalStateException.class, () -> network.attach("n0", packet -> {}));
    }

    @Test
    void aReceiverThatLeavesLosesItsMessages() throws Exception {
        send("n1", "lost");
        network.detach("n0");
        network.attach("n0", this::arrive);
        runUntil(200);
        assertEquals(List.of(), arrived);
        assertEquals(0, network.stats().all().received());
        network.detach("nobody");
        network.setReading("nobody", true);
    }

    @Test
    void onTheVirtualClockEveryHopTakesALittle() {
        SplittableRandom random = new SplittableRandom(1);
        double sum = 0;
        for (int i = 0; i < 100_000; i++) {
            long nanos = HopDelay.PIPES.drawNanos(random);
            assertTrue(nanos >= 100_000);
            sum += nanos;
        }
        assertEquals(220_000, sum / 100_000, 5_000);
        assertEquals(0, HopDelay.NONE.drawNanos(random));
    }
}
