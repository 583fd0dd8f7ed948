package dev.glomers.runner.search.hunt;

import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.search.hunt.HuntRun.Limits;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The time that a hunt has used, and how that compares with its budget.
 *
 * @param earlier the time of earlier sessions
 * @param startNanos when this session began, by {@link System#nanoTime}
 */
record HuntClock(Limits limits, HuntManifest.TimeSpent earlier, long startNanos) {
    /** The CPU time is compared with its budget at most this often. */
    private static final long CPU_CHECK_MS = 1000;

    long elapsedMs() {
        return earlier.wallMs() + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    long cpuMs(Duration ofThisSession) {
        return earlier.cpuMs() + ofThisSession.toMillis();
    }

    /** The time that counts against the budget. */
    long usedMs() {
        return limits.isCpuBudget() ? cpuMs(ProcessCpu.total()) : elapsedMs();
    }

    /** Runs the action at once if the budget is spent, and otherwise later on the timer's thread. */
    void whenBudgetIsSpent(ScheduledExecutorService timer, Runnable action) {
        long leftMs = limits.budget().toMillis() - usedMs();
        if (leftMs <= 0) {
            action.run();
            return;
        }
        // The CPU time cannot run out sooner than with all cores busy.
        long delayMs = limits.isCpuBudget()
                ? Math.max(CPU_CHECK_MS, leftMs / Runtime.getRuntime().availableProcessors())
                : leftMs;
        Future<?> unused = timer.schedule(() -> whenBudgetIsSpent(timer, action), delayMs, TimeUnit.MILLISECONDS);
    }
}
