package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.jepsen.NodeLogs;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.MissingEvidence;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Limit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class GradingTest {
    private static final Cell CELL = Cells.of(
            "3d",
            "broadcast",
            Map.of(),
            new Expectation.Verdict(CellStatus.VALID),
            limit(Metric.MSGS_PER_OP, "< 30"),
            limit(Metric.STABLE_P50, "< 400 ms"),
            limit(Metric.STABLE_MAX, "< 600 ms"));

    private static final Cell SLOW = Cells.of(
            "3d",
            "broadcast",
            Map.of("latency", "100", "node-count", "25"),
            limit(Metric.MSGS_PER_OP, "< 30"),
            limit(Metric.STABLE_P50, "< 400 ms"),
            limit(Metric.STABLE_MAX, "< 600 ms"),
            limit(Metric.LOST_COUNT, "= 0"));

    private static Expectation limit(Metric metric, String text) {
        return new Expectation.Figure(metric, Limit.parse(text, metric).orElseThrow());
    }

    private static CellResult valid(Map<String, Double> figures, Cost... costs) {
        TestResult test = TestResult.unchecked(Optional.empty(), List.of())
                .withAnalysis(Verdict.of(Validity.VALID), List.of(costs), Optional.empty());
        return new CellResult(
                test, Optional.empty(), new NodeLogs(Optional.empty()), () -> new TreeMap<>(figures), Optional.empty());
    }

    private static String explanation(CellStatus status, String why, Map<String, Double> figures) {
        CellResult result =
                status == CellStatus.VALID ? valid(figures) : valid(figures).with(new HarnessFailure(status, why));
        return Grading.of(CELL.expectations(), result).explanation();
    }

    private static Grading ofHang(Validity validity, CellStatus expected) {
        TestResult test = TestResult.unchecked(Optional.empty(), List.of())
                .withAnalysis(Verdict.of(validity), List.of(), Optional.empty())
                .with(List.of(new Explanation(Explanation.Kind.HANG, "Node n0 hangs.")), List.of());
        return Grading.of(List.of(new Expectation.Verdict(expected)), CellResult.of(test));
    }

    @Test
    void aHangNeverPassesAsValidButMayBeExpectedByItsVerdict() {
        assertFalse(ofHang(Validity.VALID, CellStatus.VALID).hasPassed());
        assertEquals("hung", ofHang(Validity.VALID, CellStatus.VALID).failureName());
        assertTrue(ofHang(Validity.VALID, CellStatus.HUNG).hasPassed());
        assertTrue(ofHang(Validity.UNKNOWN, CellStatus.UNKNOWN).hasPassed());
        assertFalse(ofHang(Validity.UNKNOWN, CellStatus.INVALID).hasPassed());
    }

    @Test
    void aCellWithoutFiguresSaysWhyOnce() {
        assertEquals(
                "Node n0 died. There are no values for msgs-per-op, stable-latency.p50 and stable-latency.max because"
                        + " the test crashed.",
                explanation(CellStatus.CRASHED, "Node n0 died.", Map.of()));
        assertEquals(
                "Killed. There are no values for stable-latency.p50 and stable-latency.max because the test timed"
                        + " out.",
                explanation(CellStatus.TIMED_OUT, "Killed.", Map.of("msgs-per-op", 1.5)));
    }

    @Test
    void aFigureThatIsMissingDoesNotHideOneThatIsOverItsLimit() {
        assertEquals(
                "msgs-per-op is 31, expected < 30. There is no value for stable-latency.max because the engine"
                        + " reported none.",
                explanation(CellStatus.VALID, "", Map.of("msgs-per-op", 31.0, "stable-latency.p50", 12.0)));
    }

    @Test
    void aMissedLimitComesWithWhatTheTestSpentMostOn() {
        Cost[] costs = {
            new Cost(Cost.Subject.DISTANCE, "Too far.", 800),
            new Cost(Cost.Subject.MESSAGES, "Too many."),
            new Cost(Cost.Subject.LATENCY, "Too slow.")
        };
        CellResult result = valid(Map.of("msgs-per-op", 31.0, "stable-latency.max", 2100.0), costs);
        BiFunction<Metric, String, String> said = (metric, bound) ->
                Grading.of(List.of(limit(metric, bound)), result).explanation();

        assertEquals("", said.apply(Metric.MSGS_PER_OP, "< 32"));
        assertEquals("msgs-per-op is 31, expected < 30. Too many.", said.apply(Metric.MSGS_PER_OP, "< 30"));
        assertEquals(
                "stable-latency.max is 2100 ms, expected < 2 s. Too slow.", said.apply(Metric.STABLE_MAX, "< 2 s"));
        assertEquals(
                "stable-latency.max is 2100 ms, expected < 600 ms. Too far. Too slow.",
                said.apply(Metric.STABLE_MAX, "< 600 ms"));
    }

    @Test
    void aLimitOnTheRecoveryNeedsFaults() {
        Cell cell = Cells.of("a", "broadcast", Map.of(), limit(Metric.RECOVERS, "< 2 s"));

        assertEquals(
                "There is no value for recovers because there was nothing to recover from; add when:"
                        + " {nemesis: partition}, or the"
                        + " faults that you test, to the limit.",
                Grading.of(cell, valid(Map.of()), Optional.empty()).explanation());
    }

    @ParameterizedTest
    @EnumSource(names = {"RECOVERS", "RECOVERS_MAJORITY", "TIME_TO_RECOVER", "PROPAGATION_P50", "STABLE_MAX"})
    void onlyAMeasurementDecidesALimit(Metric metric) {
        List<Expectation> limit = List.of(limit(metric, "< 2 s"));
        Grading unmeasured = Grading.of(limit, valid(Map.of()));
        Grading missed = Grading.of(limit, valid(Map.of(metric.label(), 3000.0)));
        CellResult crashed = valid(Map.of()).with(new HarnessFailure(CellStatus.CRASHED, "Node n0 died."));

        assertEquals(Outcome.UNDECIDED, unmeasured.outcome());
        assertTrue(unmeasured.isInconclusive());
        assertEquals(Outcome.FAILED, missed.outcome());
        assertFalse(missed.isInconclusive());
        assertEquals(Outcome.FAILED, Grading.of(limit, crashed).outcome());
    }

    /** On a machine where other programs use half of the cores, and threads wake up this late. */
    private static Grading onBusyMachine(double usualMillis, int starvedSeconds, String metric, double figure) {
        return onBusyMachine(load(0.5, Map.of(0.95, usualMillis, 1.0, 50.0), starvedSeconds), metric, figure);
    }

    private static MachineLoad load(double busyElsewhere, Map<Double, Double> clockLag, int starvedSeconds) {
        return new MachineLoad(
                30, 30, busyElsewhere, 2, new TreeMap<>(clockLag), new MachineLoad.Starvation(30, starvedSeconds));
    }

    private static Grading onBusyMachine(MachineLoad load, String metric, double figure) {
        SortedMap<String, Double> figures = new TreeMap<>(
                Map.of("msgs-per-op", 1.0, "stable-latency.p50", 1.0, "stable-latency.max", 1.0, "lost-count", 0.0));
        figures.put(metric, figure);

        return Grading.of(SLOW, valid(figures), Optional.of(load));
    }

    private static Grade busy(double usualMillis, int starvedSeconds, String metric, double figure) {
        return onBusyMachine(usualMillis, starvedSeconds, metric, figure).grade();
    }

    @Test
    void theExplanationSaysHowMuchTheMachineCanExplainIfThatIsNotEnough() {
        assertEquals(
                "msgs-per-op is 40, expected < 30.",
                onBusyMachine(5, 0, "msgs-per-op", 40).explanation());
        assertEquals(
                "msgs-per-op is 70, expected < 30; other programs can explain at most 35 of the difference.",
                onBusyMachine(5, 0, "msgs-per-op", 70).explanation());
    }

    @Test
    void aLimitIsMissedIfTheMachineCanNotExplainAllOfTheDifference() {
        assertEquals(Grade.MISSED, busy(5, 0, "stable-latency.p50", 606));
        assertEquals(Grade.DISTURBED, busy(5, 0, "stable-latency.p50", 420));
        assertEquals(Grade.DISTURBED, busy(50, 0, "stable-latency.p50", 606), "where threads wake up late");
        assertEquals(Grade.DISTURBED, busy(5, 20, "stable-latency.p50", 606), "where nodes got no CPU");
        assertEquals(Grade.MISSED, busy(5, 1, "stable-latency.max", 3000));
        assertEquals(Grade.DISTURBED, busy(5, 1, "stable-latency.max", 1500));
        assertEquals(Grade.DISTURBED, busy(5, 0, "msgs-per-op", 40));
        assertEquals(Grade.MISSED, busy(5, 0, "msgs-per-op", 70));
        assertEquals(Grade.MISSED, busy(5, 0, "lost-count", 1));
    }

    @Test
    void theMachineExplainsEverythingIfTimeoutsOfNodesExpireTooEarly() {
        Map<Double, Double> late = Map.of(0.95, 5.0, 0.99, 377.0, 1.0, 700.0);
        assertEquals(
                Grade.DISTURBED,
                onBusyMachine(load(0.8, late, 0), "msgs-per-op", 300).grade());
        assertEquals(
                Grade.MISSED,
                onBusyMachine(load(0.3, late, 0), "msgs-per-op", 300).grade(),
                "where the nodes may be what keeps the machine busy");
    }

    @Test
    void aTestInWhichTooLittleHappenedIsInconclusiveAndOtherUnknownTestsAreNot() {
        assertTrue(ofVerdict(MissingEvidence.verdict("No balance changed.")).isInconclusive());
        assertFalse(ofVerdict(Verdict.unknown("A read returned a text.")).isInconclusive());
    }

    private static Grading ofVerdict(Verdict verdict) {
        TestResult test = TestResult.unchecked(Optional.empty(), List.of())
                .withAnalysis(Verdict.compose(Map.of("workload", verdict)), List.of(), Optional.empty());
        return Grading.of(List.of(), CellResult.of(test));
    }
}
