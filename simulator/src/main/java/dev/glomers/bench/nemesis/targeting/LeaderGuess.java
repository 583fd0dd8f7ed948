package dev.glomers.bench.nemesis.targeting;

import dev.glomers.bench.sim.Packet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Guesses the leader. That is the last node that has claimed the role in its log. Without a claim, the traffic tells: a
 * leader talks to all followers, and a follower mostly to the leader, so the leader takes part in more of the latest
 * messages than any other node. Only messages that arrive count. In a tie, as always between two nodes, the one that
 * has last acknowledged a write leads.
 */
public final class LeaderGuess {
    /** This is enough for several rounds of heartbeats, and little enough to forget a former leader soon. */
    private static final int MESSAGES_PER_NODE = 8;

    private record Link(String sender, String receiver) {}

    private final Deque<Link> latest = new ArrayDeque<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    private final String claim;
    private Optional<String> claimant = Optional.empty();

    private String lastWriter = "";

    /** @param claim the text that a new leader logs; empty if there is none */
    public LeaderGuess(List<String> nodes, String claim) {
        this.claim = claim;
        nodes.forEach(node -> counts.put(node, 0));
    }

    public void logged(String node, String line) {
        if (!claim.isEmpty() && counts.containsKey(node) && line.contains(claim)) {
            claimant = Optional.of(node);
        }
    }

    public void acknowledgedWrite(String node) {
        lastWriter = node;
    }

    /** Whether a text for claims was given, but no node has logged it. */
    public boolean lacksClaim() {
        return !claim.isEmpty() && claimant.isEmpty();
    }

    public void arrived(Packet packet) {
        if (packet.src().equals(packet.dest())
                || !counts.containsKey(packet.src())
                || !counts.containsKey(packet.dest())) {
            return;
        }
        Link link = new Link(packet.src(), packet.dest());
        latest.addLast(link);
        count(link, 1);
        if (latest.size() > MESSAGES_PER_NODE * counts.size()) {
            count(latest.removeFirst(), -1);
        }
    }

    private void count(Link link, int change) {
        counts.merge(link.sender(), change, Integer::sum);
        counts.merge(link.receiver(), change, Integer::sum);
    }

    /** The leader if it is one of these nodes, and otherwise the busiest of them. */
    public Optional<String> among(List<String> candidates) {
        return claimant.filter(candidates::contains).or(() -> busiest(candidates));
    }

    /** The busiest of these nodes. Empty if none of them has talked to another node. */
    private Optional<String> busiest(List<String> candidates) {
        String leader = null;
        int most = 0;
        for (String node : candidates) {
            int count = counts.getOrDefault(node, 0);
            if (count > most || count > 0 && count == most && node.equals(lastWriter)) {
                leader = node;
                most = count;
            }
        }
        return Optional.ofNullable(leader);
    }
}
