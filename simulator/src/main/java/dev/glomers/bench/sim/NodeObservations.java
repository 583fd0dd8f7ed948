package dev.glomers.bench.sim;

/** What the bench has seen of a node in all of its lives. Each {@link NodeLife} adds to it. */
final class NodeObservations {
    PeerTraffic peerTraffic = PeerTraffic.NONE;
    boolean usesSockets;
    boolean wasMuted;
    boolean printedBadLine;
    boolean hasWarnedOfTrailingText;

    /** Whether the nemesis has corrupted one of the node's files. A correct program may then refuse to run. */
    boolean hasCorruptFile;
}
