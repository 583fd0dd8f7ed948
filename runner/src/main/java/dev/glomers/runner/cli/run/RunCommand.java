package dev.glomers.runner.cli.run;

import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.archive.ReportCommand;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.CommandErrors;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.RecordedCommand;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.machine.ImageBuildCommand;
import dev.glomers.runner.cli.machine.MachineChecks;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.ChosenNodes;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.cli.selection.NodeOption;
import dev.glomers.runner.cli.summary.RunScreen;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.compare.MoreSeeds;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.ChallengeRaces;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.LastResults;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunLog;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.search.bisect.Revisions;
import dev.glomers.runner.support.UserError;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@link RunFlags} has the options that change how cells run. */
@Command(name = "run", description = """
                Run an experiment, archive the results, and write a report.

                An experiment is a YAML file that describes a matrix of tests, and each combination of its parameters
                is a configuration. A run tests each of them, and grades each test by its expectations. See
                docs/experiments.md.

                Ctrl-C stops the run and kills the running tests. The report then covers the finished tests, and
                --resume continues the run.
                """, footer = """
                glomers run gossip-glomers --node ./my-node --only 3
                glomers run gossip-glomers --node ./my-node --only 3e --topology tree4
                glomers run my-experiment.yaml --junit results.xml
                glomers run --resume my-experiment/RUN-ID --repeats 10
                """)
public final class RunCommand extends ArchiveCommand {
    private static final Set<String> FLAGS_OF_RESUMING = Set.of("--resume", "--repeats", "--results");

    /** These change no result, so a run that goes on with its recorded command line may have others. */
    private static final Set<String> FLAGS_OF_SESSION =
            Set.of("--jobs", "--retries", "--verbose", "--log-format", "--no-shrink", "--junit", "--summary");

    @Mixin
    private ExperimentArgument experimentArgument = new ExperimentArgument();

    @Option(names = "--dry-run", description = "Only list the tests with their commands and their estimated times.")
    private boolean isDryRun;

    @Mixin
    private EngineChoice engineChoice = new EngineChoice();

    @Mixin
    private NodeOption node = new NodeOption();

    @Option(
            names = "--revision",
            paramLabel = "REVISION",
            description =
                    "Test your node as it was at this revision of its git repository. Your working tree"
                            + " does not change. `A..B` makes a run of A and of each later commit up to B, and shows their history.")
    private @Nullable String revision;

    @Mixin
    private CellSelection selection = new CellSelection();

    @Option(
            names = "--skip-unsupported",
            description = "Skip the tests that the engine does not support, such as those with a fault that Maelstrom"
                    + " lacks, and name what they need. Default: refuse the whole run.")
    private boolean skipsUnsupported;

    @Mixin
    private ResumeOption resume = new ResumeOption();

    @Mixin
    private FreshOption fresh = new FreshOption();

    @Mixin
    private ShardOption shards = new ShardOption();

    @Mixin
    private ProgressOption progressOption = new ProgressOption();

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    @Option(
            names = "--no-shrink",
            description = "Do not spend up to " + QuickShrink.SECONDS
                    + " s on a scenario of the first failure for the last screen.")
    private boolean leavesFailures;

    @Mixin
    private RunFlags flags = new RunFlags();

    @Mixin
    private FaultFlags faults = new FaultFlags();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Set the run's seed, from which the seeds of its tests follow." + DEFAULT)
    private long seed = 0;

    @Option(
            names = "--repeats",
            paramLabel = "N",
            description = "Run each combination of parameters with at least this many seeds, so that a comparison"
                    + " can tell a change from chance. With --resume, add the missing repeats to that run."
                    + " Default: as the experiment says.")
    private @Nullable Integer repeats;

    @Mixin
    private RunExtension extension = new RunExtension();

    @Option(
            names = "--failed",
            description = "Run only the tests that did not pass when they last ran with the same node.")
    private boolean onlyFailed;

    @Option(
            names = "--quick",
            description = "Shorten each test to at most "
                    + Cell.QUICK_SECONDS
                    + " s, and inject faults more often. Quick tests miss some rare bugs. See"
                    + " docs/challenges.md.")
    private boolean isQuick;

    @Option(
            names = "--label",
            paramLabel = "TEXT",
            description = "Label the run, as in `--label 'batch 500 ms'`. The commands `list` and `compare` show"
                    + " the label, and you can use it to name the run.")
    private String label = "";

    @Mixin
    private ReportCommand.CiOption ci = new ReportCommand.CiOption();

    private final QuickShrink shrink = new QuickShrink();

