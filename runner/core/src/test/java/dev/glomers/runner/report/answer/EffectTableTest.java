package dev.glomers.runner.report.answer;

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
import dev.glomers.runner.report.answer.SyntheticMatrix.Setting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EffectTableTest {
    private static final int TRIALS = 200;

    private static void withoutEffects(Setting at, SampleCells cell) {
        for (Metric metric : List.of(MSGS_PER_OP, STABLE_P50, STABLE_MAX, OP_P95)) {
            cell.with(metric, at.noisy(metric, 100));
        }
    }

    private static List<CSVRecord> rows(Run run) throws IOException {
        try (CSVParser parser = CSVParser.parse(
                EffectTable.csv(run), CSVFormat.DEFAULT.builder().setHeader().get())) {
            return parser.getRecords();
        }
    }

    /** These columns of the rows that have some evidence. */
    private static List<String> found(Run run, String... columns) throws IOException {
        return columns(rows(run).stream().filter(row -> !row.get("evidence").equals("none")), columns);
    }

    private static List<String> columns(Stream<CSVRecord> rows, String... columns) {
        return rows.map(row -> String.join(" ", Stream.of(columns).map(row::get).toList()))
                .toList();
    }

    private static Run runOf(List<CellRecord> cells) {
        Run any = SyntheticMatrix.run(1, "repeat", 1, EffectTableTest::withoutEffects);
        return new Run(any.directory(), any.manifest(), cells);
    }

    @ParameterizedTest
    @CsvSource({"repeat, 3", "seed, 3", "repeat, 1"})
    void fewRowsTakeNoiseForAnEffect(String repetition, int repetitions) throws IOException {
        int rows = 0;
        int alarms = 0;
        for (int seed = 1; seed <= TRIALS; seed++) {
            for (CSVRecord row :
                    rows(SyntheticMatrix.run(seed, repetition, repetitions, EffectTableTest::withoutEffects))) {
                rows++;
                alarms += row.get("evidence").equals("none") ? 0 : 1;
            }
        }
        assertTrue(rows > 0 && alarms <= 0.015 * rows, alarms + " of " + rows);
    }

    @Test
    void eachDesignIsComparedWithTheFirstAndASingleTestDecidesNothing() throws IOException {
        List<String> designs = List.of("gossip", "tree", "epoch");
        List<CellRecord> cells = designs.stream()
                .map(design -> SampleCells.at(Map.of("strategy", design))
                        .with(MSGS_PER_OP, 1 + 2 * designs.indexOf(design))
                        .record())
                .toList();

        assertEquals(
                List.of("strategy gossip epoch 5 undecided", "strategy gossip tree 3 undecided"),
                columns(rows(runOf(cells)).stream(), "condition", "from", "to", "ratio", "outcome"));
    }

    @Test
    void theMeansOfASingleSettingAreArithmetic() throws IOException {
        List<CellRecord> cells = new ArrayList<>();
        List<Integer> messages = List.of(1, 2, 9);
        for (int nodes : List.of(3, 5)) {
            for (int repeat = 0; repeat < messages.size(); repeat++) {
                cells.add(SampleCells.at(Map.of("node-count", "" + nodes, "repeat", "" + (repeat + 1)))
                        .with(MSGS_PER_OP, nodes * messages.get(repeat))
                        .record());
            }
        }

        CSVRecord row = rows(runOf(cells)).get(0);

        assertEquals(
                List.of("12", "20", "arithmetic"),
                Stream.of("before", "after", "kind-of-mean").map(row::get).toList());
    }

    @Test
    void latenciesWithUnitsAreNumbersOfMilliseconds() throws IOException {
        List<CellRecord> cells = List.of(
                SampleCells.at(Map.of("latency", "1s")).with(MSGS_PER_OP, 5).record(),
                SampleCells.at(Map.of("latency", "50ms")).with(MSGS_PER_OP, 1).record());

        assertEquals(List.of("latency 50 1000"), columns(rows(runOf(cells)).stream(), "condition", "from", "to"));
    }

    @Test
    void aTrueEffectIsNearlyAlwaysFoundAndItsIntervalHasTheTrueRatio() throws IOException {
        int found = 0;
        int covered = 0;
        for (int seed = 1; seed <= TRIALS; seed++) {
            Run run = SyntheticMatrix.run(seed, "repeat", 3, (at, cell) -> {
                withoutEffects(at, cell);
                cell.with(MSGS_PER_OP, at.noisy(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2));
            });
            CSVRecord largest = rows(run).stream()
                    .filter(row -> row.get("where").equals("nemesis=none"))
                    .findFirst()
                    .orElseThrow();
            assertEquals("node-count msgs-per-op", largest.get("condition") + " " + largest.get("metric"));
            found += largest.get("evidence").equals("clear") ? 1 : 0;
            covered += Double.parseDouble(largest.get("ratio:low")) <= 2.5
                            && 2.5 <= Double.parseDouble(largest.get("ratio:high"))
                    ? 1
                    : 0;
        }
        assertTrue(found >= 0.95 * TRIALS, "found in " + found + " of " + TRIALS);
        assertTrue(covered >= 0.97 * TRIALS, "covered in " + covered + " of " + TRIALS);
    }

    @Test
    void aCertainButTinyDifferenceIsNotNamed() throws IOException {
        Run run = SyntheticMatrix.run(
                1,
                "repeat",
                3,
                (at, cell) -> cell.with(STABLE_MAX, 3033 + at.nodes()).with(OP_P95, at.nodes() * 0.1));

        assertEquals(List.of(), found(run, "metric"));
    }

    @Test
    void eachNemesisHasItsOwnEffects() throws IOException {
        Run run = SyntheticMatrix.run(
                1, "seed", 3, (at, cell) -> cell.with(STABLE_P50, at.nodes() == 5 && at.isPartitioned() ? 400 : 100));

        assertEquals(
                List.of("node-count nemesis=partition 4", "nemesis  2.5"), found(run, "condition", "where", "ratio"));
    }

    @Test
    void aRiseFromZeroHasFiguresButNoRatio() throws IOException {
        Run run = SyntheticMatrix.run(
                1,
                "repeat",
                3,
                (at, cell) ->
                        cell.with(STABLE_P50, at.isPartitioned() ? 250 : 0).with(MSGS_PER_OP, 0));

        assertEquals(
                "experiment,run-id,variant,metric,condition,from,to,where,settings,before,after,ratio,ratio:low,"
                        + "ratio:high,p-value,evidence,difference:low,difference:high,kind-of-mean,outcome",
                EffectTable.csv(run).lines().findFirst().orElseThrow());
        assertEquals(
                List.of("nemesis 4 0 250  clear"),
                found(run, "condition", "settings", "before", "after", "ratio", "evidence"));
    }

    @Test
    void failedCellsDistortNoEffect() throws IOException {
        Run run = SyntheticMatrix.run(1, "repeat", 3, (at, cell) -> {
            cell.with(MSGS_PER_OP, at.nodes() == 5 ? 5 : 2);
            if (at.nodes() == 5 && at.isPartitioned()) {
                cell.with(MSGS_PER_OP, 1000).ended(CellStatus.INVALID, 1, "Lost 17");
            }
        });

        assertEquals(List.of("2.5"), found(run, "ratio"));
    }
}
