package dev.glomers.bench.process.os;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ProcessCpuIT {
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
