package dev.glomers.runner.report.effects;

import static dev.glomers.runner.archive.Metric.MSGS_PER_OP;
import static dev.glomers.runner.archive.Metric.OP_P95;
import static dev.glomers.runner.archive.Metric.STABLE_MAX;
import static dev.glomers.runner.archive.Metric.STABLE_P50;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.report.effects.SyntheticMatrix.Setting;
import dev.glomers.runner.support.statistics.Interval;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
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
        return VariantEffects.of(run.cells()).get(0).effects().stream()
                .filter(effect -> effect.change().isClear())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"repeat, 3", "seed, 3", "repeat, 1"})
    void aboutOneRowInAHundredTakesNoiseForAnEffect(String repetition, int repetitions) {
        List<Effect> effects = IntStream.rangeClosed(1, TRIALS)
                .mapToObj(
                        seed -> SyntheticMatrix.run(seed, repetition, repetitions, VariantEffectsTest::withoutEffects))
                .flatMap(run -> VariantEffects.of(run.cells()).get(0).effects().stream())
                .toList();
        long alarms =
                effects.stream().filter(effect -> effect.change().isClear()).count();
        assertTrue(alarms <= 0.015 * effects.size(), alarms + " of " + effects.size());
    }

    @Test
    void eachDesignIsComparedWithTheFirst() {
        List<String> designs = List.of("gossip", "tree", "epoch");
        List<CellRecord> cells = designs.stream()
                .map(design -> SampleCells.at(Map.of("strategy", design))
                        .with(MSGS_PER_OP, 1 + designs.indexOf(design))
                        .record())
                .toList();
        assertEquals(
                List.of("strategy gossip epoch 3.0", "strategy gossip tree 2.0"),
                VariantEffects.of(cells).get(0).effects().stream()
                        .map(it -> "%s %s %s %s"
                                .formatted(
                                        it.condition(),
                                        it.from(),
                                        it.to(),
                                        it.change().ratio()))
                        .toList());
    }

    @Test
    void latenciesWithUnitsAreNumbersOfMilliseconds() {
        List<CellRecord> cells = List.of(
                SampleCells.at(Map.of("latency", "1s")).with(MSGS_PER_OP, 2).record(),
                SampleCells.at(Map.of("latency", "50ms")).with(MSGS_PER_OP, 1).record());

        Effect effect = VariantEffects.of(cells).get(0).effects().get(0);
        assertEquals(List.of("latency", "50", "1000"), List.of(effect.condition(), effect.from(), effect.to()));
    }

    @Test
    void aTrueEffectIsNearlyAlwaysFoundAndItsIntervalHasTheTrueRatio() {
        int found = 0;
        int covered = 0;
        for (int seed = 1; seed <= TRIALS; seed++) {
            Run run = SyntheticMatrix.run(seed, "repeat", 3, (at, cell) -> {
                withoutEffects(at, cell);
                cell.with(MSGS_PER_OP, at.noisy(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2));
            });
            Effect largest = VariantEffects.of(run.cells()).get(0).effects().stream()
                    .filter(effect -> effect.where().equals("nemesis=none"))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    "node-count msgs-per-op",
                    largest.condition() + " " + largest.change().metric().label());
            Interval interval = largest.change().ratioInterval().orElseThrow();
            found += largest.change().isClear() ? 1 : 0;
            covered += interval.low() <= 2.5 && 2.5 <= interval.high() ? 1 : 0;
        }
        assertTrue(found >= 0.95 * TRIALS, "found in " + found + " of " + TRIALS);
        assertTrue(covered >= 0.97 * TRIALS, "covered in " + covered + " of " + TRIALS);
    }

    @Test
    void aCertainButTinyDifferenceIsNotNamed() {
        assertEquals(
                List.of(),
                found(SyntheticMatrix.run(
                        1,
                        "repeat",
                        3,
                        (at, cell) -> cell.with(STABLE_MAX, 3033 + at.nodes()).with(OP_P95, at.nodes() * 0.1))));
    }

    @Test
    void eachNemesisHasItsOwnEffects() {
        Run run = SyntheticMatrix.run(
                1, "seed", 3, (at, cell) -> cell.with(STABLE_P50, at.nodes() == 5 && at.isPartitioned() ? 400 : 100));

        assertEquals(
                List.of("node-count nemesis=partition 4.0", "nemesis  2.0"),
                found(run).stream()
                        .map(it -> it.condition() + " " + it.where() + " "
                                + (float) it.change().ratio())
                        .toList());
    }

    @Test
    void aRiseFromZeroHasFiguresButNoRatio() {
        Run run = SyntheticMatrix.run(
                1,
                "repeat",
                3,
                (at, cell) ->
                        cell.with(STABLE_P50, at.isPartitioned() ? 250 : 0).with(MSGS_PER_OP, 0));
        assertEquals(
                List.of(
                        "experiment,run-id,variant,metric,condition,from,to,where,settings,before,after,ratio,ratio:low,"
                                + "ratio:high,p-value,evidence,difference:low,difference:high,kind-of-mean",
                        "trial,20261123T103000Z,,stable-latency.p50,nemesis,none,partition,,4,0,250,,,,0,clear,250,250,arithmetic"),
                EffectTable.csv(run).lines().limit(2).toList());
    }

    @Test
    void failedCellsDistortNoEffect() {
        List<Effect> found = found(SyntheticMatrix.run(1, "repeat", 3, (at, cell) -> {
            cell.with(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2);
            if (at.nodes() == 5 && at.isPartitioned()) {
                cell.with(MSGS_PER_OP, 1000).ended(CellStatus.INVALID, 1, "Lost 17");
            }
        }));

        assertEquals(
                List.of(2.5),
                found.stream().map(effect -> effect.change().ratio()).toList());
    }
}
