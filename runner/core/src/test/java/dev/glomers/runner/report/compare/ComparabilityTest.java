package dev.glomers.runner.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.compare.ComparisonReport.Format;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComparabilityTest {
    static final String MAELSTROM = "maelstrom 0.2.4";
    static final String BENCH = "bench 1.1.0";
    static final RunClock VIRTUAL = RunClock.VIRTUAL;
    private static final RunClock REAL = RunClock.REAL;

    static Run run(String harness, RunClock clock, String nemesis, Map<Metric, Double> figures) {
        SampleCells cell = SampleCells.cell("a").with(Map.of("nemesis", nemesis));
        figures.forEach(cell::with);
        RunManifest sample = SampleRuns.manifest("trial", "Do both engines agree?", List.of(cell.planned()));
        RunManifest manifest = new RunManifest(
                sample.experiment(),
                sample.runId(),
                sample.question(),
                sample.source(),
                harness.equals(BENCH) ? "embedded" : "docker",
                "asked for",
                harness,
                sample.provenance(),
                sample.seed(),
                sample.argv(),
                sample.plan(),
                null,
                sample.start(),
                sample.start(),
                List.of(),
                clock,
                List.of());
        return new Run(Path.of("trial"), manifest, List.of(cell.record()));
    }

    private static ComparisonReport compare(Run base, Run other, OptionalDouble threshold) {
        return ComparisonReport.of(base, "base", List.of(other), Metric.key(), threshold);
    }

    @Test
    void maelstromInVirtualTimeIsNeitherUnseededNorSlowedByTheMachine() {
        Run maelstrom = run(MAELSTROM, VIRTUAL, "partition", Map.of(Metric.OP_P50, 0.064, Metric.STABLE_MAX, 2e3));
        Run bench = run(BENCH, VIRTUAL, "partition", Map.of(Metric.OP_P50, 0.389, Metric.STABLE_MAX, 3e3));
        ComparisonReport report = compare(maelstrom, bench, OptionalDouble.of(0.05));

        assertEquals(0, report.regressions());
        for (String text : List.of(report.as(Format.TEXT), report.as(Format.MARKDOWN))) {
            assertTrue(text.contains("each engine chooses different faults from the same seed"), text);
            assertTrue(text.contains("adds its own small delay to a message"), text);
            for (String untrue : List.of("machine", "processor", "no seed", "not seeded", "✗")) {
                assertFalse(text.contains(untrue), text);
            }
        }
    }

    @Test
    void onTheRealClockTheMachineAndTheMissingSeedAreNamed() {
        Run maelstrom = run(MAELSTROM, REAL, "partition", Map.of(Metric.OP_P50, 4.0, Metric.STABLE_MAX, 2e3));
        Run bench = run(BENCH, VIRTUAL, "partition", Map.of(Metric.OP_P50, 0.4, Metric.STABLE_MAX, 3e3));
        String text = compare(maelstrom, bench, OptionalDouble.empty()).as(Format.TEXT);
        assertTrue(text.contains("on the real clock they depend on the machine"), text);
        assertTrue(text.contains("Maelstrom has no seed on the real clock"), text);
    }

    @Test
    void incomparableFiguresComeLastAndHideNoChange() {
        Run maelstrom = run(MAELSTROM, VIRTUAL, "none", Map.of(Metric.OP_P50, 0.064, Metric.MSGS_PER_OP, 1.0));
        Run bench = run(BENCH, VIRTUAL, "none", Map.of(Metric.OP_P50, 0.389, Metric.MSGS_PER_OP, 2.0));
        List<String> rows = compare(maelstrom, bench, OptionalDouble.of(0.05))
                .runs()
                .get(0)
                .findings()
                .map(row -> row.metric().words() + ": " + row.judgement())
                .toList();
        assertEquals(List.of("messages per operation: UNDECIDED", "median operation latency: NOT_COMPARABLE"), rows);
    }

    @Test
    void enginesAgreeOrDifferAndNeitherIsARegression() {
        Run maelstrom = run(
                MAELSTROM,
                VIRTUAL,
                "none",
                Map.of(Metric.OK_FRACTION, 1.0, Metric.MSGS_PER_OP, 1.0, Metric.OP_P95, 60.0));
        Run bench = run(
                BENCH, VIRTUAL, "none", Map.of(Metric.OK_FRACTION, 1.0, Metric.MSGS_PER_OP, 2.0, Metric.OP_P95, 66.0));
        ComparisonReport report = compare(maelstrom, bench, OptionalDouble.empty());
        String headline = "The simulator and Maelstrom agree on the verdicts, but may differ in some measurements.";
        assertEquals(
                List.of(Judgement.UNDECIDED, Judgement.UNDECIDED, Judgement.SAME),
                report.runs().get(0).findings().map(JudgedMetric::judgement).toList());
        for (Format format : List.of(Format.TEXT, Format.MARKDOWN, Format.HTML)) {
            String text = report.as(format);
            assertTrue(text.contains(headline) && text.indexOf(headline) < text.indexOf("trial/2026"), text);
            assertFalse(text.replaceAll("(?s)<script.*</script>", "").contains("✗"), text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, STABLE_MAX, 3038, 3039, UNDECIDED",
        "true, OP_P50, 0.39, 0.52, NEGLIGIBLE",
        "true, STABLE_MAX, 3038, 4000, UNDECIDED",
        "true, STABLE_MAX, 4000, 3038, UNDECIDED",
        "true, OK_FRACTION, 1, 0.5, UNDECIDED",
        "true, DOWNTIME, 0, 9000, UNDECIDED",
        "true, DOWNTIME, 400, 450, UNDECIDED",
        "false, STABLE_MAX, 3038, 4000, UNDECIDED"
    })
    void oneTestWithFaultsShowsNoRegressionEvenWithTheSameSeed(
            boolean isVirtual, Metric metric, double before, double after, Judgement judgement) {
        RunClock clock = isVirtual ? VIRTUAL : REAL;
        ComparisonReport report = compare(
                run(BENCH, clock, "partition", Map.of(metric, before)),
                run(BENCH, clock, "partition", Map.of(metric, after)),
                OptionalDouble.empty());
        assertEquals(judgement, report.runs().get(0).findings().toList().get(0).judgement());
        assertFalse(report.as(Format.TEXT).contains("% interval"), "one test has none");
    }

    @ParameterizedTest
    @CsvSource({"0.763, 5.83, false", "5.83, 0.763, false", "0.763, 58, true", "5, 9.9, true"})
    void aShortLatencyIsComparedOnlyWithOneFarAboveTheLimit(double onMaelstrom, double onBench, boolean isComparable) {
        ComparisonReport report = compare(
                run(MAELSTROM, VIRTUAL, "none", Map.of(Metric.OP_P50, onMaelstrom, Metric.OP_P95, onMaelstrom)),
                run(BENCH, VIRTUAL, "none", Map.of(Metric.OP_P50, onBench, Metric.OP_P95, onBench)),
                OptionalDouble.empty());
        assertEquals(isComparable, report.runs().get(0).deltas().allMatch(Delta::isComparable));
    }
}
