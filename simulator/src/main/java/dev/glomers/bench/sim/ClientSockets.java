package dev.glomers.bench.sim;

import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** The machine of a client on the simulated network, and its TCP connections. */
public final class ClientSockets implements Network.Receiver {
    private final Connections connections;
    private final String id;
    private final String address;
    /** By their local endpoints. */
    private final Map<String, SimulatedSocket> open = new TreeMap<>();

    public interface Listener {
        void connected();

        void received(byte[] bytes);

        /** @param why a clause such as {@code the connection was reset} */
        void lost(String why);

        /** The server has closed its side of the connection. */
        default void ended() {
            lost("the connection was closed");
        }

        default void refused() {
            lost("the connection was refused");
        }
    }

    /** One connection. Its listener hears nothing after {@link #close} or {@link #reset}. */
    public interface Socket {
        void send(byte[] bytes);

        void close();

        /** Closes the connection with an RST, so that the server stops sending. */
        void reset();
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
            end(Segment.Kind.END);
        }

        @Override
        public void reset() {
            end(Segment.Kind.RESET);
        }

        private void end(Segment.Kind kind) {
            if (open.remove(from, this)) {
                connections.send(new Segment(from, to, kind));
            }
        }
    }

    /**
     * Joins the network.
     *
     * @param id such as {@code c7}
     */
    public ClientSockets(Connections connections, String id) {
        this.connections = connections;
        this.id = id;
        // The other half of the addresses belongs to nodes.
        int number = (1 << 15) + Integer.parseInt(id.substring(1)) % (1 << 15);
        this.address = "198.18." + (number >> 8) + "." + (number & 0xff);
        connections.join(id, address, this);
    }

    /** Opens connections from this range of local ports, in turn. The ranges of a machine must not overlap. */
    public Connector fromPorts(int first, int count) {
        return new Connector() {
            private int opened;

            @Override
            public Socket connect(String node, int port, Listener listener) {
                String from = address + ":" + (first + opened++ % count);
                SimulatedSocket socket = new SimulatedSocket(from, connections.addressOf(node) + ":" + port, listener);
                open.put(from, socket);
                connections.send(new Segment(from, socket.to, Segment.Kind.CONNECT));
                return socket;
            }
        };
    }

    /** Leaves the network. The machine's kernel closes the connections that are still open. */
    public void close() {
        connections.end(id);
    }

    @Override
    public void receive(Packet packet) {}

    @Override
    public void receive(Segment segment) {
        SimulatedSocket socket = open.get(segment.to());
        if (socket == null) {
            return;
        }
        switch (segment.kind()) {
            case ACCEPTED -> socket.listener.connected();
            case BYTES -> socket.listener.received(Base64.getDecoder().decode(segment.base64()));
            case END -> socket.listener.ended();
            case RESET -> socket.listener.lost("the connection was reset");
            case REFUSED -> socket.listener.refused();
            default -> {}
        }
    }
}
