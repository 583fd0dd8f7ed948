package dev.glomers.runner.report.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeRuleTest {

    private static Sample sample(boolean hasFaults, int firstSeed, DoubleStream values) {
        List<Sample.Observation> all = new ArrayList<>();
        values.forEach(value -> all.add(new Sample.Observation("seed " + (firstSeed + all.size()), value, 400.0)));
        return Sample.of(all, hasFaults);
    }

    private static Sample sample(boolean hasFaults, String values) {
        return sample(hasFaults, 0, Stream.of(values.split(" ", -1)).mapToDouble(Double::parseDouble));
    }

    private static MetricChange judge(Metric metric, Sample before, Sample after) {
        return ChangeRule.USUAL.judge(
                metric, Contrast.of(before, after).stream().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "MSGS_PER_OP, true, 1 2 4, 1.1 2.21 4.39, WORSE",
        "THROUGHPUT, true, 1 2 4, 1.1 2.21 4.39, BETTER",
        "MSGS_PER_OP, true, 1 2 4, 1.02 2.04 4.08, NEGLIGIBLE",
        "OP_P50, false, 2 2 2, 2.5 2.5 2.5, NEGLIGIBLE",
        // The seed that only the base has does not count.
        "MSGS_PER_OP, true, 1 2 4 90, 1 2 4, SAME",
        // Only a sum without faults has an assumed interval.
        "MSGS_PER_OP, false, 1, 2, WORSE",
        "MSGS_PER_OP, false, 1, 1.5, UNDECIDED",
        "MSGS_PER_OP, false, 1 1, 1 9, UNDECIDED",
        "MSGS_PER_OP, true, 1, 9, UNDECIDED",
        "OP_P50, false, 39 39, 91 91, UNDECIDED",
        // One seed makes the whole difference.
        "STABLE_MAX, true, 100 100 3000, 100 100 4000, UNDECIDED",
        "DOWNTIME, true, 0 0 0 0 0, 0 0 9000 0 0, UNDECIDED",
        "DOWNTIME, true, 0 0 0 0 0, 4000 5000 6000 5000 5000, WORSE"
    })
    void aChangeCountsIfItMattersAndSeedsDoNotExplainIt(
            Metric metric, boolean hasFaults, String before, String after, Outcome expected) {
        assertEquals(
                expected,
                judge(metric, sample(hasFaults, before), sample(hasFaults, after))
                        .outcome());
    }

    /** Users read these values from the rows {@code *} of a comparison's CSV file. */
    @Test
    void theValueOfSeveralSettingsIsTheGeometricMeanOfAllTheirRepeats() {
        Contrast small =
                Contrast.of(sample(true, "1 2 4"), sample(true, "1 4 16")).orElseThrow();
        Contrast large =
                Contrast.of(sample(true, "4 8 16"), sample(true, "4 16 64")).orElseThrow();

        MetricChange change = ChangeRule.USUAL.judge(Metric.MSGS_PER_OP, List.of(small, large));

        assertEquals(4, change.before(), 1e-9);
        assertEquals(8, change.after(), 1e-9);
    }

    @Test
    void aRepeatWithAnotherSeedDoesNotCostTheInterval() {
        assertEquals(
                Outcome.WORSE,
                judge(Metric.OP_P50, sample(true, "50 51 52"), sample(true, 1, DoubleStream.of(90, 91, 92)))
                        .outcome());
    }

    @Test
    void neitherAnotherRunNorAnotherSettingMakesMoreOfOneSeed() {
        assertEquals(
                1,
                Sample.of(Collections.nCopies(20, new Sample.Observation("7", 900, null)), true)
                        .size());
        Contrast contrast = new Contrast(sample(true, "10 20 30"), sample(true, "12 23 38"));
        assertEquals(
                ChangeRule.USUAL
                        .judge(Metric.OP_P50, List.of(contrast, contrast))
                        .interval()
                        .orElseThrow()
                        .high(),
                ChangeRule.USUAL
                        .judge(Metric.OP_P50, Collections.nCopies(9, contrast))
                        .interval()
                        .orElseThrow()
                        .high(),
                1e-9);
    }

    @Test
    void noJudgementContradictsItsInterval() {
        Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
        Random random = new Random(7);
        for (int trial = 0; trial < 3_000; trial++) {
            int percent = List.of(1, 5, 20).get(random.nextInt(3));
            ChangeRule rule = ChangeRule.USUAL
                    .withThreshold(OptionalDouble.of(percent / 100.0))
                    .among(random.nextInt(200));
            Metric metric = Metric.key().get(random.nextInt(Metric.key().size()));
            MetricChange change = rule.judge(metric, randomSettings(random));
            assertEquals(asRead(change, percent), change.outcome(), "trial " + trial + ": " + change);
            seen.add(change.outcome());
        }
        assertEquals(EnumSet.complementOf(EnumSet.of(Outcome.SAME)), seen);
    }

    /** The values are so large that no metric's resolution matters. */
    private static List<Contrast> randomSettings(Random random) {
        int repeats = 1 + random.nextInt(8);
        double noise = Math.pow(10, -3 * random.nextDouble());
        double factor = Math.exp(random.nextGaussian() * (random.nextBoolean() ? 0.05 : 0.5));
        boolean hasFaults = random.nextBoolean();
        int otherSeeds = random.nextBoolean() ? 0 : repeats;
        DoubleUnaryOperator noisy = uniform -> 1e6 * Math.exp(noise * uniform);
        return Stream.generate(() -> new Contrast(
                        sample(hasFaults, 0, random.doubles(repeats).map(noisy)),
                        sample(
                                hasFaults,
                                otherSeeds,
                                random.doubles(repeats).map(noisy).map(it -> factor * it))))
                .limit(1 + random.nextInt(4))
                .toList();
    }

    /** What a reader of the manual concludes from the numbers in the CSV alone. */
    private static Outcome asRead(MetricChange change, int threshold) {
        if (change.ratioInterval().isEmpty()) {
            return Outcome.UNDECIDED;
        }
        double mean = 100 * change.share();
        double low = 100 * (change.ratioInterval().get().low() - 1);
        double high = 100 * (change.ratioInterval().get().high() - 1);
        assertTrue(low <= mean && mean <= high, change::toString);
        if ((low > 0 || high < 0) && Math.abs(mean) > threshold) {
            return (mean > 0) == change.metric().lessIsBetter() ? Outcome.WORSE : Outcome.BETTER;
        }
        return low >= -threshold && high <= threshold ? Outcome.NEGLIGIBLE : Outcome.UNDECIDED;
    }

    /** The interval assumes normal errors. Values that span four orders of magnitude about triple its error rate. */
    @Test
    void skewedAndZeroInflatedNoiseIsRarelyTakenForAChange() {
        Random random = new Random(7);
        List<DoubleUnaryOperator> shapes = List.of(
                uniform -> uniform < 0.5 ? 39 : 61,
                uniform -> Math.max(0, 7500 * (uniform - 0.6)),
                uniform -> 100 * Math.exp(2 * random.nextGaussian()));
        for (DoubleUnaryOperator shape : shapes) {
            for (int size : List.of(5, 16)) {
                long clear = Stream.generate(() -> judge(
                                Metric.STABLE_P50,
                                sample(true, 0, random.doubles(size).map(shape)),
                                sample(true, 0, random.doubles(size).map(shape))))
                        .limit(1_000)
                        .filter(MetricChange::isClear)
                        .count();
                assertTrue(clear <= 40, clear + " of 1,000 with " + size + " repeats");
            }
        }
    }
}
