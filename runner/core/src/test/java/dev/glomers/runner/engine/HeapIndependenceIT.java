package dev.glomers.runner.engine;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.run.Cells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In virtual time, the clock and the random numbers of the harness's JVM depend neither on its heap nor on the
 * machine's memory.
 */
final class HeapIndependenceIT {
    private static final Path TRACER =
            Path.of("../../tracer/build/virtual-time").toAbsolutePath().normalize();

    @TempDir
    private Path folder = Path.of("");

    /** Like Maelstrom, this keeps some data, makes much garbage, and only then draws its first random number. */
    static final class Harness {
        private Harness() {}

        public static void main(String[] arguments) {
            List<byte[]> kept = new ArrayList<>();
            for (int i = 0; i < 12_000; i++) {
                byte[] block = new byte[64 << 10];
                if (i < 4_000 && i % 2 == 0) {
                    kept.add(block);
                }
                if (i == 4_000) {
                    // The generations get new sizes.
                    System.gc();
                }
            }
            System.out.println(kept.size() + " " + System.nanoTime() + " " + Math.random());
            System.out.println(System.getProperty("java.vm.compressedOopsMode"));
        }
    }

    @Test
    void aSeedGivesTheSameClockAndRandomNumbersWithEveryHeap() throws Exception {
        needs(Need.VIRTUAL_TIME);

        String small = console(768, 7);

        assertEquals(small, console(9_000, 7));
        assertNotEquals(small, console(768, 8));
    }

    /** What the harness prints on a machine of which this heap is the default share. */
    private String console(long heapMib, long seed) throws IOException, InterruptedException {
        MemoryLimits memory = MemoryLimits.shareOf(heapMib * 8 / 3);
        String script = "#!/bin/sh\nexec java -XX:MaxRAM=%sm -Xmx${MAELSTROM_HEAP_MIB}m -cp '%s' '%s'\n"
                .formatted(memory.machine(), System.getProperty("java.class.path"), Harness.class.getName());
        Path executable = Files.writeString(folder.resolve("maelstrom"), script);
        assertTrue(executable.toFile().setExecutable(true));
        LocalEngine engine = new LocalEngine(
                executable, Optional.empty(), Path.of("/node"), Path.of("/none"), "maelstrom 0.2.4", memory, 2);
        engine.maelstrom().orElseThrow().trace(new Tracer(TRACER.toString(), 1));
        Path directory = Files.createTempDirectory(folder, "test");
        Files.createDirectory(directory.resolve("store"));
        Path console = directory.resolve("console.txt");

        HarnessOutcome outcome = engine.run(
                Cells.of("echo", "echo", Map.of()).test(seed),
                new Attempt("echo", "run", directory, console, Duration.ofMinutes(3), () -> {}));

        String printed = Files.readString(console);
        assertEquals(0, assertInstanceOf(HarnessOutcome.Ended.class, outcome).exitCode(), printed);
        return printed;
    }
}
