package dev.glomers.bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Networks;
import dev.glomers.bench.sim.NodeTime;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SetupFailureTest {
    /** Explains the failure of a node that sends one message when it starts. */
    private static String explained(String dest, String type) throws NodeFailure {
        VirtualEventLoop loop = new VirtualEventLoop();
        Network network = Networks.withLatency(0, loop);
        network.attach("c0", packet -> {});
        TestNode node = new TestNode("n0", loop, network, NodeTime.IDEAL, line -> {}, warning -> {}, environment -> {
            loop.schedule(
                    0,
                    () -> environment.send(
                            new Message("n0", dest, Json.body(type).put("in_reply_to", 1))));
            return new Idle();
        });
        node.start();
        try {
            loop.runUntil(() -> !node.lastSent().isEmpty());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return Sentences.onOneLine(String.valueOf(new SetupFailure(
                        "n0", node, "init", "c0", 1, Duration.ofSeconds(10).toNanos())
                .describe()
                .getMessage()));
    }

    private static final class Idle implements RunningNode {
        @Override
        public void receive(Packet message) {}

        @Override
        public void kill() {}
    }

    @Test
    void aCorrectAnswerThatIsOnItsWayAtTheTimeoutIsCalledLate() throws NodeFailure {
        assertEquals(
                "Node n0 did not answer init within 10 s, Maelstrom's limit: its response came too late. Hint: do less before the response, and stop other programs on this machine.",
                explained("c0", "init_ok"));
        assertEquals(
                "Node n0 did not answer init within 10 s, Maelstrom's limit: it sent no init_ok, but other messages. Fix: answer init with init_ok first. The last one: {\"src\":\"n0\",\"dest\":\"n0\",\"body\":{\"type\":\"hello\",\"in_reply_to\":1}}",
                explained("n0", "hello"));
    }
}
