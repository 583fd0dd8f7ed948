package dev.glomers.runner.report.index;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.chart.ChartView;
import dev.glomers.runner.report.chart.ExplorerData;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A history with its steps, for the explorer, in which the run is one more axis. */
public record HistoryChart(History history, List<RunStep> steps) {
    /** The name of that axis. */
    public static final String RUN = "run";

    /** Keeps the index below about two megabytes for each experiment. The steps come from all runs in any case. */
    private static final int MAX_POINTS = 15_000;

    private static final int MIN_RUNS = 10;

    public static HistoryChart of(History history) {
        return new HistoryChart(history, history.steps(history.metrics()));
    }

    /** The runs with steps, the newest first. Those since which a test still fails come before all others. */
    public List<RunChanges> changes() {
        return RunChanges.of(steps).stream()
                .sorted(Comparator.comparing(
                                (RunChanges changes) -> changes.steps().stream().noneMatch(this::isOpenFailure))
                        .thenComparing(changes -> -changes.run()))
                .toList();
    }

    private boolean isOpenFailure(RunStep step) {
        return step.isNewFailure()
                && steps.stream()
                        .noneMatch(later -> later.isOfVerdict()
                                && later.run() > step.run()
                                && later.configuration().equals(step.configuration()));
    }

    /** The order of an experiment's histories: new failures first, then any step. */
    public int rank() {
        return steps.stream().anyMatch(this::isOpenFailure) ? 0 : steps.isEmpty() ? 2 : 1;
    }

    /** The step on which the chart opens. For a verdict, that is a metric that has changed with it, if there is one. */
    private Optional<RunStep> focus() {
        return changes().stream().findFirst().map(changes -> {
            RunStep first = changes.steps().get(0);
            return changes.steps().stream()
                    .filter(step -> !step.isOfVerdict() && step.configuration().equals(first.configuration()))
                    .findFirst()
                    .orElse(first);
        });
    }

    private static Optional<CellGroup> configurationOf(Optional<RunStep> step, CaseSummary summary) {
        return step.flatMap(it -> CellGroup.of(summary.cells()).stream()
                .filter(group -> group.id().equals(it.configuration()))
                .findFirst());
    }

    /** The case and the metric of the first step come first. */
    public List<ExplorerData> data() {
        List<Integer> shown = history.thinned(
                Math.max(
                        MIN_RUNS,
                        MAX_POINTS / Math.max(1, history.configurations().size())),
                steps);
        List<Metric> metrics = history.metrics();
        Optional<RunStep> focus = focus();
        return history.cases().stream()
                .sorted(Comparator.comparing(
                        summary -> configurationOf(focus, summary).isEmpty()))
                .map(summary -> data(summary, shown, metrics, focus))
                .filter(it -> !it.metrics().isEmpty())
                .toList();
    }

    private ExplorerData data(CaseSummary summary, List<Integer> shown, List<Metric> metrics, Optional<RunStep> focus) {
        List<CellGroup> configurations = CellGroup.of(summary.cells());
        List<List<Integer>> points = new ArrayList<>();
        for (CellGroup configuration : configurations) {
            List<Integer> position = summary.position(configuration.first());
            IntStream.range(0, shown.size())
                    .forEach(run -> points.add(
                            Stream.concat(Stream.of(run), position.stream()).toList()));
        }
        Optional<CellGroup> changed = configurationOf(focus, summary);
        Optional<Metric> first =
                changed.flatMap(any -> focus).flatMap(RunStep::change).map(MetricChange::metric);
        List<ExplorerData.Column> columns = Stream.of(first.stream(), summary.metrics().stream(), metrics.stream())
                .flatMap(some -> some)
                .distinct()
                .map(metric -> column(metric, configurations, shown))
                .filter(column -> column.means().stream().anyMatch(Objects::nonNull))
                .toList();
        List<ExplorerData.Axis> axes = new ArrayList<>(ExplorerData.Axis.of(ChartView.of(summary)));
        changed.ifPresent(group -> pin(axes, summary.position(group.first())));
        axes.add(0, axis(shown));
        String name = (summary.name().isEmpty() ? "" : summary.name() + ", ")
                + history.runs().get(0).setting()
                + (shown.size() < history.runs().size()
                        ? ", " + shown.size() + " of " + history.runs().size() + " runs"
                        : "");
        return new ExplorerData(
                name,
                axes,
                summary.by().size() <= MarkStyle.MAX_ALTERNATIVES ? summary.by().name() : "",
                "",
                points,
                List.of(),
                columns);
    }

    private static void pin(List<ExplorerData.Axis> axes, List<Integer> position) {
        for (int index = 0; index < axes.size(); index++) {
            ExplorerData.Axis axis = axes.get(index);
            axes.set(
                    index,
                    new ExplorerData.Axis(
                            axis.name(),
                            axis.title(),
                            axis.values(),
                            axis.labels(),
                            axis.numbers(),
                            position.get(index),
                            axis.links()));
        }
    }

    private ExplorerData.Axis axis(List<Integer> shown) {
        List<History.Entry> runs = shown.stream().map(history.runs()::get).toList();
        return new ExplorerData.Axis(
                RUN,
                "runs, oldest first",
                runs.stream().map(History.Entry::version).toList(),
                runs.stream().map(History.Entry::label).toList(),
                shown.stream().map(Integer::doubleValue).toList(),
                shown.size() - 1,
                runs.stream().map(run -> run.listed().link()).toList());
    }

    private ExplorerData.Column column(Metric metric, List<CellGroup> configurations, List<Integer> shown) {
        Map<List<?>, MetricChange> changes = RunStep.byPlace(steps);
        List<Sample> samples = new ArrayList<>();
        StringBuilder signs = new StringBuilder();
        for (String id : configurations.stream().map(CellGroup::id).toList()) {
            for (int run : shown) {
                samples.add(history.runs().get(run).shown(id, metric));
                MetricChange change = changes.get(List.of(run, id, metric));
                signs.append(history.runs().get(run).hasFailed(id) ? "x" : change == null ? " " : "!");
            }
        }
        return ExplorerData.Column.of(metric, samples, signs.toString());
    }
}
