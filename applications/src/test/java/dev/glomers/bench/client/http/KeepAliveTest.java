package dev.glomers.bench.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.bench.client.TestClients;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Networks;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.Segment.Kind;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that reuses its connection, and a server that closes it at awkward moments. */
class KeepAliveTest {
    private static final long MILLI = 1_000_000;

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(1, loop);
    private final HttpClient client =
            new HttpClient(TestClients.on(loop, network).open());
    private final List<Segment> connects = new ArrayList<>();
    private KeepAlive keepAlive = new KeepAlive(true);
    private int requests;
    /** The number of the request after which the server closes the connection without a response. */
    private int dropped;

    @BeforeEach
    void startServer() {
        network.connections().join("n0", "198.18.0.1", new Receiver() {
            @Override
            public void receive(Packet packet) {}

            @Override
            public void receive(Segment segment) {
                if (segment.kind() == Kind.CONNECT) {
                    connects.add(segment);
                    network.connections().send(segment.answer(Kind.ACCEPTED));
                } else if (segment.kind() == Kind.BYTES) {
                    Segment response = Segment.of(segment.to(), segment.from(), "HTTP/1.1 204 No Content\r\n\r\n");
                    network.connections().send(++requests == dropped ? segment.answer(Kind.END) : response);
                }
            }
        });
    }

    private HttpAnswer askAfter(long pauseMillis, boolean isReadOnly) throws InterruptedException {
        List<HttpAnswer> answers = new ArrayList<>();
        HttpClient.Options options = new HttpClient.Options(80, 5_000 * MILLI, keepAlive, isReadOnly);
        HttpMessage request = new HttpMessage("POST /", Map.of(), "");
        loop.schedule(pauseMillis * MILLI, () -> client.send("n0", request, options, answers::add));
        loop.runUntil(() -> !answers.isEmpty());
        return answers.get(0);
    }

    @Test
    void aConnectionIsReusedUntilItHasBeenIdleForFourSeconds() throws Exception {
        askAfter(0, false);
        askAfter(3_900, false);
        assertEquals(1, connects.size());
        askAfter(4_100, false);
        assertEquals(2, connects.size());
    }

    @Test
    void withoutKeepAliveEachRequestHasItsOwnConnection() throws Exception {
        keepAlive = new KeepAlive(false);
        askAfter(0, false);
        askAfter(0, false);
        assertEquals(2, connects.size());
    }

    @Test
    void aWriteAvoidsAConnectionThatTheServerHasClosed() throws Exception {
        askAfter(0, false);
        network.connections().send(connects.get(0).answer(Kind.END));
        assertInstanceOf(HttpAnswer.Reply.class, askAfter(100, false));
    }

    @Test
    void aWriteOnAConnectionThatIsBeingClosedIsIndeterminateAndNotRepeated() throws Exception {
        dropped = 2;
        askAfter(0, false);
        assertInstanceOf(HttpAnswer.Lost.class, askAfter(100, false));
        assertEquals(2, requests);
    }

    @Test
    void aReadOnAConnectionThatIsBeingClosedIsRepeated() throws Exception {
        dropped = 2;
        askAfter(0, true);
        assertInstanceOf(HttpAnswer.Reply.class, askAfter(100, true));
        askAfter(100, true);
        assertEquals(List.of(4, 2), List.of(requests, connects.size()));
    }

    @Test
    void aServerThatClosesRightAfterAResponseGetsNewConnectionsFromThenOn() throws Exception {
        dropped = 2;
        for (int i = 0; i < 5; i++) {
            askAfter(0, false);
        }
        assertEquals(4, connects.size());
    }
}
