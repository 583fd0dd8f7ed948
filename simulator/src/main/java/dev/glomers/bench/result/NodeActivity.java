package dev.glomers.bench.result;

import dev.glomers.bench.sim.PeerTraffic;
import java.util.List;
import java.util.function.Function;

/**
 * What a harness has observed of the nodes, beside the history.
 *
 * @param muted all nodes that were muted
 * @param withBadLines the muted nodes, except those that only replied to a client that had left
 * @param startupNanos how long a node needs after a restart until it can serve clients
 */
public record NodeActivity(
        List<String> muted, List<String> withBadLines, Function<String, PeerTraffic> peerTraffic, long startupNanos) {}
