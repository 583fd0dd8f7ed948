package dev.glomers.runner.cli.archive;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.experiment.MetricNames;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.index.HistoryChart;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags that replace the key {@code report} for a stored run. */
final class ComparisonOption {
    @Option(
            names = {"--metric", "--metrics"},
            paramLabel = "NAME",
            split = ",",
            description =
                    "Compare these metrics, as in `--metric throughput,downtime`. Default: those of the experiment's key `report`.")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--by",
            paramLabel = "AXIS",
            description =
                    "Compare along this axis: a parameter that varies, such as `nemesis`, or `case`, `node` or `design`."
                            + " With `show`, `run` compares all runs of the experiment.")
    private String by = "";

    boolean isGiven() {
        return !metrics.isEmpty() || !by.isEmpty();
    }

    void refuseFor(String what) {
        if (isGiven()) {
            throw new UserError("--metric and --by do not apply to " + what + ". Leave them out.");
        }
    }

    boolean isByRun() {
        return by.equals(HistoryChart.RUN);
    }

    List<Metric> metrics() {
        return metricsNamed(metrics);
    }

    static List<Metric> metricsNamed(List<String> names) {
        List<String> known = Stream.of(Metric.values()).map(Metric::label).toList();
        return names.stream()
                .map(String::strip)
                .map(name -> Metric.of(name).orElseThrow(() -> {
                    String hint = MetricNames.hint(name);
                    return new UserError("--metric: found \"" + name + "\"" + (hint.isEmpty() ? "" : "; " + hint)
                            + "\n    expected one of " + String.join(", ", known) + "\nSee `glomers help metrics`.");
                }))
                .distinct()
                .toList();
    }

    /** The run with this choice. Refuses an axis that varies in none of its cases. */
    Variation appliedTo(Run run) {
        Variation variation = Variation.of(
                run, new ReportChoice(metrics().stream().map(Metric::label).toList(), ReportChoice.axisNamed(by)));
        if (!by.isEmpty()
                && CaseSummary.of(variation).stream()
                        .allMatch(it -> it.choice().by().isEmpty())) {
            List<String> axes = CaseSummary.of(variation).stream()
                    .flatMap(it -> it.axes().stream())
                    .filter(axis -> axis.size() > 1)
                    .map(Dimension::name)
                    .distinct()
                    .toList();
            throw UserError.badValue(
                    "--by",
                    by,
                    (axes.isEmpty()
                                    ? "an axis, but nothing varies in this run"
                                    : "an axis of this run: " + String.join(", ", axes))
                            + ". To compare runs or commits, use glomers show with --by run");
        }
        return variation;
    }
}
