package dev.glomers.runner.experiment;

import static dev.glomers.runner.experiment.ExperimentTexts.accepted;
import static dev.glomers.runner.experiment.ExperimentTexts.assertRejected;
import static dev.glomers.runner.experiment.ExperimentTexts.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChallengeKeyTest {
    private static List<String> judged(Cell cell) {
        return cell.expectations().stream().map(Expectation::metric).toList();
    }

    private static List<List<Object>> tests(Experiment experiment) {
        return experiment.cells().stream()
                .map(cell -> List.of(cell.id(), cell.workload(), cell.options(), cell.expectations(), cell.warnings()))
                .toList();
    }

    @Test
    void allChallengesAreTheTestsOfTheBuiltInExperiment() {
        Experiment all = accepted("{challenge: all, nodes: {a: echo}}");

        assertEquals(tests(accepted("{question: Q, cases: gossip-glomers, nodes: {a: echo}}")), tests(all));
        assertEquals(Optional.of(true), all.raceTests());
    }

    @Test
    void aCaseStandsForEachOfItsChallenges() {
        assertEquals(
                List.of(
                        "1-echo",
                        "3a-single-node",
                        "4-g-counter",
                        "4-g-counter-stale-reads",
                        "other",
                        "6b-uncommitted-v2",
                        "6b-uncommitted-partitioned-v2"),
                ids("""
            node: echo
            cases:
              - {challenge: 1}
              - {challenge: [3a, 4]}
              - {challenge: 3a, name: other}
              - {challenge: 6b, name: v2}
            """));
    }

    @Test
    void onlyChangedTestsSayThatTheyAreNotOfficialAndAllKeepTheLimits() {
        Experiment experiment = accepted(
                "{challenge: 3e, node: broadcast, options: {latency: 0.1s}, matrix: {topology: [grid, tree4]}}");
        Cell grid = experiment.cells().get(0);
        Cell tree = experiment.cells().get(1);

        assertEquals("Do the nodes pass a variation of challenge 3e?", experiment.question());
        assertEquals(List.of(), grid.warnings());
        assertEquals(
                List.of("This is not the official challenge, because the experiment changes topology."),
                tree.warnings());
        assertEquals(List.of("verdict", "msgs-per-op", "stable-latency.p50", "stable-latency.max"), judged(tree));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        options: {nemesis: none}            | nemesis
        faults: {kill: all}                 | nemesis
        expectations: {lost-count: "< 5"}   | the limit on lost-count
        expectations: {verdict: any}        | the expected verdict
        matrix: {workload: [echo]}          | the requests
        """)
    void eachWayToMakeAChallengeEasierIsNamed(String line, String change) {
        Cell cell = accepted("challenge: 3c\nnode: broadcast\n" + line).cells().get(0);

        assertTrue(cell.warnings().toString().contains("changes " + change), cell.warnings()::toString);
    }

    @Test
    void aLimitForAnotherCaseLeavesTheChallengesLimit() {
        List<Cell> cells = accepted("""
            challenge: 3e
            node: broadcast
            cases: [{name: strict}, {name: loose}]
            expectations: {cases: loose, msgs-per-op: "< 50"}
            """).cells();

        assertEquals(
                List.of(0, 1),
                cells.stream().map(cell -> cell.warnings().size()).toList());
        assertEquals(
                List.of(4, 4), cells.stream().map(cell -> judged(cell).size()).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        challenge: 3f                             | one of 1, 2, 3a
        challenge: 3E                             | did you mean 3e?
        challenge: kafka                          | did you mean 5a or 5b or 5c?
        challenge: 3d, 3e                         | write a list: [3d, 3e]
        challenge: []                             | an empty list
        cases: [{challenge: 1}, {challenge: 1}]   | add a name
        cases: [{challenge: 1, workload: kafka}]  | echo, the workload of 1-echo
        """)
    void aMistakeIsReportedOnceWithItsFix(String line, String message) {
        assertRejected("node: echo\n" + line, message);
    }
}
