package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.races.ThreadReport;
import dev.glomers.bench.sim.Segment;

/**
 * What the tracer reports about its node. The events of a step come first, and {@link Idle} or {@link Exited} ends it.
 */
sealed interface TracerEvent {
    /**
     * All threads of the node wait.
     *
     * @param completesCommand false if the node is running ahead, and another step of the same command follows
     * @param nextDeadlineNanos when the node has something to do again, or -1 if it only waits for input
     * @param unreadBytes how much of its input the node has not read
     * @param stepNanos the time of the step that has ended
     * @param inputLines how many lines the node had been given by then
     */
    record Idle(boolean completesCommand, long nextDeadlineNanos, long unreadBytes, long stepNanos, long inputLines)
            implements TracerEvent {}

    /** The node has exited, and the tracer exits too. */
    record Exited(int status) implements TracerEvent {}

    /** The node has written a line to stdout. Only the last line before its exit can lack the line break. */
    @SuppressWarnings("ArrayRecordComponent") // Events are never compared, and a copy of each line would be costly.
    record Output(byte[] line, boolean hasLineBreak) implements TracerEvent {}

    /** The node's stdout ends with this many bytes that have no line break yet. */
    record PartialOutput(int bytes, String beginning) implements TracerEvent {}

    /** The node has written a line to stderr. */
    record Log(String line) implements TracerEvent {}

    /** The node has sent a TCP segment or a UDP datagram to another host of the test. */
    record Sent(Segment segment) implements TracerEvent {}

    /** The node is about to bind a fixed port or a Unix socket, or to listen. */
    record Listens(SocketUse.Kind kind, String address) implements TracerEvent {}

    /** The node tries to reach an address outside the test. */
    record ReachesOutside(SocketUse.Kind kind, String address) implements TracerEvent {}

    /** The node tries to reach a DNS server. */
    record LooksUpName() implements TracerEvent {}

    /** The node has used an IP socket for the first time. Its tracer ignores all requests to run ahead from now on. */
    record UsesSockets() implements TracerEvent {}

    /** The node must be started again in another kind of network. The tracer has exited. */
    record NeedsNetwork() implements TracerEvent {}

    /** The node starts a JVM that would gain from a class-data archive. */
    record WantsArchive() implements TracerEvent {}

    /** Something has happened on the simulated disk. */
    record OfDisk(DiskReport report) implements TracerEvent {}

    /** The tracer has seen or done something that concerns the threads of the node. */
    record OfThreads(ThreadReport report) implements TracerEvent {}

    /** Something has happened to a process that is being debugged, or to a guest. */
    record OfDebugger(DebugReport report) implements TracerEvent {}

    /** The node has opened a file for writing for the first time. */
    record WritesFiles() implements TracerEvent {}

    /** A node with shared volumes has run until this time, and may have done what other nodes wait for. */
    record Acted(long untilNanos) implements TracerEvent {}

    /** Whether the node waits for something that another node can do through a shared volume. */
    record Awaits(boolean isWaiting) implements TracerEvent {}

    /** The node has used this much CPU time, in total and in its busiest second of virtual time. */
    record CpuTime(long totalNanos, long busiestSecondNanos) implements TracerEvent {}

    /**
     * This thread has caused the {@link Nondeterminism} that follows.
     *
     * @param syscall empty if the thread was in none
     */
    record Cause(long timeNanos, int thread, String syscall, String program, String threadName) implements TracerEvent {
        String threadInWords() {
            return "thread " + thread + " (" + threadName + ") of " + program;
        }
    }

    /** From here on, the run depends on real time, and may not be reproducible. Each reason is reported once. */
    enum Nondeterminism implements TracerEvent {
        /** A thread has slept in a syscall that the tracer does not emulate. */
        SLEPT_IN_KERNEL,
        /** A thread has computed for seconds while no virtual time passed, and was preempted. */
        BUSY_LOOP,
        /** A thread has computed while another one was held by a preemption, and was made to wait for that one. */
        SPUN_FOR_HELD_THREAD,
        /** The node has connected to a program that runs in real time. */
        REAL_CONNECTION,
        /** A program has learned something about this machine that differs between runs. */
        REAL_STATE
    }
}
