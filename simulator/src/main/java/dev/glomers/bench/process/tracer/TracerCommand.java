package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.process.races.Preemption;
import dev.glomers.bench.sim.Segment;

/**
 * What the bench asks the tracer of a node to do. Times are those of the node's virtual clock. Unless a command says
 * otherwise, the tracer completes it with one {@link TracerEvent.Idle} for which {@code completesCommand} is true, or
 * with {@link TracerEvent.Exited}.
 */
sealed interface TracerCommand {
    /** Advances the clock, and lets the node do what is due by then. */
    record Advance(long toNanos) implements TracerCommand {}

    /**
     * Gives the node a line on its stdin, or several.
     *
     * @param line the bytes without the last line break, and with {@link TracerProtocol#LINE_BREAK} for any other
     * @param runsAhead whether the node first does what is due earlier, each step at its own time
     */
    @SuppressWarnings("ArrayRecordComponent") // Commands are never compared, and a copy of each line would be costly.
    record Input(long atNanos, byte[] line, boolean runsAhead) implements TracerCommand {}

    /** Lets the node do all that is due before this time, step by step. The caller must send no earlier input. */
    record RunBefore(long endNanos) implements TracerCommand {}

    /** Gives the node a TCP segment or a UDP datagram from another host. */
    record Deliver(long atNanos, Segment segment) implements TracerCommand {}

    /** Puts a segment into its socket, and does not let the node run. It has no response. */
    record Deposit(long atNanos, Segment segment) implements TracerCommand {}

    /** Sets how far the node's wall clock is ahead. Its monotonic clock is not affected. */
    record SetClockOffset(long atNanos, long offsetNanos) implements TracerCommand {}

    /** Sets whether writes that would make a file longer fail. */
    record SetDiskFull(long atNanos, boolean isFull) implements TracerCommand {}

    /**
     * Begins or ends a fault that {@link DiskProtocol} has formatted. After a power failure, the tracer reports the
     * losses and exits.
     */
    record ChangeDisk(long atNanos, String fault) implements TracerCommand {}

    /** Signals the main process. The node ends when that process does. */
    record Stop(long atNanos, NodeCommand.StopSignal signal) implements TracerCommand {}

    /** Closes the node's stdin. */
    record EndInput(long atNanos) implements TracerCommand {}

    /** Kills the node. The tracer responds with the last segments of the node's connections, and exits. */
    record Kill(long atNanos) implements TracerCommand {}

    /** Asks for a {@link TracerEvent.CpuTime}, which is the only response. */
    record ReportCpu() implements TracerCommand {}

    /** Creates the class-data archives of the node's JVMs. It has no response. */
    record Archive() implements TracerCommand {}

    /** Lets the tracer look for the sites of preemptions while the node handles its next inputs. It has no response. */
    record Survey(int steps) implements TracerCommand {}

    /** Replaces the preemption that has not happened yet. It has no response. */
    record Preempt(int id, Preemption preemption, boolean findsCallers) implements TracerCommand {}

    /** Asks for the node's threads. {@link TracerProcess#requestThreads} reads the response. */
    record Inspect() implements TracerCommand {}

    /** Replaces the stop points. It has no response. */
    record StopAt(StopPoints points) implements TracerCommand {}

    /** Lets the thread go on that has stopped for a debugger or for a question. Its step then continues. */
    record Resume() implements TracerCommand {}

    /** Decides whether the tracer asks before each change and sync of a file. It has no response. */
    record Ask(boolean isOn) implements TracerCommand {}

    /** The other answer to such a question: the call waits for a later step. */
    record Hold() implements TracerCommand {}

    /** Starts a guest with these words, each followed by a null byte, or gives it these bytes as input. */
    @SuppressWarnings("ArrayRecordComponent") // Commands are never compared.
    record Guest(long atNanos, GuestAction action, byte[] bytes) implements TracerCommand {}

    enum GuestAction {
        /** Starts it without input. */
        START,
        /** Starts it with a terminal, or else a pipe, for input. */
        CONVERSE,
        INPUT,
        /** Ends its input. */
        END
    }
}
