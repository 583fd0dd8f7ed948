package dev.glomers.bench.process.os;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProcessFamilyIT {
    @Test
    @Tag("long")
    void processesAreEndedEvenIfTheSearchForThemTakesLongerThanTheTimeLimit() throws Exception {
        Process process = new ProcessBuilder("sleep", "600").start();
        try {
            ProcessFamily.endAll(() -> {
                Uninterrupted.run(() -> Thread.sleep(5_100));
                return List.of(process.pid());
            });

            assertTrue(process.waitFor(1, TimeUnit.MINUTES));
        } finally {
            process.destroyForcibly();
        }
    }
}
