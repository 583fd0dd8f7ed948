package dev.glomers.bench.client.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.client.Reply;
import dev.glomers.bench.sim.ClientSockets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Answers each thing that a client sends with the next reply of a script. Its strings have a character for each byte. */
final class ScriptedServer implements TestClient.Network {
    private final String greeting;
    private final Deque<String> replies;
    private final Deque<Runnable> events = new ArrayDeque<>();
    private final List<String> received = new ArrayList<>();
    private int segmentBytes = 1 << 16;
    private boolean closesAtTheEnd;
    private int connections;

    /** @param greeting empty if the client speaks first */
    ScriptedServer(String greeting, List<String> replies) {
        this.greeting = greeting;
        this.replies = new ArrayDeque<>(replies);
    }

    List<String> received() {
        return received;
    }

    int connections() {
        return connections;
    }

    Reply<JsonNode> answer(Requests.Request request) {
        return new TestClient(this, "", "", "").call(request);
    }

    /**
     * The whole reply gives this outcome, even if it arrives byte by byte. Each shorter part of it makes the request
     * indeterminate, whether the server then closes the connection or stays silent.
     */
    static void assertOnlyTheWholeReplyCounts(
            Function<String, ScriptedServer> servers, Requests.Request request, String reply, String outcome) {
        ScriptedServer slow = servers.apply(reply);
        slow.segmentBytes = 1;
        Reply<JsonNode> whole = slow.answer(request);
        assertEquals(outcome, TestClient.outcome(whole), whole::toString);
        assertEquals(whole, servers.apply(reply).answer(request));
        for (int length = 0; length < reply.length(); length++) {
            for (boolean closes : List.of(false, true)) {
                ScriptedServer server = servers.apply(reply.substring(0, length));
                server.closesAtTheEnd = closes;
                assertEquals("indeterminate", TestClient.outcome(server.answer(request)), "after " + length + " bytes");
            }
        }
    }

    @Override
    public ClientSockets.Socket connect(String node, int port, ClientSockets.Listener listener) {
        connections++;
        events.add(listener::connected);
        reply(greeting, listener);
        return new ClientSockets.Socket() {
            @Override
            public void send(byte[] bytes) {
                received.add(new String(bytes, ISO_8859_1));
                reply(replies.isEmpty() ? "" : replies.remove(), listener);
                if (closesAtTheEnd && replies.isEmpty()) {
                    events.add(() -> listener.lost("the connection was closed"));
                }
            }

            @Override
            public void reset() {
                close();
            }

            @Override
            public void close() {
                events.clear();
            }
        };
    }

    private void reply(String bytes, ClientSockets.Listener listener) {
        for (int at = 0; at < bytes.length(); at += segmentBytes) {
            String segment = bytes.substring(at, Math.min(bytes.length(), at + segmentBytes));
            events.add(() -> listener.received(segment.getBytes(ISO_8859_1)));
        }
    }

    @Override
    public boolean deliver() {
        Runnable event = events.poll();
        if (event != null) {
            event.run();
        }
        return event != null;
    }
}
