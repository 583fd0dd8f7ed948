package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.runner.experiment.Cell;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CellTaskTest {
    private static long seed(String id, long runSeed) {
        return CellTask.of(Cells.of(id, "echo", Map.of()), runSeed).plan().seed();
    }

    @Test
    void aCellsSeedDependsOnTheRunsSeedAndItsIdAlone() {
        assertEquals(seed("a", 0), seed("a", 0));
        assertNotEquals(seed("a", 0), seed("b", 0));
        assertNotEquals(seed("a", 0), seed("a", 1));
        assertTrue(seed("a", 0) >= 0 && seed("a", 0) < 1_000_000_000_000_000L);
    }

    @Test
    void withEachSeedOfARunTheFaultsOfACellHitANode() {
        Cell cell = Cells.of("a", "echo", Map.of("node-count", "2", "nemesis", "partition", "time-limit", "20"));
        int moved = 0;
        for (int runSeed = 0; runSeed < 20; runSeed++) {
            long seed = CellTask.of(cell, runSeed).plan().seed();
            moved += seed == seed("a", runSeed) ? 0 : 1;

            assertEquals(
                    OptionalLong.of(seed), FaultSeeds.first(2, cell::option, LongStream.of(seed)), "seed " + runSeed);
        }
        assertTrue(moved > 0, "each first seed would do");
    }
}
