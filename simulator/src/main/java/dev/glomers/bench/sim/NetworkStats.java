package dev.glomers.bench.sim;

import java.util.SortedMap;
import java.util.TreeMap;

/** The number of messages, for Maelstrom's {@code :net} results, and the number of those that faults hit. */
public final class NetworkStats {
    private Count clients = new Count(0, 0);
    private Count servers = new Count(0, 0);
    private final ServiceCounts services = new ServiceCounts();
    private long betweenNodes;
    private final SortedMap<String, Long> blocked = new TreeMap<>();
    private long lost;
    private long duplicated;
    private long delayed;

    /** @param sent lost messages included */
    public record Count(long sent, long received) {
        private Count plus(Count more) {
            return new Count(sent + more.sent, received + more.received);
        }
    }

    void add(boolean involvesClient, Count count) {
        if (involvesClient) {
            clients = clients.plus(count);
        } else {
            servers = servers.plus(count);
        }
    }

    /** The numbers so far, which later messages do not change. */
    public NetworkStats copy() {
        NetworkStats copy = new NetworkStats();
        copy.clients = clients;
        copy.servers = servers;
        copy.betweenNodes = betweenNodes;
        copy.blocked.putAll(blocked);
        copy.services.addAll(services);
        copy.lost = lost;
        copy.duplicated = duplicated;
        copy.delayed = delayed;
        return copy;
    }

    void addBetweenNodes() {
        betweenNodes++;
    }

    void addBlocked(String fault) {
        blocked.merge(fault, 1L, Long::sum);
    }

    void addDelayed() {
        delayed++;
    }

    /** Counts a message of which this many copies are on their way. */
    void addCopies(int copies) {
        lost += copies == 0 ? 1 : 0;
        duplicated += copies > 1 ? 1 : 0;
    }

    /** The messages from one node to another since {@link Network#countBetween}. */
    public long betweenNodes() {
        return betweenNodes;
    }

    /** The messages that the fault with this name has kept from their receivers, with a blockade or by halting a node. */
    public long blockedBy(String fault) {
        return blocked.getOrDefault(fault, 0L);
    }

    /** The messages that the fault {@code loss}, or a scenario, removed. */
    public long lost() {
        return lost;
    }

    public long duplicated() {
        return duplicated;
    }

    /** The messages that the fault {@code slow} delayed. */
    public long delayed() {
        return delayed;
    }

    public Count all() {
        return clients.plus(servers);
    }

    public Count clients() {
        return clients;
    }

    public Count servers() {
        return servers;
    }

    public ServiceCounts services() {
        return services;
    }
}
