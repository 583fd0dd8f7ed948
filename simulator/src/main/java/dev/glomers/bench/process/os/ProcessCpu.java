package dev.glomers.bench.process.os;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The CPU time that this JVM and the processes below it have used. Without /proc, it is only that of the JVM.
 */
public final class ProcessCpu {
    /** Linux reports times in ticks of this length, whatever its own timer is. */
    private static final Duration TICK = Duration.ofMillis(10);

    private static final AtomicLong ORPHAN_TICKS = new AtomicLong();

    private ProcessCpu() {}

    /** Counts a process that was killed after its parent. Linux adds its time to that of init, so {@code time} misses it. */
    static void addOrphan(ProcessEntry killed) {
        ORPHAN_TICKS.addAndGet(killed.cpuTicks());
    }

    /** Without the processes that still run. This is cheap enough to call after each test. */
    public static Duration ofFinishedWork() {
        ProcessHandle self = ProcessHandle.current();
        return ProcessEntry.read(self.pid())
                .map(entry -> TICK.multipliedBy(entry.cpuTicks() + ORPHAN_TICKS.get()))
                .or(() -> self.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }

    /** With the processes that still run. This reads the list of all processes of the machine. */
    public static Duration total() {
        // Parents are read first, so a process that is reaped meanwhile is missed once, and never counted twice.
        Duration finished = ofFinishedWork();
        return finished.plus(of(ProcessHandle.current().descendants()));
    }

    /** The CPU time of a running process, and of all that it has started. This too reads the list of all processes. */
    public static Duration ofTree(ProcessHandle root) {
        return of(Stream.of(root)).plus(of(root.descendants()));
    }

    private static Duration of(Stream<ProcessHandle> processes) {
        try (processes) {
            return TICK.multipliedBy(processes
                    .flatMap(process -> ProcessEntry.read(process.pid()).stream())
                    .mapToLong(ProcessEntry::cpuTicks)
                    .sum());
        }
    }
}
