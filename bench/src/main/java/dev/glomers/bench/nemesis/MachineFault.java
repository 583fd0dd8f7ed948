package dev.glomers.bench.nemesis;

import dev.glomers.bench.sim.RunningNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A setting of a node's machine, which is on while the fault lasts, even if the node restarts.
 *
 * @param setting turns it on or off for one life of the node
 */
record MachineFault(FaultProfile profile, BiConsumer<RunningNode, Boolean> setting) implements NodeFault {
    /** The files of nodes can't grow. */
    static final MachineFault DISK_FULL = new MachineFault(
            FaultProfile.of(
                    "disk-full", "full disk", FaultReach.NODES, FaultTrait.NEEDS_MACHINE, FaultTrait.AFFECTS_STORAGE),
            RunningNode::setDiskFull);

    /** The wall clock jumps one hour ahead. The monotonic clock is not affected. */
    static final MachineFault CLOCK_JUMP = new MachineFault(
            FaultProfile.of("clock-jump", "clock jump", FaultReach.NODES, FaultTrait.NEEDS_MACHINE),
            (node, isOn) -> node.setClockOffset(Duration.ofHours(isOn ? 1 : 0)));

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        return test.node(id).setFault(profile.label(), true, setting) ? NodeResults.BEGUN : NodeResults.NOT_SUPPORTED;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        done.accept(
                test.node(id).setFault(profile.label(), false, setting)
                        ? NodeResults.ENDED
                        : NodeResults.NOT_SUPPORTED);
    }
}
