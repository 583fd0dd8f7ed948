package dev.glomers.runner.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.report.compare.ComparisonReport.Format;
import dev.glomers.runner.report.compare.ComparisonReport.Verdict;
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
final class ScopeChangeTest {
    private static final String MAELSTROM = ComparabilityTest.MAELSTROM;
    private static final String SIMULATOR = ComparabilityTest.BENCH;
    private static final IntBinaryOperator SHARED = (setting, repeat) -> repeat;
    private static final IntBinaryOperator OWN = (setting, repeat) -> 100 * setting + repeat;

    private final Random random = new Random(1);
    private Map<String, String> ofSecondHalf = Map.of();

    /** The seed and the 95th percentile follow from the numbers of the setting and the repeat. */
    private Run run(String harness, int repeats, IntBinaryOperator seed, ToDoubleBiFunction<Integer, Integer> latency) {
        List<CellRecord> cells = new ArrayList<>();
        for (int setting = 0; setting < 12; setting++) {
            for (int repeat = 0; repeat < repeats; repeat++) {
                cells.add(SampleCells.at(Map.of(
                                "latency", setting < 6 ? "10" : "50", "rate", "" + setting % 6, "repeat", "" + repeat))
                        .with(setting < 6 ? Map.of() : ofSecondHalf)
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
        return ComparisonReport.of(base, "base", List.of(other), Metric.key(), OptionalDouble.of(0.05));
    }

    private static RunComparison compare(Run base, Run other) {
        return RunComparison.of(base, other, Metric.key(), OptionalDouble.empty(), 1);
    }

    private static List<String> rows(RunComparison runs) {
        return runs.findings()
                .filter(row -> row.judgement() != Judgement.SAME)
                .map(row -> row.where() + ": " + row.judgement())
                .toList();
    }

    @Test
    void aChangeInEverySettingFailsTheGateAndShowsInEveryFormat() {
        for (IntBinaryOperator seed : List.of(SHARED, OWN)) {
            ComparisonReport report = gate(noisy(6, seed, 1), noisy(6, seed, 1.2));
            assertEquals(1, report.regressions());
            for (Format format : List.of(Format.TEXT, Format.MARKDOWN, Format.HTML)) {
                assertTrue(
                        report.as(format).contains("✗ regression")
                                && report.as(format).contains("12 configurations"),
                        report.as(format));
            }
            assertTrue(report.as(Format.CSV).matches("(?s).*,\\*,,op-latency.p95,[^\n]*,worse,true,.*"));
            assertEquals(0, gate(noisy(3, seed, 1), noisy(3, seed, 1.03)).regressions());
            assertEquals(0, gate(noisy(3, seed, 1.2), noisy(3, seed, 1)).regressions());
        }
    }

    @Test
    void settingsThatShareOneSeedAreOneObservation() {
        assertEquals(
                Verdict.UNDECIDED,
                gate(noisy(1, SHARED, 1), noisy(1, SHARED, 1.2)).verdict());
    }

    @Test
    void aRegressionInOneSettingFailsTheGateAlthoughTheMeanHidesIt() {
        Run base = run(SIMULATOR, 5, SHARED, (setting, repeat) -> about(100));
        Run other = run(SIMULATOR, 5, SHARED, (setting, repeat) -> about(setting == 0 ? 140 : 100));
        assertEquals(
                List.of("latency=10,rate=0: REGRESSION", "12 configurations: NEGLIGIBLE"), rows(compare(base, other)));
        assertEquals(1, gate(base, other).regressions());
    }

    @Test
    void anUndecidedSettingStopsTheGateAndAloneGetsMoreSeeds() {
        Run base = run(SIMULATOR, 3, SHARED, (setting, repeat) -> 100);
        ComparisonReport report = gate(base, run(SIMULATOR, 3, SHARED, (setting, repeat) -> setting == 0 ? 120 : 100));

        assertEquals(Verdict.UNDECIDED, report.verdict());
        assertEquals(
                List.of("latency=10,rate=0"),
                report.undecided().get(0).groups().stream().map(CellGroup::id).toList());
    }

    @Test
    void neitherFaultsNorAnotherDesignDrownARegression() {
        for (Map<String, String> other : List.of(Map.of("nemesis", "kill"), Map.of("strategy", "tree"))) {
            ofSecondHalf = other;
            Run base = run(SIMULATOR, 3, SHARED, (setting, repeat) -> about(100));
            Run run = run(SIMULATOR, 3, SHARED, (setting, repeat) -> about(setting < 6 ? 140 : 50 + 50 * repeat));
            assertEquals(
                    List.of(Judgement.REGRESSION, Judgement.UNDECIDED),
                    compare(base, run)
                            .overall()
                            .filter(it -> it.metric() == Metric.OP_P95)
                            .map(JudgedMetric::judgement)
                            .toList());
        }
    }

    @Test
    void theSameRuleJudgesTwoEngines() {
        Run maelstrom = run(MAELSTROM, 3, SHARED, (setting, repeat) -> about(60 * (setting + 1)));
        assertEquals(List.of("12 configurations: DIFFERENT"), rows(compare(maelstrom, noisy(3, SHARED, 1.4))));
        assertEquals(List.of("12 configurations: CLOSE"), rows(compare(maelstrom, noisy(3, SHARED, 1))));
        assertEquals(List.of("12 configurations: UNDECIDED"), rows(compare(maelstrom, noisy(1, SHARED, 1.2))));
    }
}
