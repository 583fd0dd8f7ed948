package dev.glomers.runner.report.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange.Outcome;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeRuleTest {

    static Sample sample(int firstSeed, DoubleStream values) {
        SortedMap<String, Double> bySeed = new TreeMap<>();
        values.forEach(value -> bySeed.put("seed " + (firstSeed + bySeed.size()), value));
        return new Sample(bySeed);
    }

    private static Sample sample(String values, int times) {
        String all = String.join(" ", Collections.nCopies(times, values));
        return sample(0, Stream.of(all.split(" ", -1)).mapToDouble(Double::parseDouble));
    }

    private static Contrast contrast(String before, String after) {
        return new Contrast(sample(before, 1), sample(after, 1));
    }

    private static MetricChange judge(Metric metric, Sample before, Sample after) {
        return ChangeRule.USUAL.judge(
                metric, Contrast.of(before, after).stream().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "MSGS_PER_OP, 1 2 4, 1.5 3.01 5.99, 1, WORSE",
        "THROUGHPUT, 1 2 4, 1.5 3.01 5.99, 1, BETTER",
        "MSGS_PER_OP, 1 2 4, 1.02 2.04 4.08, 1, NEGLIGIBLE",
        "OP_P50, 2 2 2, 2.5 2.5 2.5, 1, NEGLIGIBLE",
        // A small difference needs more seeds than a large one, even if all seeds agree exactly.
        "MSGS_PER_OP, 10, 12, 12, UNDECIDED",
        "MSGS_PER_OP, 10, 12, 24, WORSE",
        "MSGS_PER_OP, 10, 12, 50, WORSE",
        "MSGS_PER_OP, 10, 20, 3, WORSE",
        // One or two seeds say nothing about the noise.
        "MSGS_PER_OP, 1, 9, 1, UNDECIDED",
        "MSGS_PER_OP, 1, 9, 2, UNDECIDED",
        "MSGS_PER_OP, 1, 1, 1, SAME",
        // The seed that only the base has does not count.
        "MSGS_PER_OP, 1 2 4 90, 1 2 4, 1, SAME",
        // One seed makes the whole difference.
        "STABLE_MAX, 100 100 3000, 100 100 4000, 1, UNDECIDED",
        "DOWNTIME, 0 0 0 0 0, 0 0 9000 0 0, 1, UNDECIDED",
        "DOWNTIME, 0 0 0 0 0, 4000 5000 6000 5000 5000, 1, WORSE",
        "LOST_COUNT, 0 0 0, 28 30 27, 1, WORSE",
        "MSGS_PER_OP, 3 3.1 3, 0 0 0, 1, BETTER",
        "STABLE_OVER_CUT, -200 -210 -190, 400 380 410, 1, WORSE",
        "SERVED_FRACTION, 1 1 1, 0.9 0.89 0.9, 1, WORSE",
        "SERVED_FRACTION, 1 1 1, 0.999 1 0.998, 1, NEGLIGIBLE"
    })
    void aChangeCountsIfItMattersAndSeedsDoNotExplainIt(
            Metric metric, String before, String after, int times, Outcome expected) {
        assertEquals(
                expected,
                judge(metric, sample(before, times), sample(after, times)).outcome());
    }

    /** From SciPy 1.17: {@code ttest_rel(log(after), log(before)).confidence_interval(1 - 0.05 / 2 / 4)}. */
    @Test
    void theIntervalIsThatOfAPairedTTestOnLogarithms() {
        MetricChange change =
                ChangeRule.USUAL.among(2).judge(Metric.MSGS_PER_OP, List.of(contrast("10 12 11 13", "31 29 40 35")));

        assertEquals(1.589248, change.ratioInterval().orElseThrow().low(), 1e-6);
        assertEquals(5.388818, change.ratioInterval().orElseThrow().high(), 1e-6);
        assertEquals(0.00120686, change.uncertainty().orElseThrow().pValue(), 1e-8);
    }

    @Test
    void aSettingCountsOnceHoweverManyRepeatsItHasAndAZeroIsJustAZero() {
        MetricChange change = ChangeRule.USUAL.judge(
                Metric.STABLE_P50, List.of(contrast("0 0 0", "0 30 60"), contrast("90 110 90 110", "400 420 400 420")));

        assertEquals(50, change.before(), 1e-9);
        assertEquals(220, change.after(), 1e-9);
    }

    @Test
    void withoutNoiseTheIntervalOfSeveralSettingsIsTheRatioOfTheirMeans() {
        MetricChange change = ChangeRule.USUAL.judge(
                Metric.MSGS_PER_OP,
                List.of(contrast("1 1 1", "9 9 9"), contrast("0 0 0", "0 0 0"), contrast("19 19 19", "31 31 31")));

        assertEquals(2, change.ratioInterval().orElseThrow().low(), 1e-9);
        assertEquals(2, change.ratioInterval().orElseThrow().high(), 1e-9);
    }

    /** The third value of the axis is a pause, which only one seed has met. */
    @Test
    void aNoisyLevelHidesNoClearOne() {
        ChangeRule rule = ChangeRule.USUAL.among(2);

        assertEquals(
                List.of(Outcome.WORSE, Outcome.UNDECIDED),
                Stream.of("2021 1915 1735", "38 32 1431")
                        .map(after -> rule.judge(Metric.STABLE_P95, List.of(contrast("37 33 34", after))))
                        .map(MetricChange::outcome)
                        .toList());
    }

    @Test
    void testsWithOtherSeedsArePairedInOrder() {
        for (int firstSeed : List.of(1, 100)) {
            assertEquals(
                    Outcome.WORSE,
                    judge(Metric.OP_P50, sample("50 51 52", 1), sample(firstSeed, DoubleStream.of(90, 91, 92, 91)))
                            .outcome());
        }
    }

    @Test
    void neitherAnotherRunNorAnotherSettingMakesMoreOfOneSeed() {
        assertEquals(1, Sample.joined(Collections.nCopies(20, sample("900", 1))).size());
        Contrast contrast = contrast("10 20 30", "12 23 38");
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
            Metric metric = random.nextBoolean() ? Metric.OP_P50 : Metric.THROUGHPUT;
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
        int otherSeeds = random.nextBoolean() ? 0 : repeats;
        DoubleUnaryOperator noisy = uniform -> 1e6 * Math.exp(noise * uniform);
        return Stream.generate(() -> new Contrast(
                        sample(0, random.doubles(repeats).map(noisy)),
                        sample(otherSeeds, random.doubles(repeats).map(noisy).map(it -> factor * it))))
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
            if (Math.abs(mean) <= 100.0 / 3 && change.repeats() < 6) {
                return Outcome.UNDECIDED;
            }
            return (mean > 0) == change.metric().lessIsBetter() ? Outcome.WORSE : Outcome.BETTER;
        }
        return low >= -threshold && high <= threshold ? Outcome.NEGLIGIBLE : Outcome.UNDECIDED;
    }

    /** The interval assumes normal errors. */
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
                                sample(0, random.doubles(size).map(shape)),
                                sample(0, random.doubles(size).map(shape))))
                        .limit(1_000)
                        .filter(MetricChange::isClear)
                        .count();
                assertTrue(clear <= 20, clear + " of 1,000 with " + size + " repeats");
            }
        }
    }
}
