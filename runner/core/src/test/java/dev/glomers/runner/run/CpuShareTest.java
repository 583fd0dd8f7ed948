package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Cell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CpuShareTest {
    private static final Optional<MemoryLimits> PLENTY = Optional.of(MemoryLimits.shareOf(64 * 1024));

    private static Cell cell(String workload, int nodes, int rate) {
        return Cells.of(
                "a",
                workload,
                Map.of("rate", Integer.toString(rate), "time-limit", "20", "node-count", Integer.toString(nodes)));
    }

    private static final Cell LIGHT = cell("lin-kv", 5, 100);
    private static final Cell CROWDED = cell("broadcast", 25, 100);
    private static final Cell FAST = cell("unique-ids", 10, 10_000);
    private static final Cell HUNGRY = cell("kafka", 2, 2000);

    @Test
    void onTwoCoresEachCellHasThemAlone() {
        assertEquals(2, CpuShare.of(LIGHT, 2, PLENTY));
        assertEquals(2, CpuShare.of(CROWDED, 2, PLENTY));
        assertEquals(
                "On the real clock, one test runs at a time, because two would disturb each other on 2 cores.",
                CpuShare.describe(List.of(LIGHT, CROWDED), 2, PLENTY));
    }

    @Test
    void onManyCoresLightOnesShareThem() {
        assertEquals(2, CpuShare.of(LIGHT, 8, PLENTY));
        assertEquals(4, CpuShare.of(CROWDED, 8, PLENTY));
        assertEquals(8, CpuShare.of(FAST, 8, PLENTY));
        assertEquals(
                "On the real clock, 2 to 4 tests run at a time, because each needs 2 to 4 of the 8 cores.",
                CpuShare.describe(List.of(LIGHT, CROWDED), 8, PLENTY));
    }

    @Test
    void memoryIsSharedToo() {
        assertEquals(4, CpuShare.of(HUNGRY, 8, PLENTY));
        assertEquals(8, CpuShare.of(HUNGRY, 8, Optional.of(MemoryLimits.shareOf(4 * 1024))));
    }
}
