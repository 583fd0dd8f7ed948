package dev.glomers.bench.sim;

/** Opens the connections of a client. {@link ClientSockets} does so on the simulated network. */
@FunctionalInterface
public interface Connector {
    /** The listener is called only after this method has returned. */
    ClientSockets.Socket connect(String node, int port, ClientSockets.Listener listener);
}
