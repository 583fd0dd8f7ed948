package dev.glomers.bench.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.bench.client.TestClients;
import dev.glomers.bench.client.http.HttpServer.Answer;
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
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client, and a machine n0 that answers in different ways. */
class HttpClientTest {
    private static final String ADDRESS = "198.18.0.1";
    private static final long SECOND = 1_000_000_000;
    private static final HttpMessage REQUEST = new HttpMessage("PUT /items/7", Map.of(), "1");

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(10, loop);

    private HttpAnswer ask() throws InterruptedException {
        List<HttpAnswer> answers = new ArrayList<>();
        new HttpClient(TestClients.on(loop, network).open())
                .send("n0", REQUEST, HttpClient.Options.withoutKeepAlive(80, 5 * SECOND), answers::add);
        boolean[] isLater = new boolean[1];
        loop.schedule(20 * SECOND, () -> isLater[0] = true);
        loop.runUntil(() -> isLater[0]);
        assertEquals(1, answers.size(), "one answer, and nothing after it");
        return answers.get(0);
    }

    /** A machine that does this on each connection, after it has accepted it. */
    private void server(List<Segment> reaction, boolean accepts) {
        network.connections().join("n0", ADDRESS, new Receiver() {
            @Override
            public void receive(Packet packet) {}

            @Override
            public void receive(Segment segment) {
                if (segment.kind() == Kind.CONNECT && accepts) {
                    network.connections().send(segment.answer(Kind.ACCEPTED));
                } else if (segment.kind() == Kind.BYTES) {
                    reaction.forEach(each -> network.connections()
                            .send(new Segment(segment.to(), segment.from(), each.kind(), each.base64())));
                }
            }
        });
    }

    private static Segment of(Kind kind) {
        return new Segment("", "", kind);
    }

    @Test
    void aServerGetsTheRequestAndItsAnswerComesBack() throws Exception {
        List<HttpMessage> requests = new ArrayList<>();
        HttpServer.start(loop, network.connections(), "n0", ADDRESS, true, request -> {
            requests.add(request);
            return new Answer(SECOND, Optional.of(new HttpMessage("201 Created", Map.of(), "{}")));
        });
        HttpAnswer.Reply reply = assertInstanceOf(HttpAnswer.Reply.class, ask());
        assertEquals(201, reply.message().status());
        assertEquals("{}", reply.message().body());
        assertEquals(
                "PUT /items/7 n0:80",
                requests.get(0).start() + " " + requests.get(0).header("host"));
    }

    @Test
    void aRefusedConnectionCarriedNothing() throws Exception {
        server(List.of(), false);
        network.connections().end("n0");
        assertEquals(new HttpAnswer.Unsent("the connection was refused"), ask());
    }

    @Test
    void aConnectionThatNeverBeginsCarriedNothing() throws Exception {
        server(List.of(), false);
        assertEquals(new HttpAnswer.Unsent("no connection within 5 s"), ask());
    }

    @Test
    void nobodyKnowsWhatAServerDidThatDoesNotAnswer() throws Exception {
        server(List.of(), true);
        assertEquals(new HttpAnswer.TimedOut(), ask());
    }

    @Test
    void nobodyKnowsWhatAServerDidThatHangsUp() throws Exception {
        server(List.of(of(Kind.END)), true);
        assertEquals(new HttpAnswer.Lost("the connection was closed without a response", ""), ask());
        server(List.of(of(Kind.RESET)), true);
        assertEquals(new HttpAnswer.Lost("the connection was reset", ""), ask());
    }

    @Test
    void aResponseWithoutALengthOnAnOpenConnectionIsToldFromSilence() throws Exception {
        server(List.of(Segment.of("", "", "HTTP/1.1 200 OK\r\n\r\n{}")), true);
        assertEquals(new HttpAnswer.Unterminated(), ask());
    }

    @Test
    void anAnswerThatIsCutOffIsNone() throws Exception {
        String half = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf";
        server(List.of(Segment.of("", "", half), of(Kind.END)), true);
        assertEquals(new HttpAnswer.Lost("the connection was closed in the middle of the response", half), ask());
    }
}
