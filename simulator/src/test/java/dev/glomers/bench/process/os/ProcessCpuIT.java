package dev.glomers.bench.process.os;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ProcessCpuIT {
    @BeforeEach
    void requireLinux() {
        needs(Need.LINUX);
    }

    private static Duration ofOtherProcesses() {
        return ProcessCpu.ofFinishedWork()
                .minus(ProcessHandle.current().info().totalCpuDuration().orElseThrow());
    }

    @Test
    void theChildOfAWrapperScriptCountsAfterBothWereKilled() throws IOException {
        // The child computes until it has used 20 ticks, and then waits to be killed.
        String child =
                "until read -r _ _ _ _ _ _ _ _ _ _ _ _ _ user system _ < /proc/$$/stat; [ $((user + system)) -ge 20 ]; do :; done; echo done; exec sleep 99";
        Duration before = ofOtherProcesses();
        ProcessFamily family = ProcessFamily.start(new ProcessBuilder("/bin/sh", "-c", "sh -c \"$0\"; exit", child));
        try {
            assertNotNull(family.root().inputReader(StandardCharsets.UTF_8).readLine());
        } finally {
            family.end();
        }

        assertTrue(ofOtherProcesses().minus(before).toMillis() >= 150);
    }
}
