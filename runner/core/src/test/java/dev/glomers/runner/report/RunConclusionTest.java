package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.StatusMark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunConclusionTest {
    @TempDir
    private Path folder;

    private RunConclusion answerTo(SampleCells... cells) {
        Run run = Archive.read(
                SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cells), cells.length));
        return RunConclusion.of(Variation.of(run));
    }

    @Test
    void whatIsMissedSaysByHowMuch() {
        RunConclusion runAnswer = answerTo(SampleCells.cell("3e")
                .named("3e")
                .with(Metric.STABLE_MAX, 2140)
                .with(Metric.MSGS_PER_OP, 1)
                .expectValid()
                .expectBelow(Metric.STABLE_MAX, 2000, "< 2 s"));
        assertEquals("The test is valid, but misses an expectation.", runAnswer.headline());
        assertEquals(List.of(), runAnswer.sentences());
        assertEquals(
                "stable-latency.max is 2,140 ms, expected < 2 s: 7 % above",
                runAnswer.misses().get(0).words());
    }

    @Test
    void whatIsMissedOnABusyMachineIsNotJudged() {
        RunConclusion runAnswer = answerTo(SampleCells.cell("3e")
                .with(Metric.STABLE_MAX, 2140)
                .expectBelow(Metric.STABLE_MAX, 2000, "< 2 s")
                .disturbed());
        assertEquals(
                List.of("Other programs kept the machine busy during 1 test, so limits that were missed there are not"
                        + " judged."),
                runAnswer.sentences());
        assertEquals(
                "stable-latency.max is 2,140 ms, expected < 2 s: 7 % above, not judged",
                runAnswer.misses().get(0).words());
        assertEquals(Map.of(StatusMark.DISTURBED, 1), runAnswer.marks());
    }

    @Test
    void aFigureThatIsNotThereIsMissedAndTheReasonIsSaid() {
        RunConclusion runAnswer = answerTo(SampleCells.cell("a")
                .expectBelow(Metric.STABLE_MAX, 2000, "< 2 s")
                .ended(CellStatus.CRASHED, 255, "Node n0 died."));
        assertEquals(
                "stable-latency.max has no value because the test crashed, expected < 2 s",
                runAnswer.misses().get(0).words());
    }

    @Test
    void theHeadlineHasTheVerdictEvenIfNothingIsExpected() {
        RunConclusion answer =
                answerTo(SampleCells.cell("a"), SampleCells.cell("b").ended(CellStatus.INVALID, 1, "Lost."));
        assertEquals("Of 2 tests, 1 is invalid, and 1 is valid.", answer.headline());
        assertEquals(StatusMark.BAD, answer.mark());
    }

    @Test
    void failuresAreNamedByWhatTheyShare() {
        List<SampleCells> cells = new ArrayList<>();
        for (String nemesis : List.of("none", "kill")) {
            for (String nodes : List.of("3", "5", "7")) {
                SampleCells cell = SampleCells.at(Map.of("nemesis", nemesis, "node-count", nodes));
                cells.add(
                        nemesis.equals("kill") && !nodes.equals("7")
                                ? cell.ended(CellStatus.INVALID, 1, "Lost.")
                                : cell);
            }
        }
        assertEquals(
                List.of("kill: 2 of 3 tests are invalid. Lost."),
                answerTo(cells.toArray(SampleCells[]::new)).failures().stream()
                        .map(it -> it.label() + ": " + it.words())
                        .toList());
    }
}
