package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.episode.EventKinds;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the behaviours that unmodified nodes show in a test, as hashes. A behaviour is a kind of log line, a reached
 * assertion, or a kind of message that a node sends, together with either the kind that the node has received last or
 * the last two ops of the nemesis.
 */
final class BehaviourLog implements NetworkLog {
    /** A node that logs its data could otherwise fill the memory. */
    private static final int MAX_BEHAVIOURS = 5_000;

    private final Set<Long> behaviours = new LinkedHashSet<>();
    private final Map<String, Long> lastReceived = new LinkedHashMap<>();
    private long lastFault;
    private long lastTwoFaults = 1;

    BehaviourLog(List<String> nodes) {
        nodes.forEach(node -> lastReceived.put(node, 0L));
    }

    @Override
    public void sent(Packet packet) {
        Long cause = lastReceived.get(packet.src());
        if (cause != null) {
            long kind = EventKinds.of(packet);
            add(EventKinds.combine(cause, kind));
            add(EventKinds.combine(lastTwoFaults, kind));
        }
    }

    @Override
    public void received(Packet packet) {
        lastReceived.computeIfPresent(packet.dest(), (node, before) -> EventKinds.of(packet));
    }

    void logged(long kind) {
        add(kind);
    }

    /** @param f the function of an op of the nemesis */
    void faulted(String f) {
        lastTwoFaults = EventKinds.combine(lastFault, f.hashCode());
        lastFault = f.hashCode();
    }

    private void add(long behaviour) {
        if (behaviours.size() < MAX_BEHAVIOURS) {
            behaviours.add(behaviour);
        }
    }

    /** The behaviours so far, with one for each of these assertions that was reached. */
    Set<Long> with(Map<String, Boolean> assertions) {
        Set<Long> all = new LinkedHashSet<>(behaviours);
        assertions.forEach((name, isReached) -> {
            if (isReached) {
                all.add((long) name.hashCode());
            }
        });
        return Collections.unmodifiableSet(all);
    }
}
