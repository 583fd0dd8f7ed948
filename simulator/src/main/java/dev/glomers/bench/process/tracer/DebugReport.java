package dev.glomers.bench.process.tracer;

import java.util.OptionalInt;

/** What a tracer reports about a process that is being debugged, or about a guest: a user's command in the node. */
public sealed interface DebugReport {
    /**
     * A thread has stopped in the middle of a step. It goes on when the listener returns.
     *
     * @param tid the kernel's id
     * @param detail the address of the watchpoint, or the number of the signal
     */
    record Stopped(int tid, Reason reason, long detail) implements DebugReport {}

    enum Reason {
        BREAKPOINT,
        WATCHPOINT,
        STEP,
        SIGNAL
    }

    /** The process has lost its stop points. It has exited with this wait status, or else has called execve. */
    record Released(OptionalInt waitStatus) implements DebugReport {}

    /** The machine has refused the watchpoints. */
    record Unwatched() implements DebugReport {}

    /** The guest has written this to its stdout or stderr. */
    @SuppressWarnings("ArrayRecordComponent") // Reports are never compared.
    record GuestOutput(byte[] bytes) implements DebugReport {}

    /** The guest waits for input. */
    record GuestReads() implements DebugReport {}

    record GuestExited(int code) implements DebugReport {}
}
