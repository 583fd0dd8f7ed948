package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.inspection.StoppedThread;

/** What a thread or a goroutine is doing. */
public enum Activity {
    RUNNING("is running"),
    MUTEX("waits for a mutex"),
    READ_WRITE_LOCK("waits for a read-write lock"),
    LOCK("waits for a lock"),
    MONITOR("waits for a monitor"),
    CHANNEL_SEND("waits to send on a channel"),
    CHANNEL_RECEIVE("waits to receive from a channel"),
    SELECT("waits in a select"),
    CONDITION("waits for a condition"),
    JOIN("waits for others to finish"),
    OTHER_THREAD("waits for another thread"),
    INPUT("waits for input"),
    OUTPUT("waits to write"),
    DISK("waits for the disk"),
    CHILD("waits for a child process"),
    SIGNAL("waits for a signal"),
    SLEEP("sleeps"),
    UNKNOWN("waits");

    private final String predicate;

    Activity(String predicate) {
        this.predicate = predicate;
    }

    /** What the thread's system call shows. */
    static Activity of(StoppedThread thread) {
        return switch (thread.state()) {
            case RUNNING, READY, PREEMPTED, SPINNING -> RUNNING;
            case FUTEX -> OTHER_THREAD;
            case POLL, READ -> INPUT;
            case WRITE -> OUTPUT;
            case DISK -> DISK;
            case CHILD -> CHILD;
            case SIGNAL -> SIGNAL;
            case SLEEP -> SLEEP;
            case RETRY, KERNEL -> UNKNOWN;
        };
    }

    /** The words that follow the name of a thread in a sentence. */
    public String predicate() {
        return predicate;
    }

    boolean isLock() {
        return this == MUTEX || this == READ_WRITE_LOCK || this == LOCK || this == MONITOR;
    }
}
