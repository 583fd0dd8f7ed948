package dev.glomers.runner.cli.summary;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.report.index.History;
import dev.glomers.runner.report.index.RunChanges;
import dev.glomers.runner.report.index.RunStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The metrics of an experiment from run to run, and then the runs at which they changed. */
public record HistoryScreen(Terminal terminal, History history) {
    private static final int MAX_RUNS = 12;
    private static final int MAX_CONFIGURATIONS = 4;

    /** @param chosen empty for a table of the report's metrics, and the steps of all key metrics */
    public void print(List<Metric> chosen) {
        List<RunStep> steps = history.steps(chosen.isEmpty() ? history.metrics() : chosen);
        List<Integer> runs = history.thinned(MAX_RUNS, steps);
        List<String> all = history.configurations();
        List<String> configurations = Stream.concat(steps.stream().map(RunStep::configuration), all.stream())
                .distinct()
                .limit(MAX_CONFIGURATIONS)
                .toList();
        AnswerTable table = table(runs, chosen.isEmpty() ? history.reportedMetrics() : chosen, configurations, steps);
        terminal.title(history.heading());
        new TableText(terminal, table).print();
        if (runs.size() < history.runs().size() || configurations.size() < all.size()) {
            terminal.text(
                    "The table has %s of %s, and %s of %s. All were searched for changes."
                            .formatted(
                                    runs.size(),
                                    Plural.of(history.runs().size(), "run"),
                                    configurations.size(),
                                    Plural.of(all.size(), "configuration")),
                    Terminal.Style.FAINT);
        }
        if (steps.isEmpty()) {
            terminal.text("No change was found.");
        }
        for (RunChanges changes : RunChanges.of(steps)) {
            terminal.text("Since " + history.runs().get(changes.run()).label() + ":");
            changes.lines(Integer.MAX_VALUE).forEach(terminal::detail);
        }
    }

    /** A row for each of these runs, with its means, and the ratio of each step. */
    private AnswerTable table(
            List<Integer> shown, List<Metric> metrics, List<String> configurations, List<RunStep> steps) {
        Map<List<?>, MetricChange> changes = RunStep.byPlace(steps);
        List<AnswerTable.Row> rows = new ArrayList<>();
        for (int index : shown) {
            History.Entry run = history.runs().get(index);
            List<AnswerTable.Entry> entries = new ArrayList<>();
            for (Metric metric : metrics) {
                for (String id : configurations) {
                    Sample sample = run.shown(id, metric);

                    MetricChange change = changes.get(List.of(index, id, metric));
                    entries.add(new AnswerTable.Entry(
                            Numbers.figure(metric, sample.size() == 0 ? null : sample.mean(), List.of(0.0)),
                            run.hasFailed(id) ? StatusMark.ofAll(run.repeats(id)) : StatusMark.GOOD,
                            change == null ? "" : change.ratioText(),
                            sample.size() == 0 ? 0 : sample.mean()));
                }
            }
            rows.add(new AnswerTable.Row(
                    run.versionWithSubject(), StatusMark.ofAll(run.run().cells()), entries));
        }
        return new AnswerTable(
                metrics.stream().map(Numbers::nameWithUnit).toList(),
                configurations.stream().map(SafeText::visible).toList(),
                rows,
                "Means of the repeats. A ratio marks a change."
                        + rows.stream()
                                .map(AnswerTable.Row::mark)
                                .filter(mark -> mark != StatusMark.GOOD)
                                .distinct()
                                .map(mark -> " " + mark.sign() + " some tests: " + mark.meaning() + ".")
                                .collect(joining()));
    }
}
