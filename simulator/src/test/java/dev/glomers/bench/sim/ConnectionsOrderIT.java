package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.Network.Blockade;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Segment.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Programs talk over many connections, while random faults begin and end. */
class ConnectionsOrderIT {
    private static final long MILLI = 1_000_000;
    private static final List<String> NODES = List.of("n0", "n1", "n2");

    @Test
    void bytesArriveOnceAndInOrderWhateverHappensToTheNetwork() throws Exception {
        int bytes = 0;
        for (int seed = 1; seed <= 200; seed++) {
            Traffic traffic = new Traffic(seed, false);
            traffic.play();
            assertEquals(traffic.sent, traffic.received, "seed " + seed);
            bytes += traffic.sent.values().stream().mapToInt(String::length).sum();
        }
        assertTrue(bytes > 20_000, "only " + bytes);
    }

    @Test
    void nothingIsMissingBeforeTheEndOfAConnectionThatAKillOrAResetBreaks() throws Exception {
        int broken = 0;
        for (int seed = 1; seed <= 200; seed++) {
            Traffic traffic = new Traffic(seed, true);
            traffic.play();
            traffic.received.forEach((way, text) -> assertTrue(
                    traffic.sent.getOrDefault(way, "").startsWith(text),
                    () -> traffic.sent.get(way) + " was received as " + text));
            broken += traffic.sent.equals(traffic.received) ? 0 : 1;
        }
        assertTrue(broken > 100, "only " + broken);
    }

    private static final class Traffic {
        private final VirtualEventLoop loop = new VirtualEventLoop();
        private final SplittableRandom random;
        private final boolean breaksConnections;
        private final Addresses addresses = new Addresses(NODES, false);
        private final Network network;
        private final Blockade partition;
        /** The text of each direction of a connection, by the addresses of sender and receiver. */
        private final Map<String, String> sent = new TreeMap<>();

        private final Map<String, String> received = new TreeMap<>();
        /** The directions in which a program can send. */
        private final Set<String> open = new TreeSet<>();

        private int lossPercent;
        private int copies = 1;
        private int port = 10_000;

        Traffic(int seed, boolean breaksConnections) {
            this.random = new SplittableRandom(seed);
            this.breaksConnections = breaksConnections;
            this.network = new Network(
                    loop,
                    new Latency(Latency.Distribution.UNIFORM, 20, true),
                    HopDelay.NONE,
                    DeliveryPolicy.drawn(random.split()),
                    NetworkLog.NONE);
            this.partition = network.addBlockade("partition");
            network.connections().add(addresses);
            network.addFault((packet, delays) -> random.nextInt(100) < lossPercent
                    ? List.of()
                    : LongStream.range(0, copies)
                            .mapToObj(copy -> random.nextLong(100 * MILLI))
                            .toList());
            NODES.forEach(this::begin);
        }

        private void begin(String id) {
            network.connections().begin(id, new Receiver() {
                @Override
                public void receive(Packet packet) {}

                @Override
                public void receive(Segment segment) {
                    String way = segment.from() + " " + segment.to();
                    String back = segment.to() + " " + segment.from();
                    switch (segment.kind()) {
                        case CONNECT -> {
                            network.connections().send(segment.answer(Kind.ACCEPTED));
                            open.add(back);
                        }
                        case ACCEPTED -> open.add(back);
                        case BYTES -> received.merge(way, new String(segment.beginning(100), UTF_8), String::concat);
                        default -> open.remove(back);
                    }
                }
            });
        }

        void play() throws InterruptedException {
            for (int i = 0; i < 300; i++) {
                act(random.nextInt(20));
                runFor(random.nextLong(60));
            }
            partition.heal();
            lossPercent = 0;
            runFor(300_000);
        }

        private void act(int what) {
            String one = NODES.get(random.nextInt(NODES.size()));
            String other = NODES.get(random.nextInt(NODES.size()));
            switch (what) {
                case 0 -> partition.drop(one, other);
                case 1 -> partition.heal();
                case 2 -> lossPercent = random.nextInt(60);
                case 3 -> copies = 1 + random.nextInt(2);
                case 4 -> {
                    if (breaksConnections) {
                        network.connections().end(one);
                        open.removeIf(way -> way.startsWith(addresses.of(one) + ":"));
                        begin(one);
                    }
                }
                case 5 -> {
                    if (breaksConnections) {
                        network.connections().reset((a, b) -> a.equals(one) || b.equals(one));
                    }
                }
                case 6, 7 ->
                    network.connections()
                            .send(new Segment(
                                    addresses.of(one) + ":" + port++, addresses.of(other) + ":80", Kind.CONNECT));
                default -> talk();
            }
        }

        private void talk() {
            List<String> ways = new ArrayList<>(open);
            if (!ways.isEmpty()) {
                String way = ways.get(random.nextInt(ways.size()));
                String text = sent.getOrDefault(way, "").length() % 10 + "-";
                sent.merge(way, text, String::concat);
                network.connections().send(Segment.read(way + " bytes " + ConnectionsTest.base64(text)));
            }
        }

        private void runFor(long millis) throws InterruptedException {
            boolean[] there = new boolean[1];
            loop.schedule(millis * MILLI, () -> there[0] = true);
            loop.runUntil(() -> there[0]);
        }
    }
}
