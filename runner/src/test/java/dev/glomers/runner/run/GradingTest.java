package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Limit;
import dev.glomers.runner.results.Findings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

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

    private static String explanation(CellStatus status, String why, Map<String, Double> figures) {
        Findings findings =
                new Findings(status, new TreeMap<>(figures), why, List.of(), CellDetail.NONE, FaultEffects.NONE, false);
        return Grading.of(CELL, findings, Optional.empty()).explanation();
    }

    @Test
    void aCellWithoutFiguresSaysWhyOnce() {
        assertEquals(
                "Node n0 died. There are no values for msgs-per-op, stable-latency.p50 and stable-latency.max because"
                        + " the cell crashed.",
                explanation(CellStatus.CRASHED, "Node n0 died.", Map.of()));
        assertEquals(
                "Killed. There are no values for stable-latency.p50 and stable-latency.max because the cell timed"
                        + " out.",
                explanation(CellStatus.TIMED_OUT, "Killed.", Map.of("msgs-per-op", 1.5)));
    }

    @Test
    void aFigureThatIsMissingDoesNotHideOneThatIsOverItsLimit() {
        assertEquals(
                "msgs-per-op is 31, expected < 30. There is no value for stable-latency.max because the harness"
                        + " reported none.",
                explanation(CellStatus.VALID, "", Map.of("msgs-per-op", 31.0, "stable-latency.p50", 12.0)));
    }

    @Test
    void aMissedLimitComesWithWhatTheTestSpentMostOn() {
        List<String> costs = List.of("62 % of the messages between nodes are gossip.");
        assertEquals(
                "msgs-per-op is 31, expected < 30. 62 % of the messages between nodes are gossip.",
                onBusyMachine(load(0, Map.of(), 0), "msgs-per-op", 31)
                        .with(() -> costs)
                        .explanation());
        assertEquals(
                "",
                onBusyMachine(load(0, Map.of(), 0), "msgs-per-op", 29)
                        .with(() -> costs)
                        .explanation());
    }

    @Test
    void aLimitOnTheRecoveryNeedsFaults() {
        Cell cell = Cells.of("a", "broadcast", Map.of(), limit(Metric.RECOVERS, "< 2 s"));
        Findings findings = new Findings(
                CellStatus.VALID, new TreeMap<>(), "", List.of(), CellDetail.NONE, FaultEffects.NONE, false);
        assertEquals(
                "There is no value for recovers because there was nothing to recover from; add when:"
                        + " {nemesis: partition}, or the"
                        + " faults that you test, to the limit.",
                Grading.of(cell, findings, Optional.empty()).explanation());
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
        Findings findings =
                new Findings(CellStatus.VALID, figures, "", List.of(), CellDetail.NONE, FaultEffects.NONE, false);
        return Grading.of(SLOW, findings, Optional.of(load));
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
}
