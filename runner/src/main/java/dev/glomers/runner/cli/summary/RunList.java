package dev.glomers.runner.cli.summary;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.index.Highlight;
import dev.glomers.runner.report.index.History;
import dev.glomers.runner.report.index.ListedRun;
import dev.glomers.runner.report.index.RunChanges;
import dev.glomers.runner.support.TextTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A part of {@code glomers list}: the question and the answer of an experiment with one node, and its runs.
 *
 * @param runs newest first
 */
public record RunList(Terminal terminal, List<ListedRun> runs) {
    private static final TextTable<ListedRun> TABLE = new TextTable<>(
            text("run", run -> run.directory().toString()),
            figure("met", run -> met(run.table())),
            text("ran on", run -> Terminal.printable(engine(run.summary()))),
            text(
                    "version",
                    run -> Terminal.printable(
                            ProvenanceLines.version(run.summary().provenance()))),
            text("", run -> Terminal.printable(remark(run))));

    public void print() {
        terminal.title(runs.get(0).summary().question());
        ArchiveReport.Answer verdict = ArchiveReport.Answer.of(runs.get(0));
        terminal.text(verdict.mark().sign() + " " + verdict.verdict());
        Highlight.of(runs)
                .filter(highlight -> highlight.finding().isPresent())
                .ifPresent(highlight ->
                        terminal.text(highlight.finding().orElseThrow().sentence() + " ("
                                + highlight.run().summary().runId() + ")"));
        Map<Path, List<String>> changes = changes();
        List<String> lines = TABLE.lines(runs);
        terminal.println(lines.get(0));
        for (int index = 0; index < runs.size(); index++) {
            ListedRun run = runs.get(index);
            terminal.println(lines.get(index + 1));
            changes.getOrDefault(run.directory(), List.of()).forEach(terminal::detail);
            if (!run.summary().note().isEmpty()) {
                terminal.detail("note: " + run.summary().note().replace('\n', ' '));
            }
        }
    }

    /** What is worse or better since each run. */
    private Map<Path, List<String>> changes() {
        Map<Path, List<String>> lines = new LinkedHashMap<>();
        for (History history : History.of(runs)) {
            for (RunChanges changes : RunChanges.of(history.steps(history.metrics()))) {
                lines.put(history.runs().get(changes.run()).listed().directory(), changes.lines(1));
            }
        }
        return lines;
    }

    private static String met(RunTable run) {
        return run.met() + "/" + (run.met() + run.count("grade", Grade.MISSED.label()));
    }

    private static String engine(RunSummary run) {
        return EngineNames.withHarness(run.engine(), run.harness());
    }

    private static String remark(ListedRun run) {
        long notRun = run.table().count("status", CellStatus.NOT_RUN.label());
        long cutShort = run.table().count(Outcome.UNFINISHED) - notRun;
        List<String> remarks = new ArrayList<>(List.of(
                ProvenanceLines.label(run.summary().provenance()),
                notRun > 0 ? notRun + " not run" : "",
                cutShort > 0 ? cutShort + " unfinished" : "",
                run.summary().end() == null ? stateWithoutEnd(run.directory()) : ""));
        remarks.removeIf(String::isEmpty);
        return String.join(", ", remarks);
    }

    /** Why a run or a hunt has no end. */
    public static String stateWithoutEnd(Path directory) {
        return Archive.isBeingWritten(directory) ? "still running" : "cut off";
    }
}
