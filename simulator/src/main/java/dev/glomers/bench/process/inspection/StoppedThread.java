package dev.glomers.bench.process.inspection;

import java.util.OptionalLong;

/**
 * A thread of a node that stands still.
 *
 * @param tid the kernel's id, as in {@code /proc}
 * @param virtualId the id that the program sees
 * @param syscall the name of the syscall in which it waits, or empty
 * @param deadlineNanos when its wait times out, on the node's clock
 */
public record StoppedThread(
        int tid,
        int virtualId,
        String name,
        State state,
        String syscall,
        OptionalLong deadlineNanos,
        Registers registers) {

    /** Says what a thread does, or what it waits for. */
    public enum State {
        /** It has the turn, and has stopped for a debugger. */
        RUNNING,
        /** It waits for its turn. */
        READY,
        FUTEX,
        SLEEP,
        /** It waits for the end of a sync. */
        DISK,
        POLL,
        READ,
        WRITE,
        CHILD,
        SIGNAL,
        /** It waits for a file lock, a semaphore or a message queue. */
        RETRY,
        /** The tracer has interrupted its computation. */
        PREEMPTED,
        /** It provably busy-waits. */
        SPINNING,
        /** It sleeps in a syscall that the tracer does not emulate. */
        KERNEL
    }
}