    @Override
    public void addOptions(CommandSpec command) {
        OptionFlags.addTo(command, List.of(TestOption.values()));
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        int fewestRepeats = repeats == null ? 1 : repeats;
        UserError.require(
                fewestRepeats > 0 && fewestRepeats <= MoreSeeds.HIGHEST_LIMIT,
                "--repeats",
                repeats,
                "1 to " + MoreSeeds.HIGHEST_LIMIT);
        if (!experimentArgument.isGiven()
                && !extension.isGiven()
                && resume.name().isPresent()) {
            return resumeRecorded(archive.run(resume.name().get()), fewestRepeats);
        }
        return isDryRun ? DryRun.during(this::planAndRun) : planAndRun();
    }

    /** {@code glomers run --resume RUN} without an experiment. */
    private ExitCode resumeRecorded(Path directory, int fewestRepeats) {
        for (OptionSpec flag : spec().commandLine().getParseResult().matchedOptions()) {
            if (!FLAGS_OF_RESUMING.contains(flag.longestName()) && !FLAGS_OF_SESSION.contains(flag.longestName())) {
                throw new UserError(
                        flag.longestName() + ": found no EXPERIMENT, so the run continues with its own flags"
                                + "\n    remove this flag, or add --resume to the run's whole command line");
            }
        }
        RecordedCommand recorded = new RecordedCommand(Archive.read(directory));
        recorded.obstacle(repeats != null).ifPresent(why -> {
            throw new UserError("--resume: found " + directory + ", whose command line can't be repeated\n    " + why
                    + "\n    run the experiment with all its flags");
        });
        List<String> added = new ArrayList<>(options(FLAGS_OF_RESUMING));
        // The recorded command runs in its own directory, and the last value of a flag counts.
        added.addAll(ci.withAbsolutePaths());
        return recorded.execute(this, fewestRepeats, added, out(), err());
    }

    private void continueAfterFailedBuild(String message) {
        message.lines().map(Terminal::printable).forEach(err()::println);
    }

    private ExitCode planAndRun() {
        RunOptions options = checkedOptions();
        OverrideFlags overrides = OverrideFlags.of(spec(), isQuick);
        Experiment written = readExperiment(options);
        node.beforeProbes(programs -> engineChoice.handOverBeforeProbes(written, archive.folder(), programs));
        ChosenNodes nodes = node.choose(written, selection, NodeDirectory.printer(terminal()));
        if (revision != null && RevisionRange.isRange(revision)) {
            return runEachRevision(revision, written, nodes);
        }
        Experiment tests = faults.applyTo(picked(nodes.own().experiment(), overrides), archive, spec());
        if (tests.cells().isEmpty()) {
            return withoutTests(
                    nodes, "Nothing failed when these tests last ran with this node. Without --failed, all run.");
        }
        try (EngineChoice.Chosen chosen = chooseEngine(tests)) {
            if (chosen.supported().cells().isEmpty()) {
                return withoutTests(nodes, "Nothing to run on " + chosen.describe());
            }
            RunPlan plan = plan(tests, nodes, chosen, options, overrides);
            if (plan.cells().isEmpty()) {
                return withoutTests(
                        nodes, "Nothing to run" + plan.part().note() + ": there are fewer tests than shards.");
            }
            announce(plan);
            return isDryRun ? ExitCode.MET : runAndReport(plan);
        }
    }

    private RunOptions checkedOptions() {
        RunOptions options = flags.options().reusing(fresh.in(archive.open()));
        UserError.require(
                !fresh.isGiven() || !resume.isGiven(), "--fresh", "--resume beside it", "one of them, or none");
        return options;
    }

    /** Also lets the user's directories be built, since finding their programs needs that. */
    private Experiment readExperiment(RunOptions options) {
        ci.check();
        if (revision == null && !isDryRun) {
            NodeBuilds builds = newBuilds(this::continueAfterFailedBuild);
            builds.reuse(options.known());
            node.buildWith(builds);
        }

        return extension.isGiven() ? extension.experiment(node.isGiven()) : experimentArgument.read(this, node);
    }

    private ExitCode runEachRevision(String range, Experiment written, ChosenNodes nodes) {
        NodeInGit repository = inGit(selected(nodes.own().experiment()).get(0));
        return new RevisionRange(this, range, repository).run(written.name(), archive.folder());
    }

    /** A program that does not build fails the run even then. */
    private ExitCode withoutTests(ChosenNodes nodes, String why) {
        terminal().text(why);
        return nodes.fates().failure().isPresent() ? ExitCode.MISSED : ExitCode.MET;
    }

    private EngineChoice.Chosen chooseEngine(Experiment tests) {
        if (!isDryRun) {
            ImageBuildCommand.offerMissing(engineChoice, tests.cells(), terminal());
        }
        EngineChoice.Chosen chosen =
                engineChoice.choose(tests, archive.folder(), StoreDetail.FEW_IF_VALID, skipsUnsupported);
        chosen.supported().skipped().ifPresent(terminal()::text);
        return chosen;
    }

