package dev.glomers.bench.process.load;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.os.ProcessEntry;
import dev.glomers.bench.process.os.Processors;
import java.io.BufferedReader;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class LoadMonitorIT {
    private static Process busyLoop() throws Exception {
        return new ProcessBuilder("sh", "-c", "while :; do :; done").start();
    }

    @Test
    void theCpuTimeOfAnEndedChildCounts() throws Exception {
        needs(Need.LINUX);
        // The limit ends the loop after a second of CPU.
        Process shell = new ProcessBuilder("sh", "-c", "(ulimit -t 1; while :; do :; done); echo ended; read line")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = shell.inputReader()) {
            while (!output.readLine().equals("ended")) {
                // A shell may say by what the loop was killed.
            }
            // Some kernels count a little less than they limit.
            assertTrue(Processors.treeNanos(shell.pid()) >= TimeUnit.MILLISECONDS.toNanos(500));
            assertTrue(Processors.load(ProcessEntry.PROC, false).orElseThrow().busyNanos() > 0);
        } finally {
            shell.destroyForcibly().waitFor();
        }
    }

    @Test
    void theCpuTimeOfOtherProgramsDisturbs() throws Exception {
        needs(Need.LINUX);
        int cores = Runtime.getRuntime().availableProcessors();
        Process[] loops = new Process[cores];
        for (int i = 0; i < cores; i++) {
            loops[i] = busyLoop();
        }
        long begun = System.nanoTime();
        // Takes off the loops' time from what is the test's own, so that they are others'.
        long self = ProcessHandle.current().pid();
        try (LoadMonitor loadMonitor = LoadMonitor.watch(() -> -Processors.treeNanos(self))) {
            while (loadMonitor.conditions().seconds() < 4) {
                Thread.sleep(100);
            }
            MachineLoad seen = loadMonitor.conditions();
            assertTrue(seen.isDisturbed(), seen::toString);
            assertTrue(seen.busyElsewhere() > 0.5, seen::toString);
            assertTrue(seen.seconds() <= TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun), seen::toString);
            assertEquals(4, seen.clockLagMillis().size());
        } finally {
            for (Process loop : loops) {
                loop.destroyForcibly();
            }
        }
    }

    @Test
    void aSecondWithUncountedHelpersIsSkipped() throws Exception {
        needs(Need.LINUX);
        AtomicBoolean areBusy = new AtomicBoolean(true);
        LoadMonitor.Helpers helpers = new LoadMonitor.Helpers() {
            @Override
            public long cpuNanos() {
                return 0;
            }

            @Override
            public boolean areBusyUncounted() {
                return areBusy.get();
            }
        };
        try (LoadMonitor loadMonitor = LoadMonitor.watch(helpers)) {
            Thread.sleep(2500);
            assertEquals(0, loadMonitor.conditions().seconds());
            areBusy.set(false);
            while (loadMonitor.conditions().seconds() == 0) {
                Thread.sleep(100);
            }
        }
    }
}
