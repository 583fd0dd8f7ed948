package dev.glomers.protocol.epoch;

import dev.glomers.protocol.epoch.EpochMessage.Route;
import org.jspecify.annotations.Nullable;

/**
 * This node's position in the tree: its parent, and the hub at the root.
 *
 * <p>The hub is the first reachable node in the list of all nodes. At first, every node takes the first node of the
 * list as its parent and hub. It accepts another node as its parent only if that node brings a batch that this node has
 * not seen. So the other node did not get the batch from here, and the tree has no loops. (Destination-sequenced
 * distance vectors avoid loops in the same way: C. Perkins, P. Bhagwat, "Highly Dynamic Destination-Sequenced
 * Distance-Vector Routing", SIGCOMM 1994.)
 */
final class TreePosition {
    private final int rank;
    /** For each hub, the number of the last batch that this node got. */
    private final long[] beats;

    private int hub;
    private int depth;
    private @Nullable Peer parent;
    private boolean isSearching;
    private boolean hasChosenParent;

    /**
     * The position at the start. The rank is this node's index in the list. {@code first} is the first node; null if
     * that is this one.
     */
    TreePosition(int rank, int nodeCount, @Nullable Peer first) {
        this.rank = rank;
        this.beats = new long[nodeCount];
        this.parent = first;
        this.depth = first == null ? 0 : 1;
        this.hasChosenParent = first == null;
    }

    Route route() {
        return new Route(hub, beats[hub], depth, isSearching);
    }

    boolean isHub() {
        return parent == null && !isSearching;
    }

    /** Null if this node is the hub, or has lost its connection. */
    @Nullable
    Peer parent() {
        return parent;
    }

    boolean isSearching() {
        return isSearching;
    }

    /** The number of hops to the hub. */
    int depth() {
        return depth;
    }

    /** Whether no other connection could be better. */
    boolean isBest() {
        return hub == 0 && depth <= 1 && !isSearching;
    }

    /** Continues the numbers of this hub's batches where its former life ended. */
    void learnOwnBeat(Route other) {
        if (other.hub() == rank) {
            beats[rank] = Math.max(beats[rank], other.beat());
        }
    }

    /** The number of the hub's next batch. */
    long nextBeat() {
        return ++beats[rank];
    }

    /** Whether a peer with this route should become or stay the parent. */
    boolean accepts(Peer peer, Route other) {
        if (other.isSearching() || other.hub() == rank) {
            return false;
        }
        boolean isHubItself = other.hub() == peer.rank;
        if (!isHubItself && other.beat() <= beats[other.hub()]) {
            return false;
        }
        return isSearching
                || !hasChosenParent
                || peer == parent
                || other.hub() < hub
                || (other.hub() == hub && other.depth() + 1 < depth);
    }

    void follow(Peer peer, Route other) {
        hub = other.hub();
        beats[hub] = other.beat();
        depth = other.depth() + 1;
        parent = peer;
        isSearching = false;
        hasChosenParent = true;
    }

    void loseParent() {
        parent = null;
        isSearching = true;
    }

    void becomeHub() {
        hub = rank;
        depth = 0;
        parent = null;
        isSearching = false;
        hasChosenParent = true;
    }
}
