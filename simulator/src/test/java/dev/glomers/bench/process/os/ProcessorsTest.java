package dev.glomers.bench.process.os;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ProcessorsTest {
    @BeforeEach
    void requireLinux() {
        needs(Need.LINUX);
    }

    @TempDir
    private Path proc = Path.of("");

    /** A machine whose first processor was busy for a second, its second one for two, and so on. */
    private void write(int cores, String allowed) throws IOException {
        StringBuilder stat = new StringBuilder("cpu  999999 0 0 999999 0 0 0 0 0 0\n");
        for (int core = 0; core < cores; core++) {
            stat.append("cpu%d %d 0 50 7777 888 0 0 20 0 0\n".formatted(core, 30 + 100 * core));
        }
        Files.writeString(proc.resolve("stat"), stat + "intr 1 2 3\n");
        Files.writeString(
                Files.createDirectories(proc.resolve("self")).resolve("status"),
                "Name:\tjava\nCpus_allowed:\tf\nCpus_allowed_list:\t" + allowed + "\nMems_allowed:\t1\n");
    }

    private static Optional<Processors.Load> seconds(int count, int busy) {
        return Optional.of(new Processors.Load(count, TimeUnit.SECONDS.toNanos(busy)));
    }

    @Test
    void onlyTheProcessorsThatThisProcessMayUseCount() throws IOException {
        write(4, "0-3");
        assertEquals(seconds(4, 1 + 2 + 3 + 4), Processors.load(proc, false));
        write(4, "1,3");
        assertEquals(seconds(2, 2 + 4), Processors.load(proc, false));
        assertEquals(seconds(4, 1 + 2 + 3 + 4), Processors.load(proc, true));
        write(12, "0,2-3,10");
        assertEquals(seconds(4, 1 + 3 + 4 + 11), Processors.load(proc, false));
    }

    @Test
    void offlineCpusAndRenumberedOnesAreHandled() throws IOException {
        write(2, "0-127");
        assertEquals(seconds(2, 1 + 2), Processors.load(proc, false));
        write(2, "1,6");
        assertEquals(seconds(2, 1 + 2), Processors.load(proc, false));
    }

    @Test
    void aSystemWithoutProcHasNoLoad() {
        assertEquals(Optional.empty(), Processors.load(proc, false));
    }

    @Test
    void aProcessOnABusyMachineHasWaitedForACpu() throws IOException, InterruptedException {
        List<Process> busy = new ArrayList<>();
        try {
            for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
                busy.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            while (busy.stream().anyMatch(each -> Processors.waitedNanos(each.pid()) == 0)) {
                Thread.sleep(10);
            }
            assertTrue(busy.stream().allMatch(Process::isAlive), "each waited while it ran");
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
    }

    /**
     * In a node that is a JVM, the first thread only waits for the others to end. If only that thread counted, the loop
     * below would never end, and the timeout would fail the test.
     */
    @Test
    @Timeout(20)
    void theWaitingTimeOfEveryThreadCounts() throws IOException, InterruptedException {
        long pid = ProcessHandle.current().pid();
        AtomicBoolean isOver = new AtomicBoolean();
        List<Thread> busy = new ArrayList<>();
        try {
            for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
                Thread thread = new Thread(() -> {
                    while (!isOver.get()) {
                        Thread.onSpinWait();
                    }
                });
                busy.add(thread);
                thread.start();
            }
            Path first = Path.of("/proc/" + pid + "/schedstat");
            while (Processors.waitedNanos(pid)
                    <= Long.parseLong(Files.readString(first).split(" ", -1)[1])) {
                Thread.sleep(10);
            }
        } finally {
            isOver.set(true);
            for (Thread thread : busy) {
                thread.join();
            }
        }
    }
}