    private RunPlan plan(
            Experiment tests,
            ChosenNodes nodes,
            EngineChoice.Chosen chosen,
            RunOptions options,
            OverrideFlags overrides) {
        Experiment experiment =
                new IdleInput(this, nodes.own().experiment().cells(), overrides.options()).namedIn(tests, chosen);
        ShardOption.Part part = shards.of(experiment.cells(), chosen.engine());
        if (options.runsTwice()) {
            requireVirtualTime(part.cells(), chosen.engine());
        }
        RunOptions ofRun = options.withRaceTests(ChallengeRaces.chooseCells(experiment, chosen.engine()))
                .withFailFast(options.isFailFast() && !extension.isGiven());
        return new RunPlan(experiment, nodes, chosen, part, ofRun);
    }

    /** Says what will run where, and what may go wrong on this machine. */
    private void announce(RunPlan plan) {
        Optional<String> leftOut = plan.nodes().own().leftOut(selection::picks);
        List<String> missing = engineChoice.missingLanguages(plan.chosen(), plan.cells());
        if (isDryRun) {
            new DryRunScreen(terminal(), plan, seed, archive.folder()).print(leftOut);
            missing.forEach(err()::println);
            return;
        }
        if (verbose.isOn()) {
            terminal().title(plan.experiment().question());
        }
        terminal().text(plan.part().describe(plan.chosen()));
        faults.describe(plan.cells()).ifPresent(terminal()::text);
        MachineChecks.warn(plan.engine(), plan.cells(), archive.folder(), terminal());
        leftOut.ifPresent(terminal()::text);
        engineChoice.warning(plan.chosen()).ifPresent(this::printAside);
        missing.forEach(this::printAside);
    }

    private ExitCode runAndReport(RunPlan plan) {
        Experiment experiment = plan.experiment();
        NewRun planned = new NewRun(
                experiment.only(plan.cells()), plan.part().shard(), plan.chosen(), seed, label, ProcessArguments.get());
        RunManifest manifest = faults.recordedIn(planned.manifest(archive.open()));
        try (NodeBuilds builds = new NodeBuilds(testsDirectory(), this::announceBuild)) {
            Continuation.Opened opened = open(planned, manifest, plan.options(), builds);
            plan.nodes().archiveIn(opened.writer());
            if (!extension.isGiven()) {
                StoredSecrets.rawCopy(experiment.source(), experiment.file())
                        .ifPresent(opened.writer()::writeRawExperiment);
            }
            return shards.exitCode(run(opened.cells(), plan.engine(), opened.writer(), plan.options()));
        }
    }

    /** Continues an archived run, or starts a new one. The builds are for the check of an archived one. */
    private Continuation.Opened open(NewRun planned, RunManifest manifest, RunOptions options, NodeBuilds builds) {
        Continuation continuation = new Continuation(planned, manifest, options, builds);
        RunChoice choice = new RunChoice(archive.open(), manifest, continuation);
        Optional<Path> archived;
        if (extension.isGiven()) {
            archived = Optional.of(choice.of(extension));
        } else {
            boolean asks = !fresh.isGiven() && !resume.isGiven();
            archived = asks ? choice.offered(this) : choice.of(resume, repeats != null);
        }
        return archived.map(run -> continuation.open(run, terminal()))
                .orElseGet(() -> new Continuation.Opened(
                        planned.start(archive.open(), manifest, options), planned.cellsToBuild()));
    }

    /** A build that fails makes its node differ from the recorded one, or gives its tests that status. */
    private void announceBuild(RunEvent event) {
        if (event instanceof RunEvent.BuildBegan began) {
            terminal().text("Building " + began.node() + ": " + began.build());
        }
    }

    private static void requireVirtualTime(List<Cell> cells, Engine engine) {
        for (Cell cell : cells) {
            if (!CellTask.isRepeatable(cell, engine)) {
                throw new UserError(
                        "--twice: found that the test " + cell.id() + " runs on the real clock with the engine "
                                + engine.name() + ", where two runs always differ; expected virtual time"
                                + "\n    pass --clock virtual, which says why if virtual time is not available, or leave out --twice");
            }
        }
    }

    /** Nobody reads text if a program reads the progress. */
    @Override
    public Terminal terminal() {
        if (isDryRun) {
            return super.terminal();
        }
        return progressOption.isJson()
                ? Terminal.plain(new PrintWriter(Writer.nullWriter()))
                : verbose.applyTo(super.terminal());
    }

    private Experiment picked(Experiment all, OverrideFlags overrides) {
        Experiment changed = overrides.applyTo(all.only(extension.cells(all).orElseGet(() -> selected(all))));
        List<Cell> cells = onlyFailed && !extension.isGiven() ? failed(changed, all) : changed.cells();
        return changed.only(cells.stream()
                .map(cell -> revision == null ? cell : at(revision, cell))
                .toList());
    }

