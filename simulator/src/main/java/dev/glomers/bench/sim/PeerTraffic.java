package dev.glomers.bench.sim;

/**
 * What a test has seen of a node's communication with other nodes and services. The constants are in the order of
 * growing evidence.
 */
public enum PeerTraffic {
    /** The node neither sent data to a peer nor received a message from one, although the test sees all traffic. */
    NONE,
    /** The node only tried to connect to a peer, or the test does not see the sockets of the nodes. */
    UNCERTAIN,
    /** The node exchanged data with a peer. */
    SEEN;

    public PeerTraffic max(PeerTraffic other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
