package dev.glomers.bench.nemesis;

import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.function.Consumer;

/** What the nemesis can do to the disks of nodes. */
public interface DiskControl {
    /** The nodes that a random corruption may affect. */
    List<String> corruptibleNodes();

    /** Whether one of these nodes seems to keep data in files, so that a kill is worth aiming. */
    boolean changeFiles(List<String> nodes);

    /**
     * Runs the task when one of these nodes reaches the {@linkplain DiskParameters#moment moment} of these parameters,
     * or after a while without it. Runs it at once if they name no moment, or if none of the nodes is a running process
     * in virtual time.
     */
    void aim(List<String> nodes, DiskParameters parameters, Runnable task);

    /**
     * Begins a fault on a node in any state, and returns the result for the history.
     *
     * @param seed decides what the parameters leave open
     */
    Keyword begin(String node, Fault fault, DiskParameters parameters, Seed seed);

    /** Ends a fault, and starts the node if the fault has stopped it. Passes on the result once, now or later. */
    void end(String node, Fault fault, Consumer<Keyword> done);

    /** Returns what faults have done to the node's files since the last call, with the times of the history. */
    List<DiskEvent> takeEvents(String node);
}
