package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** The parts of one test on which its faults act. */
public final class FaultContext {
    private final Network network;
    private final NodeControl cluster;
    private final Victims victims;
    private final DiskOptions disk;
    private final LongSupplier originNanos;
    private final double intervalSeconds;
    private final Seed seed;
    private FaultFilter filter = FaultFilter.NONE;
    private double firstKillSeconds;
    private Optional<Split> partitionShape = Optional.empty();

    private final Map<String, DiskEvent> unreportedCorruptions = new TreeMap<>();

    /** The nodes that were stopped for a corruption of any kind, and that the end of such a fault starts again. */
    private final Set<String> stoppedForCorruption = new TreeSet<>();

    /**
     * @param originNanos the time on the event loop that is 0 in the history
     * @param intervalSeconds the mean time between two ops of one fault
     * @param seed the seed of the test
     */
    public FaultContext(
            Network network,
            NodeControl cluster,
            Victims victims,
            DiskOptions disk,
            LongSupplier originNanos,
            double intervalSeconds,
            Seed seed) {
        this.network = network;
        this.cluster = cluster;
        this.victims = victims;
        this.disk = disk;
        this.originNanos = originNanos;
        this.intervalSeconds = intervalSeconds;
        this.seed = seed;
    }

    /** Lets the schedule that kills and pauses share begin at this time of the history. Call this before {@link Faults#create}. */
    public void delayFirstKill(double seconds) {
        firstKillSeconds = seconds;
    }

    double firstKillSeconds() {
        return firstKillSeconds;
    }

    /** Gives each scheduled partition this shape, in place of a drawn one. */
    public void shapePartitions(Split shape) {
        partitionShape = Optional.of(shape);
    }

    Optional<Split> partitionShape() {
        return partitionShape;
    }

    public void setFilter(FaultFilter other) {
        filter = other;
    }

    public FaultFilter filter() {
        return filter;
    }

    public Network network() {
        return network;
    }

    public NodeControl cluster() {
        return cluster;
    }

    public Victims victims() {
        return victims;
    }

    DiskOptions disk() {
        return disk;
    }

    double intervalSeconds() {
        return intervalSeconds;
    }

    public Seed seed() {
        return seed;
    }

    public EventLoop loop() {
        return cluster.loop();
    }

    public TestNode node(String id) {
        return cluster.node(id);
    }

    /** The time in the history. */
    public long nowNanos() {
        return loop().nowNanos() - originNanos.getAsLong();
    }

    void noteCorruption(DiskEvent corruption) {
        node(corruption.node()).noteCorruption();
        stoppedForCorruption.add(corruption.node());
        unreportedCorruptions.put(corruption.node(), corruption);
    }

    /** Whether a corruption has stopped the node since the last call. */
    boolean takeCorruption(String id) {
        return stoppedForCorruption.remove(id);
    }

    /** Returns what faults have done to the node's files since the last call, with the times of the history. */
    List<DiskEvent> takeDiskEvents(String id, boolean isSpared) {
        TestNode node = node(id);
        List<DiskEvent> taken = new ArrayList<>();
        node.disk().ifPresent(files -> taken.addAll(files.takeEvents()));
        Optional.ofNullable(unreportedCorruptions.remove(id)).ifPresent(taken::add);
        List<DiskEvent> events = taken.stream()
                // A spared node may have been held between two calls, but has gone on.
                .filter(event -> !isSpared || event.call() == null)
                .map(event -> event.since(originNanos.getAsLong()))
                .toList();
        node.noteDiskEvents(events, nowNanos());
        return events;
    }
}
