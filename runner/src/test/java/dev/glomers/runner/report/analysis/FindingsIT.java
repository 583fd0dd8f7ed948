package dev.glomers.runner.report.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.report.effects.Effect;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sentences about real runs. */
final class FindingsIT {
    @TempDir
    private Path results = Path.of("");

    private Run run(String experiment, int seed) {
        String file = "src/test/resources/verdicts/" + experiment;
        Printed printed = Printed.by("run", file, "--seed=" + seed, "--engine=embedded", "--results=" + results);
        assertEquals(0, printed.exitCode(), printed::toString);
        assertFalse(printed.out().contains(" late: "), printed::toString);
        return Archive.read(Archive.open(results).runs().get(0));
    }

    private static CaseSummary summary(Run run) {
        return CaseSummary.of(Variation.of(run)).get(0);
    }

    private static double median(List<CellRecord> tests, Finding finding) {
        return new CellGroup(tests).median(finding.metric()).orElseThrow();
    }

    @Test
    void aHealthyRaftHasNoLimitAlthoughReplicationTakesTime() {
        ScalingSeries series = ScalingSeries.of(Variation.of(run("report-invents-a-limit/raft.yaml", 1)))
                .get(0);
        assertEquals(Optional.empty(), series.limit());
        assertEquals("5", series.worksUpTo());
    }

    @Test
    @Tag("long")
    void theLargestEffectOnTheMaximumIsNamedAndNoSettingContradictsASentence() {
        Run ofThree = run("winner-in-every-setting-is-false/strat.yaml", 0);
        List<CellRecord> withoutFlood = ofThree.cells().stream()
                .filter(cell -> !cell.parameters().containsValue("flood"))
                .toList();

        for (Run run : List.of(ofThree, new Run(ofThree.directory(), ofThree.manifest(), withoutFlood))) {
            List<Finding> findings = summary(run).findings();
            String largest = summary(run).findings(Metric.STABLE_MAX).get(0).text();
            assertTrue(largest.matches("(?i).*partitions raise the maximum stable latency.*"), largest);
            for (Finding finding : findings) {
                for (Effect.SettingPair pair : finding.claimed()) {
                    assertEquals(
                            finding.example().isRise(),
                            median(pair.after(), finding) > median(pair.before(), finding),
                            finding.text());
                }
            }
        }
    }

    @Test
    void theOutagesOfARingAreBlamedOnNeitherLatencyNorNodeCount() {
        CaseSummary summary = summary(run("outages-blamed-on-wrong-condition/latencies.yaml", 8));

        assertEquals(
                3, summary.cells().stream().map(CellRecord::seed).distinct().count());
        assertTrue(new CellGroup(summary.cells())
                        .spread(Metric.DOWNTIME)
                        .orElseThrow()
                        .max()
                > 2000);
        assertEquals(List.of(), summary.findings(Metric.DOWNTIME));
        assertFalse(summary.findings(Metric.MSGS_PER_OP).isEmpty());
    }

    @Test
    void theDelayOfTheHarnessGetsNeitherAChartNorASentence() {
        CaseSummary summary = summary(run("summary-leads-with-harness-delay/counter.yaml", 7));

        assertEquals(List.of(Metric.MSGS_PER_OP, Metric.THROUGHPUT), summary.metrics());
    }
}
