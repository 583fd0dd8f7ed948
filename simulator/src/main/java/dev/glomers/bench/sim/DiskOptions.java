package dev.glomers.bench.sim;

/**
 * Describes the simulated disks of a test. Only nodes that are processes in virtual time have one.
 *
 * @param syncDelayMillis the virtual time that each sync takes in addition to the usual 1 to 3 ms
 */
public record DiskOptions(FileSystem fileSystem, double syncDelayMillis, CorruptNodes corruptNodes) {
    public static final DiskOptions DEFAULT = new DiskOptions(FileSystem.EXT4, 0, CorruptNodes.MINORITY);

    /** What a power failure may do to the changes that were not synced. */
    public enum FileSystem {
        /** What ext4 can do with its default mount options. */
        EXT4,
        /** Everything that POSIX allows. */
        POSIX
    }

    /** The nodes whose files the nemesis may corrupt. */
    public enum CorruptNodes {
        /** Fewer than half of the nodes of each role, and the same ones for the whole test. */
        MINORITY,
        ALL
    }

    public long syncDelayNanos() {
        return Math.round(syncDelayMillis * 1e6);
    }
}
