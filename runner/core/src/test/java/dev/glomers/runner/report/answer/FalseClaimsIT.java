package dev.glomers.runner.report.answer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates reports of four designs, six node counts and three metrics, with log-normal noise. */
final class FalseClaimsIT {
    private static final int REPORTS = Integer.getInteger("glomers.seeds", 300);
    private static final List<Metric> METRICS = List.of(Metric.MSGS_PER_OP, Metric.STABLE_P50, Metric.STABLE_MAX);

    /** @param lead the factor by which the first design is truly better in the first metric with one node */
    private static CaseAnswer report(SplittableRandom random, String by, int repeats, double noise, double lead) {
        List<CellRecord> cells = new ArrayList<>();
        for (String design : List.of("a", "b", "c", "d")) {
            for (int nodes = 1; nodes <= 6; nodes++) {
                for (int seed = 0; seed < repeats; seed++) {
                    SampleCells cell = SampleCells.cell("c" + cells.size())
                            .with(Map.of("strategy", design, "node-count", "" + nodes, "seed", "" + seed))
                            .seeded(seed);
                    for (Metric metric : METRICS) {
                        double truth = 100.0
                                * nodes
                                / (design.equals("a") && nodes == 1 && metric == METRICS.get(0) ? lead : 1);
                        cell.with(metric, truth * StrictMath.exp(noise * random.nextGaussian()));
                    }
                    cells.add(cell.record());
                }
            }
        }
        Run run = new Run(Path.of("trial"), SampleRuns.manifest("trial", "Which?", List.of()), cells);
        return CaseAnswer.of(Variation.of(
                        run,
                        new ReportChoice(METRICS.stream().map(Metric::label).toList(), by)))
                .get(0);
    }

    /** Whether any two designs clearly differ, which covers all that a sentence, the table or the chart can claim of them. */
    private static boolean tellsDesignsApart(CaseAnswer answer) {
        return Contest.along(answer.summary().designs().orElseThrow(), answer.summary()).stream()
                .flatMap(contest -> METRICS.stream().flatMap(metric -> contest.pairs(metric, 4).stream()))
                .anyMatch(pair -> answer.family().judge(pair).isClear());
    }

    @ParameterizedTest
    @CsvSource({"strategy, 3, 0.1", "strategy, 5, 0.3", "node-count, 3, 0.1"})
    void equalDesignsDifferInAtMostFivePercentOfTheReports(String by, int repeats, double noise) {
        SplittableRandom random = new SplittableRandom(1);
        long wrong = Stream.generate(() -> report(random, by, repeats, noise, 1))
                .limit(REPORTS)
                .filter(FalseClaimsIT::tellsDesignsApart)
                .count();

        System.out.println(
                "by " + by + ", " + repeats + " repeats: " + wrong + " of " + REPORTS + " reports are wrong");
        assertTrue(wrong <= 0.05 * REPORTS, wrong + " of " + REPORTS);
    }

    @Test
    void oneLargeLeadAmongEqualsIsClearWithThreeRepeats() {
        SplittableRandom random = new SplittableRandom(1);
        long found = Stream.generate(() -> report(random, "strategy", 3, 0.1, 14))
                .limit(100)
                .filter(answer -> answer.table().rows().get(0).entries().get(0).isBest())
                .count();

        assertTrue(found >= 95, found + " of 100");
    }
}
