package dev.glomers.runner.cli.archive;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.FormatOption;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.index.History;
import dev.glomers.runner.report.index.HistoryChart;
import dev.glomers.runner.report.index.ListedRun;
import dev.glomers.runner.support.TextTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

@Command(name = "list", description = """
                List the runs and hunts in the archive, newest first.

                A run is one execution of an experiment. A hunt is a search that tests an experiment with many seeds.
                See docs/experiments.md.
                """)
public final class ListCommand extends ArchiveCommand {
    private static final TextTable<Row> RUNS = table("run", "met", "engine");
    private static final TextTable<Row> HUNTS = table("hunt", "tests", "found");

    @Mixin
    private FormatOption format = new FormatOption();

    private record Row(Path folder, RunSummary run, String count, String engineOrFound, List<String> remarks) {}

    private static TextTable<Row> table(String kind, String count, String engineOrFound) {
        return new TextTable<>(
                text(kind, row -> row.folder().toString()),
                figure(count, Row::count),
                text(engineOrFound, Row::engineOrFound),
                text(
                        "harness",
                        row -> Terminal.printable(HarnessKind.shown(row.run().harness()))),
                text(
                        "version",
                        row -> Terminal.printable(
                                ProvenanceLines.version(row.run().provenance()))),
                text("", row -> Terminal.printable(String.join(", ", row.remarks()))));
    }

    @Override
    protected ExitCode run() {
        List<Path> runs = archive.open().runs();
        List<Path> hunts = archive.open().hunts();
        if (format.isJson()) {
            List<ObjectNode> all = new ArrayList<>(read(runs, RunTable::read, ArchiveAsJson::of));
            all.addAll(read(hunts, HuntRecord::manifest, ArchiveAsJson::of));
            out().println(ArchiveAsJson.array(all));
        } else if (runs.isEmpty() && hunts.isEmpty()) {
            out().println("No runs in " + archive.folder() + " yet. Start one with glomers run EXPERIMENT.");
        } else {
            print(RUNS, rows(runs));
            print(HUNTS, read(hunts, HuntRecord::manifest, ListCommand::row));
        }
        return ExitCode.MET;
    }

    /** The runs. Their remarks also say what is worse or better since a run. */
    private List<Row> rows(List<Path> runs) {
        List<ListedRun> listed =
                read(runs, RunTable::read, (directory, table) -> new ListedRun(directory, "", "", table));
        Map<Path, Row> rows = new LinkedHashMap<>();
        listed.forEach(run -> rows.put(run.directory(), row(run.directory(), run.table())));
        for (List<ListedRun> ofExperiment : CellGroup.by(listed, run -> Archive.experimentOf(run.directory()))
                .values()) {
            for (History history : History.of(ofExperiment)) {
                HistoryChart.of(history).remarks().forEach((run, remarks) -> {
                    Row row = Objects.requireNonNull(
                            rows.get(history.runs().get(run).listed().directory()));
                    remarks.forEach(remark -> row.remarks().add(remark.text()));
                });
            }
        }
        return List.copyOf(rows.values());
    }

    private void print(TextTable<Row> table, List<Row> rows) {
        if (!rows.isEmpty()) {
            table.lines(rows).forEach(out()::println);
        }
    }

    private <T, R> List<R> read(List<Path> directories, Function<Path, T> reader, BiFunction<Path, T, R> converter) {
        List<R> all = new ArrayList<>();
        directories.forEach(directory -> ArchiveOption.readable(directory, reader, err())
                .ifPresent(each -> all.add(converter.apply(directory, each))));
        return all;
    }

    private static Row row(Path directory, HuntManifest hunt) {
        RunSummary run = RunSummary.of(hunt.run());
        HuntManifest.HuntOutcome outcome = hunt.outcome();
        return outcome == null
                ? new Row(directory, run, "", "", List.of(state(directory)))
                : new Row(directory, run, Long.toString(outcome.played()), outcome.describe(), List.of());
    }

    private static Row row(Path directory, RunTable run) {
        RunSummary summary = run.summary();
        long met = run.met();
        long notRun = run.count("status", CellStatus.NOT_RUN.label());
        long cutShort = run.count(Outcome.UNFINISHED) - notRun;
        List<String> remarks = new ArrayList<>(List.of(
                ProvenanceLines.label(summary.provenance()),
                notRun > 0 ? notRun + " not run" : "",
                cutShort > 0 ? cutShort + " unfinished" : "",
                summary.end() == null ? state(directory) : ""));
        remarks.removeIf(String::isEmpty);
        String passed = met + "/" + (met + run.count("grade", Grade.MISSED.label()));
        String engine = EngineNames.shown(summary.engine(), summary.harness());
        return new Row(directory, summary, passed, Terminal.printable(engine), remarks);
    }

    private static String state(Path directory) {
        return Archive.isBeingWritten(directory) ? "still running" : "cut off";
    }
}
