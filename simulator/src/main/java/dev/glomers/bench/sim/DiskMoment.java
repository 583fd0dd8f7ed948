package dev.glomers.bench.sim;

/** A moment in a node's work with its files, at which the nemesis can aim a fault. */
public sealed interface DiskMoment {
    /** Any sync that has something to make durable. It needs a simulated disk. */
    record Sync() implements DiskMoment {}

    /**
     * The instant before a {@link FileCall}. The node makes no further change until it is killed.
     *
     * @param number counts the calls from now on, from 1
     * @param skipsWrites whether counting begins only at the first call that is not a write
     */
    record Change(long number, boolean skipsWrites) implements DiskMoment {}
}
