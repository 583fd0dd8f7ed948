package dev.glomers.bench.picture;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.ReplicaRestart;
import dev.glomers.checkers.picture.Scene;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A time in which a node was {@code killed}, {@code stopped} by a signal, or {@code paused}. It ends at {@link #NEVER} if it lasted to the end of the
 * test.
 *
 * @param isPowerFailure whether the node was killed by a power failure, which also loses unsynced data
 */
public record Outage(String node, String what, boolean isPowerFailure, long fromNanos, long toNanos) {

    public static final long NEVER = Long.MAX_VALUE;

    /** Whether the node has lost its memory. */
    public boolean hasEndedNode() {
        return !what.equals("paused");
    }

    /** All outages. Those that ended come first. */
    public static List<Outage> of(Scene scene) {
        List<Outage> all = new ArrayList<>();
        Map<String, Outage> open = new LinkedHashMap<>();
        for (Operation operation : Operation.ofNemesis(scene.history())) {
            List<ReplicaRestart> restarts = ReplicaRestart.of(operation.last());
            for (ReplicaRestart restart : restarts) {
                Outage pause = open.remove(restart.node());
                if (pause != null) {
                    all.add(new Outage(pause.node, pause.what, false, pause.fromNanos, restart.signalNanos()));
                }
                if (scene.nodes().contains(restart.node())) {
                    all.add(new Outage(
                            restart.node(),
                            restart.exitStatus().isPresent() ? "stopped" : "killed",
                            false,
                            restart.endNanos(),
                            restart.backNanos()));
                }
            }
            Map<?, ?> results =
                    restarts.isEmpty() && operation.last().value() instanceof Map<?, ?> nodes ? nodes : Map.of();
            for (Map.Entry<?, ?> result : results.entrySet()) {
                String node = String.valueOf(result.getKey());
                String outcome = result.getValue() instanceof Keyword word ? word.name() : "";
                // A node is killed before its files are corrupted.
                String what = outcome.equals("corrupted") ? "killed" : outcome;
                boolean begins = what.equals("killed") || what.equals("paused");
                boolean ends = what.equals("started") || what.equals("resumed");
                if (!begins && !ends || !scene.nodes().contains(node)) {
                    continue;
                }
                long timeNanos = (begins ? operation.last() : operation.invocation()).timeNanos();
                Outage before = open.remove(node);
                if (before != null) {
                    all.add(new Outage(node, before.what, before.isPowerFailure, before.fromNanos, timeNanos));
                }
                if (begins) {
                    boolean isPowerFailure = scene.faults().stream()
                            .anyMatch(fault -> fault.cutsPower()
                                    && fault.begins()
                                            .equals(operation.invocation().f()));
                    open.put(node, new Outage(node, what, isPowerFailure, timeNanos, NEVER));
                }
            }
        }
        all.addAll(open.values());
        return all;
    }
}
