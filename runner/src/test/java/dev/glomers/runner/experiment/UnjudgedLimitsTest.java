package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.cli.common.Home;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UnjudgedLimitsTest {
    private static final List<String> ALL = List.of("lost-count", "msgs-per-op", "stable-latency.max", "verdict");

    private static Cell cell(int seconds) {
        String text = """
                question: Is it cheap?
                workload: broadcast
                node: broadcast
                options: {time-limit: %s, rate: 10}
                expectations: {msgs-per-op: "< 2", stable-latency.max: "< 1 s", lost-count: "= 0"}
                """.formatted(seconds);
        return read(text);
    }

    private static Cell flagged(Cell cell, Map<TestOption, String> flags) {
        return new OptionOverrides(flags)
                .applyTo(cell, false, new ChallengeLimits(Home.find().experiments()));
    }

    private static Cell read(String text) {
        ExperimentReader.ReadResult read =
                new ExperimentReader(Home.find().experiments()).read(Path.of("cheap.yaml"), text);
        return assertInstanceOf(ExperimentReader.ReadResult.Accepted.class, read)
                .experiment()
                .cells()
                .get(0);
    }

    private static List<String> judged(Cell cell) {
        return cell.expectations().stream().map(Expectation::metric).sorted().toList();
    }

    @Test
    void aQuickTestJudgesOnlyCorrectnessAndSaysSo() {
        Cell quick = cell(20).quick();
        assertEquals(List.of("lost-count", "verdict"), judged(quick));
        assertEquals(
                List.of("The limits on msgs-per-op, stable-latency.max are not judged, because this test has"
                        + " time-limit 5 instead of 20."),
                quick.with(quick.node()).warnings());
    }

    @Test
    void aCellThatIsShortAlreadyKeepsItsLimits() {
        assertEquals(ALL, judged(cell(5).quick()));
        assertEquals(List.of(), cell(5).quick().warnings());
    }

    @Test
    void theUsersLimitsHoldUnderOtherConditions() {
        assertEquals(ALL, judged(flagged(cell(20), Map.of(TestOption.NEMESIS, "kill"))));
    }

    @Test
    void aChallengesLimitsOnCostsNeedItsConditionsAlsoUnderAnotherName() {
        for (String text : List.of(
                "{challenge: 3d, node: broadcast}", "{cases: [{name: mine, challenge: 3d}], node: broadcast}")) {
            assertEquals(
                    List.of("configuration", "verdict"), judged(flagged(read(text), Map.of(TestOption.RATE, "5"))));
        }
        Cell partitioned = read("{challenge: 3c, node: broadcast}");
        assertEquals(judged(partitioned), judged(flagged(partitioned, Map.of(TestOption.RATE, "5"))));
    }

    @Test
    void aLimitOnRecoveryCannotBeJudgedWithoutFaults() {
        Cell cell = read("""
                question: Does it recover?
                workload: broadcast
                node: broadcast
                options: {nemesis: partition}
                expectations: {recovers: "< 1 s"}
                """);

        assertEquals(List.of("configuration", "verdict"), judged(flagged(cell, Map.of(TestOption.NEMESIS, "none"))));
    }

    @Test
    void checksAndTheCellsOwnValuesAreNoOtherConditions() {
        Cell challenge = read("{challenge: 3d, node: broadcast}");
        Map<TestOption, String> same =
                Map.of(TestOption.TOPOLOGY, "tree4", TestOption.RATE, "100.0", TestOption.NEMESIS, "none");

        assertEquals(challenge.expectations(), flagged(challenge, same).expectations());
    }
}
