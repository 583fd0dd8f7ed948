package dev.glomers.runner.report.answer;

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
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers of real runs. */
final class AnswersIT {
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

    @Test
    void thePageOfTheBroadcastNodeNamesTheFastestStrategy() throws IOException {
        CaseAnswer answer = CaseAnswer.of(Variation.of(run("star-is-not-fastest/speed.yaml", 1)))
                .get(0);
        String fastest = answer.contests()
                .get(answer.contests().size() - 1)
                .ranked(Metric.STABLE_P50)
                .get(0)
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
        AnswerTable table = Answer.of(Variation.of(run, choice)).get(0).table();
        int downtime = table.subheadings().size();
        List<AnswerTable.Row> rows = table.rows();
        assertTrue(
                rows.stream()
                        .flatMap(row -> row.entries().stream().skip(downtime))
                        .allMatch(entry ->
                                entry.ratio().isEmpty() || entry.ratio().endsWith("?")),
                rows::toString);
        assertFalse(rows.stream().allMatch(row -> row.entries().get(0).ratio().isEmpty()), rows::toString);
    }

    @Test
    void theDelayOfTheHarnessIsExplained() {
        Run run = run("summary-leads-with-harness-delay/counter.yaml", 7);

        String note = Answer.of(Variation.of(run)).get(0).table().note();
        assertTrue(note.contains("overtaking"), note);
    }
}
