package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.DiskControl;
import dev.glomers.bench.nemesis.DiskParameters;
import dev.glomers.bench.nemesis.DiskParameters.Key;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.node.Timer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Carries out the faults of disks on the nodes of a cluster. */
final class DiskFaults implements DiskControl {
    /** A fault that is aimed at a {@link DiskMoment} strikes after this time at the latest. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    /** A fault strikes late in a sync, so that other threads have had time to acknowledge and to write more. */
    private static final double POINT_IN_SYNC = 0.9;

    private static final long DEFAULT_DELAY_MILLIS = 500;
    private static final Keyword BEGUN = Keyword.of("begun");
    private static final Keyword ENDED = Keyword.of("ended");
    private static final Keyword NOT_SUPPORTED = Keyword.of("not-supported");

    private final Cluster cluster;
    private final LongSupplier originNanos;
    private final Map<String, DiskEvent> unreportedCorruptions = new TreeMap<>();

    /** The nodes that were stopped for a corruption, and that the end of the fault starts again. */
    private final Set<String> stoppedForCorruption = new TreeSet<>();

    /** @param originNanos the time on the event loop that is 0 in the history */
    DiskFaults(Cluster cluster, LongSupplier originNanos) {
        this.cluster = cluster;
        this.originNanos = originNanos;
    }

    @Override
    public List<String> corruptibleNodes() {
        TestPlan plan = cluster.plan();
        if (plan.faults().disk().corruptNodes() == DiskOptions.CorruptNodes.ALL) {
            return plan.nodes();
        }
        List<String> minorities = new ArrayList<>();
        for (Role role : plan.nodeRoles()) {
            List<String> nodes = plan.nodesOf(role);
            int first = new Seed(plan.seed()).fork("corruptible " + role.name()).below(nodes.size());
            for (int i = 0; i < (nodes.size() - 1) / 2; i++) {
                minorities.add(nodes.get((first + i) % nodes.size()));
            }
        }
        return plan.nodes().stream().filter(minorities::contains).toList();
    }

    @Override
    public boolean changeFiles(List<String> nodes) {
        return nodes.stream().flatMap(id -> cluster.node(id).disk().stream()).anyMatch(NodeDisk::changesFiles);
    }

    @Override
    public void aim(List<String> nodes, DiskParameters parameters, Runnable task) {
        Optional<DiskMoment> moment = parameters.moment();
        List<String> watched = nodes.stream()
                .filter(id ->
                        cluster.node(id).isRunning() && cluster.node(id).disk().isPresent())
                .toList();
        if (moment.isEmpty() || watched.isEmpty()) {
            task.run();
            return;
        }
        List<NodeDisk> disks =
                watched.stream().flatMap(id -> cluster.node(id).disk().stream()).toList();
        Runnable strike = () -> {
            disks.forEach(NodeDisk::stopWatching);
            task.run();
        };
        Timer giveUp = cluster.loop().schedule(MAX_WAIT.toNanos(), strike);
        // The syncs of all nodes count together. Each node counts its own changes, and reports only the last one.
        long[] left = {parameters.number(Key.DURING_SYNC).orElse(1)};
        List<String> restarted = parameters.isSet(Key.RESTART) ? watched : List.of();
        restarted.forEach(cluster::kill);
        for (NodeDisk disk : disks) {
            disk.watch(moment.get(), nanos -> {
                left[0]--;
                if (left[0] == 0) {
                    giveUp.cancel();
                    cluster.loop().schedule((long) (nanos * POINT_IN_SYNC), strike);
                }
            });
        }
        restarted.forEach(id -> cluster.change(id, Fault.KILL, false, result -> {}));
    }

