package dev.glomers.runner.report.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Metric;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DifferenceTest {
    private static Repeats repeats(Metric metric, boolean hasFaults, double... values) {
        List<Repeats.Repeat> all = IntStream.range(0, values.length)
                .mapToObj(i -> new Repeats.Repeat("seed " + i, Map.of(metric.label(), values[i])))
                .toList();
        return new Repeats(all, hasFaults, true);
    }

    private static double[] numbers(String text) {
        return List.of(text.split(" ", -1)).stream()
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "MSGS_PER_OP, false, 1, 2, true",
        "MSGS_PER_OP, false, 1, 1.2, false",
        "MSGS_PER_OP, false, 1 1.01 1.02, 1.2 1.21 1.2, true",
        "MSGS_PER_OP, true, 1, 9, false",
        "MSGS_PER_OP, true, 1 1.1 0.9, 2.2 2.4 2.1, true",
        "OK_FRACTION, false, 1, 0.9, true",
        "OK_FRACTION, false, 0.75, 0.7, false",
        // Raft's median latency has these two modes, depending on where the leader is.
        "OP_P50, false, 39 39 39, 61 61 61, false",
        "DOWNTIME, true, 0 0 0, 5000 5000 5000, false",
        "DOWNTIME, true, 0 0 0 0 0 0 0 0, 5000 5000 5000 5000 5000 5000 5000 5000, true",
        "DOWNTIME, true, 0 0 0 0 0 0 0 0, 0 0 9000 0 0 0 0 0, false",
        "DOWNTIME, true, 0, 900 900 900 900 900 900 900 900 900 900 900 900, false"
    })
    void fewRepeatsShowOnlyWhatSeedsCannotCause(
            Metric metric, boolean hasFaults, String before, String after, boolean isShown) {
        Difference difference = Difference.of(
                        repeats(metric, hasFaults, numbers(before)), repeats(metric, hasFaults, numbers(after)), metric)
                .orElseThrow();
        assertEquals(isShown, difference.isBeyondChance(20));
    }

    @Test
    void oneTestShowsALongerLatencyOnlyIfTheWholeDistributionHasMoved() {
        assertTrue(Difference.of(latencies(20, 40), latencies(45, 80), Metric.OP_P50)
                .orElseThrow()
                .isPlain());
        assertFalse(Difference.of(latencies(1, 40), latencies(35, 41), Metric.OP_P50)
                .orElseThrow()
                .isPlain());
        assertFalse(Difference.of(latencies(20, 40), latencies(20, 800), Metric.OP_P95)
                .orElseThrow()
                .isPlain());
    }

    private static Repeats latencies(double median, double high) {
        Map<String, Double> metrics = Map.of(Metric.OP_P50.label(), median, Metric.OP_P95.label(), high);
        return new Repeats(List.of(new Repeats.Repeat("1", metrics)), false, true);
    }

    @Test
    void runningOneSeedAgainAddsNoEvidence() {
        Repeats.Repeat before = new Repeats.Repeat("7", Map.of(Metric.DOWNTIME.label(), 0.0));
        Repeats.Repeat after = new Repeats.Repeat("7", Map.of(Metric.DOWNTIME.label(), 900.0));
        assertFalse(Difference.of(
                        new Repeats(Collections.nCopies(20, before), true, true),
                        new Repeats(Collections.nCopies(20, after), true, true),
                        Metric.DOWNTIME)
                .orElseThrow()
                .isBeyondChance(1));
    }

    @Test
    void skewedAndZeroInflatedMetricsKeepTheRisk() {
        List<ToDoubleFunction<Random>> shapes = List.of(
                random -> random.nextBoolean() ? 39 : 61,
                random -> random.nextDouble() < 0.6 ? 0 : 3000 * random.nextDouble(),
                random -> Math.exp(2 * random.nextGaussian()));
        Random random = new Random(7);
        int trials = 1_000;
        for (ToDoubleFunction<Random> shape : shapes) {
            for (int size : List.of(2, 4, 8, 16)) {
                long shown = IntStream.range(0, trials)
                        .mapToObj(any ->
                                Difference.of(draw(shape, random, size), draw(shape, random, size), Metric.DOWNTIME))
                        .filter(difference -> difference.orElseThrow().isBeyondChance(1))
                        .count();
                assertTrue(
                        shown <= 2 * Difference.RISK * trials, shown + " of " + trials + " with " + size + " repeats");
            }
        }
    }

    private static Repeats draw(ToDoubleFunction<Random> shape, Random random, int size) {
        return repeats(
                Metric.DOWNTIME,
                true,
                DoubleStream.generate(() -> shape.applyAsDouble(random))
                        .limit(size)
                        .toArray());
    }
}
