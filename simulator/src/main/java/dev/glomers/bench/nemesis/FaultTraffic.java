package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an engine has counted of the messages that faults hit. The simulator and our patch to Maelstrom write it to
 * results.edn, below {@code :net} and {@code :faults}.
 *
 * @param hits the messages that each fault dropped, delayed or duplicated. A fault that is missing was not counted
 * @param betweenNodes the messages from one node to another after their start, which are those that a fault can reach
 */
public record FaultTraffic(Map<Fault, Long> hits, long betweenNodes) {
    public static final FaultTraffic UNKNOWN = new FaultTraffic(Map.of(), 0);

    public static FaultTraffic of(NetworkStats network) {
        Map<Fault, Long> hits = new EnumMap<>(Fault.class);
        hits.put(Fault.LOSS, network.lost());
        hits.put(Fault.DUPLICATE, network.duplicated());
        hits.put(Fault.SLOW, network.delayed());
        for (Fault fault : Fault.values()) {
            if (fault.has(FaultTrait.PARTITIONS) || fault.haltsNodes()) {
                hits.put(fault, network.blockedBy(fault.label()));
            }
        }
        return new FaultTraffic(hits, network.betweenNodes());
    }

    /** Reads the content of a results.edn. */
    public static FaultTraffic in(Map<?, ?> results) {
        Object net = Edn.at(results, "net");
        if (!(Edn.at(net, "faults", "between-nodes") instanceof Number betweenNodes)) {
            // The plain Maelstrom has only totals. Their difference includes what was in flight at the end.
            Object sent = Edn.at(net, "servers", "send-count");
            boolean haveAllArrived = sent != null && sent.equals(Edn.at(net, "servers", "recv-count"));
            return haveAllArrived ? new FaultTraffic(Map.of(Fault.PARTITION, 0L), 0) : UNKNOWN;
        }
        Map<Fault, Long> hits = new EnumMap<>(Fault.class);
        for (Fault fault : Fault.values()) {
            if (Edn.at(net, "faults", fault.label()) instanceof Number count) {
                hits.put(fault, count.longValue());
            }
        }
        return new FaultTraffic(hits, betweenNodes.longValue());
    }

    public boolean hasHits() {
        return hits.values().stream().anyMatch(count -> count > 0);
    }

    public Map<Keyword, @Nullable Object> toEdn() {
        Map<Keyword, @Nullable Object> edn = Edn.map("between-nodes", betweenNodes);
        hits.forEach((fault, count) -> edn.put(Keyword.of(fault.label()), count));
        return edn;
    }
}
