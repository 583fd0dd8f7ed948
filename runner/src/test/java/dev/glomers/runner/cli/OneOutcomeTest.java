package dev.glomers.runner.cli;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.format.StatusMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Gives each way in which a test can end to every reader of the archive, beside a test that has passed. */
final class OneOutcomeTest {
    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    enum Ending {
        VALID(Outcome.PASSED, cell -> cell),
        WARNED(Outcome.PASSED, cell -> cell.warned("A remark.")),
        INVALID(Outcome.FAILED, cell -> cell.ended(CellStatus.INVALID, 1, "A value was lost.")),
        CRASHED_NODE(Outcome.FAILED, cell -> cell.ended(CellStatus.CRASHED, 255, "A node crashed.")),
        DEAD_NODE(Outcome.FAILED, SampleCells::withDeadNode),
        BAD_LUCK(Outcome.UNDECIDED, cell -> cell.ended(CellStatus.UNKNOWN, 2, "No fault struck.")),
        DISTURBED(
                Outcome.UNDECIDED,
                cell -> cell.expectBelow(Metric.MSGS_PER_OP, 1, "< 1").disturbed()),
        STOPPED_SEARCH(Outcome.UNFINISHED, cell -> cell.warned(Warning.Kind.UNFINISHED_SEARCH, "Stopped.")),
        FAILED_ENGINE(Outcome.UNFINISHED, cell -> cell.ended(CellStatus.CRASHED, null, "The engine failed.")),
        NOT_RUN(Outcome.UNFINISHED, cell -> cell);

        private final Outcome outcome;
        private final UnaryOperator<SampleCells> change;

        Ending(Outcome outcome, UnaryOperator<SampleCells> change) {
            this.outcome = outcome;
            this.change = change;
        }

        ExitCode exitCode() {
            return this == FAILED_ENGINE ? ExitCode.ENGINE_FAILED : ExitCode.of(outcome);
        }
    }

    @TempDir
    private Path directory = Path.of("");

    private static SampleCells cell(String name) {
        return SampleCells.cell(name)
                .named(name)
                .with(Map.of("workload", "echo"))
                .with(Metric.MSGS_PER_OP, 2)
                .expectValid();
    }

    private Path write(Ending ending) {
        List<SampleCells> cells = List.of(cell("a"), ending.change.apply(cell("b")));
        return SampleRuns.write(
                Archive.open(directory.resolve("results")), "endings", "How?", cells, ending == Ending.NOT_RUN ? 1 : 2);
    }

    private Printed glomers(Object... words) {
        List<String> line = new ArrayList<>();
        List.of(words).forEach(word -> line.add(word.toString()));
        line.add("--results=" + directory.resolve("results"));
        return Printed.by(line);
    }

    @ParameterizedTest
    @EnumSource
    void theRecordAndTheTableHaveTheSameOutcome(Ending ending) {
        Path written = write(ending);
        Run run = Archive.read(written);
        RunTable table = RunTable.read(written);

        assertEquals(ending.outcome, run.cells().get(1).outcome());
        assertEquals(ending.outcome, run.outcome());
        assertEquals(ending.outcome, table.outcome(table.rows().get(1)));
        assertEquals(ending.outcome, table.measurements(written).cells().get(1).outcome());
        assertEquals(ending.exitCode(), ExitCode.of(run));
    }

    @ParameterizedTest
    @EnumSource
    void csvSqlAndJsonHaveTheOutcome(Ending ending) {
        write(ending);
        String label = ending.outcome.label();

        assertEquals(List.of(label), query("select outcome from cells where cell = 'b'"));
        assertEquals(List.of(label.equals("passed") ? "2" : "1"), query("select " + label + " from runs"));
        assertTrue(glomers("query", "--format=csv").out().contains(",b,b," + label + ","));
        JsonNode tests =
                ArchiveAsJson.MAPPER.readTree(glomers("query", "--format=json").out());
        assertEquals(label, tests.path(1).path("outcome").asString());
    }

    /** A test that has not run has no row, so such a run is read from its tests instead. */
    @ParameterizedTest
    @EnumSource(names = "NOT_RUN", mode = EnumSource.Mode.EXCLUDE)
    void sqlHasTheOutcomeOfATableThatLacksTheColumn(Ending ending) throws IOException {
        Path table = write(ending).resolve("cells.csv");
        // Such a table may have had a parameter of that name.
        Files.writeString(
                table,
                Files.readString(table)
                        .replaceAll("(?m)^((?:[^,]*,){4})[^,]*,", "$1")
                        .replaceFirst(",workload,", ",outcome,"));

        assertEquals(
                List.of(ending.outcome.label() + ",echo"),
                query("select outcome, param_outcome from cells where cell = 'b'"));
    }

