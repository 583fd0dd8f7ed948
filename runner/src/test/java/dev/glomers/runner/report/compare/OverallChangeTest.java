package dev.glomers.runner.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.report.compare.ComparisonReport.Format;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.function.ToDoubleBiFunction;
import org.junit.jupiter.api.Test;

/** Comparisons of a matrix with twelve settings, of which the first six have {@code latency=10}. */
final class OverallChangeTest {
    private static final String MAELSTROM = ComparabilityTest.MAELSTROM;
    private static final String SIMULATOR = ComparabilityTest.BENCH;
    private static final IntBinaryOperator SHARED = (setting, repeat) -> repeat;
    private static final IntBinaryOperator OWN = (setting, repeat) -> 100 * setting + repeat;

    private final Random random = new Random(1);
    private String nemesis = "partition";

    /** The seed and the 95th percentile follow from the numbers of the setting and the repeat. */
    private Run run(String harness, int repeats, IntBinaryOperator seed, ToDoubleBiFunction<Integer, Integer> latency) {
        List<CellRecord> cells = new ArrayList<>();
        for (int setting = 0; setting < 12; setting++) {
            for (int repeat = 0; repeat < repeats; repeat++) {
                cells.add(SampleCells.at(Map.of(
                                "latency", setting < 6 ? "10" : "50", "rate", "" + setting % 6, "repeat", "" + repeat))
                        .with(Map.of("nemesis", nemesis))
                        .seeded(seed.applyAsInt(setting, repeat))
                        .with(Metric.OP_P95, latency.applyAsDouble(setting, repeat))
                        .with(Metric.DOWNTIME, 0)
                        .with(Metric.OK_FRACTION, 1)
                        .record());
            }
        }
        Run empty = ComparabilityTest.run(harness, ComparabilityTest.VIRTUAL, "none", Map.of());
        return new Run(Path.of("trial"), empty.manifest(), cells);
    }

    private double about(double value) {
        return value * (1 + 0.015 * random.nextGaussian());
    }

    private Run noisy(int repeats, IntBinaryOperator seed, double factor) {
        return run(SIMULATOR, repeats, seed, (setting, repeat) -> about(factor * 60 * (setting + 1)));
    }

    private static ComparisonReport gate(Run base, Run other) {
        return ComparisonReport.of(
                base, "base", List.of(other), ComparisonReport.USUAL_METRICS, OptionalDouble.of(0.05));
    }

    private static RunComparison compare(Run base, Run other) {
        return RunComparison.of(base, other, ComparisonReport.USUAL_METRICS, OptionalDouble.empty());
    }

    private static List<String> rows(RunComparison runs) {
        return runs.overallFigures().stream()
                .map(row -> row.cell() + ": " + row.judgement())
                .toList();
    }

    @Test
    void aChangeInEverySettingFailsTheGateWithThreeRepeatsAndShowsInEveryFormat() {
        for (IntBinaryOperator seed : List.of(SHARED, OWN)) {
            ComparisonReport report = gate(noisy(3, seed, 1), noisy(3, seed, 1.2));
            assertEquals(1, report.regressions());
            for (Format format : List.of(Format.TEXT, Format.MARKDOWN, Format.HTML)) {
                assertTrue(report.as(format).contains("higher in 36 of 36 tests"), report.as(format));
            }
            assertTrue(report.as(Format.CSV).matches("(?s).*,\\*,,op-latency.p95,[^\n]*,worse,true,.*"));
            assertEquals(0, gate(noisy(3, seed, 1), noisy(3, seed, 1.03)).regressions());
            assertEquals(0, gate(noisy(3, seed, 1.2), noisy(3, seed, 1)).regressions());
        }
    }

    @Test
    void settingsThatShareOneSeedAreOneObservation() {
        assertEquals(0, gate(noisy(1, SHARED, 1), noisy(1, SHARED, 1.2)).regressions());
        assertEquals(1, gate(noisy(1, OWN, 1), noisy(1, OWN, 1.2)).regressions());
    }

    @Test
    void threeOtherSeedsMayAllBeUnluckyInEverySetting() {
        assertEquals(
                0,
                gate(noisy(3, SHARED, 1), noisy(3, (setting, repeat) -> repeat + 3, 1.2))
                        .regressions());
    }

    @Test
    void settingsThatMoveTogetherAddNoEvidence() {
        Run base = run(SIMULATOR, 3, SHARED, (setting, repeat) -> 100);
        assertEquals(
                0,
                gate(base, run(SIMULATOR, 3, SHARED, (setting, repeat) -> 120 + repeat))
                        .regressions());
        assertEquals(
                0,
                gate(base, run(SIMULATOR, 3, SHARED, (setting, repeat) -> about(110 + 25 * repeat)))
                        .regressions());
    }

    @Test
    void anImprovementInSomeSettingsDoesNotHideARegressionInTheOthers() {
        Run base = run(SIMULATOR, 3, SHARED, (setting, repeat) -> about(100));
        Run other = run(SIMULATOR, 3, SHARED, (setting, repeat) -> about(setting < 6 ? 125 : 80));
        assertEquals(
                List.of("the matrix with latency=10: REGRESSION", "the matrix with latency=50: IMPROVEMENT"),
                rows(compare(base, other)).subList(0, 2));
    }

    @Test
    void enginesThatDifferAsTwoSeedsDoAreCloseAndEqualConstantsDoNotCount() {
        ToDoubleBiFunction<Integer, Integer> wide = (setting, repeat) -> 100 + 60 * random.nextDouble();
        RunComparison runs = compare(run(MAELSTROM, 1, SHARED, wide), run(SIMULATOR, 3, SHARED, wide));
        assertEquals(List.of("the matrix: CLOSE"), rows(runs));
        assertFalse(ChangeColumn.SEEDS.text(runs.overallFigures().get(0)).isEmpty());
    }

    @Test
    void aConsistentDifferenceOfEnginesAtOneLatencyIsNamedEvenAfterOneRepeatOnMaelstrom() {
        nemesis = "none";
        Run simulator = run(SIMULATOR, 3, SHARED, (setting, repeat) -> about(setting < 6 ? 68 : 290));
        for (int repeats : List.of(1, 3)) {
            Run maelstrom = run(MAELSTROM, repeats, SHARED, (setting, repeat) -> about(setting < 6 ? 62 : 290));
            RunComparison runs = compare(maelstrom, simulator);
            assertEquals(
                    "the matrix with latency=10: " + (repeats == 1 ? "UNDECIDED" : "DIFFERENT"),
                    rows(runs).get(0));
            String finding = EngineAgreement.of(runs, Omissions.of(runs, List.of()))
                    .findings()
                    .get(0);
            assertTrue(finding.contains("with latency=10"), finding);
        }
    }
}
