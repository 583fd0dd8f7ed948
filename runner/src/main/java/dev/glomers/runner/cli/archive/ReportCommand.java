package dev.glomers.runner.cli.archive;

import dev.glomers.runner.archive.Annotation;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.cli.archive.compat.MissingDetails;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.hunt.HuntReport;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "report", description = """
                Write a report again, or give a run a label and a note.

                The command runs no tests. It also updates the archive's `index.html`. See
                docs/results.md#reports.
                """, footer = """
                glomers report broadcast
                glomers report broadcast --label chosen --note 'Use 350 ms.'
                """)
public final class ReportCommand extends ArchiveCommand {
    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description =
                    "RUN is the directory of the run or the hunt, such as `results/EXPERIMENT/RUN-ID`, or the"
                            + " name of an experiment, which stands for its latest run or hunt. A label stands for its newest run.")
    private String name = "";

    @Option(
            names = "--label",
            paramLabel = "TEXT",
            description = "Label the run, as `run --label` does. This replaces its label, and `--label ''` removes it.")
    private @Nullable String label;

    @Option(
            names = "--note",
            paramLabel = "TEXT",
            description = "Keep a note with the run, such as what you have decided. This replaces its note, and"
                    + " `--note ''` removes it.")
    private @Nullable String note;

    @Mixin
    private ComparisonOption comparison = new ComparisonOption();

    @Mixin
    private CiOption ci = new CiOption();

    @Override
    protected ExitCode run() {
        ci.check();
        Path directory = archive.runOrHunt(name);
        Path experiment = directory.toAbsolutePath().normalize().resolveSibling("");
        Archive around = Archive.open(experiment.resolveSibling(""));
        if (HuntRecord.isHunt(directory)) {
            comparison.refuseFor("a hunt");
            if (!annotations().isEmpty()) {
                throw new UserError(name + ": found a hunt, and only a run can have --label or --note\n    expected"
                        + " EXPERIMENT/RUN-ID; glomers list shows all runs");
            }
            HuntRecord hunt = HuntRecord.read(directory);
            ci.write(hunt);
            out().println("Report: " + HuntReport.write(hunt, around));
            out().println("All runs: " + ArchiveReport.write(around));
            return ExitCode.MET;
        }
        if (!annotations().isEmpty()) {
            annotate(directory);
        }
        Run run = Archive.read(directory);
        Variation chosen = comparison.appliedTo(run);
        MissingDetails.addTo(run);
        Path report = Reports.write(chosen);
        ci.write(chosen);
        out().println("Report: " + report);
        // The directory of a run may have been copied out of its archive.
        if (Archive.experimentOf(directory).equals(run.manifest().experiment())) {
            out().println("All runs: " + ArchiveReport.write(around));
        }
        return ExitCode.MET;
    }

    private Map<Annotation, String> annotations() {
        Map<Annotation, String> texts = new EnumMap<>(Annotation.class);
        Optional.ofNullable(label).ifPresent(text -> texts.put(Annotation.LABEL, text));
        Optional.ofNullable(note).ifPresent(text -> texts.put(Annotation.NOTE, text));
        return texts;
    }

    private void annotate(Path directory) {
        // A command that refuses its flags changes nothing.
        comparison.appliedTo(Archive.read(directory));
        Annotation.write(directory, annotations());
        String given = RunSummary.read(directory).label();
        if (label != null && !given.isEmpty()) {
            archive.findRun(given)
                    .filter(named -> !named.toAbsolutePath()
                            .normalize()
                            .equals(directory.toAbsolutePath().normalize()))
                    .ifPresent(named -> err().println(Terminal.printable(
                            "Warning: in commands, \"" + given + "\" still stands for " + named + ".")));
        }
    }
}
