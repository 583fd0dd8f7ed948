package dev.glomers.bench.sim;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The disk of a node. It outlasts the node's lives, and so do its faults and its unsynced changes. All times
 * are those of the event loop. In a test with kills and no fault of machines, a disk is only watched: it has no faults,
 * and its syncs take no time.
 */
public interface NodeDisk {
    /**
     * What a power failure loses of the changes that were not synced.
     *
     * @param seed decides which of them survive; 0 for none
     * @param tears whether writes survive in part, as far as the file system allows that
     * @param keptFiles globs of the files that lose nothing, with commas between them
     * @param lostFiles the same for those that lose all their unsynced data, whatever the seed is
     */
    record Loss(long seed, boolean tears, String keptFiles, String lostFiles) {
        public static final Loss EVERYTHING = new Loss(0, false, "", "");
    }

    /**
     * The percentages of the writes and of the syncs that fail with an I/O error.
     *
     * @param skipsLog whether the syncs of the file that is synced most often succeed
     */
    record Errors(int writePercent, int syncPercent, boolean skipsLog) {
        public static final Errors NONE = new Errors(0, 0, false);
    }

    /** Whether the storage directory has held a file, now or when the power failed. */
    boolean hasHeldFiles();

    /** A file that the node has written where the faults of this disk do not reach it. */
    Optional<String> fileElsewhere();

    /** The node's storage directory. */
    Path directory();

    /**
     * Tells the listener whenever the node reaches such a moment, and how many nanoseconds that moment lasts. If the
     * node is down, this applies to its next life.
     */
    void watch(DiskMoment moment, LongConsumer listener);

    void stopWatching();

    /** Follows a node's work with files. A name is relative to the storage directory, or absolute for other files. */
    interface Listener {
        /** A new life of the node begins. */
        void starts();

        /** The node has sent something, which ends its current update of files. */
        void sends();

        /** The node is about to make a call. Returns whether the call must wait for a fault in the next instant. */
        boolean holds(FileCall call, String file, boolean canHold);

        /** A sync of a simulated disk has begun, and takes this long. */
        void syncs(String file, long nanos);
    }

    void setListener(Listener listener);

    /** Decides whether the listener can hold calls, except in the first step of a life. This never changes a run. */
    void allowHolds(boolean areAllowed);

    /** Notes that the node is killed now. If the listener has just held it, its events say between which calls. */
    void noteKill();

    /** Whether the node has changed a file in any life, apart from those that its runtime writes at startup. */
    boolean changesFiles();

    /** How many changes of files the node has made in each of its latest updates, which end when it sends something. */
    List<Integer> updateLengths();

    /** A call that has changed a file. */
    record FileChange(FileCall call, String file, long nanos) {}

    /** The latest changes of all lives, oldest first, without one before which the node is held. Empty unless they are watched. */
    List<FileChange> recentChanges();

    /** Ends the node's processes, if there are any, and undoes unsynced changes. The caller must then kill the node. */
    void cutPower(Loss loss);

    /** Makes all changes of a stopped node durable, as if its machine had shut down cleanly. */
    void flush();

    /** Makes all changes of a running node durable, and no later one in this life, whatever the node syncs. */
    void ignoreSyncs();

    void setErrors(Errors errors);

    /** Lets each sync take this much longer than usual. */
    void setSlowdownNanos(long nanos);

    /** Returns what faults have done to the files since the last call. */
    List<DiskEvent> takeEvents();
}
