package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleRuns;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReportKeyTest {
    private static final String MATRIX = """
        question: What do partitions cost?
        workload: broadcast
        node: broadcast
        repeats: 2
        matrix: {nemesis: [none, partition], node-count: [3, 5], strategy: [gossip, star]}
        """;

    private static List<ReportChoice> choices(String yaml) {
        return ExperimentTexts.accepted(yaml).cells().stream()
                .map(Cell::report)
                .distinct()
                .toList();
    }

    @Test
    void aCaseReplacesSingleKeysOfTheExperimentsReport() {
        List<ReportChoice> choices = choices(MATRIX + """
            report: {metrics: throughput, by: nemesis}
            cases:
              - {name: a}
              - {name: b, report: {by: args.strategy}}
              - {name: c, report: {metrics: [msgs-per-op, ops]}}
            """);

        assertEquals(
                List.of(
                        new ReportChoice(List.of("throughput"), "nemesis"),
                        new ReportChoice(List.of("throughput"), "strategy"),
                        new ReportChoice(List.of("msgs-per-op", "ops"), "nemesis")),
                choices);
    }

    @ParameterizedTest
    @CsvSource({"cases, case", "case, case", "nodes, node", "design, design", "latency, latency"})
    void casesAndNodesAndWhatDiffersBetweenCasesAreAxes(String written, String axis) {
        String yaml = """
            question: Which?
            workload: echo
            nodes: {a: echo, b: echo}
            cases: [{name: near}, {name: far, options: {latency: 100}}]
            report: {by: %s}
            """.formatted(written);

        assertEquals(List.of(new ReportChoice(List.of(), axis)), choices(yaml));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {metric: ops}             | did you mean metrics?
        {metrics: througput}      | did you mean throughput?
        {metrics: stable-latency} | did you mean stable-latency.p50 or stable-latency.max?
        {metrics: availability}   | did you mean ok-fraction?
        {metrics: []}             | at least one metric
        {by: stratgy}             | did you mean strategy?
        {by: nodes}               | did you mean node-count?
        {by: latency}             | list several values
        {by: repeat}              | one of design, nemesis, node-count, strategy
        {by: case}                | does not vary
        {by: throughput}          | write it after metrics
        {by: [nemesis, strategy]} | one parameter
        nemesis                   | a map of metrics and by
        """)
    void aMistakeIsReportedOnceWithItsFix(String report, String message) {
        ExperimentTexts.assertRejected(MATRIX + "report: " + report, message);
    }

    @Test
    void theArchiveKeepsTheChoiceOfEachCase(@TempDir Path directory) {
        Experiment experiment =
                ExperimentTexts.accepted(MATRIX + "cases: [{name: a}, {name: b, report: {metrics: ops, by: nemesis}}]");
        List<PlannedCell> plan = experiment.cells().stream().map(Cell::planned).toList();
        RunWriter writer = Archive.open(directory).startRun(SampleRuns.manifest("x", "Which?", plan));
        writer.release();

        RunManifest stored = Archive.manifest(writer.directory());

        assertEquals(ReportChoice.NONE, stored.reportOf("a"));
        assertEquals(new ReportChoice(List.of("ops"), "nemesis"), stored.reportOf("b"));
    }
}
