package dev.glomers.bench.session;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds out that the nodes send far more messages than the requests of clients can explain, such as nodes that pass on
 * what they know already. On the wall clock, the CPU limits such a storm. In virtual time nothing does, and the test
 * takes very long.
 */
final class StormWarning implements NetworkLog {
    private static final long MIN_MESSAGES = 10_000;
    /**
     * To send something to all others and get answers, nodes need 2 messages for each link. This is five times as much.
     */
    private static final long MESSAGES_PER_LINK = 10;

    /** A storm may begin late, for example with a partition. */
    private static final long MAX_SINCE_CLIENT = 100_000;

    private static final long MAX_PER_SECOND = 100_000;
    /** Nodes may tell all others something each millisecond. */
    private static final long MAX_PER_SECOND_AND_LINK = 1_000;

    private final Set<String> nodes;
    private final boolean areServers;
    private final EventLoop loop;
    private final Consumer<EndlessNodes> beginnings;
    private final Count all = new Count();
    private Count ofSecond = new Count();
    private long second;
    private long sinceClient;
    private boolean hasBegun;

    private static final class Count {
        private long betweenNodes;
        private long ofClients;
    }

    /**
     * @param beginnings takes the first sign of a storm, which may still end. Later, the event loop throws the
     *     exception
     */
    StormWarning(Collection<String> nodes, boolean areServers, EventLoop loop, Consumer<EndlessNodes> beginnings) {
        this.nodes = new TreeSet<>(nodes);
        this.areServers = areServers;
        this.loop = loop;
        this.beginnings = beginnings;
    }

    @Override
    public void sent(Packet packet) {
        long now = loop.nowNanos() / 1_000_000_000;
        if (now != second) {
            second = now;
            ofSecond = new Count();
        }
        if (packet.involvesClient()) {
            all.ofClients++;
            ofSecond.ofClients++;
            sinceClient = 0;
        } else if (nodes.contains(packet.src()) && nodes.contains(packet.dest())) {
            all.betweenNodes++;
            ofSecond.betweenNodes++;
            sinceClient++;
        }
        if (!hasBegun && (all.betweenNodes >= Math.max(MIN_MESSAGES, usual(all)) || sinceClient >= MAX_SINCE_CLIENT)) {
            hasBegun = true;
            beginnings.accept(storm());
        }
        long limit = Math.max(MAX_PER_SECOND, MAX_PER_SECOND_AND_LINK * nodes.size() * nodes.size());
        if (ofSecond.betweenNodes == limit + usual(ofSecond)) {
            EndlessNodes storm = storm();
            // The sender would handle an exception here.
            loop.schedule(0, () -> {
                throw storm;
            });
        }
    }

    private long usual(Count messages) {
        return MESSAGES_PER_LINK * nodes.size() * nodes.size() * messages.ofClients;
    }

    private EndlessNodes storm() {
        return new EndlessNodes(
                "The nodes have sent each other " + all.betweenNodes + " messages, but exchanged only " + all.ofClients
                        + " with clients",
                areServers
                        ? "look for a service that polls or retries without a pause, or set a latency above 0"
                        : "look for the messages that repeat without a pause");
    }
}
