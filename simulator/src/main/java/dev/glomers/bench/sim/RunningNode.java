package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.node.MemoryStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A Java program or a process from a start to the next kill, called from the event loop. {@link TestNode} has what all
 * share.
 */
public interface RunningNode {

    /** Takes a message. The node may answer through its {@link NodeLife} at once or later. */
    void receive(Packet message);

    /** See {@link Network.Receiver#readsLate}. */
    default boolean readsLate(Packet message) {
        return false;
    }

    /** Takes messages that are in the node's stdin together. */
    default void receiveInOneRead(List<Packet> messages) {
        messages.forEach(this::receive);
    }

    /** Takes what arrives over TCP or UDP. Only a program that has sent such segments gets any. */
    default void receive(Segment segment) {}

    /** Takes segments of open connections, and if possible lets the program run only once it has all of them. */
    default void receiveTogether(List<Segment> segments) {
        segments.forEach(this::receive);
    }

    /** Tells which message comes next, and the time on the node's clock, unless the node is killed, paused or late. */
    default void expect(Packet message, long atNanos) {}

    /**
     * No message comes before this time on the node's clock, so it may go on. The same exceptions as {@link #expect}.
     */
    default void expectNothingBefore(long nanos) {}

    /** Kills the node's processes, and sends what their kernel still sends. {@link #kill} must follow. */
    default void closeSockets() {}

    /**
     * Does the same in the middle of the write before which the node is held, if that write has several pages.
     *
     * @param seed decides how many of the pages are written; with 0, it is the first half
     */
    default void tearWrite(long seed) {}

    /**
     * Sends the stop signal to the node's main process. From then on, the node exits when that process does, whatever
     * its restart policy is. Returns false if nodes of this kind can't get signals.
     */
    default boolean requestStop() {
        return false;
    }

    /**
     * Whether the node has several processes, and does not exit soon after its stdin has been closed. False if that is not
     * known. {@link #kill} must follow.
     */
    default boolean outlivesInputInChild() {
        return false;
    }

    /** Ends the node without a warning, even if it is suspended, and waits until it has ended. */
    void kill();

    /** Whether a kill loses unsynced changes, so that a node without a {@link NodeDisk} can have a power failure. */
    default boolean losesUnsyncedChanges() {
        return storage().isPresent();
    }

    /** The storage of a Java protocol. Empty for a process. */
    default Optional<MemoryStorage> storage() {
        return Optional.empty();
    }

    /** Whether faults can hit the disk and the clock of the node. */
    default boolean hasMachine() {
        return false;
    }

    default void setDiskFull(boolean isFull) {}

    /** Sets how far the wall clock is ahead. */
    default void setClockOffset(Duration offset) {}

    /**
     * Stops a node on the wall clock, or lets it go on. In virtual time, it is enough that no message and no timer
     * arrives.
     */
    default void setSuspended(boolean isSuspended) throws IOException {}

    /** The CPU time of a node in virtual time, with that of its finished children, if it is more than this limit. */
    default Optional<Duration> cpuTimeAbove(Duration limit) {
        return Optional.empty();
    }

    /** The CPU time that the node's running processes have used, if it is known. It differs between runs. */
    default Duration cpuTime() {
        return Duration.ZERO;
    }

    /** False as long as it is certain that the node has written no file. */
    default boolean mayWriteFiles() {
        return true;
    }

    default boolean hasExited() {
        return false;
    }

    /** The exit status of a process in virtual time that has exited. */
    default int exitStatus() {
        throw new IllegalStateException("only a process in virtual time has an exit status");
    }

    /**
     * How a node ended that has exited: {@code crashed with exit status 1. ...}. {@code whyMuted} is empty if it was
     * not muted.
     */
    default Crash crash(String whyMuted) {
        return new Crash(new Sentences("crashed", ""), "", "");
    }

    /**
     * @param output its last output, for the end of the text
     * @param place how and where it crashed, in words that are the same for each such crash; may be empty
     */
    record Crash(Sentences why, String output, String place) {}

    default Silence explainSilence(long nanos) {
        return new Silence(new Sentences("it sent nothing", ""), false);
    }

    /**
     * Why a node is silent: {@code it printed nothing to stdout}. If it is late, it may only need more time, as on a
     * busy machine.
     */
    record Silence(Sentences why, boolean isLate) {}

    /** The last lines on stderr; nothing for a node that has no stderr. */
    default Optional<String> stderrTail() {
        return Optional.empty();
    }

    /** The last lines on the node's stdout, or an empty text if they are not known. */
    default String stdoutTail() {
        return "";
    }
}
