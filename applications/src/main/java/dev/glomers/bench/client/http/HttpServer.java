package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.Connections;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network.Receiver;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.Segment.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A server on a machine of its own, which nodes reach at any port. It answers the requests of a connection in order.
 */
public final class HttpServer implements Receiver {
    private final EventLoop loop;
    private final Connections connections;
    private final boolean keepsAlive;
    private final Handler handler;
    /** The open connections, by both of their endpoints. */
    private final Map<String, ServerConnection> open = new TreeMap<>();

    /** @param message empty for a server that never responds */
    public record Answer(long delayNanos, Optional<HttpMessage> message) {}

    @FunctionalInterface
    public interface Handler {
        Answer answer(HttpMessage request);

        /** Learns that the server has rejected a request by itself. {@code what} describes the request. */
        default void rejected(String senderAddress, String what) {}
    }

    private HttpServer(EventLoop loop, Connections connections, boolean keepsAlive, Handler handler) {
        this.loop = loop;
        this.connections = connections;
        this.keepsAlive = keepsAlive;
        this.handler = handler;
    }

    public static void start(
            EventLoop loop, Connections connections, String id, String address, boolean keepsAlive, Handler handler) {
        connections.join(id, address, new HttpServer(loop, connections, keepsAlive, handler));
    }

    @Override
    public void receive(Packet packet) {}

    @Override
    public void receive(Segment segment) {
        ServerConnection connection = open.get(key(segment));
        if (segment.kind() == Kind.CONNECT) {
            open.put(key(segment), new ServerConnection(this, segment));
            connections.send(segment.answer(Kind.ACCEPTED));
        } else if (connection != null) {
            connection.receive(segment);
        }
    }

    private static String key(Segment segment) {
        return segment.from() + " " + segment.to();
    }

    boolean isOpen(ServerConnection connection) {
        return open.get(key(connection.syn())) == connection;
    }

    /** Stops passing segments to a connection. Returns whether the connection was open. */
    boolean forget(ServerConnection connection) {
        return open.remove(key(connection.syn()), connection);
    }

    void send(Segment segment) {
        connections.send(segment);
    }

    EventLoop loop() {
        return loop;
    }

    Handler handler() {
        return handler;
    }

    boolean keepsAlive() {
        return keepsAlive;
    }
}
