package dev.glomers.bench.process.tracer;

import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.FileCall;
import java.util.Optional;

/** What the tracer reports about the disk of its node. Times are those of the node's clock. */
sealed interface DiskReport {
    /**
     * A power failure has undone a change.
     *
     * @param isTimeExact false for stores through a mapping, which happened at this time or later
     */
    record Lost(DiskEvent.Kind kind, String file, long atNanos, boolean isTimeExact) implements DiskReport {}

    /** This is the last event of a power failure. */
    record PoweredOff() implements DiskReport {}

    /**
     * A sync has begun, and will return at this time.
     *
     * @param isAwaited whether {@link DiskProtocol#watch} has asked for it
     */
    record Syncing(long endNanos, String file, boolean isAwaited) implements DiskReport {}

    /** The node is about to change or sync a file. */
    record Calls(Call call, boolean needsAnswer) implements DiskReport {}

    /** The node waits before the change that {@link DiskProtocol#watch} or an answer asked for. */
    record Held(Call next, Optional<Call> last) implements DiskReport {}

    /** A kill has ended this write after some of its pages. */
    record Torn(Call call) implements DiskReport {}

    /** A system call that changes the file with this absolute path. */
    record Call(FileCall kind, long atNanos, String path) {}

    /** A write or a sync has failed with an injected I/O error. */
    record Failed(DiskEvent.Kind kind, String file) implements DiskReport {}

    /** The node has written or synced a file outside its storage directory. */
    record Elsewhere(String path, boolean isSynced) implements DiskReport {}
}