    @Override
    public Keyword begin(String id, Fault fault, DiskParameters parameters, Seed seed) {
        if (fault == Fault.KILL) {
            return cluster.kill(id);
        }
        if (fault == Fault.POWER_FAILURE) {
            return cutPower(id, parameters.number(Key.SEED).orElse(NodeDisk.LOSE_EVERYTHING));
        }
        NodeDisk disk = cluster.node(id).disk().orElse(null);
        if (disk == null) {
            return NOT_SUPPORTED;
        }
        if (fault.corruptsFiles()) {
            return corrupt(id, disk, fault, parameters, seed);
        }
        if (fault == Fault.DISK_SLOW) {
            long millis = parameters.number(Key.DELAY_MS).orElse(DEFAULT_DELAY_MILLIS);
            disk.setSlowdownNanos(Duration.ofMillis(millis).toNanos());
        } else {
            long unnamed = parameters.values().isEmpty() ? 100 : 0;
            int writes = (int) parameters.number(Key.WRITE_PERCENT).orElse(unnamed);
            int syncs = (int) parameters.number(Key.SYNC_PERCENT).orElse(unnamed);
            disk.setErrors(new NodeDisk.Errors(writes, syncs));
        }
        return BEGUN;
    }

    private Keyword cutPower(String id, long seed) {
        TestNode node = cluster.node(id);
        boolean wasRunning = node.isRunning();
        if (!node.cutPower(seed)) {
            return NOT_SUPPORTED;
        }
        if (wasRunning) {
            node.kill();
            return Keyword.of("killed");
        }
        // The page cache of a machine outlives its processes.
        return Keyword.of(node.disk().isPresent() ? "powered-off" : "not-running");
    }

    private Keyword corrupt(String id, NodeDisk disk, Fault fault, DiskParameters parameters, Seed seed) {
        TestNode node = cluster.node(id);
        try {
            Optional<FileCorruption> chosen = FileCorruption.choose(fault, disk.directory(), parameters, seed);
            if (chosen.isEmpty()) {
                return Keyword.of("no-such-data");
            }
            node.kill();
            disk.flush();
            chosen.get().apply();
            node.noteCorruption();
            stoppedForCorruption.add(id);
            DiskEvent.Kind kind = fault == Fault.BIT_FLIP ? DiskEvent.Kind.FLIPPED_BIT : DiskEvent.Kind.TRUNCATED;
            String file = disk.directory().relativize(chosen.get().file()).toString();
            long now = cluster.loop().nowNanos();
            unreportedCorruptions.put(
                    id, new DiskEvent(id, kind, file, now, now, chosen.get().offset()));
            return Keyword.of("corrupted");
        } catch (IOException e) {
            throw new UncheckedIOException("The files of node " + id + " could not be corrupted", e);
        }
    }

    @Override
    public void end(String id, Fault fault, Consumer<Keyword> done) {
        TestNode node = cluster.node(id);
        Optional<NodeDisk> disk = node.disk();
        boolean starts = switch (fault) {
            case DISK_SLOW -> {
                disk.ifPresent(slow -> slow.setSlowdownNanos(0));
                yield false;
            }
            case DISK_ERROR -> {
                disk.ifPresent(failing -> failing.setErrors(NodeDisk.Errors.NONE));
                yield node.hasExitedAfterDiskError();
            }
            case BIT_FLIP, TRUNCATION -> stoppedForCorruption.remove(id);
            default -> true;
        };
        if (starts) {
            cluster.change(id, Fault.KILL, false, done);
        } else {
            done.accept(disk.isPresent() ? ENDED : NOT_SUPPORTED);
        }
    }

    @Override
    public List<DiskEvent> takeEvents(String id) {
        TestNode node = cluster.node(id);
        List<DiskEvent> taken = new ArrayList<>();
        node.disk().ifPresent(disk -> taken.addAll(disk.takeEvents()));
        Optional.ofNullable(unreportedCorruptions.remove(id)).ifPresent(taken::add);
        long origin = originNanos.getAsLong();
        List<DiskEvent> events =
                taken.stream().map(event -> event.since(origin)).toList();
        node.noteDiskEvents(events, cluster.loop().nowNanos() - origin);
        return events;
    }
}
