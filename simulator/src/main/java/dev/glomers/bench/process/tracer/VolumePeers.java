package dev.glomers.bench.process.tracer;

import java.util.ArrayList;
import java.util.List;

/**
 * The running nodes of a test that share volumes. One of them may release a lock or write to a socket for which
 * another one waits, and only a step lets that one notice it.
 */
public final class VolumePeers {
    /** The kernel needs about this long to wake a process. It also lets time pass while two nodes wake each other. */
    private static final long WAKE_UP_NANOS = 10_000;

    private final List<TracedNode> nodes = new ArrayList<>();

    void join(TracedNode node) {
        nodes.add(node);
    }

    /** Call this when the processes of a node are gone. Has no effect unless the node has joined. */
    void leave(TracedNode node) {
        if (nodes.contains(node)) {
            wakeOthers(node, 0);
            nodes.remove(node);
        }
    }

    /**
     * Wakes the nodes in a ring, so that a lock goes to each of them in turn.
     *
     * @param leadNanos how far the node's clock has run beyond the time of its step
     */
    void wakeOthers(TracedNode node, long leadNanos) {
        int index = nodes.indexOf(node);
        for (int i = 1; i < nodes.size(); i++) {
            nodes.get((index + i) % nodes.size()).wakeIfWaiting(leadNanos + WAKE_UP_NANOS);
        }
    }
}