    private List<Cell> selected(Experiment all) {
        List<Cell> cells = selection.of(all);
        if (repeats != null) {
            cells = new FurtherRepeats(all.cells()).fill(cells, cells, repeats);
        }
        return cells;
    }

    /** A later pass ends a failure if it had the options of this command line, or those of the experiment. */
    private List<Cell> failed(Experiment experiment, Experiment unchanged) {
        LastResults last = LastResults.of(archive.open(), experiment.name(), experiment.cells());
        LastResults plain = LastResults.of(archive.open(), experiment.name(), selected(unchanged));
        UserError.require(
                last.hasAny() || plain.hasAny(),
                "--failed",
                "no earlier run of these tests with this node in " + archive.folder(),
                "a run without --failed first");
        return experiment.cells().stream()
                .filter(cell ->
                        last.failed().contains(cell.id()) && plain.failed().contains(cell.id()))
                .toList();
    }

    private NodeInGit inGit(Cell cell) {
        return NodeInGit.of(cell, node.build())
                .orElseThrow(() -> new UserError(
                        "--revision: found no node of yours in a git repository for the configuration " + cell.id()
                                + "\n    name one with --node ./my-node, or pick other configurations with --only"));
    }

    private Cell at(String name, Cell cell) {
        NodeInGit its = inGit(cell);
        return its.at(
                name, Revisions.commit("--revision", extension.commitOf(its).orElse(name), its));
    }

    private ExitCode run(List<Cell> cells, Engine engine, RunWriter writer, RunOptions options) {
        Set<String> planned = writer.manifest().plannedIds();
        List<Cell> references =
                cells.stream().filter(cell -> !planned.contains(cell.id())).toList();
        List<Cell> left = cells.stream()
                .filter(cell -> planned.contains(cell.id()) && !writer.isWritten(cell.id()))
                .toList();
        Map<String, Duration> estimates = new LinkedHashMap<>();
        left.forEach(cell -> estimates.put(cell.id(), Timing.estimate(cell, engine)));
        TimeLeft time = new TimeLeft(estimates, Timing.estimate(left, engine, options.jobs()));
        ProgressOption.Progress progress = progressOption.isJson()
                ? new ProgressOption.JsonProgress(out())
                : new TextProgress(terminal(), time, verbose.isOn(), left);
        Consumer<RunEvent> events = new RunLog(writer, Clock.systemUTC()).andThen(progress);
        ExperimentRun run = new ExperimentRun(engine, writer, seed, options, events, Clock.systemUTC());
        run.reportRunningCells();
        Runnable stop = () -> {
            shrink.stop();
            run.stop();
        };
        return ShutdownGuard.during(stop, () -> {
            try {
                events.accept(
                        new RunEvent.RunBegan(writer.manifest(), writer.directory(), planned.size() - left.size()));
                boolean isStopped;
                try (progress) {
                    isStopped = run.execute(
                            Stream.concat(references.stream(), left.stream()).toList());
                }
                return report(Archive.read(writer.directory()), events, isStopped, options);
            } catch (RuntimeException e) {
                writer.log(Instant.now(), "run failed: " + e.getMessage());
                ExitCode exitCode = CommandErrors.print(e, err());
                boolean isComplete = Archive.cellsLeft(writer.directory(), writer.manifest()) == 0;
                err().println("The finished tests are in " + writer.directory() + "; "
                        + (isComplete ? "write their report with glomers report" : "--resume runs the others"));
                return exitCode;
            } finally {
                writer.release();
            }
        });
    }

    private ExitCode report(Run run, Consumer<RunEvent> events, boolean isStopped, RunOptions options) {
        Path report = Reports.write(run);
        // A comparison has files of its own for CI.
        if (!extension.isForComparison()) {
            ci.write(run);
        }
        Path index = ArchiveReport.write(
                extension.isGiven()
                        ? Archive.open(run.directory().resolve("../..").normalize())
                        : archive.open());
        events.accept(new RunEvent.RunEnded(run, isStopped));
        if (extension.isForComparison()) {
            return ExitCode.of(run);
        }
        RunScreen screen = new RunScreen(terminal(), run);
        if (verbose.isOn()) {
            screen.printVerbose();
        } else if (!progressOption.isJson()) {
            screen.print(leavesFailures ? Optional.empty() : shrink.firstFailureOf(run, terminal(), options.known()));
        }
        if (options.runsTwice()) {
            screen.printSecondRuns();
        }
        terminal().println("Report: " + report);
        if (verbose.isOn()) {
            terminal().println("All runs: " + index);
        }
        screen.printNextStep();
        return ExitCode.of(run);
    }
}
