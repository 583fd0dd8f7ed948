package dev.glomers.runner.cli.archive;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.Merge;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.HuntScreen;
import dev.glomers.runner.cli.summary.RunScreen;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.hunt.HuntReport;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "merge", description = """
                Join the shards of a run or a hunt, and write the report.

                A shard is the part of the work that one machine did with --shard. The command refuses shards that
                differ in their experiment, engine, harness, jars or seed, and names any shards that are missing. Its
                exit code judges the merged results. See docs/ci.md.
                """, footer = """
                glomers merge shard-1 shard-2 shard-3
                """)
public final class MergeCommand extends ArchiveCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "DIR",
            description = "DIR is the directory of a run or a hunt, or a directory that contains some, such as"
                    + " the archive of a shard.")
    private List<Path> directories = new ArrayList<>();

    @Mixin
    private CiOption ci = new CiOption();

    @Override
    protected ExitCode run() {
        ci.check();
        List<Path> runs = below(Archive::runsBelow);
        List<Path> hunts = below(Archive::huntsBelow);
        if (runs.isEmpty() == hunts.isEmpty()) {
            throw new UserError(directories.stream().map(Path::toString).collect(Collectors.joining(", "))
                    + (runs.isEmpty()
                            ? ": found no run and no hunt in it\n"
                                    + "    expected a directory with run.json or hunt.json, or one that contains"
                                    + " such directories"
                            : ": found runs and hunts in it\n    expected the shards of one run or hunt: name their"
                                    + " directories"));
        }
        Merge merge = Merge.of(runs.isEmpty() ? hunts : runs);
        if (!merge.problems().isEmpty()) {
            String message = String.join("\n", merge.problems()) + "\nNothing was written.";
            List<Run> unfinished = merge.unfinishedShards();
            if (unfinished.isEmpty()) {
                throw new UserError(message);
            }
            err().println(Terminal.multiline(message));
            boolean hasEngineFailed = unfinished.stream().anyMatch(run -> ExitCode.of(run) == ExitCode.ENGINE_FAILED);
            return hasEngineFailed ? ExitCode.ENGINE_FAILED : ExitCode.NOT_JUDGED;
        }
        merge.passedOver().forEach(line -> out().println("skipped: " + Terminal.printable(line)));
        Path merged = merge.into(archive.open());
        if (runs.isEmpty()) {
            HuntRecord hunt = HuntRecord.read(merged);
            new HuntScreen(terminal(), hunt, true).print(Map.of(), List.of());
            archive.printReports(HuntReport.write(hunt, archive.open()), out());
            ci.write(hunt);
            return ExitCode.of(hunt);
        }
        Run run = Archive.read(merged);
        Path report = Reports.write(run);
        ci.write(run);
        RunScreen screen = new RunScreen(terminal(), run);
        screen.printVerbose();
        archive.printReports(report, out());
        screen.printNextStep();
        return ExitCode.of(run);
    }

    private List<Path> below(Function<Path, List<Path>> search) {
        return directories.stream()
                .flatMap(directory -> search.apply(directory).stream())
                .map(each -> each.toAbsolutePath().normalize())
                .distinct()
                .toList();
    }
}
