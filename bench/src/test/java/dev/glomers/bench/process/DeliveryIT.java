package dev.glomers.bench.process;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.process.tracer.JvmStarts;
import dev.glomers.bench.process.tracer.Monitoring;
import dev.glomers.bench.process.tracer.NamespaceSupport;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.process.tracer.SocketUse;
import dev.glomers.bench.process.tracer.TracedProgram;
import dev.glomers.bench.sim.Addresses;
import dev.glomers.bench.sim.EmbeddedProgram;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Latency.Distribution;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Network.HopDelay;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.NodeMistake;
import dev.glomers.bench.sim.NodeTime;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.node.Node;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node gets exactly the messages that the network delivers to it, in their order. Each message contains others, which
 * its receiver sends: to itself or to others, at once or later, one or many, and some of them alike. The network
 * duplicates some.
 */
class DeliveryIT {
    private static final List<String> NODES = List.of("n0", "n1", "n2");
    private static final Addresses ADDRESSES = new Addresses(NODES, false);
    private static final int REQUESTS = 10;
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path storage;

    private enum Kind {
        JAVA,
        PROCESS,
        TRACED,
        /** A process in virtual time that handles messages as soon as it is certain which one comes next. */
        TRACED_EARLY
    }

    @ParameterizedTest
    @CsvSource({"JAVA, 1", "JAVA, 2", "JAVA, 3", "PROCESS, 1"})
    void aNodeGetsEachMessageOnce(Kind kind, long seed) throws Exception {
        new Run(kind, seed).play();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aProcessInVirtualTimeGetsEachMessageOnceAndAtTheSameTimeIfItWorksAhead(long seed) throws Exception {
        needs(Need.VIRTUAL_TIME);
        assertEquals(new Run(Kind.TRACED, seed).play(), new Run(Kind.TRACED_EARLY, seed).play());
    }

    private final class Run implements NetworkLog {
        private final Kind kind;
        private final RandomGenerator random;
        private final Latency latency;
        private final EventLoop loop;
        private final Network network;
        private final List<String> journal = new ArrayList<>();
        private final SortedMap<String, List<String>> delivered = new TreeMap<>();
        private final SortedMap<String, List<String>> handled = new TreeMap<>();
        private int expected;
        private int requests;

        Run(Kind kind, long seed) {
            this.kind = kind;
            this.random = new SplittableRandom(seed);
            this.latency = new Latency(seed % 2 == 0 ? Distribution.CONSTANT : Distribution.UNIFORM, 10);
            this.loop = kind == Kind.PROCESS ? new RealTimeEventLoop() : new VirtualEventLoop();
            this.network =
                    new Network(loop, latency, HopDelay.PIPES, DeliveryPolicy.drawn(new SplittableRandom(seed)), this);
            network.sleepWholeMillis();
        }

        /** Returns what was sent and delivered, and when. */
        List<String> play() throws Exception {
            network.addFault(
                    (packet, delays) -> packet.message().body().path("copies").asInt(1) == 1
                            ? delays
                            : List.of(delays.get(0), delays.get(0) + 3 * MILLI));
            network.attach("c1", packet -> {});
            List<TestNode> nodes = new ArrayList<>();
            try (TemporaryDirectory temporary = new TemporaryDirectory()) {
                TracedProgram.writeHosts(temporary, ADDRESSES.hosts(), isolated());
                for (String id : NODES) {
                    delivered.put(id, new ArrayList<>());
                    List<String> log = Collections.synchronizedList(new ArrayList<>());
                    handled.put(id, log);
                    TestNode node = new TestNode(
                            id,
                            loop,
                            network,
                            NodeTime.IDEAL,
                            log::add,
                            warning -> journal.add(warning.text()),
                            program(log, temporary));
                    nodes.add(node);
                    node.start();
                    ObjectNode init = Json.body("init").put("node_id", id);
                    NODES.forEach(init.putArray("node_ids")::add);
                    network.send(Packet.of(new Message("c1", id, init)));
                }
                request();
                lookAgain();
                loop.runUntil(() -> requests == REQUESTS && count(delivered) >= expected && count(handled) >= expected);
                // Whatever comes too often has time to come.
                boolean[] isOver = new boolean[1];
                loop.schedule(50 * MILLI, () -> isOver[0] = true);
                loop.runUntil(() -> isOver[0]);
            } finally {
                nodes.forEach(TestNode::stop);
            }
            assertEquals(delivered, handled);
            assertEquals(expected, count(delivered));
            return journal;
        }

        /** Logs come from other threads, and don't wake the loop. */
        private void lookAgain() {
            loop.schedule(10 * MILLI, this::lookAgain);
        }

        private TestNode.Program program(List<String> log, TemporaryDirectory temporary) {
            NodeCommand command = new NodeCommand(
                            Path.of("src/test/resources/nodes/relay.py").toAbsolutePath(), List.of(), storage)
                    .of("n0", ADDRESSES);
            return switch (kind) {
                case JAVA ->
                    new EmbeddedProgram(
                            random,
                            () -> node -> node.on("relay", message -> {
                                log.add(new String(Json.encode(message), UTF_8));
                                relay(node, message.body().path("then"));
                            }));
                case PROCESS -> NodeProcess.program(List.of(), command, storage, (RealTimeEventLoop) loop);
                case TRACED, TRACED_EARLY ->
                    new TracedProgram(
                            command,
                            storage,
                            temporary,
                            new SplittableRandom(1),
                            Optional.empty(),
                            new TracedProgram.Settings(
                                    kind == Kind.TRACED_EARLY,
                                    isolated(),
                                    Optional.empty(),
                                    false,
                                    Optional.empty(),
                                    new JvmStarts(true),
                                    StartDate.USUAL),
                            new Monitoring("n0", Duration.ofMinutes(1), Optional.empty(), Optional.empty()),
                            new TracedProgram.Observers(
                                    new NodeCpu(),
                                    new SocketUse(),
                                    new Preemptions(loop).add("n0", "node", Path.of("node")),
                                    what -> {}));
            };
        }

        private static void relay(Node node, JsonNode bodies) {
            for (JsonNode body : bodies) {
                node.after(
                        Duration.ofMillis(body.path("after").asInt()),
                        () -> node.send(body.path("to").asString(), (ObjectNode) body));
            }
        }

        private void request() {
            ObjectNode body = body(4);
            expected += count(body);
            requests++;
            try {
                network.send(Packet.of(new Message("c1", body.path("to").asString(), body)));
            } catch (NodeMistake e) {
                throw new IllegalStateException(e);
            }
            if (requests < REQUESTS) {
                loop.schedule(40 * MILLI, this::request);
            }
            if (kind == Kind.TRACED_EARLY && latency.leastMillis() > 0) {
                network.clientsWaitUntil(loop.nowNanos() + 40 * MILLI);
            }
        }

        private ObjectNode body(int depth) {
            ObjectNode body = Json.body("relay")
                    .put("to", NODES.get(random.nextInt(NODES.size())))
                    .put("after", Math.max(0, random.nextInt(-20, 20)))
                    .put("copies", random.nextInt(10) == 0 ? 2 : 1);
            ArrayNode then = body.putArray("then");
            for (int i = random.nextInt(depth); i > 0; i--) {
                then.add(
                        random.nextInt(3) > 0 || then.isEmpty()
                                ? body(depth - 1)
                                : then.get(0).deepCopy());
            }
            return body;
        }

        /** How many messages come of this one. */
        private static int count(JsonNode body) {
            int all = 1;
            for (JsonNode each : body.path("then")) {
                all += count(each);
            }
            return all * body.path("copies").asInt();
        }

        private static int count(SortedMap<String, List<String>> messages) {
            return messages.values().stream().mapToInt(List::size).sum();
        }

        /** Only a process sees the id of a message. */
        private String asRead(Packet packet) {
            return new String(kind == Kind.JAVA ? packet.json() : packet.stdinLine(), UTF_8);
        }

        @Override
        public void sent(Packet packet) {
            journal.add(loop.nowNanos() + " sent " + asRead(packet));
        }

        @Override
        public void received(Packet packet) {
            journal.add(loop.nowNanos() + " received " + asRead(packet));
            if (packet.type().equals("relay")) {
                delivered.getOrDefault(packet.dest(), journal).add(asRead(packet));
            }
        }
    }

    private static NetworkAccess isolated() {
        return new NetworkAccess(NamespaceSupport.ofThisMachine().best(), NetworkAccess.Policy.REFUSE);
    }
}
