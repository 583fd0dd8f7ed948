package dev.glomers.runner.cli.run;

import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.machine.ImageBuildCommand;
import dev.glomers.runner.cli.machine.MachineChecks;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.ChosenNodes;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeDirectory;
import dev.glomers.runner.cli.selection.NodeOption;
import dev.glomers.runner.cli.summary.ExperimentHistory;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.programs.build.BuildSteps;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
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

                If the experiment names a comparison in `report` and gives no `repeats`, the run adds seeds until that
                comparison is decided. With --against, it compares your working tree with a commit. The exit code is then
                1 for a regression or a failed test, and 4 if a change beyond the threshold is undecided.

                Ctrl-C stops the run and kills the running tests. The report then covers the finished tests, and
                the same command continues the run.
                """, footer = """
                glomers run gossip-glomers --node ./my-node --only 3
                glomers run gossip-glomers --node ./my-node --only 3e --topology tree4
                glomers run my-experiment.yaml --junit results.xml
                glomers run perf.yaml --against origin/main --threshold 10%
                glomers run --resume my-experiment/RUN-ID --repeats 10
                """)
public final class RunCommand extends ArchiveCommand {
    /** All other flags would change the stored tests of the run that {@code --resume} names. */
    private static final Pattern FLAGS_FOR_STORED_TESTS = Pattern.compile(
            "--(resume|repeats|results|jobs|retries|verbose|log-format|no-shrink|no-pull|junit|summary|judge-at-merge)");

    /** These name one run, or one file that each run of a range would overwrite. */
    private static final List<String> FLAGS_OF_ONE_RUN =
            List.of("--resume", "--junit", "--summary", "--shard", "--log-format");

    /** These would give the two sides of a gate different tests, or describe only one of them. */
    private static final List<String> FLAGS_WITHOUT_GATE =
            List.of("--resume", "--revision", "--shard", "--failed", "--fail-fast", "--log-format");

    private static final int SHORT_HASH = 7;

    @Mixin
    private ExperimentArgument experimentArgument = new ExperimentArgument();

    @Option(names = "--dry-run", description = "Only list the tests with their commands and their estimated times.")
    private boolean isDryRun;

    @Mixin
    private EngineChoice engineChoice = new EngineChoice();

    @Mixin
    private NodeOption node = new NodeOption();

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
    private GateOption gate = new GateOption();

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

    @Mixin
    private TestChoice choice = new TestChoice();

    @Option(
            names = "--label",
            paramLabel = "TEXT",
            description = "Label the run, as in `--label 'batch 500 ms'`. The commands `list` and `compare` show"
                    + " the label, and you can use it to name the run.")
    private String label = "";

    @Mixin
    private CiOption ci = new CiOption();

    @Override
    public void addOptions(CommandSpec command) {
        OptionFlags.addTo(command, List.of(TestOption.values()));
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        choice.check();
        ci.check();
        gate.check();
        UserError.require(
                !fresh.isGiven() || !resume.isGiven(), "--fresh", "--resume beside it", "one of them, or none");
        if (!experimentArgument.isGiven() && resume.name().isPresent()) {
            return runStoredTests(archive.run(resume.name().get()));
        }
        return isDryRun ? DryRun.during(this::runExperiment) : runExperiment();
    }

    private ExitCode runExperiment() {
        choice.range()
                .ifPresent(range -> refuse(
                        FLAGS_OF_ONE_RUN,
                        "the range " + range
                                + ", which makes several runs\n    remove this flag, or name a single revision"));
        if (gate.isGiven()) {
            refuse(FLAGS_WITHOUT_GATE, GateOption.AGAINST + " beside it\n    remove one of them");
            if (System.getenv(BuildSteps.VARIABLE) != null) {
                terminal().text("Glomers has started this build, so the gate does not run in it.");
                return ExitCode.MET;
            }
        }
        RunPlan plan = chooseTests(flags.options().reusing(fresh.in(archive.open())), gate.isGiven());
        if (plan.tests().cells().isEmpty()) {
            return withoutTests(
                    plan, "Nothing failed when these tests last ran with this node. Without --failed, all run.");
        }
        if (gate.isGiven()) {
            return runGate(plan);
        }
        if (choice.range().isPresent()) {
            return runEachCommit(plan, choice.range().get());
        }
        RunPlan atRevision =
                choice.revision().map(name -> plan.at(name, node.build())).orElse(plan);
        return shards.exitCode(runTests(atRevision, ProcessArguments.get(), RunView.of(this, terminal(), outputs())));
    }

    private ExitCode runGate(RunPlan plan) {
        // A broken program has no test on either side, so no comparison would show it.
        plan.nodes().fates().requireTestsForBroken();
        RunView view = RunView.of(this, terminal(), outputs());
        List<String> argv = GateOption.removedFrom(ProcessArguments.get());
        BaseRevision base = BaseRevision.of(gate.revision(), plan.tests().cells(), node.build())
                .orElse(null);
        if (base == null) {
            terminal().text("No commit has your node yet, so its tests run without a comparison.");
            return runTests(chooseTests(plan.options(), false), argv, view);
        }
        if (base.isUnchanged() && !isDryRun) {
            return new Gate(base, gate.threshold(), archive.open(), view)
                    .judgeUnchanged(
                            plan.tests().name(), () -> runTests(chooseTests(plan.options(), false), argv, view));
        }
        if (isDryRun) {
            terminal().text("These tests run with your working tree, and with " + base.describe() + ".");
        }
        RunPlan head = plan.with(base.testsInWorkingTree());
        return withEngine(
                head,
                argv,
                view,
                planned -> new Gate(base.only(planned.cells()), gate.threshold(), archive.open(), view)
                        .judge(planned, head.options()));
    }

    /** Reads the experiment, and applies the flags to it. To find the programs of a directory, this builds them. */
    private RunPlan chooseTests(RunOptions options, boolean isGate) {
        OverrideFlags overrides = OverrideFlags.of(spec(), choice.isQuick());
        if (choice.revision().isEmpty() && !isGate && !isDryRun) {
            NodeBuilds builds = newBuilds(message -> err().println(Terminal.multiline(message)));
            builds.reuse(options.known());
            node.buildWith(builds);
        }
        Experiment written = experimentArgument.read(this, node);
        node.beforeProbes(programs -> engineChoice.handOverBeforeProbes(written, archive.folder(), programs));
        ChosenNodes nodes = node.choose(written, selection, NodeDirectory.printer(terminal()));
        Experiment chosen = choice.of(nodes.own().experiment(), selection, overrides, archive, isGate);
        List<String> growing = choice.growingCases(chosen, selection, isGate);
        return new RunPlan(written, faults.applyTo(chosen, archive, spec()), growing, nodes, overrides, options);
    }

    /** Runs those of this shard's tests that have no result. */
    private ExitCode runTests(RunPlan plan, List<String> argv, RunView view) {
        return withEngine(plan, argv, view, planned -> {
            try (RunSession session = new RunSession(planned, plan.options(), archive.open(), view)) {
                RunWriter writer = session.open(runToResume(session, plan.options()));
                plan.nodes().archiveIn(writer);
                return session.complete(writer);
            }
        });
    }

    /** Chooses the engine and this shard's tests, and announces them. A dry run ends there. */
    private ExitCode withEngine(RunPlan plan, List<String> argv, RunView view, Function<NewRun, ExitCode> work) {
        try (EngineChoice.Chosen chosen = chooseEngine(plan.tests(), view.terminal())) {
            if (chosen.supported().cells().isEmpty()) {
                return withoutTests(plan, "Nothing to run on " + chosen.describe());
            }
            Experiment supported = plan.supportedBy(chosen, this);
            ShardOption.Part part = shards.of(supported.cells(), chosen.engine());
            if (part.cells().isEmpty()) {
                return withoutTests(plan, "Nothing to run" + part.note() + ": there are fewer tests than shards.");
            }
            flags.check(part.cells(), chosen.engine());
            ResolvedTests.Origin origin = ResolvedTests.Origin.of(
                            node, plan.written(), supported.cells(), faults.played())
                    .withGrowing(plan.growing());
            NewRun planned = new NewRun(supported.only(part.cells()), part.shard(), chosen, seed, label, argv, origin);
            announce(plan, planned, view);
            return isDryRun ? ExitCode.MET : work.apply(planned);
        }
    }

    private Optional<Path> runToResume(RunSession session, RunOptions options) {
        if (resume.isGiven()) {
            return resume.chooseRun(session, archive.open(), choice.addsRepeats());
        }
        // A run that has stopped at a failure is unfinished, but its command is to stop there again.
        boolean startsAnew = fresh.isGiven() || options.isFailFast();
        return startsAnew ? Optional.empty() : ResumeOption.interruptedRun(session, archive.open(), this::printAside);
    }

    /** {@code glomers run --resume RUN} without an experiment. */
    private ExitCode runStoredTests(Path run) throws InterruptedException {
        for (OptionSpec flag : spec().commandLine().getParseResult().matchedOptions()) {
            if (!FLAGS_FOR_STORED_TESTS.matcher(flag.longestName()).matches()) {
                throw new UserError(
                        flag.longestName() + ": found no EXPERIMENT, so the run continues with its own flags"
                                + "\n    remove this flag, or add --resume to the run's whole command line");
            }
        }
        boolean choosesFormat = spec().commandLine().getParseResult().hasMatchedOption("--log-format");
        RunOutputs outputs = outputs().after(ResolvedTests.outputsOf(run), choosesFormat);
        try {
            ExitCode ended = new StoredRunRequest(run, choice.repeats(), any -> true)
                    .complete(this, flags.options(), RunView.of(this, terminal(), outputs));
            return ShardOption.exitCode(ended, outputs.isJudgedAtMerge());
        } catch (StoredRunRequest.Refusal e) {
            throw e.changes()
                    .map(changes -> ResumeOption.differs("run", run, changes))
                    .orElseGet(() -> new UserError("--resume: found " + run + ", which cannot go on\n    "
                            + e.getMessage() + "\n    run the experiment with all its flags"));
        }
    }

    /** @param found what rules these flags out, with the fix */
    private void refuse(List<String> unfit, String found) {
        for (String flag : unfit) {
            // Picocli does not list an option that consumes its own parameters.
            boolean isGiven = flag.equals("--resume")
                    ? resume.isGiven()
                    : spec().commandLine().getParseResult().hasMatchedOption(flag);
            if (isGiven) {
                throw new UserError(flag + ": found " + found);
            }
        }
    }

    /** Each commit gets an ordinary run, which can be resumed and compared. Returns the worst exit code. */
    private ExitCode runEachCommit(RunPlan plan, String range) {
        Map<String, String> subjects =
                TestChoice.commitsOf(range, plan.tests().cells().get(0), node.build());
        terminal().text("A run for each of " + Plural.of(subjects.size(), "commit") + ":");
        ExitCode worst = ExitCode.MET;
        for (String commit : subjects.keySet()) {
            String line = commit.substring(0, SHORT_HASH) + " " + Terminal.printable(subjects.getOrDefault(commit, ""));
            if (isDryRun) {
                terminal().println(line);
                continue;
            }
            List<String> argv = new ArrayList<>(ProcessArguments.get());
            argv.replaceAll(
                    word -> word.equals(range) || word.endsWith("=" + range) ? word.replace(range, commit) : word);
            ExitCode code = runTests(plan.at(commit, node.build()), argv, RunView.quiet(this, outputs()));
            if (code != ExitCode.MET && code != ExitCode.MISSED && code != ExitCode.NOT_JUDGED) {
                return code;
            }
            terminal().println((code == ExitCode.MET ? "✓ " : code == ExitCode.MISSED ? "✗ " : "? ") + line);
            worst = worst == ExitCode.MISSED || code == ExitCode.MET ? worst : code;
        }
        if (!isDryRun) {
            terminal().println();
            ExperimentHistory.of(archive.open(), plan.tests().name(), err()).print(terminal(), List.of());
        }
        return worst;
    }

    /** A program that does not build fails the run even then, and a gate does not pass without a test. */
    private ExitCode withoutTests(RunPlan plan, String why) {
        terminal().text(why);
        if (plan.nodes().fates().failure().isPresent()) {
            return ExitCode.MISSED;
        }
        return gate.isGiven() ? ExitCode.NOT_JUDGED : ExitCode.MET;
    }

    private EngineChoice.Chosen chooseEngine(Experiment tests, Terminal terminal) {
        if (!isDryRun) {
            ImageBuildCommand.offerMissing(engineChoice, tests.cells(), terminal);
        }
        EngineChoice.Chosen chosen =
                engineChoice.choose(tests, archive.folder(), StoreDetail.FEW_IF_VALID, skipsUnsupported);
        chosen.supported().skipped().ifPresent(terminal::text);
        return chosen;
    }

    /** Says what will run where, and what may go wrong on this machine. */
    private void announce(RunPlan plan, NewRun planned, RunView view) {
        Terminal terminal = view.terminal();
        Optional<String> leftOut = plan.nodes().own().leftOut(selection::picks);
        List<String> missing = engineChoice.missingLanguages(planned.chosen(), planned.cells());
        if (isDryRun) {
            // A dry run has no events, so it prints its text whatever --log-format says.
            new DryRunScreen(terminal(), planned, planned.withRaceTests(plan.options()), archive.folder())
                    .print(leftOut);
            missing.forEach(err()::println);
            return;
        }
        if (view.isVerbose()) {
            terminal.title(planned.experiment().question());
        }
        terminal.text(planned.part().describe(planned.chosen()));
        if (!planned.origin().growing().isEmpty() && planned.part().shard() == null) {
            terminal.text("More seeds follow where the answer needs them.");
        }
        faults.describe(planned.cells()).ifPresent(terminal::text);
        MachineChecks.warn(planned.chosen().engine(), planned.cells(), archive.folder(), terminal);
        leftOut.ifPresent(terminal::text);
        engineChoice.warning(planned.chosen()).ifPresent(this::printAside);
        missing.forEach(this::printAside);
    }

    private RunOutputs outputs() {
        return new RunOutputs(
                progressOption.isJson(),
                verbose.isOn(),
                leavesFailures,
                shards.isJudgedAtMerge(),
                ci.junit(),
                ci.summary());
    }

    /** Nobody reads text if a program reads the progress. */
    @Override
    public Terminal terminal() {
        if (isDryRun) {
            return super.terminal();
        }
        return progressOption.isJson() ? RunView.unseen() : verbose.applyTo(super.terminal());
    }
}
