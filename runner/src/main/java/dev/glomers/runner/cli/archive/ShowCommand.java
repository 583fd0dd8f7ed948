package dev.glomers.runner.cli.archive;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.FormatOption;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.ExperimentHistory;
import dev.glomers.runner.cli.summary.HuntScreen;
import dev.glomers.runner.cli.summary.RunScreen;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.format.ProvenanceLines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = """
                Show the results of one run or hunt.

                The command prints the experiment's question, the engine and the versions, the result of each test,
                and the path of the report. With `--metric` or `--by`, it prints only that comparison.
                """, footer = """
                glomers show gossip-glomers
                glomers show broadcast --metric stable-latency.max --by latency
                """)
public final class ShowCommand extends ArchiveCommand {
    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description = "RUN is `EXPERIMENT/RUN-ID`, or the directory of a run or a hunt. An experiment's name"
                    + " or a label stands for its newest run.")
    private String name = "";

    @Mixin
    private ComparisonOption comparison = new ComparisonOption();

    @Mixin
    private FormatOption format = new FormatOption();

    /** For runner/bin/verify-matrix, whose last lines these are. */
    @Option(names = "--findings", hidden = true, description = "Print only the sentence of each finding of a run.")
    private boolean printsFindings;

    @Override
    protected ExitCode run() {
        Optional<Path> hunt = archive.open().hunt(name);
        if (format.isJson()) {
            comparison.refuseFor("--format json");
        }
        if (hunt.isPresent()) {
            comparison.refuseFor("a hunt");
            show(HuntRecord.read(hunt.get()));
        } else if (printsFindings) {
            Answer.of(Variation.of(Archive.read(archive.run(name)))).forEach(this::printFindings);
        } else if (comparison.isByRun()) {
            showHistory(archive.run(name).toAbsolutePath().normalize());
        } else if (comparison.isGiven()) {
            Run run = Archive.read(archive.run(name));
            new RunScreen(terminal(), run).printComparison(comparison.appliedTo(run));
        } else {
            show(Archive.read(archive.run(name)));
        }
        return ExitCode.MET;
    }

    private void printFindings(Answer answer) {
        String prefix = answer.name().isEmpty() ? "" : answer.name() + ": ";
        answer.findings()
                .forEach(finding -> terminal().println("  " + Terminal.printable(prefix + finding.sentence())));
    }

    private void showHistory(Path run) {
        ExperimentHistory.of(Archive.around(run), Archive.experimentOf(run), err())
                .withNodeOf(run)
                .print(terminal(), comparison.metrics());
    }

    private void show(Run run) {
        if (format.isJson()) {
            out().println(ArchiveAsJson.whole(run));
            return;
        }
        Path directory = run.directory();
        printFacts(run.manifest());
        if (run.manifest().end() == null) {
            String state =
                    Archive.isBeingWritten(directory) ? "It is still running." : "It was cut off before its end.";
            terminal().println("  " + terminal().styled(state, Terminal.Style.DOUBTFUL));
        }
        RunScreen screen = new RunScreen(terminal(), run);
        screen.printVerbose();
        Path report = directory.resolve("report.html");
        String missing = "not there; glomers report " + ShellWords.quoted(directory) + " makes it";
        terminal().println("Report: " + (Files.exists(report) ? report : missing));
        screen.printNextStep();
    }

    private void show(HuntRecord hunt) {
        if (format.isJson()) {
            out().println(ArchiveAsJson.of(hunt.directory(), hunt.manifest()));
            return;
        }
        printFacts(hunt.manifest().run());
        new HuntScreen(terminal(), hunt, true).print(Map.of(), List.of());
        terminal().println("Report: " + hunt.directory().resolve("report.html"));
    }

    private void printFacts(RunManifest run) {
        terminal().title(run.question());
        Map<String, String> facts = ProvenanceLines.of(run);
        int width = facts.keySet().stream().mapToInt(String::length).max().orElse(0);
        facts.forEach((fact, value) -> {
            String padded = fact + " ".repeat(width - fact.length());
            terminal()
                    .println("  " + terminal().styled(padded, Terminal.Style.FAINT) + "  " + Terminal.printable(value));
        });
    }
}
