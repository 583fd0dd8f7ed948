package dev.glomers.bench.sim;

import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** The TCP connections of a client whose protocol only needs a stream of bytes. */
public final class ClientSockets implements Connector {
    private static final int FIRST_PORT = 60_000;
    private static final int PORTS = 5_000;

    private final Connections connections;
    private final String address;
    /** By their local endpoints. */
    private final Map<String, SimulatedSocket> open = new TreeMap<>();

    private int opened;

    public interface Listener {
        void connected();

        void received(byte[] bytes);

        /** @param why a clause such as {@code the connection was reset} */
        void lost(String why);
    }

    /** One connection. Its listener hears nothing after {@link #close}. */
    public interface Socket {
        void send(byte[] bytes);

        void close();
    }

    private final class SimulatedSocket implements Socket {
        private final String from;
        private final String to;
        private final Listener listener;

        private SimulatedSocket(String from, String to, Listener listener) {
            this.from = from;
            this.to = to;
            this.listener = listener;
        }

        @Override
        public void send(byte[] bytes) {
            connections.send(new Segment(
                    from, to, Segment.Kind.BYTES, Base64.getEncoder().encodeToString(bytes)));
        }

        @Override
        public void close() {
            if (open.remove(from, this)) {
                connections.send(new Segment(from, to, Segment.Kind.END));
            }
        }
    }

    /** @param address that of a machine which has joined the network, and passes its segments to {@link #receive} */
    public ClientSockets(Connections connections, String address) {
        this.connections = connections;
        this.address = address;
    }

    @Override
    public Socket connect(String node, int port, Listener listener) {
        String from = address + ":" + (FIRST_PORT + opened++ % PORTS);
        SimulatedSocket socket = new SimulatedSocket(from, connections.addressOf(node) + ":" + port, listener);
        open.put(from, socket);
        connections.send(new Segment(from, socket.to, Segment.Kind.CONNECT));
        return socket;
    }

    /** Ignores a segment that belongs to none of these connections. */
    public void receive(Segment segment) {
        SimulatedSocket socket = open.get(segment.to());
        if (socket == null) {
            return;
        }
        switch (segment.kind()) {
            case ACCEPTED -> socket.listener.connected();
            case BYTES -> socket.listener.received(Base64.getDecoder().decode(segment.base64()));
            case END -> socket.listener.lost("the connection was closed");
            case RESET -> socket.listener.lost("the connection was reset");
            case REFUSED -> socket.listener.lost("the connection was refused");
            default -> {}
        }
    }
}
