package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Variation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers of real runs. */
final class AnswersIT {
    @TempDir
    private Path results = Path.of("");

    private Run run(String experiment, int seed) {
        String file = "src/test/resources/verdicts/" + experiment;
        Printed printed = Printed.by("run", file, "--seed=" + seed, "--engine=simulator", "--results=" + results);
        assertEquals(0, printed.exitCode(), printed::toString);
        assertFalse(printed.out().contains(" late: "), printed::toString);
        return Archive.read(Archive.open(results).runs().get(0));
    }

    private static CaseSummary summary(Run run) {
        return CaseSummary.of(Variation.of(run)).get(0);
    }

    @Test
    void thePageOfTheBroadcastNodeNamesTheFastestStrategy() throws IOException {
        Run run = run("star-is-not-fastest/speed.yaml", 1);
        Finding finding = Answer.of(Variation.of(run, new ReportChoice(List.of("stable-latency.p50"), "")))
                .get(0)
                .findings()
                .get(0);
        List<Contest> last = finding.contests()
                .subList(finding.contests().size() - 1, finding.contests().size());
        String fastest = Collections.min(
                        last.get(0).alternatives(),
                        comparingDouble(it -> finding.mean(it.index(), last).orElseThrow()))
                .name();

        String page = Files.readString(Path.of("../node/examples/broadcast.md"));
        assertTrue(
                Pattern.compile("`" + fastest + "`[^`.]*fastest").matcher(page).find(), fastest);
    }

    @Test
    void theOutagesOfARingAreBlamedOnNeitherLatencyNorNodeCount() {
        Run run = run("outages-blamed-on-wrong-condition/latencies.yaml", 8);
        CaseSummary summary = summary(run);

        assertEquals(
                3, summary.cells().stream().map(CellRecord::seed).distinct().count());
        assertTrue(new CellGroup(summary.cells())
                        .spread(Metric.DOWNTIME)
                        .orElseThrow()
                        .max()
                > 2000);
        ReportChoice choice = new ReportChoice(List.of("msgs-per-op", "downtime"), "latency");
        List<Finding> findings = Answer.of(Variation.of(run, choice)).get(0).findings();
        Statement downtime = findings.get(1).statement();
        assertFalse(downtime.stated().stream().anyMatch(Gap::isClear), downtime::sentence);
        assertEquals(Optional.empty(), downtime.axis());
    }

    @Test
    void theDelayOfTheHarnessIsExplained() {
        Run run = run("summary-leads-with-harness-delay/counter.yaml", 7);

        String note = Answer.of(Variation.of(run)).get(0).findings().stream()
                .map(Finding::notes)
                .toList()
                .toString();
        assertTrue(note.contains("overtaking"), note);
    }
}
