package dev.glomers.runner.report.effects;

import static dev.glomers.runner.archive.Metric.DOWNTIME;
import static dev.glomers.runner.archive.Metric.LONGEST_OUTAGE;
import static dev.glomers.runner.archive.Metric.MSGS_PER_OP;
import static dev.glomers.runner.archive.Metric.OP_P50;
import static dev.glomers.runner.archive.Metric.OP_P95;
import static dev.glomers.runner.archive.Metric.STABLE_MAX;
import static dev.glomers.runner.archive.Metric.STABLE_P50;
import static dev.glomers.runner.archive.Metric.THROUGHPUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.report.analysis.EffectSummary;
import dev.glomers.runner.report.analysis.EffectWords;
import dev.glomers.runner.report.effects.SyntheticMatrix.Setting;
import dev.glomers.runner.support.statistics.Interval;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VariantEffectsTest {
    private static final int TRIALS = 200;

    private static void withoutEffects(Setting at, SampleCells cell) {
        for (Metric metric : List.of(MSGS_PER_OP, STABLE_P50, STABLE_MAX, OP_P95)) {
            cell.with(metric, at.noisy(metric, 100));
        }
    }

    private static List<Effect> found(Run run) {
        return VariantEffects.of(run.cells()).get(0).found();
    }

    private static List<String> sentences(int repeats, BiConsumer<Setting, SampleCells> truth) {
        return EffectSummary.of(SyntheticMatrix.run(1, "repeat", repeats, truth))
                .paragraphs()
                .get(0)
                .sentences();
    }

    @ParameterizedTest
    @CsvSource({"repeat, 4", "seed, 4", "repeat, 1"})
    @Tag("long")
    void noiseIsRarelyTakenForAnEffectWithOtherNumbersOfSeeds(String repetition, int repetitions) {
        noiseAloneIsRarelyTakenForAnEffect(repetition, repetitions);
    }

    /** The expected rate is at most 7 %: 5 % for effects, and 2 % for interactions. */
    @ParameterizedTest
    @CsvSource({"repeat, 2", "seed, 2"})
    void noiseAloneIsRarelyTakenForAnEffect(String repetition, int repetitions) {
        int alarms = 0;
        for (int seed = 1; seed <= TRIALS; seed++) {
            Run run = SyntheticMatrix.run(seed, repetition, repetitions, VariantEffectsTest::withoutEffects);
            alarms += found(run).isEmpty() ? 0 : 1;
        }
        assertTrue(alarms <= 0.09 * TRIALS, alarms + " of " + TRIALS + " runs had a false alarm");
    }

    @Test
    void latenciesWithUnitsAreNumbersOfMilliseconds() {
        List<Condition> conditions = Condition.varyingIn(List.of(
                SampleCells.at(Map.of("latency", "1s")).record(),
                SampleCells.at(Map.of("latency", "50ms")).record()));

        assertEquals(List.of(new Condition(TestOption.LATENCY, List.of("50", "1000"))), conditions);
    }

    @Test
    void aTrueEffectIsNearlyAlwaysFoundAndItsIntervalHasTheTrueRatio() {
        int found = 0;
        int covered = 0;
        for (int seed = 1; seed <= TRIALS; seed++) {
            Run run = SyntheticMatrix.run(seed, "repeat", 2, (at, cell) -> {
                withoutEffects(at, cell);
                cell.with(MSGS_PER_OP, at.noisy(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2));
            });
            Effect largest = VariantEffects.of(run.cells()).get(0).effects().get(0);
            assertEquals(
                    "node-count msgs-per-op",
                    largest.condition().name() + " " + largest.metric().label());
            Interval interval = largest.change().ratioInterval().orElseThrow();
            found += largest.isFound() ? 1 : 0;
            covered += interval.low() <= 2.5 && 2.5 <= interval.high() ? 1 : 0;
        }
        assertTrue(found >= 0.95 * TRIALS, "found in " + found + " of " + TRIALS);
        assertTrue(covered >= 0.9 * TRIALS, "covered in " + covered + " of " + TRIALS);
    }

    @Test
    void aConditionWithoutAnEffectNamesOnlyWhatWasMeasured() {
        assertEquals(
                List.of(
                        "Partitions raise the maximum stable latency 17 times (100 ms → 1,700 ms).",
                        "From 3 to 5 nodes, messages per operation rise 2.5 times (2 → 5).",
                        "From 10 to 100 ms of network latency, stable latency and messages per operation stay nearly constant."),
                sentences(
                        2,
                        (at, cell) -> cell.with(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2)
                                .with(STABLE_MAX, at.isPartitioned() ? 1700 : 100)));
    }

    @Test
    void aRunWithoutMetricsOfServiceSaysThatItLacksThem() {
        EffectSummary summary =
                EffectSummary.of(SyntheticMatrix.run(1, "repeat", 2, VariantEffectsTest::withoutEffects));
        String sentences = String.join(" ", summary.paragraphs().get(0).sentences());
        assertFalse(sentences.contains("outage") || sentences.contains("throughput"), sentences);
        assertTrue(summary.notes().contains("Throughput and outages were not measured in this run."));
    }

    @Test
    void noiseIsNotTakenForTheAbsenceOfAnEffect() {
        List<String> sentences =
                sentences(2, (at, cell) -> cell.with(STABLE_MAX, StrictMath.pow(at.noisy(STABLE_MAX, 10), 3)));
        assertTrue(
                sentences.contains("It takes more repeats to tell whether the nemesis changes stable latency."),
                sentences::toString);
    }

    @Test
    void outagesAndLostThroughputComeBeforeALargerChangeOfMessages() {
        List<String> sentences = sentences(2, (at, cell) -> {
            boolean isDown = at.isPartitioned() && at.nodes() == 3;
            cell.with(DOWNTIME, isDown ? 6000 : 0)
                    .with(LONGEST_OUTAGE, isDown ? 4000 : 0)
                    .with(THROUGHPUT, at.isPartitioned() ? 40 : 50)
                    .with(MSGS_PER_OP, at.nodes() == 5 ? 50 : 2);
        });
        assertEquals(
                List.of(
                        "With partitions, 4 of 8 cells had an outage, the longest of 4 s; without faults, there was none.",
                        "Partitions lower throughput by 20 % (50 → 40 operations per second).",
                        "From 3 to 5 nodes, messages per operation rise 25 times (2 → 50).",
                        "From 3 to 5 nodes, the time without service falls from 6 s to 0 s with partitions, and it stays at 0 without faults."),
                sentences.subList(0, 4));
    }

    @ParameterizedTest
    @CsvSource({"0.8, false, true", "0.8, true, false", "2.1, false, false"})
    void onlyAWaitBelowARoundTripIsBlamedOnTheHarness(double latencies, boolean overtakes, boolean isBlamed) {
        List<String> sentences = sentences(
                2,
                (at, cell) -> cell.with(Map.of("overtaking", "" + overtakes, "workload", "g-counter"))
                        .with(OP_P50, 0.4)
                        .with(OP_P95, at.latency() == 100 ? 100 * latencies : 0.8));
        String all = String.join(" ", sentences);
        assertTrue(all.contains("operation latency rises by "), all);
        assertEquals(isBlamed, all.contains("harness"), all);
    }

    @Test
    void aCertainButTinyDifferenceIsNotNamed() {
        assertEquals(
                List.of(),
                found(SyntheticMatrix.run(
                        1,
                        "repeat",
                        2,
                        (at, cell) -> cell.with(STABLE_MAX, 3033 + at.nodes()).with(OP_P95, at.nodes() * 0.1))));
    }

    @Test
    void anInteractionSaysWhereTheEffectIs() {
        assertEquals(
                "From 3 to 5 nodes, the median stable latency rises 4 times (100 ms → 400 ms) with partitions, but not"
                        + " clearly without faults.",
                sentences(2, (at, cell) -> cell.with(STABLE_P50, at.nodes() == 5 && at.isPartitioned() ? 400 : 100))
                        .get(0));
    }

    @Test
    void oppositeEffectsThatCancelAreFoundInNoise() {
        List<Effect> found = found(SyntheticMatrix.run(1, "repeat", 3, (at, cell) -> {
            boolean isHigh = (at.nodes() == 5) == (at.latency() == 100);
            cell.with(MSGS_PER_OP, at.noisy(MSGS_PER_OP, isHigh ? 6 : 2));
        }));
        assertEquals(2, found.size(), found::toString);
        for (Effect effect : found) {
            Effect.Interaction interaction = effect.interaction().orElseThrow();
            assertEquals(Effect.Evidence.NONE, effect.evidence());
            assertEquals(
                    interaction.stronger().change().isRise(),
                    !interaction.weaker().change().isRise());
        }
    }

    @Test
    void aRiseFromZeroHasFiguresButNoRatio() {
        Run run = SyntheticMatrix.run(
                1,
                "repeat",
                2,
                (at, cell) ->
                        cell.with(STABLE_P50, at.isPartitioned() ? 250 : 0).with(MSGS_PER_OP, 0));
        EffectSummary summary = EffectSummary.of(run);
        assertEquals(
                "Partitions raise the median stable latency from 0 ms to 250 ms.",
                summary.paragraphs().get(0).sentences().get(0));
        assertEquals(
                List.of(
                        "experiment,run-id,variant,metric,condition,from,to,where,settings,before,after,ratio,ratio:low,"
                                + "ratio:high,p-value,evidence",
                        "trial,20261123T103000Z,,stable-latency.p50,nemesis,none,partition,,4,0,250,,,,0,clear"),
                EffectTable.csv(run.manifest(), summary.variants())
                        .lines()
                        .limit(2)
                        .toList());
    }

    @Test
    void aFactorOfTwoIsADoubling() {
        List<String> sentences = sentences(
                3, (at, cell) -> cell.with(MSGS_PER_OP, (at.nodes() == 5 ? 8 : 4) * (at.isPartitioned() ? 2 : 1)));
        assertTrue(
                sentences.stream().anyMatch(it -> it.startsWith("From 3 to 5 nodes, messages per operation double (")),
                sentences::toString);
        assertTrue(
                sentences.stream().anyMatch(it -> it.startsWith("Partitions double messages per operation (")),
                sentences::toString);
    }

    @Test
    void faultsAreNamedInThePlural() {
        assertEquals("with kills and pauses", EffectWords.underNemesis("kill,pause"));
        assertEquals("with the faults of the nemesis flood", EffectWords.underNemesis("flood"));
        Condition nemesis = new Condition(TestOption.NEMESIS, List.of("kill", "pause"));
        assertEquals("with pauses instead of kills", EffectWords.range(nemesis, "kill", "pause"));
    }

    @Test
    void failedCellsAreNamedAndDistortNoEffect() {
        List<String> sentences = sentences(3, (at, cell) -> {
            cell.with(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2);
            if (at.nodes() == 5 && at.isPartitioned()) {
                cell.with(MSGS_PER_OP, 1000).ended(CellStatus.INVALID, 1, "Lost 17");
            }
        });
        assertEquals(
                List.of(
                        "With 5 nodes, 6 of 12 cells are valid (6 invalid), compared with 12 of 12 otherwise.",
                        "With partitions, 6 of 12 cells are valid (6 invalid), compared with 12 of 12 otherwise.",
                        "From 3 to 5 nodes, messages per operation rise 2.5 times (2 → 5).",
                        "From 10 to 100 ms of network latency, messages per operation stay nearly constant."),
                sentences);
    }

    @Test
    void aSingleSeedNamesOnlyLargeConsistentChangesAndSaysThatTheNoiseIsUnknown() {
        EffectSummary summary = EffectSummary.of(SyntheticMatrix.run(
                1,
                "repeat",
                1,
                (at, cell) -> cell.with(MSGS_PER_OP, (at.nodes() == 5 ? 5 : 2) * (at.latency() == 100 ? 1.1 : 1))));
        assertEquals(
                List.of(
                        "From 3 to 5 nodes, messages per operation rise 2.5 times (2.1 → 5.24).",
                        "One seed cannot tell whether network latency changes messages per operation.",
                        "One seed cannot tell whether the nemesis changes messages per operation."),
                summary.paragraphs().get(0).sentences());
        assertTrue(String.join(" ", summary.notes()).contains("the noise is unknown"), summary.notes()::toString);
    }
}
