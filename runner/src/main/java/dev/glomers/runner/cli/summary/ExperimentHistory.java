package dev.glomers.runner.cli.summary;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.index.History;
import dev.glomers.runner.report.index.ListedRun;
import dev.glomers.runner.support.UserError;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** All runs of an experiment, newest first, as the terminal shows their histories. */
public record ExperimentHistory(Archive archive, String experiment, List<ListedRun> runs) {
    /** @param err gets a warning for each run that cannot be read */
    public static ExperimentHistory of(Archive archive, String experiment, PrintWriter err) {
        List<ListedRun> runs = new ArrayList<>();
        for (Path directory : archive.runsOf(experiment)) {
            ArchiveOption.readable(directory, RunTable::read, err)
                    .ifPresent(table -> runs.add(new ListedRun(directory, "", "", table)));
        }
        return new ExperimentHistory(archive, experiment, runs);
    }

    /** Only the runs with the node of this one. */
    public ExperimentHistory withNodeOf(Path run) {
        return ListedRun.byNode(runs).stream()
                .filter(some ->
                        some.stream().anyMatch(it -> it.directory().endsWith(String.valueOf(run.getFileName()))))
                .findFirst()
                .map(some -> new ExperimentHistory(archive, experiment, some))
                .orElse(this);
    }

    /**
     * Prints the histories of the node in the newest run.
     *
     * @param metrics empty for those of the experiment's report
     */
    public void print(Terminal terminal, List<Metric> metrics) {
        List<History> histories =
                runs.isEmpty() ? List.of() : History.of(ListedRun.byNode(runs).get(0));
        if (histories.isEmpty()) {
            throw new UserError("--by run: found no two runs of " + experiment
                    + " with the same node, engine and clock. Run the experiment again.");
        }
        terminal.title(runs.get(0).summary().question());
        histories.forEach(history -> new HistoryScreen(terminal, history).print(metrics));
        Path index =
                archive.folder().resolve(ArchiveReport.FILE).toAbsolutePath().normalize();
        if (Files.exists(index)) {
            terminal.println("Report: " + Path.of("").toAbsolutePath().relativize(index));
        }
    }
}
