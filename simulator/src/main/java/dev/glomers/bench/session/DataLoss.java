package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.PowerFailure;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.node.MemoryStorage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Loses data on purpose: all nodes ignore their syncs from one moment on, and later lose their power together. Their
 * files are then as a kill at that first moment would have left them, so a correct system can start again.
 * Only the workload's check can then notice the loss.
 */
final class DataLoss {
    private final Cluster cluster;
    private final TestPlan plan;
    private final List<String> nodes;
    private final SortedSet<String> changedFiles = new TreeSet<>();
    private final SortedSet<String> unready = new TreeSet<>();
    private boolean hasChangedStorage;

    DataLoss(Cluster cluster, List<String> nodes) {
        this.cluster = cluster;
        this.plan = cluster.plan();
        this.nodes = nodes;
    }

    void ignoreSyncs() {
        for (String id : nodes) {
            TestNode node = cluster.node(id);
            node.disk().ifPresent(NodeDisk::ignoreSyncs);
            storageOf(node).ifPresent(MemoryStorage::ignoreSyncs);
        }
    }

    private static Optional<MemoryStorage> storageOf(TestNode node) {
        return node.running().flatMap(RunningNode::storage);
    }

    /** Returns the result for each node, as the history records it. */
    Map<String, Keyword> cutPower() {
        Map<String, Keyword> results = new LinkedHashMap<>();
        for (String id : nodes) {
            TestNode node = cluster.node(id);
            hasChangedStorage |=
                    storageOf(node).filter(MemoryStorage::hasUnsyncedChanges).isPresent();
            results.put(id, PowerFailure.strike(node, NodeDisk.Loss.EVERYTHING));
            node.disk().ifPresent(disk -> disk.takeEvents().forEach(lost -> changedFiles.add(lost.file())));
        }
        return results;
    }

    /** Starts each role after those that it waited for at first, since an application may exit without its database. */
    void restart(Consumer<Map<String, Keyword>> done) {
        new Restart(done).advance();
    }

    private final class Restart {
        private final List<String> unstarted = new ArrayList<>(nodes);
        private final List<String> pending = new ArrayList<>(nodes);
        private final Map<String, Keyword> results = new LinkedHashMap<>();
        private final Consumer<Map<String, Keyword>> done;

        Restart(Consumer<Map<String, Keyword>> done) {
            this.done = done;
        }

        void advance() {
            if (pending.isEmpty()) {
                done.accept(results);
                return;
            }
            List<String> next = unstarted.stream()
                    .filter(id -> pending.stream().noneMatch(other -> waitsFor(plan.roleOf(id), plan.roleOf(other))))
                    .toList();
            unstarted.removeAll(next);
            next.forEach(this::start);
        }

        private void start(String id) {
            Role role = plan.roleOf(id);
            cluster.start(id, result -> {
                results.put(id, result);
                if (plan.isClientProgram(role)) {
                    finish(id, true);
                } else if (role.speaksMaelstrom()) {
                    finish(id, cluster.node(id).isRunning());
                } else {
                    cluster.whenReady(id, isReady -> finish(id, isReady));
                }
            });
        }

        private void finish(String id, boolean isReady) {
            if (!isReady) {
                unready.add(id);
            }
            cluster.loop().schedule(0, () -> {
                pending.remove(id);
                advance();
            });
        }
    }

    private boolean waitsFor(Role role, Role other) {
        if (plan.isClientProgram(role) || plan.isClientProgram(other)) {
            return !plan.isClientProgram(other);
        }
        // An application that is listed before its database may be waiting for it.
        return role.after()
                .map(names -> names.contains(other.name()))
                .orElse(!other.servesClients()
                        && plan.roles().indexOf(other) < plan.roles().indexOf(role));
    }

    boolean hasUndoneChanges() {
        return hasChangedStorage || !changedFiles.isEmpty();
    }

    /** Files whose changes were undone. Java protocols have none. */
    List<String> changedFiles() {
        return List.copyOf(changedFiles);
    }

    /** The nodes that exited after a loss, or did not become ready in time. */
    List<String> unreadyNodes() {
        return List.copyOf(unready);
    }
}
