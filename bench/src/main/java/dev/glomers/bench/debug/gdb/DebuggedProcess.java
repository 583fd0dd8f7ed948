package dev.glomers.bench.debug.gdb;

import dev.glomers.bench.debug.Investigation;
import dev.glomers.bench.debug.StoppableRun;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.inspection.StoppedThread;
import dev.glomers.bench.process.tracer.DebugReport;
import dev.glomers.bench.process.tracer.StopPoints;
import dev.glomers.bench.process.tracer.TracedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** A process of a replay with the breakpoints and watchpoints of a debugger. To resume it lets the whole system go on. */
final class DebuggedProcess {
    /** Says why the system has stopped again. */
    sealed interface Event {}

    /** @param thread its virtual id */
    record Trap(int thread, DebugReport.Stopped report) implements Event {}

    record Interrupted() implements Event {}

    record EndOfTest() implements Event {}

    /** The debugger has lost the process. */
    record Gone(int waitStatus, String why) implements Event {}

    private final Investigation investigation;
    private final StoppableRun replay;
    private final String nodeId;
    private final TracedNode node;
    private final Set<Long> breakpoints = new TreeSet<>();
    private final List<StopPoints.Watchpoint> watchpoints = new ArrayList<>();
    private StoppedProcess state;
    private Optional<DebugReport.Released> released = Optional.empty();
    private boolean areWatchpointsRefused;

    DebuggedProcess(Investigation investigation, String nodeId, StoppedProcess process) {
        this.investigation = investigation;
        this.replay = investigation.replay();
        this.nodeId = nodeId;
        this.node = investigation.node(nodeId);
        this.state = process;
    }

    /** The process as it was at the latest stop. */
    StoppedProcess state() {
        return state;
    }

    Optional<StoppedThread> thread(int virtualId) {
        return state.threads().stream()
                .filter(thread -> thread.virtualId() == virtualId)
                .findFirst();
    }

    /** Returns false if there are too many. */
    boolean setBreakpoint(long address, boolean isOn) {
        if (!isOn) {
            breakpoints.remove(address);
        } else if (breakpoints.size() < StopPoints.MAX_BREAKPOINTS) {
            breakpoints.add(address);
        }
        return breakpoints.contains(address) == isOn;
    }

    /** Returns false if the processor cannot watch that much. */
    boolean setWatchpoint(long address, long length, boolean seesReads, boolean isOn) {
        List<StopPoints.Watchpoint> parts = new ArrayList<>();
        for (long start = address; start < address + length && parts.size() <= StopPoints.MAX_WATCHPOINTS; ) {
            int part =
                    (int) Math.min(Long.lowestOneBit(start | Long.BYTES), Long.highestOneBit(address + length - start));
            parts.add(new StopPoints.Watchpoint(start, part, seesReads));
            start += part;
        }
        if (!isOn) {
            parts.forEach(watchpoints::remove);
            return true;
        }
        return address > 0
                && watchpoints.size() + parts.size() <= StopPoints.MAX_WATCHPOINTS
                && watchpoints.addAll(parts);
    }

    /** Whether the machine has refused the watchpoints since the latest {@link #resume} began. */
    boolean areWatchpointsRefused() {
        return areWatchpointsRefused;
    }

    /**
     * @param stepped this thread stops after its next instruction
     * @param isInterrupted is asked between the tasks of the replay
     */
    Event resume(Optional<StoppedThread> stepped, BooleanSupplier isInterrupted) throws InterruptedException {
        if (replay.stop() instanceof StoppableRun.AtEnd || replay.isOver()) {
            return new Gone(0, "The test has ended.");
        }
        areWatchpointsRefused = false;
        replay.listen(this::accept);
        node.stopAt(new StopPoints(
                state.pid(), stepped.map(StoppedThread::tid).orElse(0), List.copyOf(breakpoints), watchpoints));
        StoppableRun.Stop stop =
                replay.runUntil(() -> isGone() || areWatchpointsRefused || isInterrupted.getAsBoolean());
        if (replay.isOver() || isGone()) {
            return gone();
        }
        if (!(stop instanceof StoppableRun.Trapped)) {
            // The debugger must not see the traps in the program's memory.
            node.stopAt(StopPoints.NONE);
        }
        Optional<StoppedProcess> now = node.inspect().stream()
                .filter(each -> each.pid() == state.pid())
                .findFirst();
        if (now.isEmpty()) {
            return gone();
        }
        state = now.get();
        if (stop instanceof StoppableRun.Trapped trapped) {
            StoppedThread thread = state.threads().stream()
                    .filter(each -> each.tid() == trapped.report().tid())
                    .findFirst()
                    .orElseThrow();
            return new Trap(thread.virtualId(), trapped.report());
        }
        return stop instanceof StoppableRun.AtEnd ? new EndOfTest() : new Interrupted();
    }

    private boolean isGone() {
        return released.isPresent() || !replay.traced(nodeId).equals(Optional.of(node));
    }

    private Gone gone() {
        int killed = 9;
        String when = " at " + investigation.now() + ".";
        if (released.isEmpty()) {
            return new Gone(killed, "The process has ended together with " + nodeId + when);
        }
        OptionalInt status = released.get().waitStatus();
        return new Gone(
                status.orElse(0),
                (status.isPresent() ? "The process has ended" : "The process has executed another program") + when);
    }

    private void accept(DebugReport report) {
        if (report instanceof DebugReport.Released end) {
            released = Optional.of(end);
        } else if (report instanceof DebugReport.Unwatched) {
            areWatchpointsRefused = true;
        }
    }

    /** Removes the stop points. If a thread has stopped at one, its node goes on until it is idle. */
    void detach() throws InterruptedException {
        node.stopAt(StopPoints.NONE);
        if (replay.stop() instanceof StoppableRun.Trapped) {
            replay.runUntil(() -> true);
        }
    }
}
