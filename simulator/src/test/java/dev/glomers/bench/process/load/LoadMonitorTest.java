package dev.glomers.bench.process.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.os.Processors;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What counts as a disturbance. */
final class LoadMonitorTest {
    private static final LoadMonitor.Sample BEGIN =
            new LoadMonitor.Sample(0, Optional.of(0L), 0, 0, 0, false, Map.of());

    /** What is seen in a second in which a test may use some cores of a machine. */
    private static MachineLoad afterASecond(int cores, int ofCores, double busy, double own) {
        LoadMonitor loadMonitor =
                new LoadMonitor(LoadMonitor.Helpers.NONE, cores, Optional.of(new Processors.Load(ofCores, 0)));
        loadMonitor.add(
                BEGIN, new LoadMonitor.Sample(nanos(1), Optional.of(nanos(busy)), nanos(own), 0, 0, false, Map.of()));
        return loadMonitor.conditions();
    }

    private static long nanos(double seconds) {
        return (long) (seconds * TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void otherProgramsDisturbFromAQuarterOfTheCores() {
        assertEquals(0, afterASecond(2, 2, 1.4, 1).disturbedSeconds());
        assertEquals(1, afterASecond(2, 2, 1.6, 1).disturbedSeconds());
    }

    @Test
    void aTestWithACpuLimitIsNotDisturbedWhileThatManyCoresAreLeft() {
        assertEquals(0, afterASecond(2, 64, 1 + 60, 1).disturbedSeconds());
        assertEquals(0, afterASecond(2, 64, 1 + 60, 1).busyElsewhere());
        assertEquals(1, afterASecond(2, 64, 1 + 63, 1).disturbedSeconds());
        assertEquals(0.5, afterASecond(2, 64, 1 + 63, 1).busyElsewhere());
    }

    @Test
    void otherProgramsNeverUseMoreCoresThanThereAre() {
        assertEquals(
                "other programs used 1.0 of 1 core", afterASecond(1, 1, 1.6, 0).reason());
        assertEquals(
                "other programs used 2.0 of 2 cores",
                afterASecond(2, 2, 1.9, -0.2).reason());
    }

    @Test
    void aSecondIsSkippedIfLinuxForgotTheTimeOfAProcess() {
        assertEquals(0, afterASecond(2, 2, 1, -3).seconds());
        assertEquals(1, afterASecond(2, 2, 1, 0.9).seconds());
    }
}
