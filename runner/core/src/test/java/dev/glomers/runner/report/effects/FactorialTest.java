package dev.glomers.runner.report.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.RepeatedMeasures;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The expected values are from AnovaRM of statsmodels 0.13, and from SciPy 1.10's t-distribution and paired t-test. */
final class FactorialTest {
    private static final double[][][] MESSAGES = {
        {{10, 12, 11}, {20, 26, 19}}, {{31, 29, 40}, {150, 170, 260}}, {{9, 19, 13}, {30, 22, 25}}
    };

    /** @param values by level, setting and seed */
    private static Factorial factorial(Metric metric, boolean isLogarithmic, double[][][] values) {
        return new Factorial(
                new MeanScale(metric, isLogarithmic, 0),
                Stream.of(values)
                        .map(level ->
                                Stream.of(level).map(FactorialTest::sample).toList())
                        .toList());
    }

    private static Sample sample(double[] values) {
        return Sample.of(
                IntStream.range(0, values.length)
                        .mapToObj(seed -> new Sample.Observation("" + seed, values[seed], null))
                        .toList(),
                false);
    }

    @Test
    void theErrorTermIsThatOfARepeatedMeasuresAnova() {
        RepeatedMeasures error = RepeatedMeasures.of(
                List.of(
                        List.of(2.6492, 2.8715, 2.6712),
                        List.of(4.2223, 4.2515, 4.6248),
                        List.of(2.7992, 3.0177, 2.8919)),
                1e-9);

        assertEquals(0.02507, error.meanSquare(), 2e-5);
        assertEquals(2.0066, error.degreesOfFreedom(), 1e-3);
    }

    @Test
    void twoLevelsGiveThePairedTTest() {
        RepeatedMeasures error = RepeatedMeasures.of(List.of(List.of(1.0, 1.0, 0.99), List.of(0.93, 0.96, 0.94)), 1e-9);

        assertEquals(0.026271, error.estimate(-0.16 / 3).pValue(), 1e-6);
    }

    @Test
    void aMainEffectIsARatioOfGeometricMeansWithABonferroniInterval() {
        List<MetricChange> effects =
                factorial(Metric.MSGS_PER_OP, true, MESSAGES).effects(0, 2);

        assertEquals(5.132556, effects.get(1).ratio(), 1e-6);
        assertEquals(2.450020, effects.get(1).ratioInterval().orElseThrow().low(), 1e-5);
        assertEquals(10.752213, effects.get(1).ratioInterval().orElseThrow().high(), 1e-5);
        assertEquals(
                List.of(false, true, false),
                effects.stream().map(MetricChange::isClear).toList());
    }

    @Test
    void theEffectOnAShareIsADifference() {
        MetricChange effect = factorial(Metric.SERVED_FRACTION, false, new double[][][] {
                    {{1, 1, 0.99}}, {{0.93, 0.96, 0.94}}
                })
                .effects(0, 1)
                .get(1);

        assertEquals(-0.104335, effect.interval().orElseThrow().low(), 1e-6);
        assertEquals(-0.002332, effect.interval().orElseThrow().high(), 1e-6);
    }

    /** Its p-value is 0.019, which is below the error rate for two searches, and above that for three. */
    @Test
    void anInteractionCountsOnlyIfItSurvivesTheCorrection() {
        Factorial factorial = factorial(Metric.MSGS_PER_OP, true, MESSAGES);
        List<List<Integer>> groups = List.of(List.of(0), List.of(1));

        assertEquals(1.068024, factorial.interaction(0, 1, groups, 2).orElseThrow(), 1e-6);
        assertEquals(OptionalDouble.empty(), factorial.interaction(0, 1, groups, 3));
        assertEquals(OptionalDouble.empty(), factorial.interaction(0, 2, groups, 1));
    }
}
