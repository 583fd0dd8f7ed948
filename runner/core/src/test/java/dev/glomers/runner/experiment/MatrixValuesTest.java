package dev.glomers.runner.experiment;

import static dev.glomers.runner.experiment.ExperimentTexts.accepted;
import static dev.glomers.runner.experiment.ExperimentTexts.assertRejected;
import static dev.glomers.runner.experiment.ExperimentTexts.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MatrixValuesTest {
    private static final String EXPERIMENT =
            "{question: Q, workload: broadcast, node: {program: broadcast, args: {strategy: epoch}}, %s}";

    @Test
    void linKvGetsEnoughClientsByDefault() {
        List<Cell> cells = accepted("{question: Q, workload: lin-kv, node: lin-kv, matrix: {node-count: [3, 5]}}")
                .cells();

        assertEquals(
                List.of(6, 10),
                cells.stream().map(cell -> cell.test(0).plan().concurrency()).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        latency     | 100ms            | 100               | 5
        latency     | 100              | 0.1s              | 5
        time-limit  | 60               | 1 min             | 5
        rate        | 10               | 10.0              | 5
        nemesis     | "kill,partition" | "partition, kill" | none
        max-latency | 1s               | 1000ms            | 2s
        """)
    void twoSpellingsAreOneValue(String parameter, String value, String same, String other) {
        String matrix = "matrix: {%s: [%s, %s]}".formatted(parameter, value, other);
        String condition = "{%s: %s}".formatted(parameter, same);

        assertEquals(
                List.of(parameter + "=" + other), ids(EXPERIMENT.formatted(matrix + ", exclude: [" + condition + "]")));
        List<Cell> cells = accepted(EXPERIMENT.formatted(matrix + ", expectations: {ops: 1, when: " + condition + "}"))
                .cells();
        assertEquals(
                List.of(2, 1),
                cells.stream().map(cell -> cell.expectations().size()).toList());
        assertRejected(EXPERIMENT.formatted(matrix + ", include: [" + condition + "]"), "a second time");
        assertRejected(
                EXPERIMENT.formatted("matrix: {%s: [%s, %s]}".formatted(parameter, value, same)), "the same value as");
    }

    @ParameterizedTest
    @CsvSource({"nemesis, none, partition", "node-count, 5, 3", "latency, 0ms, 10ms"})
    void aLimitAlsoAppliesWhereAnOptionHasTheValueByDefault(String option, String usual, String other) {
        String cases = "cases: [{name: a, options: {%s: %s}}, {name: b}, {name: c, options: {%s: %s}}]"
                .formatted(option, usual, option, other);
        String limit = "expectations: {ops: 1, when: {%s: %s}}".formatted(option, usual);

        List<Cell> cells = accepted(EXPERIMENT.formatted(cases + ", " + limit)).cells();

        assertEquals(
                List.of(2, 2, 1),
                cells.stream().map(cell -> cell.expectations().size()).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        matrix: {node-count: 3..5}   | [3, 4, 5]
        matrix: {node-count: [3..5]} | [3, 4, 5]
        options: {node-count: 3-5}   | [3, 4, 5]
        matrix: {node-count: 5..25}  | [5, 15, 25]
        """)
    void theAdviceForARangeWorks(String line, String advice) {
        assertRejected(EXPERIMENT.formatted(line), advice);
        assertEquals(
                3,
                ids(EXPERIMENT.formatted("matrix: {node-count: " + advice + "}"))
                        .size());
    }
}
