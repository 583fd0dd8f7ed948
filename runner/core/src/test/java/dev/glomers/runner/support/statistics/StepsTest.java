package dev.glomers.runner.support.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

final class StepsTest {
    /** Repeats figures: {@code levels(1, 20, 1.3, 5)} are 20 times 1 and 5 times 1.3. */
    private static double[] levels(double... levelsAndCounts) {
        double[] all = {};
        for (int i = 0; i < levelsAndCounts.length; i += 2) {
            int from = all.length;
            all = Arrays.copyOf(all, from + (int) levelsAndCounts[i + 1]);
            Arrays.fill(all, from, all.length, levelsAndCounts[i]);
        }
        return all;
    }

    @Test
    void figuresThatRepeatShowTheirStepInTheFirstRun() {
        assertEquals(List.of(3), Steps.in(levels(24, 3, 31.5, 1)));
        assertEquals(List.of(20), Steps.in(levels(1, 20, 0, 1)));
        assertEquals(List.of(5), Steps.in(levels(0, 5, 0.5, 2)));
        assertEquals(List.of(20, 25), Steps.in(levels(1.1, 20, 1.4, 5, 1.1, 20)));
    }

    @Test
    void aSeriesWithoutChangesHasOneLevel() {
        assertEquals(List.of(), Steps.in(levels(1, 20)));
        assertEquals(List.of(), Steps.in(levels(0, 20)));
        assertEquals(List.of(), Steps.in(levels(1, 1)));
        assertEquals(List.of(), Steps.in(levels()));
    }

    @Test
    void aStepOfFiveTimesTheNoiseIsFoundWithinFewRuns() {
        Random random = new Random(7);
        List<Integer> late = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            double[] figures = DoubleStream.concat(
                            DoubleStream.generate(() -> 100 + 3 * random.nextGaussian())
                                    .limit(20),
                            DoubleStream.generate(() -> 115 + 3 * random.nextGaussian())
                                    .limit(5))
                    .toArray();
            if (!Steps.in(figures).contains(20)) {
                late.add(i);
            }
        }
        assertTrue(late.size() < 10, late::toString);
    }
}
