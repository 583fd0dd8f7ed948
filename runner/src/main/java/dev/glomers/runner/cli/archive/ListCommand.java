package dev.glomers.runner.cli.archive;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.FormatOption;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.RunList;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.index.ListedRun;
import dev.glomers.runner.support.TextTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
    private static final TextTable<Hunt> HUNTS = new TextTable<>(
            text("hunt", hunt -> hunt.folder().toString()),
            figure(
                    "tests",
                    hunt -> hunt.outcome().map(it -> Long.toString(it.played())).orElse("")),
            text("found", Hunt::found),
            text(
                    "ran on",
                    hunt -> Terminal.printable(HarnessKind.shown(hunt.run().harness()))),
            text(
                    "version",
                    hunt -> Terminal.printable(
                            ProvenanceLines.version(hunt.run().provenance()))));

    @Mixin
    private FormatOption format = new FormatOption();

    private record Hunt(Path folder, RunManifest run, Optional<HuntManifest.HuntOutcome> outcome) {
        static Hunt of(Path folder, HuntManifest hunt) {
            return new Hunt(folder, hunt.run(), Optional.ofNullable(hunt.outcome()));
        }

        String found() {
            return outcome.map(HuntManifest.HuntOutcome::describe).orElseGet(() -> RunList.stateWithoutEnd(folder));
        }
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
            print(
                    read(runs, RunTable::read, (directory, table) -> new ListedRun(directory, "", "", table)),
                    read(hunts, HuntRecord::manifest, Hunt::of));
        }
        return ExitCode.MET;
    }

    /** Each experiment has a paragraph for each of its nodes. That with the newest run comes first. */
    private void print(List<ListedRun> runs, List<Hunt> hunts) {
        List<List<ListedRun>> paragraphs =
                CellGroup.by(runs, run -> Archive.experimentOf(run.directory())).values().stream()
                        .flatMap(ofExperiment -> ListedRun.byNode(ofExperiment).stream())
                        .sorted(Comparator.comparing(ofNode -> runs.indexOf(ofNode.get(0))))
                        .toList();
        Terminal terminal = terminal();
        for (int index = 0; index < paragraphs.size(); index++) {
            new RunList(terminal, paragraphs.get(index)).print();
            if (index + 1 < paragraphs.size() || !hunts.isEmpty()) {
                terminal.println();
            }
        }
        if (!hunts.isEmpty()) {
            HUNTS.lines(hunts).forEach(terminal::println);
        }
    }

    private <T, R> List<R> read(List<Path> directories, Function<Path, T> reader, BiFunction<Path, T, R> converter) {
        List<R> all = new ArrayList<>();
        directories.forEach(directory -> ArchiveOption.readable(directory, reader, err())
                .ifPresent(each -> all.add(converter.apply(directory, each))));
        return all;
    }
}
