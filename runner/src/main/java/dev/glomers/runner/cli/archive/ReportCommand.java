package dev.glomers.runner.cli.archive;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.archive.compat.MissingDetails;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.hunt.HuntReport;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "report", description = """
                Write the report of a run or a hunt again.

                The command runs no tests. It also updates the archive's `index.html`. See
                docs/results.md#reports.
                """)
public final class ReportCommand extends ArchiveCommand {
    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description = "RUN is the directory of the run or the hunt, such as `results/EXPERIMENT/RUN-ID`, or the"
                    + " name of an experiment, which stands for its latest run or hunt.")
    private String name = "";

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
            HuntRecord hunt = HuntRecord.read(directory);
            ci.write(hunt);
            out().println("Report: " + HuntReport.write(hunt, around));
            out().println("All runs: " + ArchiveReport.write(around));
            return ExitCode.MET;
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
}
