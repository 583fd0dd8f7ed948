package dev.glomers.runner.cli.summary;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.report.index.History;
import dev.glomers.runner.report.index.RunStep;
import dev.glomers.runner.report.index.StepSearch;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of an experiment from run to run, and then the runs at which they changed. */
public record HistoryScreen(Terminal terminal, History history) {
    private static final int MAX_RUNS = 12;
    private static final int MAX_CONFIGURATIONS = 4;

    /** @param chosen empty for a table of the report's metrics, and the steps of all key metrics */
    public void print(List<Metric> chosen) {
        List<RunStep> steps = new StepSearch(history).find(chosen.isEmpty() ? history.metrics() : chosen);
        List<Integer> runs = history.thinned(MAX_RUNS, steps);
        List<String> all = history.configurations();
        List<String> configurations = Stream.concat(steps.stream().map(RunStep::configuration), all.stream())
                .distinct()
                .limit(MAX_CONFIGURATIONS)
                .toList();
        AnswerTable table =
                history.table(runs, chosen.isEmpty() ? history.reportedMetrics() : chosen, configurations, steps);
        new AnswerText(terminal, history.heading(), table, List.of(), table.rows())
                .lines()
                .forEach(terminal::println);
        if (runs.size() < history.runs().size() || configurations.size() < all.size()) {
            terminal.text(
                    "The table has %s of %s, and %s of %s. All were searched for steps."
                            .formatted(
                                    runs.size(),
                                    Plural.of(history.runs().size(), "run"),
                                    configurations.size(),
                                    Plural.of(all.size(), "configuration")),
                    Terminal.Style.FAINT);
        }
        if (steps.isEmpty()) {
            terminal.text("No step was found.");
        }
        RunStep.remarks(steps).forEach((run, remarks) -> {
            terminal.text("Since " + history.runs().get(run).label() + ":");
            remarks.forEach(remark -> terminal.detail(remark.text()));
        });
    }
}