    private List<String> query(String sql) {
        return glomers("query", sql, "--format=csv").out().lines().skip(1).toList();
    }

    @ParameterizedTest
    @EnumSource
    void onlyAPassedTestPassesInListsReportsAndJUnit(Ending ending) throws IOException {
        Path run = write(ending);
        boolean hasPassed = ending.outcome == Outcome.PASSED;
        Path junit = directory.resolve("junit.xml");
        Path summary = directory.resolve("summary.md");

        glomers("report", run, "--junit", junit, "--summary", summary);
        JsonNode listed = ArchiveAsJson.MAPPER
                .readTree(glomers("list", "--format=json").out())
                .path(0);

        assertEquals(hasPassed ? 2 : 1, listed.path("met").intValue());
        assertEquals(
                ending.outcome == Outcome.UNFINISHED ? 1 : 0,
                listed.path("unfinished").intValue());
        String xml = Files.readString(junit);
        assertEquals(hasPassed, !xml.matches("(?s).*<(failure|error|skipped) .*"), xml);
        assertEquals(ending == Ending.NOT_RUN, xml.contains("<skipped "), xml);
        assertFalse(xml.contains("<failure ") && ending.outcome != Outcome.FAILED, xml);
        assertEquals(hasPassed, Files.readAllLines(summary).get(0).contains(StatusMark.GOOD.sign()));
    }

    @ParameterizedTest
    @EnumSource
    void anAnswerCountsTheRepeatsThatPassedUnlessOneHasFailed(Ending ending) {
        List<CellRecord> cells = Archive.read(write(ending)).cells();

        boolean hasFailed = ending.outcome == Outcome.FAILED;
        assertEquals(hasFailed, Alternative.sample(cells, Metric.MSGS_PER_OP).size() == 0);
        assertEquals(
                ending.outcome == Outcome.PASSED,
                Alternative.sample(cells.subList(1, 2), Metric.MSGS_PER_OP).size() == 1);
    }

    @ParameterizedTest
    @EnumSource
    void aFailureIsARegressionAndOnlyAPassAnImprovement(Ending ending) {
        Path valid = write(Ending.VALID);
        Path invalid = write(Ending.INVALID);
        Path run = write(ending);

        Printed gate = glomers("compare", valid, run, "--threshold=5%");
        Printed repaired = glomers("compare", invalid, run);

        assertEquals(ExitCode.of(ending.outcome).code(), gate.exitCode(), gate::toString);
        assertEquals(ending.outcome == Outcome.PASSED, repaired.out().contains("improvement"), repaired::toString);
    }

    @ParameterizedTest
    @EnumSource
    void anUnfinishedTestIsResumedAndKeepsItsRunFromBeingABaseline(Ending ending) {
        Path run = write(ending);
        boolean isUnfinished = ending.outcome == Outcome.UNFINISHED;

        Printed baseline = glomers("baseline", "set", run);

        assertEquals(isUnfinished ? ExitCode.BAD_INPUT : ExitCode.MET, ExitCode.of(baseline.exitCode()));
        assertEquals(isUnfinished ? 1 : 0, Archive.cellsLeft(run, Archive.manifest(run)));
    }

    @ParameterizedTest
    @EnumSource
    void aMergeRefusesAnUnfinishedShardAndJudgesAnyOther(Ending ending) {
        SampleCells cell = ending.change.apply(cell("b"));
        RunManifest whole = SampleRuns.manifest("endings", "How?", List.of(cell.planned()));
        RunWriter shard = Archive.open(directory.resolve("shard"))
                .startRun(copy(whole, set(RunManifest::shard).to(new RunManifest.Shard(1, 1, List.of("b")))));
        if (ending != Ending.NOT_RUN) {
            shard.writeCell(cell.record());
        }
        shard.finish(SampleCells.START);

        Printed merged = glomers("merge", shard.directory());

        boolean isUnfinished = ending.outcome == Outcome.UNFINISHED;
        ExitCode expected = ending == Ending.NOT_RUN ? ExitCode.BAD_INPUT : ending.exitCode();
        assertEquals(expected.code(), merged.exitCode(), merged::toString);
        assertEquals(
                isUnfinished, Archive.open(directory.resolve("results")).runs().isEmpty());
    }
}
