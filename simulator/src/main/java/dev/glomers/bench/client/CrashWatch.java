package dev.glomers.bench.client;

import dev.glomers.bench.sim.TestNode;
import java.util.List;
import java.util.Map;

/** Tells what has become of the nodes that were running at one moment. It has none in a test without crashes. */
public final class CrashWatch {
    private final List<Life> lives;

    private record Life(String id, TestNode node, long startedNanos) {
        boolean hasEnded() {
            return !node.isRunning() || node.startedNanos() != startedNanos;
        }
    }

    CrashWatch(Map<String, TestNode> nodes) {
        this.lives = nodes.entrySet().stream()
                .filter(each -> each.getValue().isRunning())
                .map(each ->
                        new Life(each.getKey(), each.getValue(), each.getValue().startedNanos()))
                .toList();
    }

    public boolean expectsCrash() {
        return !lives.isEmpty();
    }

    public boolean hasSeenCrash() {
        return lives.stream().anyMatch(Life::hasEnded);
    }

    /** The nodes that have crashed and are running again, though perhaps not yet ready. */
    public List<String> restarted() {
        return lives.stream()
                .filter(life -> life.hasEnded() && life.node.isRunning())
                .map(Life::id)
                .toList();
    }
}
