package dev.glomers.bench.process.tracer;

import java.util.List;

/**
 * Says where the threads of one process stop for a debugger.
 *
 * @param pid the kernel's id of the process
 * @param steppedTid the kernel's id of a thread that stops after its next instruction, or 0
 */
public record StopPoints(int pid, int steppedTid, List<Long> breakpoints, List<Watchpoint> watchpoints) {
    public static final StopPoints NONE = new StopPoints(0, 0, List.of(), List.of());
    public static final int MAX_BREAKPOINTS = 1000;
    public static final int MAX_WATCHPOINTS = 2;

    /** Watches 1, 2, 4 or 8 bytes, at a multiple of that length, for writes or for all accesses. */
    public record Watchpoint(long address, int length, boolean seesReads) {}

    public StopPoints {
        breakpoints = List.copyOf(breakpoints);
        watchpoints = List.copyOf(watchpoints);
    }
}
