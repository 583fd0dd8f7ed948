package dev.glomers.runner.support.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.support.statistics.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

final class StepsTest {
    private static final int SERIES = 500;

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

    private static List<Integer> indexes(double... figures) {
        return Steps.in(figures).stream().map(Step::at).toList();
    }

    @Test
    void figuresThatRepeatShowTheirStepInTheFirstRun() {
        assertEquals(List.of(new Step(3, 24, 31.5)), Steps.in(levels(24, 3, 31.5, 1)));
        assertEquals(List.of(20), indexes(levels(1, 20, 0, 1)));
        assertEquals(List.of(5), indexes(levels(0, 5, 0.5, 2)));
        assertEquals(List.of(20, 25), indexes(levels(1.1, 20, 1.4, 5, 1.1, 20)));
    }

    @Test
    void smallAndSingleChangesAreNoSteps() {
        assertEquals(List.of(), indexes(levels(1, 20, 1.05, 20)));
        assertEquals(List.of(), indexes(levels(1, 20, 1.5, 1, 1, 20)));
        assertEquals(List.of(), indexes(levels(1, 2, 2, 1)));
        assertEquals(List.of(), indexes(1, 1, 0, 1, 1, 1, 0, 1, 1, 0, 1, 1, 0, 0, 1, 1));
        assertEquals(List.of(), indexes());
    }

    /** With 250 series for each experiment, even one in a thousand would show every week. */
    @Test
    void noiseMakesNoSteps() {
        Map<String, ToDoubleFunction<Random>> noises = Map.of(
                "3 %", random -> 100 + 3 * random.nextGaussian(),
                "25 %", random -> Math.max(0, 100 + 25 * random.nextGaussian()),
                "skewed", random -> 100 * Math.exp(0.3 * random.nextGaussian()));
        Map<String, Integer> wrong = new TreeMap<>();
        noises.forEach((name, noise) -> {
            Random random = new Random(7);
            for (int i = 0; i < SERIES; i++) {
                double[] figures = DoubleStream.generate(() -> noise.applyAsDouble(random))
                        .limit(4 + i % 47)
                        .toArray();
                wrong.merge(name, indexes(figures).size(), Integer::sum);
            }
        });
        assertEquals(Map.of("3 %", 0, "25 %", 0, "skewed", 0), wrong);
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
            if (!indexes(figures).equals(List.of(20))) {
                late.add(i);
            }
        }
        assertTrue(late.size() < 10, late::toString);
    }
}
