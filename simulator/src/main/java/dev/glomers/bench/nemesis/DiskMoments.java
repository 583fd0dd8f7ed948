package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.node.Timer;
import java.time.Duration;
import java.util.List;

/** Lets a fault wait until nodes reach a {@link DiskMoment}. */
public final class DiskMoments {
    public static final long MAX_WAIT_MS = 600_000;

    /** A fault strikes after this time at the latest. */
    public static final Parameter WAIT_MS = Parameter.number("wait-ms", 1, MAX_WAIT_MS);

    public static final long DEFAULT_WAIT_MS = 1000;

    /** A fault strikes late in a sync, so that other threads have had time to acknowledge and to write more. */
    private static final double POINT_IN_SYNC = 0.9;

    private DiskMoments() {}

    /** The time from the beginning of a sync of this length to its fault. */
    public static long lateIn(long nanos) {
        return (long) (nanos * POINT_IN_SYNC);
    }

    /** Those of these nodes that are running processes in virtual time. */
    static List<String> watchable(FaultContext test, List<String> nodes) {
        return nodes.stream()
                .filter(id -> test.node(id).isRunning() && test.node(id).disk().isPresent())
                .toList();
    }

    /**
     * Runs the task when these {@linkplain #watchable nodes} together have reached the moment so often, or after a while
     * without that. Runs it at once if there are no nodes.
     */
    static void await(
            FaultContext test,
            List<String> nodes,
            DiskMoment moment,
            long times,
            FaultParameters parameters,
            Runnable task) {
        if (nodes.isEmpty()) {
            task.run();
            return;
        }
        List<NodeDisk> disks =
                nodes.stream().flatMap(id -> test.node(id).disk().stream()).toList();
        Runnable strike = () -> {
            disks.forEach(NodeDisk::stopWatching);
            task.run();
        };
        Duration wait = Duration.ofMillis(parameters.number(WAIT_MS).orElse(DEFAULT_WAIT_MS));
        Timer giveUp = test.loop().schedule(wait.toNanos(), strike);
        long[] left = {times};
        for (NodeDisk disk : disks) {
            disk.watch(moment, nanos -> {
                left[0]--;
                if (left[0] == 0) {
                    giveUp.cancel();
                    test.loop().schedule(lateIn(nanos), strike);
                }
            });
        }
    }
}
