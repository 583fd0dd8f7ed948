package dev.glomers.runner.cli.single;

import dev.glomers.bench.run.FinishedTest;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.shrink.FailureKind;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.results.BenchResult;
import dev.glomers.runner.results.MetricsReader;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of a test, compared with the expectations of its cell.
 *
 * @param expectations the results of the expectations; empty for a test outside of an experiment
 */
record GradedTest(FinishedTest test, List<CellRecord.ExpectationResult> expectations) {
    static GradedTest of(FinishedTest test, List<Expectation> expectations) {
        TestResult result = test.result();
        SortedMap<String, Double> metrics = new TreeMap<>();
        if (!expectations.isEmpty() && result.verdict().isPresent()) {
            metrics.putAll(metrics(result));
        }
        CellStatus status = BenchResult.status(result.status());
        return new GradedTest(
                test,
                expectations.stream().map(each -> each.check(status, metrics)).toList());
    }

    static SortedMap<String, Double> metrics(TestResult result) {
        return MetricsReader.of(
                result.verdict().orElseThrow().results(), result.scene().orElseThrow());
    }

    TestResult result() {
        return test.result();
    }

    CellStatus status() {
        return BenchResult.status(result().status());
    }

    /** The name of the failure, as a hunt would give it; empty unless the test is invalid. */
    String failure() {
        return status() == CellStatus.INVALID ? FailureKind.of(result()).toString() : "";
    }

    List<CellRecord.ExpectationResult> missed() {
        return expectations.stream().filter(each -> !each.met()).toList();
    }

    /** Whether the test meets the expectations of its cell, or is valid if it has none. */
    boolean hasPassed() {
        return expectations.isEmpty() ? result().isValid() : missed().isEmpty();
    }

    ExitCode exitCode() {
        if (hasPassed()) {
            return ExitCode.MET;
        }
        return status() == CellStatus.UNKNOWN ? ExitCode.NOT_JUDGED : ExitCode.MISSED;
    }
}
